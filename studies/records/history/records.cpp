#include "studies/records/history/records.hpp"

#include <algorithm>
#include <stdexcept>

#include "engine/base/text.hpp"
#include "topologies/language/names.hpp"
#include "topologies/language/text_folding.hpp"

namespace nines::history {

std::vector<Period> joined_periods(std::vector<Period> periods, double slack_s) {
  std::ranges::sort(periods);
  std::vector<Period> joined;
  for (const Period& next : periods) {
    if (joined.empty() || next.begin_s > joined.back().end_s + slack_s) joined.push_back(next);
    joined.back().end_s = std::max(joined.back().end_s, next.end_s);
  }
  return joined;
}

RecordFilter parse_record_filter(const std::string& text) {
  const std::size_t equals = text.find('=');
  const bool is_negated = equals != std::string::npos && equals > 0 && text[equals - 1] == '!';
  const std::string column = text.substr(0, is_negated ? equals - 1 : equals);
  if (equals == std::string::npos || column.empty()) {
    throw std::invalid_argument("--where: '" + text +
                                "' is no condition\nhint: write type=outage or 'type!=change*'");
  }
  return {column, fold_text(text.substr(equals + 1)), is_negated};
}

bool passes_filters(const std::vector<RecordFilter>& filters,
                    const std::function<std::string_view(const std::string&)>& value_of) {
  const auto matches = [&](const RecordFilter& filter) {
    return matches_glob(filter.pattern, fold_text(value_of(filter.column)));
  };
  return std::ranges::all_of(filters, [&](const RecordFilter& filter) {
    if (filter.is_negated) return !matches(filter);
    return std::ranges::any_of(filters, [&](const RecordFilter& other) {
      return !other.is_negated && other.column == filter.column && matches(other);
    });
  });
}

bool is_json_text(std::string_view text) {
  // After a comment or a Markdown fence, the JSON parser gives the better message.
  if (text.starts_with("//") || text.starts_with("```"))
    text.remove_prefix(std::min(text.size(), text.find('\n')));
  const std::size_t first = text.find_first_not_of(" \t\r\n");
  if (first == std::string_view::npos || (text[first] != '{' && text[first] != '[')) return false;
  // The header of a table may begin with a unit in brackets.
  const std::size_t second = text.find_first_not_of(" \t\r\n", first + 1);
  return second != std::string_view::npos &&
         std::string_view("\"{}]").find(text[second]) != std::string_view::npos;
}

void add_records(const std::string& path, std::string text, const RecordOptions& options,
                 Records& records) {
  if (text.empty()) throw std::invalid_argument(path + ": the file is empty");
  const RecordKind kind = is_json_text(text)
                              ? add_json_records(path, text, options, records)
                              : add_incident_table(path, std::move(text), options, records);
  if (records.kind.value_or(kind) != kind) {
    throw std::invalid_argument(path +
                                ": this is another kind of record than the files before it\n"
                                "hint: pass incident lists, Prometheus series and pods separately");
  }
  records.kind = kind;
}

std::string read_record_file(const std::string& path) {
  constexpr std::size_t kMaxBytes = 100'000'000;
  TextFile file = read_text_file(path, kMaxBytes);
  if (file.size_bytes > kMaxBytes)
    throw std::runtime_error(path + ": the file is too large (limit: 100 MB)");
  return std::move(file.text);
}

}  // namespace nines::history
