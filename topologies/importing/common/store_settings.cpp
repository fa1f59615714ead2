#include "topologies/importing/common/store_settings.hpp"

#include <algorithm>
#include <array>
#include <cctype>

#include "engine/base/lists.hpp"

namespace nines {
namespace {

bool is_small_number(std::string_view word) {
  constexpr std::size_t kMaxDigits = 7;
  return !word.empty() && word.size() <= kMaxDigits &&
         word.find_first_not_of("0123456789") == std::string_view::npos;
}

/// Returns the words of a line in lower case, with "_" for "." and "-". A variable starts with "$",
/// and an empty string becomes "false".
std::vector<std::string> setting_words(std::string_view line) {
  std::vector<std::string> words(1);
  for (std::size_t i = 0; i < line.size() && line[i] != '#'; ++i) {
    const auto c = static_cast<unsigned char>(line[i]);
    const auto next = static_cast<unsigned char>(i + 1 < line.size() ? line[i + 1] : ' ');
    const bool joins_list = c == ',' && std::isalpha(next) != 0 && words.back().ends_with("er");
    if (std::isalnum(c) != 0 || c == '$' || joins_list) {  // "broker,controller" is one value
      words.back() += static_cast<char>(std::tolower(c));
    } else if (c == '.' || c == '-' || c == '_') {
      words.back() += '_';
    } else if ((c == '"' || c == '\'') && next == c && words.back().empty()) {
      words.insert(words.end() - 1, "false");
    } else if (!words.back().empty() && words.back() != "$") {
      words.emplace_back();
    }
  }
  if (words.back().empty()) words.pop_back();
  return words;
}

/// `after` is the word after the value, as in "down-after-milliseconds mymaster 5000".
std::string setting_value(const std::string& word, const std::string& after) {
  constexpr auto kKeywords = std::to_array<std::string_view>(
      {"all", "always", "arbiter", "autoheal", "controller", "everysec", "ignore", "local",
       "majority", "master", "noeviction", "pause_minority", "preferred", "primary", "raft",
       "replica", "required", "secondary", "slave"});
  if (word == "true" || word == "on" || word == "yes") return "true";
  if (word == "false" || word == "off" || word == "no") return "false";
  if (is_small_number(word) || contains(kKeywords, word)) return word;
  if (word.starts_with("allkeys_")) return "allkeys";  // Redis may evict any key
  if (is_small_number(after)) return after;
  return word.starts_with('$') ? "" : "set";
}

}  // namespace

void StoreSettings::read(std::string_view text, const std::vector<std::string>& names) {
  while (!text.empty()) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(line.size() + 1, text.size()));
    const std::vector<std::string> words = setting_words(line);
    for (std::size_t i = 0; i + 1 < words.size(); ++i) {
      const std::string_view word = words[i];
      const auto name = std::ranges::find_if(names, [&](const std::string& it) {
        return word.ends_with(it) &&
               (word.size() == it.size() || word[word.size() - it.size() - 1] == '_');
      });
      if (name == names.end() || word.starts_with('$')) continue;
      if (*name == "save") {
        read_save_rules(std::span(words).subspan(i + 1));
        continue;
      }
      std::string found = setting_value(words[i + 1], i + 2 < words.size() ? words[i + 2] : "");
      if (found.empty() && *name == "appendonly") found = "set";  // a variable, which may be yes
      if (!found.empty()) values_[*name] = std::move(found);
    }
  }
}

/// Rules add up, and an empty one removes the earlier ones (Redis 7, redis.conf).
void StoreSettings::read_save_rules(std::span<const std::string> words) {
  if (words.front() == "false") values_["save"] = "false";
  for (; words.size() > 1 && is_small_number(words[0]) && is_small_number(words[1]);
       words = words.subspan(2)) {
    const int interval_s = redis_snapshot_interval_s(std::stoi(words[0]), std::stoi(words[1]));
    values_["save"] = std::to_string(std::min(interval_s, number("save", interval_s)));
  }
}

std::string StoreSettings::value(std::string_view name) const {
  const auto found = values_.find(name);
  return found == values_.end() ? "" : found->second;
}

bool StoreSettings::is_on(std::string_view name) const {
  const std::string text = value(name);
  return !text.empty() && text != "false" && text != "0";
}

int StoreSettings::number(std::string_view name, int fallback) const {
  const std::string text = value(name);
  return is_small_number(text) ? std::stoi(text) : fallback;
}

std::vector<std::string> split_list(std::string_view text) {
  std::vector<std::string> items;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find_first_of(", \t\r\n"), text.size());
    if (end > 0) items.emplace_back(text.substr(0, end));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return items;
}

}  // namespace nines
