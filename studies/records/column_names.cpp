#include "studies/records/column_names.hpp"

#include <algorithm>
#include <array>
#include <span>

#include "engine/base/lists.hpp"
#include "topologies/language/csv_times.hpp"
#include "topologies/language/text_folding.hpp"

namespace nines {
namespace {

struct RoleNames {
  ColumnRole role;
  std::string_view names;  ///< folded and without spaces; a space stands before and after each
};

constexpr auto kRoleNames = std::to_array<RoleNames>({
    {ColumnRole::lifetime,
     " age life lifetime lifetimes lifespan survival ttf tbf timetoevent timebetweenfailures exit "
     "followup uptime runtime runhours hoursrun operatinghours operatingtime poweronhours poh "
     "servicetime timeinservice hoursinservice daysinservice monthsinservice yearsinservice "
     "alter lebensdauer standzeit laufzeit betriebszeit betriebsdauer betriebsstunden betriebstage "
     "nutzungsdauer 연령 나이 수명 사용일수 사용연수 사용시간 사용기간 가동시간 가동일수 운영시간 "
     "운전시간 생존시간 "},
    {ColumnRole::repair_time,
     " repair repairs repairduration ttr mttr restore resolve recover recovery resolution "
     "downtime outage outageduration incidentduration reparatur instandsetzung wiederherstellung "
     "ausfallzeit ausfalldauer stillstand stoerdauer stoerungsdauer 수리 복구 다운타임 장애시간 "
     "중단시간 "},
    {ColumnRole::duration, " duration elapsed dauer 기간 지속시간 소요시간 "},
    {ColumnRole::entry_age,
     " entry ageatentry entryage startage initialage ageatstart hoursatstart truncation tstart "
     "eintritt eintrittsalter 진입연령 시작연령 "},
    {ColumnRole::status,
     " status state event censored censoring cens censor uncensored observed running alive active "
     "working inservice inuse health "
     "zustand ereignis zensiert laeuft inbetrieb 상태 중도절단 가동여부 "
     "작동여부 "},
    {ColumnRole::cause, " outcome result reason cause condition ergebnis grund 결과 사유 원인 "},
    {ColumnRole::closed_flag, " ongoing unresolved offen 진행중 "},
    {ColumnRole::count,
     " count qty quantity freq frequency units numberofunits numberofdrives numberofdisks "
     "numberofservers numberofhosts numberofdevices anzahl stueck stueckzahl menge 수량 개수 "
     "대수 "},
    {ColumnRole::start,
     " start started begin began from since created opened open detected occurred reported beginn "
     "von seit 시작 발생 "},
    {ColumnRole::end,
     " end ended to until stop stopped finished closed lastseen ende bis 종료 완료 "},
    {ColumnRole::installed,
     " installed install installation commissioned deployed inservicesince inservicedate purchased "
     "purchase bought einbau eingebaut installiert inbetriebnahme kauf 설치 도입 구매 "},
    {ColumnRole::observed_since,
     " observedsince observedfrom observationstart monitoredsince beobachtungsbeginn "
     "beobachtetseit 관측시작 관찰시작 "},
    {ColumnRole::failed,
     " failed failure failures fail died death dead broken crashed defective defects down rma "
     "downsince eventtime eventdate outagestart ausfall ausgefallen defekt ausfallbeginn "
     "stoerungsbeginn 고장 고장발생 장애발생 장애시작 "},
    {ColumnRole::removed,
     " removed removal retired decommissioned replaced ausbau ausgebaut ausgetauscht "
     "getauscht 철거 폐기 교체 제거 "},
    {ColumnRole::restored,
     " repaired restored resolved recovered fixed up backup outageend repariert behoben "
     "ausfallende stoerungsende 해결 복구완료 수리완료 조치완료 장애종료 "},
});

/// German and Korean attach these to the word that they qualify: "Einbaudatum", "설치일자".
constexpr std::array kCompoundEndings{"sdatum", "datum", "szeitpunkt", "zeitpunkt", "szeit", "zeit",
                                      "sdauer", "dauer", "stunden",    "일자",      "일시",  "날짜",
                                      "시각",   "시간",  "여부",       "유무",      "일"};

ColumnRole role_of_phrase(std::string_view phrase) {
  const std::string word = " " + std::string(phrase) + " ";
  for (const auto& [role, names] : kRoleNames) {
    if (names.contains(word)) return role;
  }
  return ColumnRole::none;
}

/// Returns the role of the longest phrase with which `words` end.
ColumnRole role_of_last_words(const std::vector<std::string>& words) {
  for (auto first = words.begin(); first != words.end(); ++first) {
    const ColumnRole role = role_of_phrase(join(std::span(first, words.end()), ""));
    if (role == ColumnRole::none) continue;
    const std::vector<std::string> before(words.begin(), first);
    if (has_any_word(before, {"not", "no", "never", "nicht"})) {
      const bool is_flag = role == ColumnRole::status || role == ColumnRole::failed;
      return is_flag ? ColumnRole::status : ColumnRole::none;
    }
    // Other words turn a name into something else: "cpu count", "days since repair".
    const bool must_stand_alone = role == ColumnRole::count || role == ColumnRole::entry_age;
    const bool is_changed = has_any_word(
        before, {"since", "last", "next", "expected", "estimated", "rated", "design", "warranty"});
    return is_changed || (must_stand_alone && !before.empty()) ? ColumnRole::none : role;
  }
  return ColumnRole::none;
}

bool is_date_word(const std::string& word) {
  return has_any_word({word},
                      {"date", "time", "datetime", "timestamp", "ts", "utc", "day", "datum", "zeit",
                       "uhrzeit", "zeitpunkt", "날짜", "일자", "일시", "시각", "시간"});
}

/// Removes a last word or ending that does not change the role. Returns false if there is none.
bool remove_qualifier(std::vector<std::string>& words) {
  std::string& last = words.back();
  if (is_date_word(last) || seconds_per_unit(last) ||
      has_any_word({last}, {"at", "on", "in", "of", "thousands", "am"})) {
    words.pop_back();
    return true;
  }
  for (const std::string_view ending : kCompoundEndings) {
    if (last.size() <= ending.size() || !last.ends_with(ending)) continue;
    last.resize(last.size() - ending.size());
    return true;
  }
  return false;
}

}  // namespace

ColumnRole role_of_name(std::string_view name) {
  const std::string folded = fold_text(name);
  std::vector<std::string> words = split_folded_words(name);
  // What follows a bracket is a unit or a remark.
  const std::size_t bracket = std::min(folded.find_first_of("(["), folded.size());
  words.resize(words.size() -
               std::min(words.size(), split_folded_words(folded.substr(bracket)).size()));
  if (words.empty()) return ColumnRole::none;
  const std::string first = words.front();
  while (!words.empty()) {
    if (const ColumnRole role = role_of_last_words(words); role != ColumnRole::none) return role;
    if (!remove_qualifier(words)) return ColumnRole::none;
  }
  if (is_date_word(first)) return ColumnRole::date;
  // "hours" are durations, but "year" is part of a date, and "min" may be a minimum.
  const bool is_plural_unit =
      first.size() > 2 && (first.ends_with('s') || first.ends_with('e') || first.ends_with("en"));
  return is_plural_unit ? ColumnRole::duration : ColumnRole::none;
}

bool has_any_word(const std::vector<std::string>& words,
                  std::initializer_list<std::string_view> candidates) {
  return std::ranges::find_first_of(words, candidates) != words.end();
}

}  // namespace nines
