#include "studies/cli/ranks.hpp"

#include <stdexcept>

#include <fmt/format.h>

#include "engine/base/bytes.hpp"
#include "studies/cli/report.hpp"

namespace nines::cli {

std::string packed_study(const LoadedStudy& loaded) {
  const StudyTexts& t = loaded.texts;
  ByteWriter out;
  out.text(version());
  for (const auto& [key, text] : kStudyTexts) out.text(t.*text);
  out.count(t.ends_in_doubt ? 1 : 0);
  out.count(t.plain ? 1 : 0);
  out.text(t.plan_seed ? std::to_string(*t.plan_seed) : "");
  out.count(t.files.contents.size());
  for (const auto& [name, content] : t.files.contents) {
    out.text(name);
    out.text(*content);
  }
  return out.take();
}

LoadedStudy unpacked_study(const std::string& told) {
  ByteReader in(told);
  if (const std::string theirs = in.text(); theirs != version()) {
    throw std::runtime_error(
        fmt::format("nines {} is installed here, and {} on rank 0", version(), theirs));
  }
  StudyTexts texts;
  for (const auto& [key, text] : kStudyTexts) texts.*text = in.text();
  texts.ends_in_doubt = in.count() != 0;
  texts.plain = in.count() != 0;
  if (const std::string seed = in.text(); !seed.empty()) texts.plan_seed = std::stoull(seed);
  for (std::size_t files = in.size(); files > 0; --files) {
    const std::string name = in.text();
    texts.files.contents[name] = std::make_shared<const std::string>(in.text());
  }
  in.end();
  LoadedStudy loaded = load_study(std::move(texts));
  if (!loaded.study) throw std::runtime_error("the study does not load here:\n" + render(loaded));
  loaded.study->campaign.seed = loaded.texts.plan_seed.value_or(loaded.study->campaign.seed);
  return loaded;
}

}  // namespace nines::cli
