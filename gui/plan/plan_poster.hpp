// A purchase as a page: the answer, the designs by cost and downtime, and one design in figures.
#pragma once

#include "gui/style/poster.hpp"
#include "studies/purchase/purchase.hpp"

namespace nines::gui {

/// `pick` is told the design whose mark was clicked.
void compose_plan(Poster& poster, const Purchase& purchase, std::size_t shown, const QString& note,
                  const std::function<void(std::size_t)>& pick);

/// "29 hosts", in the language of the window.
QString name_of_design(const Purchase& purchase, std::size_t design);

}  // namespace nines::gui
