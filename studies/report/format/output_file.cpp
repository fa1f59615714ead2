#include "studies/report/format/output_file.hpp"

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <utility>

#include <fmt/format.h>

#include "engine/base/hash.hpp"
#include "engine/base/message.hpp"
#include "engine/platform/files.hpp"
#include "engine/platform/process.hpp"
#include "studies/report/format/output.hpp"
#include "studies/report/format/output_options.hpp"
#include "topologies/editing/text/yaml_text.hpp"
#include "topologies/language/text_folding.hpp"

namespace nines::report {
namespace {

namespace fs = std::filesystem;

constexpr const char* kStampAttribute = "nines.stamp";
constexpr std::string_view kStampWords = "nines replaces this file only while it is unedited: ";

/// The first extension of a format is its usual one.
constexpr std::pair<std::string_view, FileFormat> kFormatByExtension[] = {
    {".yaml", FileFormat::yaml},  {".yml", FileFormat::yaml},  {".html", FileFormat::html},
    {".htm", FileFormat::html},   {".svg", FileFormat::svg},   {".csv", FileFormat::csv},
    {".json", FileFormat::json},  {".pdf", FileFormat::pdf},   {".md", FileFormat::other},
    {".tsv", FileFormat::other},  {".png", FileFormat::other}, {".jpg", FileFormat::other},
    {".xlsx", FileFormat::other}, {".xls", FileFormat::other}, {".ods", FileFormat::other},
    {".docx", FileFormat::other}, {".db", FileFormat::other}};

bool has_comments(FileFormat format) {
  return format == FileFormat::yaml || format == FileFormat::html || format == FileFormat::svg;
}

/// Ignores carriage returns, which Git adds on Windows.
std::string stamp_of(std::string text, OutputKind kind) {
  std::erase(text, '\r');
  return fmt::format("{:016x}", hash_mix(stable_hash(kind.name), stable_hash(text)));
}

/// A text that was derived from an output may still have the stamp of that.
std::string with_stamp_as_comment(std::string text, OutputKind kind) {
  const bool is_yaml = kind.format == FileFormat::yaml;
  const std::string opening = fmt::format("{} {}", is_yaml ? "#" : "<!--", kStampWords);
  const std::string line_ending = line_ending_of(text);
  if (!text.ends_with('\n')) text += line_ending;
  const std::size_t last_line = text.rfind('\n', text.size() - 2) + 1;
  if (text.compare(last_line, opening.size(), opening) == 0) text.resize(last_line);
  return fmt::format("{}{}{}{}{}", text, opening, stamp_of(text, kind), is_yaml ? "" : " -->",
                     line_ending);
}

[[noreturn]] void throw_cannot_write(const std::string& path, std::error_code error) {
  throw Error<std::runtime_error>(Message("{}: cannot be written: {}", path, error.message()));
}

void check_extension(const std::string& path, FileFormat format) {
  using Entry = std::pair<std::string_view, FileFormat>;
  const auto* const named = std::ranges::find(
      kFormatByExtension, fold_text(fs::path(path).extension().string()), &Entry::first);
  if (format == FileFormat::other || named == std::end(kFormatByExtension) ||
      named->second == format)
    return;
  const std::string_view usual =
      std::ranges::find(kFormatByExtension, format, &Entry::second)->first;
  throw Error<UsageError>(
      Message("{}: this output is a {} file, not {}", path, std::string(usual),
              std::string(named->first)),
      format == FileFormat::html && named->first == ".pdf"
          ? Message("name it {}; a browser can print that to PDF",
                    fs::path(path).filename().replace_extension(usual).string())
          : Message("name it {}", fs::path(path).filename().replace_extension(usual).string()));
}

/// Writes `text` directly to `file_name`. Error messages refer to the file as `display_path`.
void write_file(const std::string& file_name, const std::string& text,
                const std::string& display_path) {
  std::FILE* file = std::fopen(file_name.c_str(), "wb");
  const bool written =
      file != nullptr && std::fwrite(text.data(), 1, text.size(), file) == text.size();
  const int write_errno = errno;
  const bool closed = file != nullptr && std::fclose(file) == 0;
  if (!written || !closed)
    throw_cannot_write(display_path, {written ? errno : write_errno, std::generic_category()});
}

/// Goes through a temporary file and a rename, where possible.
void replace_file(const std::string& path, const std::string& text) {
  std::error_code error;
  const fs::file_status status = fs::status(path, error);
  // Resolve symlinks, so that the rename replaces the target file and not the link.
  const fs::path target =
      fs::is_symlink(path, error) ? fs::weakly_canonical(path) : fs::absolute(path);
  if (platform::write_access_error(target.parent_path().string()))
    return write_file(path, text, path);
  const std::string temp_path = fmt::format("{}.{}", target.string(), platform::process_id());
  try {
    write_file(temp_path, text, path);
    if (fs::exists(status)) fs::permissions(temp_path, status.permissions());
    fs::rename(temp_path, target);
  } catch (const std::exception&) {
    fs::remove(temp_path, error);
    throw;
  }
}

bool is_unedited_output(const std::string& path, OutputKind kind) {
  std::ostringstream content;
  content << std::ifstream(path, std::ios::binary).rdbuf();
  std::string text = std::move(content).str();
  std::erase(text, '\r');
  if (!kind.is_stamped) return false;
  if (has_comments(kind.format)) return text == with_stamp_as_comment(text, kind);
  return platform::read_attribute(path, kStampAttribute) == stamp_of(std::move(text), kind);
}

}  // namespace

bool would_replace_work(const std::string& path, OutputKind kind) {
  std::error_code error;
  // An empty file, as from mktemp, has nothing to lose.
  return fs::is_regular_file(path, error) && !fs::is_empty(path, error) &&
         !is_unedited_output(path, kind);
}

std::string with_byte_order_mark_unless_ascii(std::string csv) {
  if (std::ranges::any_of(csv, [](unsigned char c) { return c >= 0x80; }))
    csv.insert(0, "\xEF\xBB\xBF");
  return csv;
}

void check_output(const std::string& path, OutputKind kind, Overwrite overwrite,
                  const std::vector<std::string>& inputs) {
  std::error_code error;
  if (fs::is_directory(path, error)) throw Error<UsageError>(Message("{}: is a directory", path));
  for (const std::string& input : inputs) {
    if (!fs::equivalent(path, input, error)) continue;
    throw Error<UsageError>(
        Message("{}: is an input file of this command; write to another file", path));
  }
  if (overwrite == Overwrite::own_output && would_replace_work(path, kind)) {
    throw Error<UsageError>(
        kind.is_stamped
            ? Message("{}: already exists, and is not an unedited output of the same kind", path)
            : Message("{}: already exists", path),
        "choose another name, or replace it with --force");
  }
  if (overwrite != Overwrite::forced) check_extension(path, kind.format);
  const fs::path written =
      fs::exists(path, error) ? fs::path(path) : fs::absolute(path).parent_path();
  if (const auto denied = platform::write_access_error(written.string()))
    throw_cannot_write(path, denied);
}

OutputFile::OutputFile(std::string path, OutputKind kind, Overwrite overwrite,
                       std::vector<std::string> inputs)
    : path_(std::move(path)), kind_(kind), overwrite_(overwrite), inputs_(std::move(inputs)) {
  if (!is_stdout()) check_output(path_, kind_, overwrite_, inputs_);
}

void OutputFile::write(std::string text) const {
  if (is_stdout()) return print_stdout(text);
  check_output(path_, kind_, overwrite_, inputs_);
  std::error_code error;
  if (fs::exists(path_, error) && !fs::is_regular_file(path_, error))
    return write_file(path_, text, path_);  // a pipe or a device
  if (kind_.format == FileFormat::csv) text = with_byte_order_mark_unless_ascii(std::move(text));
  const bool has_comment = kind_.is_stamped && has_comments(kind_.format);
  if (has_comment) text = with_stamp_as_comment(std::move(text), kind_);
  replace_file(path_, text);
  if (has_comment || !kind_.is_stamped) return;
  // If this fails, the next output to this file is refused, which loses nothing.
  platform::write_attribute(path_, kStampAttribute, stamp_of(std::move(text), kind_));
}

}  // namespace nines::report
