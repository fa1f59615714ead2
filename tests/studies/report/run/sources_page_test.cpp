#include "studies/report/run/sources_page.hpp"

#include "tests/support/page_media.hpp"
#include "topologies/loading/load.hpp"

namespace nines::report {
namespace {

TEST(SourcesPage, SaysTheSameInEachMediumAndLanguage) {
  const LoadResult loaded = load_topology("shop.yaml", R"(nines: 1
components: {web: {failures: {crash: {mttf: 90d, mttr: 2h, source: {mttf: "own: 12 failures"}}}}}
groups: {front: {policy: active_active, members: web}}
services: {shop: {through: front}}
)",
                                          {});
  ASSERT_TRUE(loaded.topology);
  InputSensitivityResults analysis = list_inputs_to_vary(*loaded.topology);
  const auto text_of = [](const Page& page) { return page_text(page, AnsiStyle(false)); };
  EXPECT_FALSE(text_of(sources_page(*loaded.topology, analysis, {})).contains("If smaller"));
  analysis.baseline.services.emplace_back().downtime_per_year_s.value = 7200;
  analysis.effects.front().low_and_high_downtime_ratios = {2.0, 0.5};
  for (const auto& [language, count] :
       {std::pair(Language::english, "1 with a source (1 measured)"),
        std::pair(Language::korean, "출처 있음 1개")}) {
    const Page page = sources_page(*loaded.topology, analysis, language);
    test::expect_same_figures_in_each_medium(page);
    for (const char* const part : {count, "× 0.5", "own: 12 failures"})
      EXPECT_TRUE(text_of(page).contains(part)) << text_of(page);
  }
}

}  // namespace
}  // namespace nines::report
