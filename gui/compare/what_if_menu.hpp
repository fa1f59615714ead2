// The questions "what if" about a thing of the drawing, as entries of a menu.
#pragma once

#include <functional>

#include <QMenu>

#include "gui/document/document.hpp"
#include "gui/style/texts.hpp"

namespace nines::gui {

/// Is called with the words for an alternative, and what it was read as.
using AskWhatIf = std::function<void(const Words& name, const Loaded& alternative)>;

/// `thing`: a component, link, group or domain; empty: the whole design.
void add_what_ifs(QMenu& menu, const Document& document, const QString& thing,
                  const AskWhatIf& ask);

}  // namespace nines::gui
