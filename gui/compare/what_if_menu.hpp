// Menu actions that ask "what if" about an element of the diagram and build the alternative design.
#pragma once

#include <functional>

#include <QMenu>

#include "gui/document/document.hpp"
#include "gui/style/retranslator.hpp"

namespace nines::gui {

/// Receives the name of the alternative design that the user chose, and the result of loading it.
using WhatIfCallback =
    std::function<void(const TranslatableText& name, const LoadResult& alternative)>;

/// `element` names a component, link, group or domain; if empty, it means the whole design.
void add_what_if_actions(QMenu& menu, const Document& document, const QString& element,
                         const WhatIfCallback& on_chosen);

}  // namespace nines::gui
