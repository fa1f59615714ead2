#include "studies/records/vocabulary.hpp"

#include <algorithm>
#include <array>
#include <numeric>
#include <span>
#include <unordered_map>
#include <unordered_set>

#include "engine/base/lists.hpp"
#include "topologies/language/csv_times.hpp"
#include "topologies/language/text_folding.hpp"

namespace nines {
namespace {

struct ColumnNamePhrases {
  ColumnRole role;
  int match_rank;
  std::string_view phrases;  ///< space-separated; "time to failure" is written timetofailure
};

// Column names, in lower case with ä as ae. A date suffix is optional: 설치일자 matches 설치.
constexpr std::array kColumnNamePhrases{
    ColumnNamePhrases{ColumnRole::lifetime, 1, "age ages alter 연령 나이 경과 사용연수 사용년수"},
    ColumnNamePhrases{
        ColumnRole::lifetime, 2,
        "lifetime lifetimes lifespan lebensdauer lebenszeit survivaltime survivaldays 수명 "
        "생존시간 생존기간 생존일수"},
    ColumnNamePhrases{ColumnRole::lifetime, 3, "life survival standzeit"},
    ColumnNamePhrases{
        ColumnRole::lifetime, 4,
        "ttf tbf timetofailure timetofail timetoevent timetodeath timebetweenfailures "
        "failuretime failureage failurehours hourstofailure daystofailure timeatfailure "
        "hoursatfailure zeitbisausfall zeitbiszumausfall laufzeitbisausfall "
        "laufzeitbiszumausfall stundenbisausfall tagebisausfall 고장까지시간 고장까지의시간 "
        "고장까지걸린시간 고장간격 futime followup exit exittime tstop austritt"},
    ColumnNamePhrases{
        ColumnRole::lifetime, 5,
        "uptime runtime runhours hoursrun operatingtime operatinghours operationtime "
        "operationhours operationalhours hoursofoperation hoursoperated servicetime "
        "servicelife timeinservice daysinservice hoursinservice monthsinservice "
        "yearsinservice timeinuse daysinuse poweronhours poweronhrs poh exposure betriebszeit "
        "betriebsdauer betriebsstunden betriebstage betriebsjahre laufzeit einsatzzeit "
        "einsatzdauer nutzungsdauer 가동시간 가동기간 가동일수 사용시간 사용기간 사용일수 "
        "운전시간 운영시간 운영기간 운영일수 작동시간 동작시간 운용시간 운용기간"},
    ColumnNamePhrases{ColumnRole::lifetime, kGenericNameRank,
                      "duration dauer tenure elapsed 기간 지속시간"},
    ColumnNamePhrases{ColumnRole::lifetime, kGenericNameRank + 1, "time times zeit zeiten 시간"},
    ColumnNamePhrases{
        ColumnRole::repair_time, 1,
        "repair repairs repairtime timetorepair ttr mttr restore restoration timetorestore "
        "reparatur reparaturzeit reparaturdauer reparaturstunden instandsetzung "
        "instandsetzungszeit instandsetzungsdauer wiederherstellung wiederherstellungszeit "
        "wiederherstellungsdauer entstoerzeit entstoerung entstoerungsdauer behebung "
        "behebungszeit behebungsdauer 수리 복구 정비 조치 보수"},
    ColumnNamePhrases{
        ColumnRole::repair_time, 2,
        "downtime downtimes outage outagetime outageduration recovery recoverytime "
        "timetorecover timetorecovery timetoresolve timetoresolution resolutiontime fixtime "
        "timetofix unavailable ausfallzeit ausfallzeiten ausfalldauer stillstand "
        "stillstandszeit stillstandsdauer stillstandzeit stoerungsdauer stoerdauer stoerzeit "
        "unterbrechung unterbrechungsdauer 다운타임 중단 중단시간 장애 장애시간 정지 정지시간 "
        "비가동 비가동시간"},
    ColumnNamePhrases{
        ColumnRole::delayed_entry, 1,
        "entry entered truncation truncated trunc ltrunc tstart startage startingage ageatstart "
        "initialage ageatbegin ageatinstall ageatinstallation ageatpurchase hoursatstart "
        "hoursatinstall observedfrom observedsince observationstart startofobservation "
        "observationbegin firstobserved monitoredfrom monitoredsince monitoringstart "
        "trackedsince eintritt eintrittsalter startalter anfangsalter beobachtungsbeginn "
        "beobachtetab beobachtetseit 관측시작 관찰시작 관측개시 진입 진입연령 시작연령"},
    ColumnNamePhrases{
        ColumnRole::start_date, 1,
        "installed install insert inserted installation installationdate commissioned "
        "commissioning deployed "
        "deployment inservice inservicesince activated activation bought purchased "
        "purchase delivered einbau eingebaut einbaudatum installiert inbetriebnahme "
        "inbetriebnahmedatum inbetriebgenommen inbetriebseit angeschafft anschaffung gekauft "
        "kauf kaufdatum lieferung 설치 도입 투입 구입 구매 납품 가동개시 운영개시 가동시작 "
        "운영시작 사용개시 사용시작 개통"},
    ColumnNamePhrases{
        ColumnRole::start_date, kGenericNameRank,
        "started start starts startdate starttime begin began begun beginning from since "
        "created opened open firstseen born birth beginn startzeit startdatum von ab seit "
        "angelegt 시작 개시 부터 발생 최초"},
    ColumnNamePhrases{
        ColumnRole::failure_date, 1,
        "failed failure fail failedat failedon failuredate died death dead broke broken "
        "crashed ausgefallen ausfall ausfalldatum defekt stoerung stoerungsbeginn "
        "ausfallbeginn kaputt 고장 고장발생 장애발생 장애시작 파손 사망 불량 down downat "
        "downsince outagestart outagestarted outagebegin startofoutage downtimestart detected "
        "occurred reported"},
    ColumnNamePhrases{
        ColumnRole::removal_date, 1,
        "removed remove removal retired retirement decommissioned decommissioning replaced "
        "replacement swapped uninstalled disposed withdrawn outofservice ausgebaut ausbau "
        "ausbaudatum entfernt ersetzt ausgetauscht austausch tausch demontiert demontage "
        "stillgelegt stilllegung ausserbetrieb ausserbetriebnahme ausgemustert 제거 철거 폐기 "
        "교체 해지 퇴역 탈거"},
    ColumnNamePhrases{
        ColumnRole::removal_date, kGenericNameRank,
        "ended end ends enddate endtime until to stopped stop stopdate finished finish closed "
        "close lastseen last ende enddatum endzeit bis beendet geschlossen 종료 까지 끝 완료 "
        "마감"},
    ColumnNamePhrases{
        ColumnRole::restore_date, 1,
        "restored restoration repaired fixed resolved recovered restoredat repairedat "
        "resolvedat recovery up upat "
        "upagain backup outageend outageended endofoutage downtimeend repairdate repairend "
        "repaircompleted endofrepair reparaturende wiederinbetriebnahme behoben repariert "
        "wiederhergestellt "
        "instandgesetzt stoerungsende ausfallende entstoert 복구 수리 해결 복구완료 수리완료 "
        "조치완료 수리종료 장애종료 장애해소 해소"},
    ColumnNamePhrases{ColumnRole::status, 1, "status zustand 상태"},
    ColumnNamePhrases{ColumnRole::status, 2, "event events ereignis 사건 이벤트"},
    ColumnNamePhrases{ColumnRole::status, 3, "state"},
    ColumnNamePhrases{
        ColumnRole::status, 4,
        "censored censoring cens censor rightcensored uncensored zensiert zensierung 중도절단 "
        "절단 관측중단"},
    ColumnNamePhrases{
        ColumnRole::status, 5,
        "failed failure fail fails died death dead deceased broken broke defect defective "
        "faulty crashed observed eventobserved running runs alive active working survived "
        "intact stillrunning inuse inservice inoperation operational ended ausgefallen ausfall "
        "failures defects faults ausfaelle 고장수 고장건수 결함수 defekt kaputt laeuft aktiv "
        "inbetrieb lebt intakt 고장 고장여부 불량 불량여부 파손 "
        "사망 사망여부 가동 가동여부 가동중 작동 작동여부 운영여부 운영중 생존 생존여부 "
        "정상여부 장애여부 사용중 관측"},
    ColumnNamePhrases{ColumnRole::status, kGenericNameRank,
                      "condition outcome result fate reason cause ergebnis befund grund endreason "
                      "removalreason 결과 사유 원인 구분"},
    ColumnNamePhrases{
        ColumnRole::count, 1,
        "count counts freq frequency frequencies quantity qty numberofunits "
        "units anzahl stueck stueckzahl haeufigkeit menge 수량 개수 건수 대수 빈도 도수"}};

struct StatusWords {
  StatusCellMeaning meaning;
  std::string_view words;  ///< separated by '|'
};

constexpr std::array kStatusWords{
    StatusWords{StatusCellMeaning::yes, "1|true|t|yes|y|x|wahr|ja|j|예|네|참|o|유|✓|✔|있음"},
    StatusWords{StatusCellMeaning::no, "0|false|no|n|falsch|nein|아니오|아니요|거짓|무|없음"},
    StatusWords{
        StatusCellMeaning::failed,
        "f|failed|failure|failures|fail|dead|died|death|deceased|event|ended|removed|broken|"
        "broke|defect|defective|faulty|crashed|down|not working|not running|out of order|"
        "uncensored|observed|ausgefallen|ausfall|defekt|kaputt|gestoert|tot|fehler|"
        "unzensiert|고장|고장남|고장발생|고장 발생|실패|장애|불량|파손|"
        "사망|다운|작동불능|고장중|고장 중"},
    StatusWords{
        StatusCellMeaning::running,
        "s|running|runs|censored|right censored|right-censored|suspended|suspension|alive|"
        "active|up|ok|okay|good|healthy|right|in service|in use|in operation|operational|"
        "operating|working|works|online|survived|survivor|intact|still running|still in use|"
        "not failed|no failure|functional|laeuft|laeuft noch|in betrieb|aktiv|intakt|lebt|"
        "zensiert|in ordnung|i.o|funktioniert|betriebsbereit|noch aktiv|nicht ausgefallen|"
        "가동|가동중|가동 중|정상|정상가동|정상 가동|운영|운영중|"
        "운영 중|운전중|운전 중|작동|작동중|작동 중|동작|동작중|"
        "동작 중|사용중|사용 중|생존|중도절단|절단|활성|양호|"
        "이상없음|이상 없음"}};

// Returns the words that mark a column as something other than an observed time.
const std::unordered_set<std::string_view>& non_time_column_words() {
  static const std::unordered_set<std::string_view> words{
      "cost",     "costs",     "price",      "eur",     "usd",    "krw",          "kosten",
      "preis",    "id",        "serial",     "gb",      "tb",     "mb",           "kb",
      "bytes",    "size",      "capacity",   "rate",    "temp",   "temperature",  "rpm",
      "percent",  "pct",       "score",      "crew",    "team",   "version",      "warranty",
      "garantie", "expected",  "expectancy", "planned", "design", "rated",        "nominal",
      "target",   "predicted", "estimated",  "mtbf",    "mttf",   "timeout",      "zone",
      "timezone", "cum",       "cumulative", "누적",    "stamp",  "timestamp",    "비용",
      "가격",     "번호",      "보증",       "예상",    "횟수",   "garantiezeit", "erwartet",
      "soll",     "number",    "nr"};
  return words;
}

using RanksByPhrase = std::unordered_map<std::string, std::vector<std::pair<ColumnRole, int>>>;

const RanksByPhrase& ranks_by_phrase() {
  static const RanksByPhrase ranks = [] {
    RanksByPhrase all;
    for (const ColumnNamePhrases& phrases : kColumnNamePhrases) {
      std::string_view rest = phrases.phrases;
      while (!rest.empty()) {
        const std::size_t end = std::min(rest.find(' '), rest.size());
        if (end > 0)
          all[std::string(rest.substr(0, end))].emplace_back(phrases.role, phrases.match_rank);
        rest.remove_prefix(std::min(end + 1, rest.size()));
      }
    }
    return all;
  }();
  return ranks;
}

/// Returns the stem ("installation" for "installationsdatum"), or "" if no date suffix matches.
std::string strip_date_suffix(const std::string& word) {
  for (const std::string_view suffix : {"sdatum", "datum", "szeitpunkt", "zeitpunkt", "일자",
                                        "일시", "날짜", "시각", "시점", "시간", "기간", "일"}) {
    if (word.size() > suffix.size() && word.ends_with(suffix)) {
      return word.substr(0, word.size() - suffix.size());
    }
  }
  return {};
}

int phrase_rank(ColumnRole role, const std::string& phrase) {
  const auto found = ranks_by_phrase().find(phrase);
  if (found == ranks_by_phrase().end()) return 0;
  for (const auto& [phrase_role, rank] : found->second) {
    if (phrase_role == role) return rank;
  }
  return 0;
}

bool has_any_word(const std::vector<std::string>& words,
                  std::initializer_list<std::string_view> candidates) {
  return std::any_of(words.begin(), words.end(), [&](const std::string& word) {
    return std::find(candidates.begin(), candidates.end(), word) != candidates.end();
  });
}

bool are_all_time_related_words(std::span<const std::string> words) {
  return std::ranges::all_of(words, [](const std::string& word) {
    return seconds_per_unit(word) ||
           has_any_word({word}, {"age", "time", "date", "at", "of", "on", "in", "left", "late",
                                 "delayed", "study", "operating", "alter", "bei", "연령", "나이"});
  });
}

/// Returns true if a column name is only a unit of time, such as "hours" or "days".
bool is_bare_unit(const std::vector<std::string>& words) {
  return words.size() == 1 && words[0].size() > 2 && words[0] != "year" && words[0] != "day" &&
         words[0] != "month" && words[0] != "week" && words[0] != "min" && words[0] != "mon" &&
         words[0] != "sec" && words[0] != "std" && seconds_per_unit(words[0]).has_value();
}

}  // namespace

bool is_non_time_column_name(const std::vector<std::string>& name_words) {
  return std::any_of(name_words.begin(), name_words.end(), [](const std::string& word) {
    return non_time_column_words().count(word) > 0;
  });
}

int name_match_rank(ColumnRole role, const std::vector<std::string>& name_words) {
  const bool is_time = role == ColumnRole::lifetime || role == ColumnRole::repair_time ||
                       role == ColumnRole::delayed_entry;
  if (is_time && is_non_time_column_name(name_words)) return 0;
  if (role == ColumnRole::count) {  // the whole name must match: "cpu count" does not
    std::string joined;
    for (const std::string& word : name_words) joined += word;
    return phrase_rank(role, joined);
  }
  const std::span<const std::string> all_words(name_words);
  int best = 0;
  const auto keep_best = [&](int rank) {
    best = rank > 0 && (best == 0 || rank < best) ? rank : best;
  };
  for (std::size_t i = 0; i < name_words.size(); ++i) {
    std::string phrase;
    for (std::size_t j = i; j < std::min(i + 5, name_words.size()); ++j) {
      phrase += name_words[j];
      // "exit" and "entry" are common words: accept "exit age", but not "exit code" or "log entry".
      const bool is_common_word = role == ColumnRole::delayed_entry || phrase == "exit";
      if (is_common_word && !(are_all_time_related_words(all_words.first(i)) &&
                              are_all_time_related_words(all_words.subspan(j + 1)))) {
        continue;
      }
      keep_best(phrase_rank(role, phrase));
      if (const std::string stem = strip_date_suffix(phrase); !stem.empty()) {
        keep_best(phrase_rank(role, stem));
      }
    }
  }
  if (best == 0 && role == ColumnRole::lifetime && is_bare_unit(name_words))
    best = kGenericNameRank + 2;
  return best;
}

bool is_duration_column_name(const std::vector<std::string>& name_words) {
  const int rank = name_match_rank(ColumnRole::lifetime, name_words);
  if (rank == 0 || rank == kGenericNameRank + 1) return false;
  std::string joined;
  for (const std::string& word : name_words) joined += word;
  return joined != "failuretime" && joined != "timeatfailure" && joined != "followup" &&
         name_words.back() != "bis" &&
         !has_any_word(name_words, {"date", "datum", "start", "begin", "beginn", "end", "ende",
                                    "since", "seit", "from", "von", "last", "날짜", "일자"});
}

std::vector<std::string> strip_date_time_words(const std::vector<std::string>& words) {
  constexpr std::array kSuffixes{"date", "time", "day",  "datum", "uhrzeit",
                                 "zeit", "일자", "날짜", "시각",  "시간"};
  std::vector<std::string> subject;
  for (std::string word : words) {
    for (const std::string_view suffix : kSuffixes) {
      if (!word.ends_with(suffix)) continue;
      word.resize(word.size() - suffix.size());
      break;
    }
    if (!word.empty()) subject.push_back(word);
  }
  return subject;
}

bool is_outage_start_name(const std::vector<std::string>& name_words) {
  return name_match_rank(ColumnRole::start_date, name_words) > 0 ||
         name_match_rank(ColumnRole::failure_date, name_words) > 0;
}

bool is_outage_end_name(const std::vector<std::string>& name_words) {
  return name_match_rank(ColumnRole::removal_date, name_words) > 0 ||
         name_match_rank(ColumnRole::restore_date, name_words) > 0;
}

bool is_point_in_time_name(const std::vector<std::string>& name_words) {
  return is_outage_start_name(name_words) || is_outage_end_name(name_words);
}

bool is_outage_log_column_name(const std::vector<std::string>& name_words) {
  return has_any_word(
      name_words,
      {"incident", "incidents",  "outage",   "outages",         "ticket",     "tickets",
       "severity", "sev",        "downtime", "resolved",        "postmortem", "disruption",
       "stoerung", "stoerungen", "vorfall",  "stoerungsnummer", "장애",       "장애번호",
       "장애명",   "장애유형",   "사고",     "인시던트",        "장애내용",   "장애등급",
       "장애원인"});
}

bool is_censoring_flag_name(const std::vector<std::string>& name_words) {
  const bool means_running = has_any_word(
      name_words, {"censored", "censoring", "cens",     "censor",    "zensiert",    "zensierung",
                   "running",  "runs",      "alive",    "active",    "working",     "survived",
                   "intact",   "use",       "service",  "operation", "operational", "laeuft",
                   "aktiv",    "betrieb",   "lebt",     "intakt",    "중도절단",    "절단",
                   "관측중단", "가동",      "가동여부", "가동중",    "작동",        "작동여부",
                   "운영여부", "운영중",    "생존",     "생존여부",  "정상여부",    "사용중"});
  const bool is_negated = has_any_word(name_words, {"not", "no", "out", "nicht", "ausser"});
  return means_running && !is_negated;
}

bool is_ambiguous_censoring_name(const std::vector<std::string>& name_words) {
  return has_any_word(name_words, {"cens", "censor", "censoring", "zensierung", "delta"});
}

StatusCellMeaning classify_status_cell(std::string_view cell) {
  static const std::unordered_map<std::string_view, StatusCellMeaning> meaning_by_word = [] {
    std::unordered_map<std::string_view, StatusCellMeaning> all;
    for (const StatusWords& row : kStatusWords) {
      std::string_view rest = row.words;
      while (!rest.empty()) {
        const std::string_view word = rest.substr(0, rest.find('|'));
        all.emplace(word, row.meaning);
        rest.remove_prefix(std::min(word.size() + 1, rest.size()));
      }
    }
    return all;
  }();
  if (is_missing_value(cell) && cell != "없음") return StatusCellMeaning::missing;
  const auto found = meaning_by_word.find(normalize_status(cell));
  return found == meaning_by_word.end() ? StatusCellMeaning::unknown : found->second;
}

std::string normalize_status(std::string_view cell) {
  const bool is_digit_with_zeros = cell.size() > 1 && cell[0] >= '0' && cell[0] <= '9' &&
                                   (cell[1] == '.' || cell[1] == ',') &&
                                   cell.find_first_not_of('0', 2) == std::string_view::npos;
  return fold_text(is_digit_with_zeros ? cell.substr(0, 1) : cell);
}

bool is_incident_state_name(const std::vector<std::string>& name_words) {
  const int rank = name_match_rank(ColumnRole::status, name_words);
  return (rank > 0 && rank <= 3) || parse_incident_closed(name_words, "yes").has_value();
}

std::optional<bool> parse_incident_closed(const std::vector<std::string>& name_words,
                                          std::string_view cell) {
  const auto means_closed = [](std::vector<std::string> words) -> std::optional<bool> {
    std::erase_if(words, [](const auto& w) { return w == "is" || w == "still" || w == "noch"; });
    const std::vector phrase{std::accumulate(words.begin(), words.end(), std::string())};
    if (has_any_word(phrase,
                     {"resolved",  "closed",    "done",     "fixed",    "repaired", "restored",
                      "recovered", "completed", "complete", "ended",    "finished", "postmortem",
                      "ok",        "up",        "event",    "observed", "behoben",  "geschlossen",
                      "erledigt",  "beendet",   "해결",     "해결됨",   "완료",     "종료",
                      "복구",      "복구완료",  "조치완료"})) {
      return true;
    }
    if (has_any_word(
            phrase,
            {"open",     "ongoing",       "inprogress", "active",        "new",          "pending",
             "onhold",   "unresolved",    "problem",    "triggered",     "acknowledged", "firing",
             "down",     "investigating", "identified", "monitoring",    "reopened",     "running",
             "censored", "offen",         "laufend",    "inbearbeitung", "inarbeit",     "진행중",
             "미해결",   "처리중",        "조치중"})) {
      return false;
    }
    return std::nullopt;
  };
  const StatusCellMeaning meaning = classify_status_cell(cell);
  if (meaning != StatusCellMeaning::yes && meaning != StatusCellMeaning::no)
    return means_closed(split_folded_words(cell));
  const std::optional<bool> yes_means_closed = means_closed(name_words);
  if (!yes_means_closed) return std::nullopt;
  return *yes_means_closed == (meaning == StatusCellMeaning::yes);
}

bool mentions_maintenance(std::string_view cell) {
  const std::vector<std::string> words = split_folded_words(cell);
  return has_any_word(words, {"planned", "scheduled", "maintenance", "preventive", "geplant",
                              "geplante", "wartung", "점검", "정기점검", "계획작업", "계획여부"}) &&
         !has_any_word(words, {"not", "non", "no", "unplanned", "unscheduled", "emergency",
                               "corrective", "nicht", "ungeplant", "ungeplante", "긴급"});
}

bool is_planned_work_label(std::string_view cell) {
  const std::vector<std::string> words = split_folded_words(cell);
  return mentions_maintenance(cell) &&
         !has_any_word(words, {"failed", "failure", "crash", "crashed", "overran", "after"}) &&
         (std::ranges::count(cell, ' ') < 2 ||
          (words.size() < 5 && std::ranges::count_if(words, mentions_maintenance) > 1));
}

bool is_planned_work_flag(std::vector<std::string> name_words, std::string_view cell) {
  std::erase_if(name_words, [](const std::string& word) {
    return has_any_word({word},
                        {"is", "was", "in", "work", "window", "outage", "downtime", "flag"});
  });
  if (has_any_word({join(name_words, "")}, {"unplanned", "unscheduled", "ungeplant"}))
    return classify_status_cell(cell) == StatusCellMeaning::no;
  return classify_status_cell(cell) == StatusCellMeaning::yes && !name_words.empty() &&
         std::ranges::all_of(name_words, mentions_maintenance);
}

bool is_void_incident(const std::vector<std::string>& name_words, std::string_view cell) {
  const bool is_flag = classify_status_cell(cell) == StatusCellMeaning::yes;
  std::vector<std::string> words = is_flag ? name_words : split_folded_words(cell);
  std::erase_if(words, [](const auto& w) {
    return w == "closed" || w == "resolved" || w == "as" || w == "is";
  });
  const std::vector phrase{join(words, "")};
  const bool is_of_ticket = is_flag || name_match_rank(ColumnRole::status, name_words) > 0 ||
                            has_any_word(name_words, {"resolution", "disposition", "type",
                                                      "category", "code", "typ", "art"});
  return has_any_word(phrase, {"falsepositive", "falsealarm", "fehlalarm", "오탐"}) ||
         (is_of_ticket && has_any_word(phrase, {"cancelled", "canceled", "duplicate", "storniert",
                                                "duplikat", "취소", "중복"}));
}

bool may_be_no_failure(std::string_view cell) {
  return has_any_word(split_folded_words(cell),
                      {"test", "drill", "exercise", "false", "duplicate", "cancelled", "canceled",
                       "testalarm", "테스트", "훈련"}) &&
         classify_status_cell(cell) == StatusCellMeaning::unknown;
}

bool is_party_column_name(const std::vector<std::string>& name_words) {
  return has_any_word(name_words, {"team", "group", "assignee", "assigned", "owner", "by", "vendor",
                                   "department", "queue", "gruppe", "abteilung", "bearbeiter",
                                   "담당", "담당자", "담당팀", "담당부서", "부서"});
}

bool is_comment_or_footnote(std::string_view text) {
  if (text.starts_with('*') || text.starts_with("†") || text.starts_with("#") ||
      text.starts_with("※")) {
    return true;
  }
  const std::size_t colon = text.find(':');
  if (colon == std::string_view::npos || colon > 40) {
    const std::string phrase = fold_text(text.substr(0, 40));
    for (const char* prefix : {"last updated", "updated ", "as of ", "data as of", "exported ",
                               "generated ", "created on ", "printed ", "report date", "stand ",
                               "erstellt ", "exportiert ", "작성일", "기준일"}) {
      if (phrase.starts_with(prefix)) return true;
    }
    return false;
  }
  return has_any_word(split_folded_words(text.substr(0, colon)),
                      {"note",    "notes",    "source",  "sources",   "remark",    "remarks",
                       "comment", "hinweis",  "quelle",  "quellen",   "anmerkung", "bemerkung",
                       "stand",   "exported", "export",  "generated", "erstellt",  "updated",
                       "created", "legend",   "legende", "key",       "주",        "참고",
                       "출처",    "비고",     "기준",    "작성일",    "data"});
}

bool is_summary_row_label(std::string_view text) {
  if (text.empty() || text.size() > 40) return false;
  const std::vector<std::string> words = split_folded_words(text);
  return !words.empty() &&
         has_any_word({words[0]},
                      {"average",  "avg",        "mean",   "median",       "min",     "max",
                       "minimum",  "maximum",    "count",  "std",          "stdev",   "stddev",
                       "standard", "mittelwert", "mittel", "durchschnitt", "schnitt", "anzahl",
                       "평균",     "최대",       "최소",   "중앙값",       "개수",    "건수",
                       "표준편차", "mtbf",       "mttf",   "mttr",         "n"});
}

}  // namespace nines
