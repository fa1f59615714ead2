#include "studies/records/statuses.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <ranges>
#include <set>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "engine/platform/terminal.hpp"
#include "topologies/language/text_folding.hpp"

namespace nines {
namespace {

/// Folded words, with '|' before and after each.
constexpr auto kStatusWords = std::to_array<std::pair<StatusCellMeaning, std::string_view>>({
    {StatusCellMeaning::yes, "|1|true|t|yes|y|x|wahr|ja|j|예|o|"},
    {StatusCellMeaning::no, "|0|false|no|n|falsch|nein|아니오|아니요|없음|"},
    {StatusCellMeaning::failed,
     "|f|failed|failure|fail|dead|died|event|bad|broken|defective|faulty|crashed|down|uncensored|"
     "ausgefallen|ausfall|defekt|kaputt|고장|장애|불량|"},
    {StatusCellMeaning::running,
     "|s|running|censored|suspended|alive|active|up|ok|healthy|in service|in use|operational|"
     "working|good|online|survived|still running|laeuft|laeuft noch|"
     "in betrieb|aktiv|intakt|zensiert|가동|가동중|"
     "가동 중|정상|운영중|운영 중|사용중|사용 중|중도절단|"},
});

/// Returns the form in which status cells are compared: folded, and "1.00" as "1".
std::string comparable_status(std::string_view cell) {
  const bool is_digit_with_zeros = cell.size() > 1 && cell[0] >= '0' && cell[0] <= '9' &&
                                   (cell[1] == '.' || cell[1] == ',') &&
                                   cell.find_first_not_of('0', 2) == std::string_view::npos;
  return fold_text(is_digit_with_zeros ? cell.substr(0, 1) : cell);
}

/// Returns the first cell with each text, in the order of the rows.
std::vector<CsvCell> distinct_cells(const RecordTable& table, const RecordColumn& column,
                                    const std::vector<std::size_t>& rows) {
  std::set<std::string_view> seen;
  std::vector<CsvCell> cells;
  for (const std::size_t row : rows) {
    const CsvCell cell = table.cell(row, column);
    if (seen.insert(cell.text).second) cells.push_back(cell);
  }
  return cells;
}

IsFailureByStatus classify_by_option(RecordTable& table, const RecordColumn& column,
                                     const std::vector<CsvCell>& cells) {
  const std::string& option = table.options.failed_status_words;
  std::set<std::string> failure_words;
  for (const auto word : std::views::split(option, ','))
    failure_words.insert(comparable_status(std::string_view(word)));
  IsFailureByStatus is_failure;
  std::vector<std::string> statuses;
  for (const CsvCell& cell : cells) {
    is_failure[cell.text] = failure_words.contains(comparable_status(cell.text));
    statuses.emplace_back(cell.text);
  }
  if (!std::ranges::contains(std::views::values(is_failure), true)) {
    table.diagnostics.add_error(
        column.span, fmt::format("no row in column '{}' has the status '{}'", column.name, option),
        suggestion_for(option, statuses).text.english());
  }
  return is_failure;
}

/// Returns what "yes" means under this name; `unknown` if statisticians use the name both ways.
StatusCellMeaning meaning_of_yes(const std::vector<std::string>& name) {
  if (has_any_word(name, {"cens", "censor", "censoring", "zensierung", "delta"}))
    return StatusCellMeaning::unknown;
  const bool names_running = has_any_word(
      name, {"censored", "running", "alive",    "active",      "working",  "survived",
             "intact",   "healthy", "ok",       "operational", "use",      "service",
             "zensiert", "laeuft",  "aktiv",    "betrieb",     "중도절단", "가동",
             "가동여부", "가동중",  "작동여부", "운영여부",    "생존여부", "정상여부"});
  const bool is_negated = has_any_word(name, {"not", "no", "never", "out", "nicht", "ausser"});
  return names_running != is_negated ? StatusCellMeaning::running : StatusCellMeaning::failed;
}

/// The distinct cells of a status column, by what they say of the unit.
struct SortedStatuses {
  std::vector<CsvCell> failed, running, missing, unknown;
};

SortedStatuses sort_statuses(const std::vector<CsvCell>& cells, const RecordColumn& column) {
  using enum StatusCellMeaning;
  std::set<std::string> words;
  for (const CsvCell& cell : cells) words.insert(comparable_status(cell.text));
  const StatusCellMeaning of_yes = meaning_of_yes(column.words);
  const StatusCellMeaning of_no = of_yes == unknown ? unknown : of_yes == failed ? running : failed;
  SortedStatuses sorted;
  for (const CsvCell& cell : cells) {
    const std::string word = comparable_status(cell.text);
    StatusCellMeaning meaning = classify_status_cell(cell.text);
    // R writes T and F, and Korean tables O and X, for yes and no.
    if ((word == "f" && words.contains("t")) || (word == "x" && words.contains("o"))) meaning = no;
    if (meaning == yes || meaning == no) meaning = meaning == yes ? of_yes : of_no;
    if (meaning == failed) sorted.failed.push_back(cell);
    if (meaning == running) sorted.running.push_back(cell);
    if (meaning == missing) sorted.missing.push_back(cell);
    if (meaning == unknown) sorted.unknown.push_back(cell);
  }
  return sorted;
}

/// Returns a `--failed` option for each way to read the unknown statuses.
std::string hint_for_unknown(const SortedStatuses& statuses) {
  const auto option = [](const std::vector<CsvCell>& cells) {
    return "--failed " + platform::shell_quote(join(cells, ",", &CsvCell::text));
  };
  const std::vector<CsvCell>& unknown = statuses.unknown;
  if (unknown.empty()) {
    return fmt::format("add {} if an empty cell means still running; otherwise fill in the status",
                       option(statuses.failed));
  }
  if (statuses.failed.empty() && unknown.size() > 2)
    return "add --status none if all units failed; otherwise list the failures in --failed";
  if (statuses.failed.empty() && unknown.size() == 2) {
    return fmt::format("add {} if only that is a failure, or {} if it is the other way round",
                       option({unknown.front()}), option({unknown.back()}));
  }
  if (statuses.failed.empty()) return fmt::format("add {} if it is a failure", option(unknown));
  std::vector<CsvCell> all = statuses.failed;
  append(all, unknown);
  return fmt::format("add {} or {} or {} to say which statuses are failures", option(all),
                     option(statuses.failed), option(unknown));
}

std::optional<bool> words_mean_closed(std::vector<std::string> words) {
  std::erase_if(words, [](const std::string& word) { return word == "is" || word == "still"; });
  const std::vector phrase{join(words, "")};
  if (has_any_word(phrase,
                   {"resolved",  "closed",    "done",    "fixed",       "repaired",   "restored",
                    "recovered", "completed", "ended",   "finished",    "postmortem", "ok",
                    "up",        "event",     "behoben", "geschlossen", "erledigt",   "해결",
                    "완료",      "종료",      "복구완료"}))
    return true;
  if (has_any_word(
          phrase,
          {"open",   "ongoing",       "inprogress", "active",     "new",          "pending",
           "onhold", "unresolved",    "problem",    "triggered",  "acknowledged", "firing",
           "down",   "investigating", "identified", "monitoring", "reopened",     "censored",
           "offen",  "inbearbeitung", "진행중",     "미해결",     "처리중"}))
    return false;
  return std::nullopt;
}

}  // namespace

StatusCellMeaning classify_status_cell(std::string_view cell) {
  static const auto kMeaningByWord = [] {
    std::map<std::string_view, StatusCellMeaning> meanings;
    for (const auto& [meaning, words] : kStatusWords) {
      for (const auto word : std::views::split(words.substr(1, words.size() - 2), '|'))
        meanings.emplace(word, meaning);
    }
    return meanings;
  }();
  const auto known = kMeaningByWord.find(comparable_status(cell));
  if (known != kMeaningByWord.end()) return known->second;
  return is_missing_value(cell) ? StatusCellMeaning::missing : StatusCellMeaning::unknown;
}

IsFailureByStatus classify_statuses(RecordTable& table, const RecordColumn& column,
                                    const std::vector<std::size_t>& rows) {
  const std::vector<CsvCell> cells = distinct_cells(table, column, rows);
  if (!table.options.failed_status_words.empty()) return classify_by_option(table, column, cells);
  const SortedStatuses statuses = sort_statuses(cells, column);
  IsFailureByStatus is_failure;
  for (const CsvCell& cell : statuses.failed) is_failure[cell.text] = true;
  for (const CsvCell& cell : statuses.running) is_failure[cell.text] = false;
  // If only failures or only running units are marked, an empty status means the opposite.
  for (const CsvCell& cell : statuses.missing) is_failure[cell.text] = statuses.failed.empty();
  const bool is_missing_unclear =
      !statuses.missing.empty() && !statuses.failed.empty() && !statuses.running.empty();
  if (!statuses.unknown.empty() || is_missing_unclear) {
    const CsvCell& first = (statuses.unknown.empty() ? statuses.missing : statuses.unknown).front();
    table.diagnostics.add_error(
        first.span,
        fmt::format("cannot tell whether '{}' in column '{}' means failed or running", first.text,
                    column.name),
        hint_for_unknown(statuses));
  }
  return is_failure;
}

std::optional<bool> is_incident_closed(const RecordTable& table, std::size_t row,
                                       const RecordColumn* state) {
  if (state == nullptr) return std::nullopt;
  const std::string_view cell = table.cell(row, *state).text;
  const StatusCellMeaning meaning = classify_status_cell(cell);
  if (meaning != StatusCellMeaning::yes && meaning != StatusCellMeaning::no)
    return words_mean_closed(split_folded_words(cell));
  return words_mean_closed(state->words).transform([&](bool yes_means_closed) {
    return yes_means_closed == (meaning == StatusCellMeaning::yes);
  });
}

const RecordColumn* find_incident_state(const RecordTable& table, const RecordColumns& candidates) {
  for (const RecordColumn* column : candidates) {
    const auto tells = [&](std::size_t row) {
      return is_incident_closed(table, row, column).has_value();
    };
    // An "event" may be a description, but a "status" in unknown words deserves a warning.
    if (has_any_word(column->words, {"status", "state"})) return column;
    // A monitor calls each of its events "down", however it ended.
    const bool is_label = column->role == ColumnRole::status &&
                          distinct_cells(table, *column, table.rows).size() == 1;
    if (!is_label && std::ranges::any_of(table.rows, tells)) return column;
  }
  return nullptr;
}

}  // namespace nines
