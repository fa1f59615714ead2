#include "engine/platform/terminal.hpp"

#include <algorithm>
#include <cstdlib>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

namespace nines::platform {

void prepare_standard_streams() {
  // The next file opened would take the number of a closed stream and receive our output
  // (stdio(3)). With /dev/null there, read-only, writes fail visibly.
  for (const int descriptor : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO}) {
    if (fcntl(descriptor, F_GETFD) < 0) open("/dev/null", O_RDONLY);
  }
}

bool is_terminal(std::FILE* stream) { return isatty(fileno(stream)) != 0; }

bool is_regular_file(std::FILE* stream) {
  struct stat status {};
  return fstat(fileno(stream), &status) == 0 && S_ISREG(status.st_mode);
}

std::string shell_quote(std::string_view text) {
  const bool is_safe = !text.empty() && std::ranges::all_of(text, [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
           static_cast<unsigned char>(c) >= 0x80 || std::string_view("_-.,:/=%+@").contains(c);
  });
  if (is_safe) return std::string(text);
  std::string word = "'";
  for (const char c : text) word += c == '\'' ? std::string("'\\''") : std::string(1, c);
  return word + "'";
}

bool has_display() {
  const auto value_of = [](const char* variable) {
    const char* const value = std::getenv(variable);
    return std::string_view(value != nullptr ? value : "");
  };
  return !value_of("DISPLAY").empty() || !value_of("WAYLAND_DISPLAY").empty() ||
         value_of("XDG_SESSION_TYPE") == "wayland";
}

const char* windowless_qt_plugin() { return "offscreen"; }

}  // namespace nines::platform
