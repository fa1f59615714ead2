// Shared by the plan and purchase tests: a rack with one or two power feeds.
#pragma once

#include <stdexcept>
#include <string>

#include <gtest/gtest.h>

#include "studies/sweeps/definition/study.hpp"

namespace nines::purchase_test {

inline LoadedStudy load_inline_study(const std::string& study_yaml,
                                     const std::string& topology_yaml) {
  StudySourceTexts texts;
  texts.study_path = "test.yaml";
  texts.study_text = "nines-study: 1\ntopology: base.yaml\n" + study_yaml;
  texts.topology_path = "base.yaml";
  texts.topology_text = "nines: 1\n" + topology_yaml;
  LoadedStudy loaded = load_study(std::move(texts));
  if (!loaded.study) throw std::invalid_argument(format_study_errors(loaded));
  return loaded;
}

inline testing::AssertionResult has_text(const std::string& text, const std::string& expected) {
  if (text.find(expected) != std::string::npos) return testing::AssertionSuccess();
  return testing::AssertionFailure() << "no \"" << expected << "\" in:\n"
                                     << text.substr(text.rfind('}') + 1);
}

/// Returns a rack with two power feeds. Each feed fails twice a year for 4 h.
inline std::string rack_yaml(const std::string& downtime_cost_per_h,
                             const std::string& objectives = "") {
  return R"(title: One rack
domains:
  feed-a:
    failures: {cut: {mttf: 0.5y, mttr: 4h, source: {mttf: "own: tickets", mttr: guess}}}
    cost: {run: 1000 EUR/y}
  feed-b: {failures: {cut: {mttf: 0.5y, mttr: 4h}}, cost: {buy: 2000 EUR, run: 1000 EUR/y}}
  rack: {needs_any: [feed-a, feed-b]}
components:
  users: {kind: client}
  web: {kind: node, domain: rack}
groups: {site: {policy: active_active, members: web}}
services: {shop: {from: users, through: site)" +
         (downtime_cost_per_h.empty() ? "" : ", downtime_cost: " + downtime_cost_per_h + " EUR/h") +
         "}}\ncosts: {lifetime: 2y}\n" +
         (objectives.empty() ? "objectives: {availability: 99.8 %}\n" : objectives);
}
inline const std::string kSecondFeedFactor =
    "factors: {second feed: {choices: {none: {domains.feed-b: none}, new: {}}}}\n";

}  // namespace nines::purchase_test
