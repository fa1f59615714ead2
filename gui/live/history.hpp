// The versions of the open design: one for each edit that changes the model.
#pragma once

#include <QObject>
#include <set>
#include <string>
#include <vector>

#include "gui/document/document.hpp"
#include "topologies/editing/design_diff.hpp"

namespace nines::gui {

struct DesignVersion {
  int id = 0;  ///< never used again for another version
  LazilyCompiledTopologyPtr topology;
  std::string yaml;
  std::vector<DesignChange> changes = {};  ///< from the version before
  QString given_name = {};                 ///< empty: `name` describes the changes
  // The positions of the undo stack between which it is the design.
  int first_undo_index = 0;
  int last_undo_index = 0;
  qint64 edited_at_ms = 0;

  QString name() const;
};

/// Follows the undo stack, so undoing an edit removes its version.
class History final : public QObject {
  Q_OBJECT

 public:
  explicit History(Document& document);

  /// The oldest first. The last is the open design, unless that has errors.
  const std::vector<DesignVersion>& versions() const { return versions_; }
  void rename(int id, const QString& name);
  /// Makes an older version the design again, as an edit that can be undone.
  void restore(int id);

 Q_SIGNALS:
  void changed();

 private:
  void record();
  bool continues_last_version(const std::vector<DesignChange>& changes) const;

  Document& document_;
  std::vector<DesignVersion> versions_;
  int next_id_ = 0;
};

}  // namespace nines::gui
