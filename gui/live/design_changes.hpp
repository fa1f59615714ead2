// Describes in words how the settings of two designs differ.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include <QCoreApplication>
#include <QStringList>

#include "topologies/document/topology.hpp"
#include "topologies/editing/design_diff.hpp"

namespace nines::gui {

/// The translation context of the comparison's summary.
struct Comparing {
  Q_DECLARE_TR_FUNCTIONS(Comparing)
};

/// Returns a sentence for each of the first `max_changes` differences, and one for all the others.
QStringList describe_setting_changes(const Topology& baseline, const Topology& other,
                                     std::size_t max_changes);
/// Names an edit in a few words: "Added web-4", "db-2: disk time to failure 4y".
QString summarise_changes(const std::vector<DesignChange>& changes);

/// Lists the names of elements for display: "web-1, web-2 and rack-a".
QString format_element_names(std::vector<std::string> names);

}  // namespace nines::gui
