#include "studies/records/format_detector.hpp"

#include <algorithm>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "engine/base/text.hpp"
#include "topologies/language/text_folding.hpp"

namespace nines {
namespace {

constexpr double kDayLength_s = 86400.0;
constexpr double kMaxPlausibleLifetime_s = 20 * 365 * kDayLength_s;
constexpr std::array<const char*, kDateOrderCount> kDateOrderNames{"ymd", "dmy", "mdy"};

std::string format_plain_number(double number) { return fmt::format("{:.10g}", number); }

}  // namespace

DecimalMark CellFormatDetector::detect_decimal_mark(
    const std::vector<const ColumnCells*>& columns) {
  if (!options_.decimal_mark.empty()) {
    return options_.decimal_mark == "," ? DecimalMark::comma : DecimalMark::point;
  }
  DecimalMarkDetector detector;
  for (const ColumnCells* column : columns) {
    for (const CsvCell& cell : column->cells) detector.add_cell(cell.text);
  }
  if (const auto mark = detector.detected_mark()) return *mark;
  const std::string_view ambiguous = detector.ambiguous_cell();
  // In a comma-separated file, read an ambiguous number such as 1.204 with a decimal point.
  if (ambiguous.empty() || (separator_ == ',' && !ambiguous.contains(','))) {
    return DecimalMark::point;
  }
  for (const ColumnCells* column : columns) {
    for (const CsvCell& cell : column->cells) {
      if (cell.text != ambiguous) continue;
      const auto format_as = [&](DecimalMark mark) {
        return format_plain_number(parse_cell_duration(ambiguous, mark, 0.0)
                                       .value_or(CellDuration{})
                                       .seconds_or_bare_number);
      };
      const std::string comma = format_as(DecimalMark::comma);
      const std::string point = format_as(DecimalMark::point);
      diagnostics_.add_error(
          cell.span,
          fmt::format("'{}' is ambiguous: it could mean {} or {}", ambiguous, comma, point),
          fmt::format("add --decimal , for {}, or --decimal . for {}", comma, point));
      return DecimalMark::point;
    }
  }
  return DecimalMark::point;
}

/// Reports an error if "m" is the column's only unit, since it may then mean minutes or months.
void CellFormatDetector::report_minutes_or_months_ambiguity(const ColumnCells& column) {
  const CsvCell* first = nullptr;
  for (const CsvCell& cell : column.cells) {
    if (cell.text.empty()) continue;
    const std::size_t letter = cell.text.find_first_not_of("0123456789., ");
    if (letter == std::string_view::npos) continue;
    if (cell.text.substr(letter) != "m") return;
    if (first == nullptr) first = &cell;
  }
  if (first == nullptr) return;
  const std::string_view number = first->text.substr(0, first->text.size() - 1);
  diagnostics_.add_error(
      first->span, fmt::format("'{}' is ambiguous: it could mean minutes or months", first->text),
      fmt::format("write {0}min or {0}month", number));
}

/// Returns the unit that `--unit` ("h", or "age=d,repair=h") gives the column, or nullopt.
std::optional<double> CellFormatDetector::unit_from_options_s(const std::string& column_name) {
  std::optional<double> unit;
  std::string_view rest = options_.time_unit;
  while (!rest.empty()) {
    const std::string_view item = rest.substr(0, rest.find(','));
    rest.remove_prefix(std::min(item.size() + 1, rest.size()));
    const std::size_t equals = item.rfind('=');
    const bool applies_to_all = equals == std::string_view::npos;
    const std::string_view word = applies_to_all ? item : item.substr(equals + 1);
    const auto unit_s = seconds_per_unit(fold_text(word));
    if (!unit_s) {
      diagnostics_.add_error(SourceSpan{0, 0}, fmt::format("--unit: '{}' is not a time unit", word),
                             "write --unit h or --unit d");
    } else if (applies_to_all || fold_text(item.substr(0, equals)) == fold_text(column_name)) {
      unit = unit_s;
    }
  }
  return unit;
}

double CellFormatDetector::detect_unit_s(const ColumnCells& column, TimeKind kind, DecimalMark mark,
                                         std::string_view unit_row_text) {
  double max_unitless = -1.0;  // -1 if every cell has its own unit
  for (const CsvCell& cell : column.cells) {
    const auto time = parse_cell_duration(cell.text, mark, 0.0);
    if (time && !time->has_unit)
      max_unitless = std::max(max_unitless, time->seconds_or_bare_number);
  }
  if (kind == TimeKind::lifetime) report_minutes_or_months_ambiguity(column);
  const std::string name = fold_text(column.name);
  if (name.contains("mm:ss") && !name.contains("h:mm")) return 60.0;
  const ColumnHeaderTimeUnit header_unit =
      parse_header_unit(unit_row_text.empty() ? std::string_view(column.name) : unit_row_text);
  if (header_unit.unit_s) return *header_unit.unit_s;
  if (max_unitless < 0) return kDayLength_s;
  const auto option_unit_s = unit_from_options_s(column.name);
  if (option_unit_s) return *option_unit_s;

  const bool is_only_unit = !has_reported_missing_unit_ && options_.time_unit.empty();
  has_reported_missing_unit_ = true;
  const auto format_option = [&](const char* unit) {
    const std::string existing = options_.time_unit.empty() ? "" : options_.time_unit + ",";
    return "--unit " + shell_quote(is_only_unit ? unit : existing + column.name + "=" + unit);
  };
  const std::string message = column.name.empty()
                                  ? std::string("the times have no unit")
                                  : fmt::format("column '{}' has no time unit", column.name);
  if (kind == TimeKind::repair) {
    diagnostics_.add_error(column.header_span, message,
                           fmt::format("add {} for hours, or {} for minutes", format_option("h"),
                                       format_option("min")));
    return kDayLength_s;
  }
  // A list without a header is assumed to be in days, unless that gives implausible lifetimes.
  if (column.name.empty() && max_unitless * kDayLength_s < kMaxPlausibleLifetime_s) {
    diagnostics_.add_warning(column.header_span, message + " and are read as days",
                             fmt::format("add {} if they are hours", format_option("h")));
  } else {
    diagnostics_.add_error(
        column.header_span, message,
        fmt::format("add {} for hours, or {} for days", format_option("h"), format_option("d")));
  }
  return kDayLength_s;
}

double CellFormatDetector::detect_entry_age_unit_s(const ColumnCells& column, DecimalMark mark,
                                                   std::string_view unit_row_text,
                                                   std::optional<double> lifetime_unit_s) {
  const bool has_own_unit =
      parse_header_unit(unit_row_text.empty() ? std::string_view(column.name) : unit_row_text)
          .unit_s ||
      fold_text(options_.time_unit).find(fold_text(column.name) + "=") != std::string::npos;
  return lifetime_unit_s && !has_own_unit
             ? *lifetime_unit_s
             : detect_unit_s(column, TimeKind::lifetime, mark, unit_row_text);
}

DateOrder CellFormatDetector::detect_date_order(const std::vector<const ColumnCells*>& columns) {
  for (std::size_t i = 0; i < kDateOrderCount; ++i) {
    if (options_.date_order == kDateOrderNames[i]) return static_cast<DateOrder>(i);
  }
  std::array<std::size_t, kDateOrderCount> parsed_count{};
  std::array<std::size_t, kDateOrderCount> reversed_count{};
  std::vector<const CsvCell*> order_dependent_cells;
  for (std::size_t r = 0; r < columns[0]->cells.size(); ++r) {
    std::array<std::optional<double>, kDateOrderCount> previous_s;
    for (const ColumnCells* column : columns) {
      const CsvCell& cell = column->cells[r];
      const ParsedDate date = parse_date(cell.text);
      if (!date.is_valid()) continue;
      bool differs = false;
      for (std::size_t i = 0; i < kDateOrderCount; ++i) {
        const auto& time_s = date.unix_time_by_order_s[i];
        parsed_count[i] += time_s ? 1 : 0;
        reversed_count[i] += time_s && previous_s[i] && *time_s < *previous_s[i] ? 1 : 0;
        if (time_s) previous_s[i] = time_s;
        differs = differs || time_s != date.unix_time_by_order_s[0] ||
                  time_s != date.unix_time_by_order_s[1];
      }
      if (differs && order_dependent_cells.size() < 1000) order_dependent_cells.push_back(&cell);
    }
  }
  std::vector<std::size_t> best_orders;
  const std::size_t max_parsed = *std::max_element(parsed_count.begin(), parsed_count.end());
  std::size_t min_reversed = reversed_count[0] + reversed_count[1] + reversed_count[2];
  for (std::size_t i = 0; i < kDateOrderCount; ++i) {
    if (parsed_count[i] == max_parsed) min_reversed = std::min(min_reversed, reversed_count[i]);
  }
  for (std::size_t i = 0; i < kDateOrderCount; ++i) {
    if (parsed_count[i] == max_parsed && reversed_count[i] == min_reversed)
      best_orders.push_back(i);
  }
  for (const CsvCell* cell : order_dependent_cells) {
    const ParsedDate date = parse_date(cell->text);
    const auto& a = date.unix_time_by_order_s[best_orders.front()];
    const auto& b = date.unix_time_by_order_s[best_orders.back()];
    if (!a || !b || *a == *b) continue;
    diagnostics_.add_error(cell->span,
                           fmt::format("'{}' is ambiguous: it could mean {} or {}", cell->text,
                                       format_long_date(*a), format_long_date(*b)),
                           fmt::format("add --dates {} for {}, or --dates {} for {}",
                                       kDateOrderNames[best_orders.front()], format_long_date(*a),
                                       kDateOrderNames[best_orders.back()], format_long_date(*b)));
    break;
  }
  return static_cast<DateOrder>(best_orders.front());
}

CellFormatDetector::IsFailureByStatus CellFormatDetector::classify_by_failed_status_words(
    const ColumnCells& column) {
  std::set<std::string> words;
  std::string_view rest = options_.failed_status_words;
  while (!rest.empty()) {
    const std::string_view item = rest.substr(0, rest.find(','));
    rest.remove_prefix(std::min(item.size() + 1, rest.size()));
    words.insert(normalize_status(item));
  }
  IsFailureByStatus event_by_status;
  bool has_event = false;
  for (const CsvCell& cell : column.cells) {
    if (event_by_status.count(cell.text) > 0) continue;
    const bool is_event = words.count(normalize_status(cell.text)) > 0;
    event_by_status.emplace(cell.text, is_event);
    has_event = has_event || is_event;
  }
  if (!has_event) {
    std::vector<std::string> statuses;
    for (const auto& [text, is_event] : event_by_status) statuses.emplace_back(text);
    std::sort(statuses.begin(), statuses.end());
    diagnostics_.add_error(column.header_span,
                           fmt::format("no row in column '{}' has the status '{}'", column.name,
                                       options_.failed_status_words),
                           suggestion_for(options_.failed_status_words, statuses).text.english());
  }
  return event_by_status;
}

CellFormatDetector::IsFailureByStatus CellFormatDetector::classify_statuses(
    const ColumnCells& column) {
  if (!options_.failed_status_words.empty()) return classify_by_failed_status_words(column);
  CellByText cell_by_text;
  std::set<std::string> words;
  for (const CsvCell& cell : column.cells) {
    if (cell_by_text.emplace(cell.text, cell).second) words.insert(normalize_status(cell.text));
  }
  const bool yes_means_censored = is_censoring_flag_name(split_folded_words(column.name));
  const auto meaning_of = [&](const CsvCell& cell) {
    const std::string word = fold_text(cell.text);
    if (word == "f" && words.count("t") > 0) return StatusCellMeaning::no;  // R's T/F booleans
    if (word == "x" && words.count("o") > 0)
      return StatusCellMeaning::no;  // Korean tables write O for yes and X for no
    return classify_status_cell(cell.text);
  };
  IsFailureByStatus event_by_status;
  std::vector<CsvCell> failed;
  std::vector<CsvCell> unknown;
  std::vector<CsvCell> empty;
  bool has_censored = false;
  for (const auto& [text, cell] : cell_by_text) {
    const StatusCellMeaning meaning = meaning_of(cell);
    if (meaning == StatusCellMeaning::missing) {
      empty.push_back(cell);
      continue;
    }
    if (meaning == StatusCellMeaning::unknown) unknown.push_back(cell);
    const bool is_event = meaning == StatusCellMeaning::failed ||
                          (meaning == StatusCellMeaning::yes && !yes_means_censored) ||
                          (meaning == StatusCellMeaning::no && yes_means_censored);
    event_by_status.emplace(text, is_event);
    if (is_event) failed.push_back(cell);
    has_censored = has_censored || (!is_event && meaning != StatusCellMeaning::unknown);
  }
  // If only failures or only censored rows are labelled, an empty status means the opposite.
  for (const CsvCell& cell : empty) {
    event_by_status.emplace(cell.text, failed.empty());
    if (has_censored && !failed.empty()) unknown.push_back(cell);
  }
  // Codes 1 and 2 are ambiguous: a failure is 2 in R (`Surv`, package survival), and 1 elsewhere.
  if (words.count("2") > 0 && words.count("0") == 0) {
    unknown = std::move(failed);
    failed.clear();
    for (const auto& [text, cell] : cell_by_text) {
      if (text.starts_with('2')) unknown.push_back(cell);
    }
  }
  if (!unknown.empty()) {
    report_unknown_statuses(column, failed, unknown);
  } else if (is_ambiguous_censoring_name(split_folded_words(column.name)) && !failed.empty() &&
             has_censored) {
    report_ambiguous_censoring(column, cell_by_text);
  }
  return event_by_status;
}

void CellFormatDetector::report_ambiguous_censoring(const ColumnCells& column,
                                                    const CellByText& cell_by_text) {
  std::set<std::string> words;
  for (const auto& [text, cell] : cell_by_text) {
    if (!is_missing_value(text)) words.emplace(text);
  }
  diagnostics_.add_error(
      column.header_span,
      fmt::format("cannot tell whether column '{}' marks failed units or running (censored) units",
                  column.name),
      fmt::format("add --failed {} or --failed {} to say which value means a failure",
                  shell_quote(*words.rbegin()), shell_quote(*words.begin())));
}

/// Reports the first unrecognised status, with a `--failed` option for each interpretation.
void CellFormatDetector::report_unknown_statuses(const ColumnCells& column,
                                                 const std::vector<CsvCell>& failed,
                                                 const std::vector<CsvCell>& unknown) {
  const CsvCell& first = *std::min_element(
      unknown.begin(), unknown.end(),
      [](const CsvCell& a, const CsvCell& b) { return a.span.begin < b.span.begin; });
  using WordSet = std::set<std::string>;
  const auto distinct_texts = [](const std::vector<CsvCell>& cells) {
    WordSet words;
    for (const CsvCell& cell : cells) words.emplace(cell.text);
    return words;
  };
  const WordSet failure_words = distinct_texts(failed);
  const WordSet unknown_words = distinct_texts(unknown);
  WordSet all_words = failure_words;
  all_words.insert(unknown_words.begin(), unknown_words.end());
  std::string hint;
  const auto suggest = [&](const WordSet& words, const char* condition) {
    if (words.empty()) return;
    hint += fmt::format("{} --failed {} {}", hint.empty() ? "add" : ", or",
                        shell_quote(fmt::format("{}", fmt::join(words, ","))), condition);
  };
  const std::string word(first.text);
  if (word.empty()) {
    suggest(failure_words, "if an empty cell means still running; otherwise fill in the status");
  } else if (unknown_words.size() == 1) {
    suggest(all_words, "if it is a failure");
    suggest(failure_words, "if it is not a failure");
    if (!failure_words.empty())
      suggest(unknown_words, "if it is the only status that means a failure");
  } else {
    WordSet rest = unknown_words;
    rest.erase(word);
    suggest(all_words, "if all of these are failures");
    suggest(failure_words, "if the other statuses are not failures");
    if (failure_words.empty()) suggest({word}, "if the other statuses are not failures");
    if (failure_words.empty()) suggest(rest, "if it is the other way round");
  }
  diagnostics_.add_error(
      first.span,
      fmt::format("cannot tell whether '{}' in column '{}' means failed or running", first.text,
                  column.name),
      hint);
}

bool is_end_date_placeholder(std::string_view text) {
  if (is_missing_value(text) || text.starts_with("9999") || text.starts_with("2999") ||
      text.starts_with("0000") || text.starts_with("31.12.9999") ||
      text.starts_with("31/12/9999") || text.starts_with("12/31/9999")) {
    return true;
  }
  if (text.front() >= '0' && text.front() <= '9') return false;
  constexpr std::array kOpenEndWords{"today", "now",   "present", "current", "heute",
                                     "jetzt", "offen", "open",    "ongoing", "noch",
                                     "현재",  "지금",  "미정"};
  const std::string word = fold_text(text);
  return classify_status_cell(text) == StatusCellMeaning::running ||
         std::find(kOpenEndWords.begin(), kOpenEndWords.end(), word) != kOpenEndWords.end();
}

}  // namespace nines
