// The topologies of the library as the GUI presents them: translated, by topic, and searchable.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include <QString>

#include "topologies/document/library.hpp"
#include "topologies/document/topology.hpp"
#include "topologies/loading/load.hpp"

namespace nines::gui {

/// A library topology's title, and the description from the comments at the top of its file.
struct LibraryTopologyDescription {
  QString title;
  QString description;
};
/// Returns the texts in the current UI language.
LibraryTopologyDescription describe_library_entry(const LibraryEntry& entry);
LibraryTopologyDescription read_library_description(const QString& name);
/// Returns the heading for a `LibraryEntry::topic` in the current UI language.
QString library_topic_title(const std::string& topic);

/// Returns null if the file has errors.
std::shared_ptr<const Topology> load_library_topology(const QString& name);

class LibraryIndex {
 public:
  /// Reads the opening comments of all library files.
  LibraryIndex();
  /// Returns the entries that mention all words of `query` in English or Korean, whichever the UI
  /// language is. They are sorted by topic, from the basics to operations, and then by name.
  std::vector<const LibraryEntry*> search(const QString& query) const;

 private:
  struct IndexedEntry {
    LibraryEntry entry;
    std::string translations;
  };
  std::vector<IndexedEntry> entries_;
};

}  // namespace nines::gui
