#include "topologies/importing/keepalived/preprocessor.hpp"

#include <sqlite3.h>
#include <boost/algorithm/string/replace.hpp>

#include <algorithm>
#include <filesystem>
#include <map>
#include <set>
#include <string_view>
#include <utility>

#include "engine/base/lists.hpp"

namespace nines::keepalived {
namespace {

constexpr std::size_t kMaxHosts = 32;
constexpr int kMaxExpansionDepth = 16;
constexpr std::size_t kMaxExpandedBytes = 4'000'000;  // for all hosts together
constexpr std::string_view kBlanks = " \t\r\f\v";
constexpr std::string_view kParameterChars =
    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_";

std::string_view without_outer_blanks(std::string_view text) {
  const std::size_t begin = text.find_first_not_of(kBlanks);
  if (begin == std::string_view::npos) return {};
  return text.substr(begin, text.find_last_not_of(kBlanks) + 1 - begin);
}

/// Splits a line into its first word and the rest.
std::pair<std::string_view, std::string_view> split_first_word(std::string_view text) {
  const std::size_t end = std::min(text.find_first_of(kBlanks), text.size());
  return {text.substr(0, end), without_outer_blanks(text.substr(end))};
}

/// Removes a comment, which starts with "#" or "!" outside double quotes.
std::string_view without_comment(std::string_view line) {
  bool is_quoted = false;
  for (std::size_t i = 0; i < line.size(); ++i) {
    if (line[i] == '\\') {
      ++i;
    } else if (line[i] == '"') {
      is_quoted = !is_quoted;
    } else if (!is_quoted && (line[i] == '#' || line[i] == '!')) {
      return line.substr(0, i);
    }
  }
  return line;
}

/// True if the glob of an `include` can mean `path`. The files were copied from their host, so only
/// the file name and, for a name with wildcards, its folder are compared.
bool matches_include(const std::filesystem::path& pattern, const std::filesystem::path& path,
                     const std::filesystem::path& including_path) {
  if (pattern.filename() == path.filename()) return true;
  // Windows has no fnmatch(3). SQLite matches alike, but negates a set with ^.
  const std::string glob = boost::replace_all_copy(pattern.filename().string(), "[!", "[^");
  if (sqlite3_strglob(glob.c_str(), path.filename().string().c_str()) != 0) return false;
  return pattern.has_parent_path()
             ? pattern.parent_path().filename() == path.parent_path().filename()
             : path.parent_path() == including_path.parent_path();
}

/// Returns how many leading folders two paths have in common.
std::ptrdiff_t common_folder_count(const std::string& a, const std::string& b) {
  return std::count(a.begin(), std::ranges::mismatch(a, b).in1, '/');
}

class Preprocessor {
 public:
  Preprocessor(const std::vector<SourceText>& sources, const std::vector<std::size_t>& files,
               Messages& messages)
      : sources_(sources), files_(files), messages_(messages) {}

  HostLines expand(std::size_t file, const std::string& config_id) {
    host_ = {file, config_id};
    parameters_.clear();
    config_ids_.clear();
    continued_parameter_.clear();
    expand_file(file, 0);
    return std::move(host_);
  }

  /// Returns the ids of the `@id` lines that the last expansion met.
  const std::set<std::string>& config_ids() const { return config_ids_; }
  bool is_included(std::size_t file) const { return included_files_.contains(file); }

 private:
  void expand_file(std::size_t file, int depth) {
    open_files_.push_back(file);
    const std::string_view text = sources_[file].text();
    constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";
    std::size_t begin = text.starts_with(kByteOrderMark) ? kByteOrderMark.size() : 0;
    while (begin < text.size() && !messages_.has_errors()) {
      const std::size_t end = std::min(text.find('\n', begin), text.size());
      const std::string_view line = without_outer_blanks(text.substr(begin, end - begin));
      // "{#" opens a comment of Jinja, which the parser reports as a template.
      expand_line({file, static_cast<std::uint32_t>(begin)},
                  line.starts_with("{#") ? "{%" : without_comment(line), depth);
      begin = end + 1;
    }
    open_files_.pop_back();
  }

  void expand_line(FilePosition at, std::string_view line, int depth) {
    line = without_outer_blanks(line);
    if (!continued_parameter_.empty()) {
      extend_parameter(std::exchange(continued_parameter_, {}), line);
      return;
    }
    if (!spend_budget(at, line.size() + 1, depth) || line.empty()) return;
    const auto [word, rest] = split_first_word(line);
    if (word.starts_with('@') && word.find('@', 1) == std::string_view::npos) {
      const bool is_negated = word.starts_with("@^");
      const std::string id(word.substr(is_negated ? 2 : 1));
      config_ids_.insert(id);
      if ((id == host_.config_id) != is_negated) expand_line(at, rest, depth + 1);
    } else if (define_parameter(line)) {
      return;
    } else if (const std::string replaced = substitute(at, line); replaced != line) {
      for (std::size_t begin = 0; begin < replaced.size();) {
        const std::size_t end = std::min(replaced.find('\n', begin), replaced.size());
        expand_line(at, std::string_view(replaced).substr(begin, end - begin), depth + 1);
        begin = end + 1;
      }
    } else if (word.starts_with("~SEQ") || word.starts_with("~LST")) {
      messages_.error(at, "'~SEQ' and '~LST' are not supported", "write out the repeated lines");
    } else if (word.starts_with("include") && word.size() <= std::string_view("includer").size()) {
      include(at, rest, depth);  // includer, includem, … differ only in which errors are fatal
    } else {
      host_.lines.push_back({at, std::string(line)});
    }
  }

  /// Returns false, with an error, if the input is too large or expands without end.
  bool spend_budget(FilePosition at, std::size_t bytes, int depth) {
    expanded_bytes_ += bytes;
    if (depth > kMaxExpansionDepth) {
      messages_.error(at, "parameters or 'include' lines are nested too deeply");
    } else if (expanded_bytes_ > kMaxExpandedBytes) {
      messages_.error(at, "the configuration is too large to import");
    }
    return !messages_.has_errors();
  }

  bool define_parameter(std::string_view line) {
    const std::size_t end = line.find_first_not_of(kParameterChars, 1);
    if (line.front() != '$' || end == 1 || end == std::string_view::npos || line[end] != '=')
      return false;
    const std::string name(line.substr(1, end - 1));
    parameters_[name].clear();
    extend_parameter(name, line.substr(end + 1));
    return true;
  }

  void extend_parameter(const std::string& name, std::string_view text) {
    std::string& value = parameters_[name];
    value += text;
    if (!text.ends_with('\\')) return;
    value.back() = '\n';
    continued_parameter_ = name;
  }

  /// Replaces "${NAME}", and "$NAME" before a blank. An undefined parameter stays as it is.
  std::string substitute(FilePosition at, std::string_view line) {
    std::string out;
    for (std::size_t dollar = line.find('$'); dollar != std::string_view::npos;
         dollar = line.find('$')) {
      const bool in_braces = line.substr(dollar + 1, 1) == "{";
      const std::size_t begin = dollar + (in_braces ? 2 : 1);
      const std::size_t end = std::min(line.find_first_not_of(kParameterChars, begin), line.size());
      const std::string_view next = line.substr(end, 1);
      const bool is_complete = in_braces ? next == "}" : without_outer_blanks(next).empty();
      const auto found = parameters_.find(line.substr(begin, end - begin));
      if (!is_complete || found == parameters_.end()) {
        out += line.substr(0, end);
        line.remove_prefix(end);
        continue;
      }
      if (!spend_budget(at, found->second.size(), 0)) return {};
      out.append(line.substr(0, dollar)).append(found->second);
      line.remove_prefix(end + (in_braces ? 1 : 0));
    }
    out += line;
    return out;
  }

  /// Expands the matching files. If several hosts have such files, the nearest ones count.
  void include(FilePosition at, std::string_view quoted_pattern, int depth) {
    if (!spend_budget(at, files_.size() * quoted_pattern.size(), depth)) return;
    std::string pattern(quoted_pattern);
    std::erase(pattern, '"');
    const std::string& own_path = sources_[at.file].path();
    const auto own_name = std::filesystem::path(sources_[host_.file].path()).filename();
    std::map<std::ptrdiff_t, std::map<std::string, std::size_t>> matches_by_nearness;
    for (const std::size_t file : files_) {
      const std::string& path = sources_[file].path();
      if (contains(open_files_, file) || std::filesystem::path(path).filename() == own_name ||
          !matches_include(pattern, path, own_path)) {
        continue;
      }
      matches_by_nearness[common_folder_count(path, own_path)].emplace(path, file);
    }
    if (matches_by_nearness.empty()) {
      messages_.warn(at, "skipped 'include': none of the given files matches it", "",
                     "add the included files to the command line");
      messages_.note_unread(Message("included files (not given)"));
      return;
    }
    for (const auto& [path, file] : matches_by_nearness.rbegin()->second) {
      included_files_.insert(file);
      expand_file(file, depth + 1);
    }
  }

  const std::vector<SourceText>& sources_;
  const std::vector<std::size_t>& files_;
  Messages& messages_;
  HostLines host_;
  std::map<std::string, std::string, std::less<>> parameters_;
  std::string continued_parameter_;  ///< its definition continues on the next line; empty: none
  std::set<std::string> config_ids_;
  std::vector<std::size_t> open_files_;
  std::set<std::size_t> included_files_;
  std::size_t expanded_bytes_ = 0;
};

}  // namespace

std::vector<HostLines> preprocess(const std::vector<SourceText>& sources,
                                  const std::vector<std::size_t>& files, Messages& messages) {
  // A first pass finds the included files and the ids.
  Messages first_messages;
  Preprocessor first_pass(sources, files, first_messages);
  std::map<std::size_t, std::set<std::string>> ids_by_file;
  for (const std::size_t file : files) {
    first_pass.expand(file, "");
    std::set<std::string> ids = first_pass.config_ids();
    if (ids.size() < 2) ids.insert("");  // the host that no line names
    ids_by_file[file] = std::move(ids);
  }
  Preprocessor preprocessor(sources, files, messages);
  std::vector<HostLines> hosts;
  std::set<std::string_view> shared_texts;  // a file with `@id` lines is the same on every host
  for (const std::size_t file : files) {
    const std::set<std::string>& ids = ids_by_file[file];
    if (first_pass.is_included(file) && !first_messages.has_errors()) continue;
    if (ids.size() > 1 && !shared_texts.insert(sources[file].text()).second) continue;
    if (hosts.size() + ids.size() > kMaxHosts) {
      messages.error({file, 0}, "too many hosts to import (limit: 32)");
      break;
    }
    for (const std::string& id : ids) hosts.push_back(preprocessor.expand(file, id));
  }
  if (hosts.empty()) messages.error({files.front(), 0}, "the files include each other");
  return hosts;
}

}  // namespace nines::keepalived
