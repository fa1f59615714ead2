#include "studies/lesson/files.hpp"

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
#include "topologies/language/reader.hpp"
#include "topologies/loading/load.hpp"

namespace nines {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kRoomForComment = 8192;  ///< above a packed lesson
constexpr std::uintmax_t kMostPictureBytes = 8U << 20U;

bool is_file(const fs::path& path) {
  std::error_code none;
  return fs::is_regular_file(path, none);
}

/// RFC 2397, with the padding of RFC 4648.
std::string data_url(const std::string& type, std::string bytes) {
  namespace it = boost::archive::iterators;
  using Base64 = it::base64_from_binary<it::transform_width<const char*, 6, 8>>;
  const std::size_t padding = (3 - bytes.size() % 3) % 3;
  bytes.append(padding, '\0');
  std::string digits(Base64(bytes.data()), Base64(bytes.data() + bytes.size()));
  digits.replace(digits.size() - padding, padding, padding, '=');
  return fmt::format("data:image/{};base64,{}", type, digits);
}

/// The destinations of "![words](destination "title")", which may stand in <…> (CommonMark 6.4).
std::vector<std::string> picture_names(const std::string& markdown) {
  std::vector<std::string> names;
  for (std::size_t at = 0; (at = markdown.find("![", at)) != std::string::npos;) {
    at = markdown.find(']', at);
    if (at == std::string::npos) break;
    if (markdown.compare(at, 2, "](") != 0) continue;
    const bool in_angles = markdown.compare(at, 3, "](<") == 0;
    const std::size_t begin = at + (in_angles ? 3 : 2);
    at = markdown.find_first_of(in_angles ? ">" : ")\"", begin);
    std::string name = markdown.substr(begin, at - begin);
    name.erase(name.find_last_not_of(' ') + 1);
    names.push_back(name);
  }
  return names;
}

}  // namespace

LessonFiles::LessonFiles(const Source& source, const Node* inside, Diagnostics& diagnostics)
    : source_(source),
      inside_(inside),
      diagnostics_(diagnostics),
      folder_(fs::absolute(source.path()).parent_path()) {
  if (inside == nullptr) return;
  if (inside->kind != Node::Kind::map) {
    diagnostics.add(inside->place,
                    fmt::format("'files' is {}; expected a map of names", inside->described()));
  }
  for (const auto& [name, value] : inside->entries) {
    if (value.kind == Node::Kind::scalar) continue;
    diagnostics.add(name.place,
                    fmt::format("file '{}' is {}; expected its text", name.text, value.described()),
                    fmt::format("write {}: |; the lines below it are its text then", name.text));
  }
}

const Node* LessonFiles::inside(const std::string& name) const {
  return inside_ == nullptr ? nullptr : inside_->find(name);
}

std::vector<std::string> LessonFiles::known_names() const {
  std::vector<std::string> names = names_in(folder_);
  std::erase(names, fs::path(source_.path()).stem().string());
  if (inside_ != nullptr) {
    for (const auto& [name, value] : inside_->entries) names.push_back(name.text);
  }
  append(names, library_names());
  return names;
}

LessonDesignPtr LessonFiles::design(const NamedAt& name) {
  if (const auto known = designs_.find(name.name); known != designs_.end()) return known->second;
  const Node* own = nullptr;
  fs::path path = library_path(name.name);
  const bool is_of_library = !path.empty() && name.name.find('/') == std::string::npos;
  if (!is_of_library) path.clear();
  for (const char* ending : {"", ".yaml", ".yml", ".json"}) {
    if (own == nullptr) own = inside(name.name + ending);
    if (path.empty() && is_file(folder_ / (name.name + ending)))
      path = folder_ / (name.name + ending);
  }
  const std::string stem = fs::path(name.name).stem().string();
  if (own == nullptr && path.empty()) {
    const std::string near = nearest(stem, known_names());
    diagnostics_.add(name.place,
                     fmt::format("'{}' is neither in the library nor beside the lesson", name.name),
                     near.empty() ? "" : fmt::format("did you mean '{}'?", near));
    return nullptr;
  }
  if (own != nullptr && own->kind != Node::Kind::scalar) return nullptr;
  const Loaded loaded =
      own != nullptr
          ? load_topology(stem + ".yaml", own->text + (own->text.ends_with('\n') ? "" : "\n"), {})
          : load_topology_file(path.string());
  const bool names_files = loaded.topology && !loaded.files.contents.empty();
  auto design = std::make_shared<const LessonDesign>(
      LessonDesign{stem + ".yaml",
                   names_files ? write_yaml(*loaded.topology, loaded.files) : loaded.source.text(),
                   loaded.topology});
  if (own != nullptr || !is_of_library) files_[name.name] = design->text;
  if (!loaded.topology) {
    // Empty lines before a text that is inside give its errors the lines of the lesson.
    const std::string before(own == nullptr ? 0 : source_.position(own->place.begin).line, '\n');
    const Loaded told =
        own == nullptr ? loaded : load_topology(source_.path(), before + own->text, {});
    untold_errors_[design.get()] = render(told.diagnostics, told.source);
  }
  return designs_[name.name] = design;
}

bool LessonFiles::is_good(const LessonDesignPtr& design, Place named_at) {
  if (!design || design->topology) return design != nullptr;
  if (const auto untold = untold_errors_.extract(design.get())) {
    diagnostics_.add(named_at, fmt::format("the topology '{}' has errors", design->name));
    errors_ += untold.mapped();
  }
  return false;
}

std::optional<std::string> LessonFiles::picture(const std::string& name, Place place) {
  static const std::map<std::string, std::string> kTypes{
      {".png", "png"}, {".jpg", "jpeg"}, {".jpeg", "jpeg"}, {".gif", "gif"}, {".svg", "svg+xml"}};
  const auto refuse = [&](const std::string& why) {
    diagnostics_.add(place, fmt::format("the picture '{}' {}", name, why));
    return std::nullopt;
  };
  if (const Node* const own = inside(name)) {
    if (!own->text.starts_with("data:image/")) return refuse("is no data URL under 'files'");
    return own->text;
  }
  if (!is_file(folder_ / name)) return refuse("is not beside the lesson");
  std::string ending = fs::path(name).extension().string();
  std::ranges::transform(ending, ending.begin(), [](unsigned char c) { return std::tolower(c); });
  if (!kTypes.contains(ending)) return refuse("is no PNG, JPEG, GIF or SVG");
  if (fs::file_size(folder_ / name) > kMostPictureBytes) return refuse("has more than 8 MiB");
  std::ifstream file(folder_ / name, std::ios::binary);
  if (!file) return refuse("cannot be read");
  return data_url(kTypes.at(ending), {std::istreambuf_iterator<char>(file), {}});
}

void LessonFiles::read_pictures(const std::string& markdown, Place place) {
  for (const std::string& name : picture_names(markdown)) {
    if (name.starts_with("data:") || name.find("://") != std::string::npos ||
        pictures_.contains(name))
      continue;
    if (const auto url = picture(name, place)) files_[name] = pictures_[name] = *url;
  }
}

void LessonFiles::hand_to(Lesson& lesson) const {
  lesson.pictures = pictures_;
  lesson.files = files_;
}

Source source_of_file(const std::string& path) {
  TextFile file = read_text_file(path, kMostBytes);
  if (file.bytes > kMostBytes) {
    throw std::invalid_argument(fmt::format("{}: the file has {} bytes; at most {} are read\n",
                                            path, file.bytes, kMostBytes));
  }
  if (file.text.starts_with("\xEF\xBB\xBF")) file.text.erase(0, 3);
  return {path, std::move(file.text)};
}

bool has_first_key(const std::string& path, const std::string& key) {
  if (!is_file(path)) return false;
  std::string head(16384, '\0');
  std::ifstream file(path, std::ios::binary);
  head.resize(static_cast<std::size_t>(file.read(head.data(), std::ssize(head)).gcount()));
  std::erase(head, '\0');  // of UTF-16
  for (std::size_t at = 0; (at = head.find(key, at)) != std::string::npos; ++at) {
    const std::size_t before = at == 0 ? std::string::npos : head.find_last_not_of(" \"'", at - 1);
    const std::size_t behind = head.find_first_not_of(" \"'", at + key.size());
    const bool is_behind_mark = before < 3 && static_cast<unsigned char>(head[before]) > 0x7F;
    const bool begins = before == std::string::npos || is_behind_mark ||
                        contains(std::string_view("\r\n{,"), head[before]);
    if (begins && behind != std::string::npos && head[behind] == ':') return true;
  }
  return false;
}

std::string yaml_block(const std::string& text, std::size_t indent) {
  const auto is_control = [](unsigned char c) { return c < ' ' && c != '\n'; };
  if (!text.ends_with('\n') || text.front() == ' ' || text.front() == '\n' ||
      std::ranges::any_of(text, is_control))
    return in_quotes(text) + "\n";
  std::string block = "|\n";
  for (const char c : text) {
    if (block.back() == '\n' && c != '\n') block.append(indent + 2, ' ');
    block += c;
  }
  return block;
}

std::string packed(const Lesson& lesson) {
  if (lesson.files.empty()) return lesson.text;
  const Source source(lesson.path, lesson.text);
  Diagnostics none;
  const Node root = read_document(source, none);
  const bool is_flow = lesson.text[root.place.begin] == '{';
  const std::size_t indent = source.position(root.entries.front().key.place.begin).column - 1;
  // The old `files` end where the next key begins.
  std::size_t end = is_flow ? lesson.text.rfind('}') : lesson.text.size();
  if (const std::size_t dots = lesson.text.rfind("\n...", end); dots != std::string::npos)
    end = dots + 1;
  std::size_t begin = end;
  bool is_last = true;
  for (std::size_t i = 0; i < root.entries.size(); ++i) {
    if (root.entries[i].key.text != "files") continue;
    begin = root.entries[i].key.place.begin - (is_flow ? 0 : indent);
    is_last = i + 1 == root.entries.size();
    if (!is_last) end = root.entries[i + 1].key.place.begin - (is_flow ? 0 : indent);
  }
  std::string text = lesson.text.substr(0, begin);
  if (is_flow) {
    const auto entry = [](const auto& f) {
      return in_quotes(f.first) + ": " + in_quotes(f.second);
    };
    const char last = text[text.find_last_not_of(" \n")];
    text += fmt::format(R"({}"files": {{{}}}{})", last == ',' || last == '{' ? "" : ", ",
                        joined(lesson.files, ", ", entry), is_last ? "" : ", ");
  } else {
    text += fmt::format("{}{:{}}files:\n", text.empty() || text.ends_with('\n') ? "" : "\n", "",
                        indent);
    for (const auto& [name, content] : lesson.files) {
      text += fmt::format("{:{}}{}: {}", "", indent + 2, in_quotes(name),
                          yaml_block(content, indent + 2));
    }
  }
  text += lesson.text.substr(end);
  if (text.size() + kRoomForComment > kMostBytes) {
    throw std::invalid_argument(
        fmt::format("{}: with its pictures the lesson has {} MiB; at most {} MiB are read",
                    lesson.path, text.size() >> 20U, kMostBytes >> 20U));
  }
  return text;
}

}  // namespace nines
