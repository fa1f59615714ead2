#include "studies/report/run/lifetime_fit.hpp"

#include "tests/support/page_media.hpp"

namespace nines::report {
namespace {

TEST(LifetimeFitPage, SaysTheSameInEachMediumAndLanguage) {
  const std::vector<Lifetime> lifetimes{{2e6}, {5e6}, {9e6}, {4e7, false}};
  LifetimeFit fit{"disks", FittedTime::to_failure, lifetimes};
  fit.fits = fit_distributions(lifetimes, fit.confidence);
  fit.recommendation = recommend_fit(fit.fits, "weibull", lifetimes);
  for (const auto& [language, count] : {std::pair(Language::english, "3 failed, 1 censored"),
                                        std::pair(Language::korean, "고장 3개")}) {
    Page page(language);
    page.add(lifetime_fit_section(Localiser(language), fit));
    test::expect_same_figures_in_each_medium(page);
    const std::string text = page_text(page, AnsiStyle(false));
    EXPECT_TRUE(text.contains(count)) << text;
    EXPECT_TRUE(text.contains("time_to_failure: " + fit.recommendation.fit->yaml_expression));
  }
}

}  // namespace
}  // namespace nines::report
