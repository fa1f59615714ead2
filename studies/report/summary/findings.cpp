#include "studies/report/summary/findings.hpp"

#include <array>

#include "engine/base/lists.hpp"
#include "studies/report/text.hpp"
#include "topologies/structure/blind_spots.hpp"

namespace nines::cli {
namespace {

std::string end_of(const Wording& say, Pause::Until until) {
  constexpr std::array<std::pair<const char*, const char*>, 6> kEnds{
      {{"until a failover", "장애 조치까지"},
       {"until an election", "리더 선출까지"},
       {"until a restart", "재시작까지"},
       {"until a timeout", "타임아웃까지"},
       {"until it is detected", "고장 감지까지"},
       {"until it recovers", "복구까지"}}};
  const auto& [english, korean] = kEnds.at(static_cast<std::size_t>(until));
  return say(english, korean);
}

std::string in_period(const Wording& say, const Per& per, const std::string& amount) {
  return per.run ? say("{} a run", "실행당 {}", amount) : say("{} a year", "연간 {}", amount);
}

std::string how_often_lost(const Wording& say, const Per& per, double count) {
  if (count >= 0.5 || per.run) return in_period(say, per, say("{} times", "{}회", rough(count)));
  if (count < 1e-9) return say("less than once in a billion years", "10억 년에 1회 미만");
  return say("once in {} years", "{}년에 1회", rough(1.0 / count));
}

}  // namespace

std::vector<std::string> pause_phrases(const Wording& say, const std::vector<Pause>& pauses,
                                       std::size_t most) {
  std::vector<std::pair<std::string, std::vector<std::string>>> parts_by_pause;
  for (const Pause& pause : pauses) {
    const std::string words =
        say("{0} {1}", "{1} {0}", say.rough_time(pause.length_s), end_of(say, pause.until));
    auto same = std::ranges::find(parts_by_pause, words, [](const auto& one) { return one.first; });
    if (same == parts_by_pause.end()) same = parts_by_pause.insert(same, {words, {}});
    same->second.push_back(without_domain(pause.part));
  }
  std::vector<std::string> phrases;
  for (const auto& [words, parts] : first_of(parts_by_pause, most))
    phrases.push_back(say("{0} ({1})", "{0}({1})", words, say.names(parts, 2)));
  return phrases;
}

std::string data_loss_text(const Wording& say, const Per& per, const ServiceDataLoss& loss) {
  const std::string no_writes = say("no writes are given, so lost writes are not counted",
                                    "쓰기 부하가 지정되지 않아 유실된 쓰기를 세지 않음");
  if (loss.losing.empty()) {
    return loss.lacks_write_rate() ? no_writes
           : loss.losses_per_year  ? say("no loss of acknowledged writes was seen",
                                         "승인된 쓰기의 유실이 관측되지 않음")
                                  : say("no loss of data was seen", "데이터 유실이 관측되지 않음");
  }
  std::vector<std::string> parts;
  if (loss.losses_per_year && loss.losses_per_year->value > 0) {
    const std::string often = how_often_lost(say, per, loss.losses_per_year->value);
    const bool has_amount = loss.lost_writes_per_year && loss.losses_per_year->value >= 1e-9;
    parts.push_back(
        has_amount
            ? say("acknowledged writes {}, {} on average", "승인된 쓰기 유실 {}, 평균 {}", often,
                  in_period(say, per,
                            say("{} writes", "{}건", rough(loss.lost_writes_per_year->value))))
            : say("acknowledged writes {}", "승인된 쓰기 유실 {}", often));
  }
  if (loss.data_losses_per_year && loss.data_losses_per_year->value > 0) {
    parts.push_back(say("all copies {}", "모든 복제본 유실 {}",
                        how_often_lost(say, per, loss.data_losses_per_year->value)));
  }
  if (loss.lacks_write_rate()) parts.push_back(no_writes);
  return loss.losing.size() == 1
             ? say("{} loses {}", "{}: {}", loss.losing.front(), joined(parts, "; "))
             : say("summed over {} groups or shards, it loses {}", "그룹 또는 샤드 {}개의 합계: {}",
                   grouped(loss.groups.size()), joined(parts, "; "));
}

std::string assumed_placement(const Wording& say, const Topology& topology) {
  const std::vector<std::string> groups = blind_spots_of(topology).assumed_rack_aware;
  if (groups.empty()) return {};
  return say(
      "Rack-aware placement is assumed for {}; without it (placement: random) the result can be "
      "far worse",
      "{} 그룹은 랙 인식 배치를 가정함. 그렇지 않으면(placement: random) 결과가 훨씬 나쁠 수 있음",
      say.names(groups));
}

}  // namespace nines::cli
