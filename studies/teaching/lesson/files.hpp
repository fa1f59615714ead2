// Loads a lesson's topologies and images from its `files` key, the library or the lesson's folder.
#pragma once

#include <filesystem>

#include "studies/teaching/lesson/lesson.hpp"
#include "topologies/language/diagnostic.hpp"

namespace nines {

class LessonAssetLoader {
 public:
  /// `embedded_files` is the value of the key `files`, or null. Arguments must outlive this object.
  LessonAssetLoader(const SourceText& source, const YamlValue* embedded_files,
                    Diagnostics& diagnostics);

  /// Returns the named design, cached. Reports an error and returns null if there is none.
  LessonTopologyPtr load_design(const LocatedName& name);
  /// Returns true if `design` can be simulated. Otherwise reports its errors, once per design.
  bool check_design(const LessonTopologyPtr& design, SourceSpan reference_span);
  /// Returns the valid `design` with the `values` by path. Reports errors, and then returns null.
  LessonTopologyPtr change_design(const LessonTopology& design, const YamlValue& values);
  /// Loads the local images that `markdown` refers to. Errors are reported at `span`.
  void load_images(const std::string& markdown, SourceSpan span);

  /// Returns the formatted errors of the designs that `check_design` rejected.
  const std::string& design_errors() const { return design_errors_; }
  /// Sets the image URLs and file contents of `lesson` to everything loaded so far.
  void copy_loaded_files_to(Lesson& lesson) const;

 private:
  const YamlValue* find_embedded_file(const std::string& name) const;
  std::vector<std::string> available_topology_names() const;
  std::optional<std::string> load_image(const std::string& name, SourceSpan span);

  const SourceText& source_;
  const YamlValue* embedded_files_;
  Diagnostics& diagnostics_;
  std::filesystem::path folder_;
  std::map<std::string, LessonTopologyPtr> designs_;
  std::map<const LessonTopology*, std::string> unreported_design_errors_;
  std::string design_errors_;
  std::map<std::string, std::string> image_data_urls_;
  std::map<std::string, std::string> file_contents_by_name_;
};

/// Reads a file. Throws std::runtime_error if unreadable, or std::invalid_argument if too large.
SourceText read_source_file(const std::string& path);
/// Returns true if the first 16 KiB of a regular file appear to have `key` as a top-level key.
bool has_top_level_key(const std::string& path, const std::string& key);

/// Formats `text` as a YAML `|` block for a key at `indent`, or quoted if a block cannot hold it.
std::string format_yaml_block(const std::string& text, std::size_t indent);

}  // namespace nines
