// Words and draws how two designs differ, and what each version of the history gained.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include "gui/diagram/diagram.hpp"
#include "gui/live/estimator.hpp"
#include "gui/live/history.hpp"
#include "studies/report/page/page.hpp"

namespace nines::gui {

/// What the Compare page and its report say about two designs.
struct ComparisonText {
  QString headline;
  QString subtitle = {};
  report::Table figures = {};
  report::BulletList changes = {};
  report::LabelledLines caveats = {};
};

/// `comparison` is null until both designs have settled figures.
ComparisonText describe_comparison(const Topology& before, const Topology& after,
                                   const DesignFiguresPtr& of_before,
                                   const DesignFiguresPtr& of_after, const Comparison* comparison);

/// Returns a row for each version. The request of its Restore button is its id.
report::Table history_table(const std::vector<DesignVersion>& versions, const Estimator& estimator);

/// Returns the drawing of `design`, in which what `other` lacks is marked.
std::shared_ptr<Diagram> make_marked_diagram(const LazilyCompiledTopologyPtr& design,
                                             const Topology& other, const QString& mark,
                                             const Theme& theme);

}  // namespace nines::gui
