// A popup list that the user narrows by typing, and chooses from with a click or with Enter.
#pragma once

#include <cstddef>
#include <functional>

#include <QStringList>
#include <QWidget>

namespace nines::gui {

/// Opens the list at `anchor`. `on_chosen` receives an index into `labels`.
void show_searchable_list(QWidget& anchor, const QString& prompt, const QStringList& labels,
                          std::function<void(std::size_t)> on_chosen);

}  // namespace nines::gui
