#include "studies/report/summary/headline.hpp"

#include <algorithm>
#include <set>

#include "engine/base/lists.hpp"
#include "studies/report/summary/teller.hpp"

namespace nines::cli {
namespace {

std::string sentence_of(const Teller& teller, const ServiceEstimates& s,
                        const std::vector<Cause>& causes) {
  const Wording& say = teller.say;
  if (is_led_by_requests(s)) {
    const double failed = failed_share_of(s).value_or(Estimate{}).value;
    const std::string serves =
        say("{} serves {} % of its requests.", "{} 서비스는 요청의 {}%를 처리합니다.", s.name,
            percent(1.0 - failed, failed));
    return causes.empty() ? serves
                          : say("{} Largest cause of failures: {}.", "{} 실패의 가장 큰 원인: {}.",
                                serves, causes.front().words);
  }
  if (is_beyond_nine_nines(s)) {
    return say("In this model the downtime of {} is negligible. Unmodelled causes will dominate.",
               "이 모델에서 {} 서비스의 중단은 무시할 만합니다. 모델에 없는 원인이 좌우합니다.",
               s.name);
  }
  if (s.none_seen && std::isinf(s.nines.low)) {
    return say("{} is never down: nothing that it needs fails.",
               "{} 서비스는 중단되지 않습니다. 필요한 구성 요소가 고장 나지 않습니다.", s.name);
  }
  const std::uint64_t runs = teller.report.outcome.summary.runs;
  if (s.none_seen) {
    return teller.is_yearly() ? say("{} was not down once in {}.",
                                    "{0} 서비스는 {2}년 동안 한 번도 중단되지 않았습니다.", s.name,
                                    counted(runs, "year"), grouped(runs))
                              : say("{} was not down once in {}.",
                                    "{0} 서비스는 실행 {2}회 동안 한 번도 중단되지 않았습니다.",
                                    s.name, counted(runs, "run"), grouped(runs));
  }
  const std::string down = teller.per(say.time(s.downtime_per_year_s.value));
  if (causes.empty()) return say("{} is down {}.", "{} 서비스는 {} 중단됩니다.", s.name, down);
  return causes.front().share.value >= 0.5
             ? say("{} is down {}. Main cause: {}.", "{} 서비스는 {} 중단됩니다. 주된 원인: {}.",
                   s.name, down, causes.front().words)
             : say("{} is down {}. Largest cause: {}.",
                   "{} 서비스는 {} 중단됩니다. 가장 큰 원인: {}.", s.name, down,
                   causes.front().words);
}

/// What the names in a set of failures stand for.
class Culprits {
 public:
  Culprits(const Topology& topology, const std::string& service) : topology_(topology) {
    for (std::size_t c = 0; c < topology.components.size(); ++c)
      refs_[topology.components[c].name] = {false, c};
    for (std::size_t g = 0; g < topology.groups.size(); ++g) {
      refs_[topology.groups[g].name] = {true, g};
      refs_.try_emplace(topology.groups[g].whole_name(), Ref{true, g});
    }
    const auto asked = std::ranges::find(topology.services, service, &TopologyService::name);
    if (asked != topology.services.end()) refs_.try_emplace(kLoadAlone, Ref{false, asked->from});
  }

  std::vector<std::size_t> of(const std::string& name) const {
    const auto at = refs_.find(name.substr(0, name.find(": ")));
    return at == refs_.end() ? std::vector<std::size_t>{} : topology_.leaves_of(at->second);
  }

 private:
  const Topology& topology_;
  std::map<std::string, Ref> refs_;
};

}  // namespace

Headline headline_of(const Report& report, Language language, std::size_t service) {
  const SummaryOptions options{language};
  const Teller teller = teller_of(report, options);
  const ServiceEstimates& s = teller.estimates.services.at(service);
  std::vector<Cause> causes = leading_causes(teller, s);
  return {sentence_of(teller, s, causes),
          verdicts_on(teller, teller.estimates.services.at(s.part_of.value_or(service))),
          std::move(causes)};
}

Blame blame_of(const Report& report, Language language, std::size_t service) {
  const ServiceEstimates& s = report.estimates.services.at(service);
  const Culprits culprits(report.topology,
                          report.estimates.services[s.part_of.value_or(service)].name);
  constexpr std::size_t kMostInWords = 200;
  Blame blame;
  for (const BlameShare& set : s.by_set) {
    std::set<std::size_t> all;
    for (const std::string& name : set.names) {
      for (const std::size_t c : culprits.of(name)) all.insert(c);
    }
    if (all.empty()) continue;
    for (const std::size_t c : all)
      add_share(blame.of_component.try_emplace(c, Estimate{0, 0, 0}).first->second, set.share);
    if (set.names.size() == 2 && all.size() == 2)
      blame.pairs.push_back({*all.begin(), *all.rbegin(), set.share.value});
    const bool in_words = blame.sets.size() < kMostInWords;
    blame.sets.push_back(
        {{all.begin(), all.end()},
         {in_words ? words_of_set(report.topology, Wording(language), set.names) : "", set.share}});
  }
  return blame;
}

Cause Blame::among(const std::vector<std::size_t>& components) const {
  const std::set<std::size_t> asked(components.begin(), components.end());
  Cause all{{}, {0.0, 0.0, 0.0}};
  std::map<std::string, double> by_words;
  for (const Set& set : sets) {
    if (std::ranges::none_of(set.components, [&](std::size_t c) { return asked.contains(c); }))
      continue;
    add_share(all.share, set.cause.share);
    if (!set.cause.words.empty()) by_words[set.cause.words] += set.cause.share.value;
  }
  const auto most =
      std::ranges::max_element(by_words, {}, [](const auto& one) { return one.second; });
  if (most != by_words.end()) all.words = most->first;
  return all;
}

}  // namespace nines::cli
