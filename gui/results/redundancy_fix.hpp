// The smallest change that removes a weak point of the design, as a button offers it.
#pragma once

#include <optional>
#include <string>

#include <QString>

#include "gui/document/document.hpp"
#include "studies/report/summary/remedy.hpp"

namespace nines::gui {

struct RedundancyFix {
  std::string yaml;  ///< of the changed design
  Message steps;
  Message price;               ///< empty if the design has no prices
  bool is_plain_copy = false;  ///< "Double it" says all

  /// Returns `text_of_copy` or else the steps, with the price.
  QString button_text(const QString& text_of_copy) const;
  void apply(Document& document) const;
};

/// `remedy` doubles an element or adds a member. Returns nullopt if no change does that.
std::optional<RedundancyFix> find_redundancy_fix(const Document& document,
                                                 const report::Remedy& remedy);

}  // namespace nines::gui
