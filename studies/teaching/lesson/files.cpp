#include "studies/teaching/lesson/files.hpp"

#include <algorithm>
#include <cctype>
#include <fstream>
#include <iterator>
#include <stdexcept>

#include <fmt/format.h>
#include <boost/archive/iterators/base64_from_binary.hpp>
#include <boost/archive/iterators/transform_width.hpp>

#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "topologies/document/write.hpp"
#include "topologies/editing/document_paths.hpp"
#include "topologies/editing/operations/alternatives.hpp"
#include "topologies/language/reader.hpp"
#include "topologies/loading/load.hpp"

namespace nines {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kHeaderCommentBytes = 8192;  ///< room for a packed lesson's top comment
constexpr std::uintmax_t kMaxImageBytes = 8U << 20U;

bool is_existing_file(const fs::path& path) {
  std::error_code ignored;
  return fs::is_regular_file(path, ignored);
}

/// Returns an RFC 2397 data URL for an image, in base64 with the padding of RFC 4648.
std::string make_data_url(const std::string& image_subtype, std::string bytes) {
  namespace it = boost::archive::iterators;
  using Base64 = it::base64_from_binary<it::transform_width<const char*, 6, 8>>;
  const std::size_t padding = (3 - bytes.size() % 3) % 3;
  bytes.append(padding, '\0');
  std::string encoded(Base64(bytes.data()), Base64(bytes.data() + bytes.size()));
  encoded.replace(encoded.size() - padding, padding, padding, '=');
  return fmt::format("data:image/{};base64,{}", image_subtype, encoded);
}

/// Returns the destination of each ![alt](destination "title"), without any <…> (CommonMark 6.4).
std::vector<std::string> find_image_names(const std::string& markdown) {
  std::vector<std::string> names;
  for (std::size_t at = 0; (at = markdown.find("![", at)) != std::string::npos;) {
    at = markdown.find(']', at);
    if (at == std::string::npos) break;
    if (markdown.compare(at, 2, "](") != 0) continue;
    const bool in_angle_brackets = markdown.compare(at, 3, "](<") == 0;
    const std::size_t begin = at + (in_angle_brackets ? 3 : 2);
    at = markdown.find_first_of(in_angle_brackets ? ">" : ")\"", begin);
    std::string name = markdown.substr(begin, at - begin);
    name.erase(name.find_last_not_of(' ') + 1);
    names.push_back(name);
  }
  return names;
}

}  // namespace

LessonAssetLoader::LessonAssetLoader(const SourceText& source, const YamlValue* embedded_files,
                                     Diagnostics& diagnostics)
    : source_(source),
      embedded_files_(embedded_files),
      diagnostics_(diagnostics),
      folder_(fs::absolute(source.path()).parent_path()) {
  if (embedded_files == nullptr) return;
  if (embedded_files->kind != YamlValue::Kind::map) {
    diagnostics.add_error(embedded_files->span,
                          Message("'files' is {}; expected a map of file names to contents",
                                  embedded_files->describe()));
  }
  for (const auto& [name, value] : embedded_files->entries) {
    if (value.kind == YamlValue::Kind::scalar) continue;
    diagnostics.add_error(
        name.span,
        Message("file '{}' is {}; expected its contents as a string", name.text, value.describe()),
        Message("write {}: |; then put the contents on the indented lines below", name.text));
  }
}

const YamlValue* LessonAssetLoader::find_embedded_file(const std::string& name) const {
  return embedded_files_ == nullptr ? nullptr : embedded_files_->find(name);
}

std::vector<std::string> LessonAssetLoader::available_topology_names() const {
  std::vector<std::string> names = list_yaml_file_stems(folder_);
  std::erase(names, fs::path(source_.path()).stem().string());
  if (embedded_files_ != nullptr) {
    for (const auto& [name, value] : embedded_files_->entries) names.push_back(name.text);
  }
  append(names, library_topology_names());
  return names;
}

LessonTopologyPtr LessonAssetLoader::load_design(const LocatedName& name) {
  if (const auto cached = designs_.find(name.name); cached != designs_.end()) return cached->second;
  const YamlValue* embedded = nullptr;
  fs::path path = library_topology_path(name.name);
  const bool is_in_library = !path.empty() && !name.name.contains('/');
  if (!is_in_library) path.clear();
  for (const char* extension : {"", ".yaml", ".yml", ".json"}) {
    if (embedded == nullptr) embedded = find_embedded_file(name.name + extension);
    if (path.empty() && is_existing_file(folder_ / (name.name + extension)))
      path = folder_ / (name.name + extension);
  }
  const std::string stem = fs::path(name.name).stem().string();
  if (embedded == nullptr && path.empty()) {
    const std::string suggestion = closest_name(stem, available_topology_names());
    diagnostics_.add_error(
        name.span,
        Message("topology '{}' was not found in the library or the lesson's folder", name.name),
        suggestion.empty() ? "" : Message("did you mean '{}'?", suggestion));
    return nullptr;
  }
  if (embedded != nullptr && embedded->kind != YamlValue::Kind::scalar) return nullptr;
  const LoadResult loaded =
      embedded != nullptr
          ? load_topology(stem + ".yaml",
                          embedded->text + (embedded->text.ends_with('\n') ? "" : "\n"), {})
          : load_topology_file(path.string());
  const bool refers_to_files = loaded.topology && !loaded.data_files.contents.empty();
  auto design = std::make_shared<const LessonTopology>(
      LessonTopology{stem + ".yaml",
                     refers_to_files ? to_expanded_yaml_text(*loaded.topology, loaded.data_files)
                                     : loaded.source.text(),
                     loaded.topology});
  if (embedded != nullptr || !is_in_library) file_contents_by_name_[name.name] = design->yaml;
  if (!loaded.topology) {
    // Pad an embedded topology with empty lines, so that its errors have the lesson's line numbers.
    const std::string padding(embedded == nullptr ? 0 : source_.position(embedded->span.begin).line,
                              '\n');
    const LoadResult reloaded =
        embedded == nullptr ? loaded : load_topology(source_.path(), padding + embedded->text, {});
    unreported_design_errors_[design.get()] = format_diagnostics(reloaded.errors, reloaded.source);
  }
  return designs_[name.name] = design;
}

bool LessonAssetLoader::check_design(const LessonTopologyPtr& design, SourceSpan reference_span) {
  if (!design || design->topology) return design != nullptr;
  if (const auto unreported = unreported_design_errors_.extract(design.get())) {
    diagnostics_.add_error(reference_span,
                           Message("the topology '{}' has errors", design->file_name));
    design_errors_ += unreported.mapped();
  }
  return false;
}

LessonTopologyPtr LessonAssetLoader::change_design(const LessonTopology& design,
                                                   const YamlValue& values) {
  if (values.entries.empty()) {
    diagnostics_.add_error(
        values.span, Message("'set' is {}; expected a map of paths to values", values.describe()),
        write_hint("{web.min_healthy: 2}"));
    return nullptr;
  }
  const LoadResult original = load_topology(design.file_name, design.yaml, {});
  YamlValue root = original.root;
  for (const auto& [path, value] : values.entries) {
    const KeyPathMatches found = find_document_paths(root, path.text, UndeclaredNamePolicy::allow);
    if (found.paths.empty()) {
      diagnostics_.add_error(path.span, found.error.message, found.error.hint);
      return nullptr;
    }
    apply_changes(make_document_changes(found.paths, value, root), root);
  }
  LoadResult changed = load_topology(original.source, std::move(root), {});
  if (changed.topology)
    changed = load_topology(design.file_name, text_of_variant(original, changed), {});
  if (!changed.topology) {
    diagnostics_.add_error(values.span, Message("the changed topology has an error: {}",
                                                changed.errors.front().message));
    return nullptr;
  }
  return std::make_shared<const LessonTopology>(
      LessonTopology{design.file_name, changed.source.text(), changed.topology});
}

std::optional<std::string> LessonAssetLoader::load_image(const std::string& name, SourceSpan span) {
  static const std::map<std::string, std::string> kImageSubtypes{
      {".png", "png"}, {".jpg", "jpeg"}, {".jpeg", "jpeg"}, {".gif", "gif"}, {".svg", "svg+xml"}};
  const auto reject = [&](const std::string& reason) {
    diagnostics_.add_error(span, Message("image '{}' {}", name, reason));
    return std::nullopt;
  };
  if (const YamlValue* const embedded = find_embedded_file(name)) {
    if (!embedded->text.starts_with("data:image/"))
      return reject("under 'files' is not a data URL");
    return embedded->text;
  }
  if (!is_existing_file(folder_ / name)) return reject("was not found in the lesson's folder");
  std::string extension = fs::path(name).extension().string();
  std::ranges::transform(extension, extension.begin(),
                         [](unsigned char c) { return std::tolower(c); });
  if (!kImageSubtypes.contains(extension)) return reject("is not a PNG, JPEG, GIF or SVG file");
  if (fs::file_size(folder_ / name) > kMaxImageBytes) return reject("is larger than 8 MiB");
  std::ifstream file(folder_ / name, std::ios::binary);
  if (!file) return reject("cannot be read");
  return make_data_url(kImageSubtypes.at(extension), {std::istreambuf_iterator<char>(file), {}});
}

void LessonAssetLoader::load_images(const std::string& markdown, SourceSpan span) {
  for (const std::string& name : find_image_names(markdown)) {
    if (name.starts_with("data:") || name.contains("://") || image_data_urls_.contains(name))
      continue;
    if (const auto url = load_image(name, span))
      file_contents_by_name_[name] = image_data_urls_[name] = *url;
  }
}

void LessonAssetLoader::copy_loaded_files_to(Lesson& lesson) const {
  lesson.image_data_urls = image_data_urls_;
  lesson.file_contents_by_name = file_contents_by_name_;
}

SourceText read_source_file(const std::string& path) {
  TextFile file = read_text_file(path, kMaxDocumentBytes);
  if (file.size_bytes > kMaxDocumentBytes) {
    throw std::invalid_argument(fmt::format("{}: the file is too large: {} bytes (limit: {})\n",
                                            path, file.size_bytes, kMaxDocumentBytes));
  }
  if (file.text.starts_with("\xEF\xBB\xBF")) file.text.erase(0, 3);
  return {path, std::move(file.text)};
}

bool has_top_level_key(const std::string& path, const std::string& key) {
  if (!is_existing_file(path)) return false;
  std::string prefix(16384, '\0');
  std::ifstream file(path, std::ios::binary);
  prefix.resize(static_cast<std::size_t>(file.read(prefix.data(), std::ssize(prefix)).gcount()));
  std::erase(prefix, '\0');  // makes the ASCII characters of UTF-16 text searchable
  for (std::size_t at = 0; (at = prefix.find(key, at)) != std::string::npos; ++at) {
    const std::size_t before =
        at == 0 ? std::string::npos : prefix.find_last_not_of(" \"'", at - 1);
    const std::size_t after = prefix.find_first_not_of(" \"'", at + key.size());
    const bool follows_bom = before < 3 && static_cast<unsigned char>(prefix[before]) > 0x7F;
    const bool starts_entry = before == std::string::npos || follows_bom ||
                              contains(std::string_view("\r\n{,"), prefix[before]);
    if (starts_entry && after != std::string::npos && prefix[after] == ':') return true;
  }
  return false;
}

std::string format_yaml_block(const std::string& text, std::size_t indent) {
  const auto is_control = [](unsigned char c) { return c < ' ' && c != '\n'; };
  if (!text.ends_with('\n') || text.front() == ' ' || text.front() == '\n' ||
      std::ranges::any_of(text, is_control))
    return double_quoted(text) + "\n";
  std::string block = "|\n";
  for (const char c : text) {
    if (block.back() == '\n' && c != '\n') block.append(indent + 2, ' ');
    block += c;
  }
  return block;
}

std::string to_self_contained_yaml(const Lesson& lesson) {
  if (lesson.file_contents_by_name.empty()) return lesson.source_text;
  const SourceText source(lesson.path, lesson.source_text);
  Diagnostics ignored;
  const YamlValue root = parse_yaml(source, ignored);
  const bool is_flow = lesson.source_text[root.span.begin] == '{';
  const std::size_t indent = source.position(root.entries.front().key.span.begin).column - 1;
  // Find the range [begin, end) to replace: the existing `files` entry, or the end of the document.
  std::size_t end = is_flow ? lesson.source_text.rfind('}') : lesson.source_text.size();
  if (const std::size_t end_marker = lesson.source_text.rfind("\n...", end);
      end_marker != std::string::npos)
    end = end_marker + 1;
  std::size_t begin = end;
  bool is_last = true;
  for (std::size_t i = 0; i < root.entries.size(); ++i) {
    if (root.entries[i].key.text != "files") continue;
    begin = root.entries[i].key.span.begin - (is_flow ? 0 : indent);
    is_last = i + 1 == root.entries.size();
    if (!is_last) end = root.entries[i + 1].key.span.begin - (is_flow ? 0 : indent);
  }
  std::string text = lesson.source_text.substr(0, begin);
  if (is_flow) {
    const auto format_entry = [](const auto& f) {
      return double_quoted(f.first) + ": " + double_quoted(f.second);
    };
    const char last = text[text.find_last_not_of(" \n")];
    text +=
        fmt::format(R"({}"files": {{{}}}{})", last == ',' || last == '{' ? "" : ", ",
                    join(lesson.file_contents_by_name, ", ", format_entry), is_last ? "" : ", ");
  } else {
    text += fmt::format("{}{:{}}files:\n", text.empty() || text.ends_with('\n') ? "" : "\n", "",
                        indent);
    for (const auto& [name, content] : lesson.file_contents_by_name) {
      text += fmt::format("{:{}}{}: {}", "", indent + 2, double_quoted(name),
                          format_yaml_block(content, indent + 2));
    }
  }
  text += lesson.source_text.substr(end);
  if (text.size() + kHeaderCommentBytes > kMaxDocumentBytes) {
    throw std::invalid_argument(
        fmt::format("{}: the lesson is {} MiB including its images (limit: {} MiB)", lesson.path,
                    text.size() >> 20U, kMaxDocumentBytes >> 20U));
  }
  return text;
}

}  // namespace nines
