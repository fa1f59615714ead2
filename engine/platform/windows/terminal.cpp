#include "engine/platform/terminal.hpp"

#include <algorithm>
#include <cstdlib>
#include <span>

#include <fcntl.h>
#include <io.h>

#include "engine/platform/windows/handle.hpp"

namespace nines::platform {

void prepare_standard_streams() {
  // A program with windows has no streams unless they are redirected.
  if (AttachConsole(ATTACH_PARENT_PROCESS)) {
    for (std::FILE* const stream : {stdout, stderr}) {
      if (handle_of(stream) == nullptr) std::freopen("CONOUT$", "w+", stream);
    }
  }
  for (std::FILE* const stream : {stdin, stdout, stderr}) {
    if (handle_of(stream) != nullptr) _setmode(_fileno(stream), _O_BINARY);
  }
  for (std::FILE* const stream : {stdout, stderr}) {
    if (DWORD mode = 0; GetConsoleMode(handle_of(stream), &mode)) {
      SetConsoleMode(handle_of(stream), mode | ENABLE_VIRTUAL_TERMINAL_PROCESSING);
      std::setvbuf(stream, nullptr, _IONBF, 0);  // or Wine writes each byte of a character alone
    }
  }
  static const UINT code_page_of_shell = GetConsoleOutputCP();
  SetConsoleOutputCP(CP_UTF8);
  const auto restore_code_page = [] {
    std::fflush(stdout);
    SetConsoleOutputCP(code_page_of_shell);
  };
  std::atexit(restore_code_page);
}

bool is_terminal(std::FILE* stream) {
  DWORD mode = 0;
  return GetConsoleMode(handle_of(stream), &mode);  // _isatty is also true for NUL
}

bool is_regular_file(std::FILE* stream) { return GetFileType(handle_of(stream)) == FILE_TYPE_DISK; }

// Source: PowerShell's about_Quoting_Rules. Unquoted words and double quotes also suit cmd.exe.
std::string shell_quote(std::string_view text) {
  constexpr std::string_view kCurlyQuotes[] = {"\u2018", "\u2019", "\u201A", "\u201B",
                                               "\u201C", "\u201D", "\u201E"};
  const bool has_curly_quote =
      std::ranges::any_of(kCurlyQuotes, [&](std::string_view q) { return text.contains(q); });
  if (!has_curly_quote && !text.empty() && text.find_first_of("\"$`") == std::string_view::npos) {
    if (text.find_first_of(" \t\n'&|<>^(){},;@#") == std::string_view::npos)
      return std::string(text);
    if (!text.ends_with('\\')) return '"' + std::string(text) + '"';
  }
  std::string word = "'";
  for (const char c : text) {
    word += c;
    if (c == '\'') word += c;
    for (const std::string_view quote : std::span(kCurlyQuotes).first(4)) {  // the single ones
      if (word.ends_with(quote)) word += quote;
    }
  }
  return word + "'";
}

bool has_display() { return true; }

const char* windowless_qt_plugin() { return "windows"; }  // "offscreen" finds no fonts here

}  // namespace nines::platform
