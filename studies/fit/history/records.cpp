#include "studies/fit/history/records.hpp"

#include <algorithm>
#include <stdexcept>

#include "engine/base/text.hpp"
#include "topologies/language/text_folding.hpp"

namespace nines::history {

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
                              ? add_json_records(path, convert_to_utf8(std::move(text)), records)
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
