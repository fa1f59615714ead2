#include "studies/report/summary/findings.hpp"

#include <array>

#include "engine/base/lists.hpp"
#include "studies/report/text.hpp"
#include "topologies/structure/blind_spots.hpp"

namespace nines::report {
namespace {

std::string outage_end_reason_text(const Localiser& i18n, SelfRecoveringOutage::EndedBy ended_by) {
  constexpr std::array<std::pair<const char*, const char*>, 6> kEndPhrases{
      {{"until a failover", "장애 조치까지"},
       {"until an election", "리더 선출까지"},
       {"until a restart", "재시작까지"},
       {"until a timeout", "타임아웃까지"},
       {"until it is detected", "고장 감지까지"},
       {"until it recovers", "복구까지"}}};
  const auto& [english, korean] = kEndPhrases.at(static_cast<std::size_t>(ended_by));
  return i18n(english, korean);
}

std::string with_per_year_or_run_suffix(const Localiser& i18n, const RateReportingPeriod& basis,
                                        const std::string& amount) {
  return basis.is_per_run ? i18n("{} a run", "실행당 {}", amount)
                          : i18n("{} a year", "연간 {}", amount);
}

std::string loss_frequency_text(const Localiser& i18n, const RateReportingPeriod& basis,
                                double count) {
  if (count >= 0.5 || basis.is_per_run) {
    return with_per_year_or_run_suffix(
        i18n, basis, i18n("{} times", "{}회", format_two_significant_digits(count)));
  }
  if (count < 1e-9) return i18n("less than once in a billion years", "10억 년에 1회 미만");
  return i18n("once in {} years", "{}년에 1회", format_two_significant_digits(1.0 / count));
}

}  // namespace

std::vector<std::string> describe_transient_outages(const Localiser& i18n,
                                                    const std::vector<SelfRecoveringOutage>& pauses,
                                                    std::size_t max_phrases) {
  std::vector<std::pair<std::string, std::vector<std::string>>> components_by_phrase;
  for (const SelfRecoveringOutage& pause : pauses) {
    const std::string phrase = i18n("{0} {1}", "{1} {0}", i18n.rough_duration(pause.duration_s),
                                    outage_end_reason_text(i18n, pause.ended_by));
    auto match = std::ranges::find(components_by_phrase, phrase,
                                   [](const auto& entry) { return entry.first; });
    if (match == components_by_phrase.end())
      match = components_by_phrase.insert(match, {phrase, {}});
    match->second.push_back(strip_failure_domain_prefix(pause.component_name));
  }
  std::vector<std::string> phrases;
  for (const auto& [phrase, components] : first_n(components_by_phrase, max_phrases))
    phrases.push_back(i18n("{0} ({1})", "{0}({1})", phrase, i18n.join_names(components, 2)));
  return phrases;
}

std::string data_loss_text(const Localiser& i18n, const RateReportingPeriod& basis,
                           const ServiceDataLoss& loss) {
  const std::string no_write_rate_note = i18n("no writes are given, so lost writes are not counted",
                                              "쓰기 부하가 지정되지 않아 유실된 쓰기를 세지 않음");
  if (loss.names_of_groups_with_losses.empty()) {
    return loss.lacks_write_rate() ? no_write_rate_note
           : loss.write_loss_events_per_year
               ? i18n("no loss of acknowledged writes was seen",
                      "승인된 쓰기의 유실이 관측되지 않음")
               : i18n("no loss of data was seen", "데이터 유실이 관측되지 않음");
  }
  std::vector<std::string> parts;
  if (loss.write_loss_events_per_year && loss.write_loss_events_per_year->value > 0) {
    const std::string frequency =
        loss_frequency_text(i18n, basis, loss.write_loss_events_per_year->value);
    const bool has_amount =
        loss.lost_writes_per_year && loss.write_loss_events_per_year->value >= 1e-9;
    parts.push_back(
        has_amount
            ? i18n("acknowledged writes {}, {} on average", "승인된 쓰기 유실 {}, 평균 {}",
                   frequency,
                   with_per_year_or_run_suffix(
                       i18n, basis,
                       i18n("{} writes", "{}건",
                            format_two_significant_digits(loss.lost_writes_per_year->value))))
            : i18n("acknowledged writes {}", "승인된 쓰기 유실 {}", frequency));
  }
  if (loss.data_losses_per_year && loss.data_losses_per_year->value > 0) {
    parts.push_back(i18n("all copies {}", "모든 복제본 유실 {}",
                         loss_frequency_text(i18n, basis, loss.data_losses_per_year->value)));
  }
  if (loss.lacks_write_rate()) parts.push_back(no_write_rate_note);
  return loss.names_of_groups_with_losses.size() == 1
             ? i18n("{} loses {}", "{}: {}", loss.names_of_groups_with_losses.front(),
                    join(parts, "; "))
             : i18n("summed over {} groups or shards, it loses {}",
                    "그룹 또는 샤드 {}개의 합계: {}",
                    format_integer(loss.storage_group_names.size()), join(parts, "; "));
}

std::string assumed_rack_awareness_warning(const Localiser& i18n, const Topology& topology) {
  const std::vector<std::string> groups =
      find_failure_model_omissions(topology).assumed_rack_aware_groups;
  if (groups.empty()) return {};
  return i18n(
      "Rack-aware placement is assumed for {}; without it (placement: random) the result can be "
      "far worse",
      "{} 그룹은 랙 인식 배치를 가정함. 그렇지 않으면(placement: random) 결과가 훨씬 나쁠 수 있음",
      i18n.join_names(groups));
}

}  // namespace nines::report
