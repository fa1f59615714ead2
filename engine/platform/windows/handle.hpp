// The Windows API, and an owner for its handles. Its functions that end in A take UTF-8, because of
// utf8.manifest.
#pragma once

#include <bit>
#include <cstdio>
#include <memory>
#include <string>
#include <system_error>

#include <io.h>
#include <windows.h>

namespace nines::platform {

using Handle = std::unique_ptr<void, decltype(&CloseHandle)>;

inline constexpr DWORD kShareAll = FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE;

/// Returns null if CreateFile fails; `last_error` then has the reason.
inline Handle open_file(const std::string& path, DWORD access, DWORD sharing, DWORD disposition,
                        DWORD flags = FILE_ATTRIBUTE_NORMAL) {
  const HANDLE file =
      CreateFileA(path.c_str(), access, sharing, nullptr, disposition, flags, nullptr);
  return {file == INVALID_HANDLE_VALUE ? nullptr : file, CloseHandle};
}

/// Returns null for a standard stream that a program with windows lacks.
inline HANDLE handle_of(std::FILE* stream) {
  const int descriptor = _fileno(stream);
  return descriptor < 0 ? nullptr : std::bit_cast<HANDLE>(_get_osfhandle(descriptor));
}

inline std::error_code last_error() {
  return {static_cast<int>(GetLastError()), std::system_category()};
}

}  // namespace nines::platform
