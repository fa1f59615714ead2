#include "studies/report/format/output.hpp"

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <fstream>

#include <fmt/format.h>
#include <unistd.h>

#include "studies/report/format/output_options.hpp"
#include "studies/study/store/store.hpp"

namespace nines::report {
namespace {

namespace fs = std::filesystem;

/// Writes `text` directly to `file_name`. Error messages refer to the file as `display_path`.
void write_file(const std::string& file_name, const std::string& text,
                const std::string& display_path) {
  std::FILE* file = std::fopen(file_name.c_str(), "wb");
  const bool written =
      file != nullptr && std::fwrite(text.data(), 1, text.size(), file) == text.size();
  const int write_errno = errno;
  const bool closed = file != nullptr && std::fclose(file) == 0;
  if (written && closed) return;
  throw std::runtime_error(fmt::format("{}: cannot be written: {}", display_path,
                                       std::strerror(written ? errno : write_errno)));
}

}  // namespace

void check_output_path(const std::string& path, const std::vector<std::string>& inputs) {
  if (path.empty() || path == "-") return;
  std::error_code error;
  if (fs::is_directory(path, error)) throw UsageError(fmt::format("{}: is a directory", path));
  for (const std::string& input : inputs) {
    if (!fs::equivalent(path, input, error)) continue;
    throw UsageError(
        fmt::format("{}: is an input file of this command; write to another file", path));
  }
  if (fs::is_regular_file(path, error) && is_sqlite_file(path)) {
    throw UsageError(fmt::format(
        "{}: is a SQLite database, possibly a result store; write to another file", path));
  }
}

void write_output(const std::string& path, const std::string& text) {
  if (path.empty() || path == "-") {
    std::fwrite(text.data(), 1, text.size(), stdout);
    return;  // write errors on stdout are checked at program exit
  }
  std::error_code error;
  const fs::file_status status = fs::status(path, error);
  if (fs::exists(status) && !fs::is_regular_file(status)) return write_file(path, text, path);
  // Resolve symlinks, so that the rename replaces the target file and not the link.
  const fs::path target = fs::weakly_canonical(path);
  if (fs::exists(status) && ::access(target.c_str(), W_OK) != 0) {
    throw std::runtime_error(fmt::format("{}: cannot be written: {}", path, std::strerror(errno)));
  }
  if (fs::exists(status) && ::access(target.parent_path().c_str(), W_OK) != 0)
    return write_file(path, text, path);
  const std::string temp_path = fmt::format("{}.{}", target.string(), ::getpid());
  try {
    write_file(temp_path, text, path);
    if (fs::exists(status)) fs::permissions(temp_path, status.permissions());
    fs::rename(temp_path, target);
  } catch (const std::exception&) {
    fs::remove(temp_path, error);
    throw;
  }
}

}  // namespace nines::report
