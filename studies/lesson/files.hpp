// The topologies and pictures that a lesson names: inside its file, of the library, or beside it.
#pragma once

#include <filesystem>

#include "studies/lesson/lesson.hpp"
#include "topologies/language/diagnostic.hpp"

namespace nines {

class LessonFiles {
 public:
  /// `inside`: the value of the key `files`; null: the lesson has none. All three must outlive it.
  LessonFiles(const Source& source, const Node* inside, Diagnostics& diagnostics);

  /// Null, and told, if there is none of that name.
  LessonDesignPtr design(const NamedAt& name);
  /// Whether the design can be simulated; else its errors are told, once.
  bool is_good(const LessonDesignPtr& design, Place named_at);
  /// Reads the pictures that a Markdown text names.
  void read_pictures(const std::string& markdown, Place place);

  /// Of the designs that are not good, each error at its line.
  const std::string& errors() const { return errors_; }
  /// Gives the lesson all that was read.
  void hand_to(Lesson& lesson) const;

 private:
  const Node* inside(const std::string& name) const;
  std::vector<std::string> known_names() const;
  std::optional<std::string> picture(const std::string& name, Place place);

  const Source& source_;
  const Node* inside_;
  Diagnostics& diagnostics_;
  std::filesystem::path folder_;
  std::map<std::string, LessonDesignPtr> designs_;
  std::map<const LessonDesign*, std::string> untold_errors_;
  std::string errors_;
  std::map<std::string, std::string> pictures_;
  std::map<std::string, std::string> files_;
};

/// Throws std::runtime_error if it cannot be read, and std::invalid_argument if it is too large.
Source source_of_file(const std::string& path);
/// Whether a regular file has this key at its top level, near its beginning.
bool has_first_key(const std::string& path, const std::string& key);

/// A text as the value of a YAML key whose map is `indent` blanks in: as a block where it can be.
std::string yaml_block(const std::string& text, std::size_t indent);

}  // namespace nines
