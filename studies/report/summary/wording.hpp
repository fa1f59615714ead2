// Wording: each phrase of the summary stands once, in English and in Korean.
#pragma once

#include <string>
#include <vector>

#include <fmt/format.h>

namespace nines::cli {

enum class Language : unsigned char { english, korean };

class Wording {
 public:
  explicit Wording(Language language) : korean_(language == Language::korean) {}

  /// One of the two patterns, with its parts. No Korean particle follows a name: its form would
  /// depend on the sound of the name.
  template <class... Parts>
  std::string operator()(const char* english, const char* korean, const Parts&... parts) const {
    return fmt::vformat(korean_ ? korean : english, fmt::make_format_args(parts...));
  }

  /// "1 h 45 min", "1시간 45분".
  std::string time(double seconds) const;
  /// The same to two digits, where no more is known: "19 h", "9.7 h".
  std::string rough_time(double seconds) const;
  /// "35 %", "<1 %": never "0 %" or "100 %" of what is not.
  std::string share(double share) const;
  /// An objective, with all of its digits: "99.99 %".
  std::string target(double share) const;
  /// "a, b and c"; of many "a, b, c and 4 more".
  std::string names(const std::vector<std::string>& names, std::size_t most = 3) const;

 private:
  std::string in_units(const std::string& english) const;
  bool korean_;
};

/// To two significant digits, thousands parted.
std::string rough(double value);

}  // namespace nines::cli
