// A rack with one feed or two: the purchase that several tests plan.
#pragma once

#include <stdexcept>
#include <string>

#include <gtest/gtest.h>

#include "studies/study/study.hpp"

namespace nines::purchase_test {

inline LoadedStudy study_of(const std::string& study, const std::string& base) {
  StudyTexts texts;
  texts.path = "test.yaml";
  texts.text = "nines-study: 1\ntopology: base.yaml\n" + study;
  texts.topology_path = "base.yaml";
  texts.topology_text = "nines: 1\n" + base;
  LoadedStudy loaded = load_study(std::move(texts));
  if (!loaded.study) throw std::invalid_argument(render(loaded));
  return loaded;
}

inline testing::AssertionResult says(const std::string& text, const std::string& words) {
  if (text.find(words) != std::string::npos) return testing::AssertionSuccess();
  return testing::AssertionFailure() << "no \"" << words << "\" in:\n"
                                     << text.substr(text.rfind('}') + 1);
}

/// Each feed is down 4 h twice a year.
inline std::string rack(const std::string& price_of_hour, const std::string& more = "") {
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
         (price_of_hour.empty() ? "" : ", downtime_cost: " + price_of_hour + " EUR/h") +
         "}}\ncosts: {lifetime: 2y}\n" +
         (more.empty() ? "objectives: {availability: 99.8 %}\n" : more);
}
inline const std::string kFeeds =
    "factors: {second feed: {choices: {none: {domains.feed-b: none}, new: {}}}}\n";

}  // namespace nines::purchase_test
