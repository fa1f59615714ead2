// Lays out the summary of a comparison: a headline, the designs side by side and their differences.
#pragma once

#include <functional>
#include <vector>

#include "gui/diagram/diagram.hpp"
#include "gui/style/painted_page.hpp"
#include "studies/simulation/run/compare.hpp"

namespace nines::gui {

struct DesignInComparison {
  QString name;
  DiagramContent diagram_content;
  const ComparedDesign* result = nullptr;  ///< null until the design has been simulated
  bool is_open_design = false;
  std::function<void()> on_keep = {};  ///< if set, the design gets a "Keep this one" button
};

/// Lays out the comparison on `page`, with `note` below the headline. `designs[0]` is the baseline.
void lay_out_comparison(PaintedPage& page, const std::vector<DesignInComparison>& designs,
                        const QString& note);

/// Returns true if the whole confidence interval of `difference` is zero, up to rounding error.
bool is_zero_difference(const DesignDifference& difference);

}  // namespace nines::gui
