// The standard streams, the user's shell and the desktop.
#pragma once

#include <cstdio>
#include <string>
#include <string_view>

namespace nines::platform {

/// Makes the standard streams carry UTF-8 and ANSI escapes unchanged. Call it first in `main`.
void prepare_standard_streams();
bool is_terminal(std::FILE* stream);
bool is_regular_file(std::FILE* stream);

/// Returns `text` as one word of a POSIX shell, or on Windows of PowerShell; quoted if necessary.
std::string shell_quote(std::string_view text);

bool has_display();
/// Returns the platform plug-in with which Qt draws into files, whether there is a display or not.
const char* windowless_qt_plugin();

}  // namespace nines::platform
