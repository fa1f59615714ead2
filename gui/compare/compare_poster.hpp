// A comparison as a page: the answer in a sentence, the designs side by side, and what differs.
#pragma once

#include <memory>

#include "gui/diagram/diagram.hpp"
#include "gui/style/poster.hpp"
#include "studies/run/compare.hpp"

namespace nines::gui {

struct ShownDesign {
  QString name;
  Drawn drawn;
  const ComparedDesign* figures = nullptr;  ///< none: it has not been compared yet
};

/// The first design is the baseline of the comparison. `note`: below the sentence.
void compose_comparison(Poster& poster, const std::vector<ShownDesign>& designs,
                        const QString& note);

/// Certain, and none but for rounding.
bool is_none(const Difference& difference);

}  // namespace nines::gui
