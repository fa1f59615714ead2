// The translation context of the Plan page, and the conversion of the report's sentences for it.
#pragma once

#include <string>

#include <QCoreApplication>
#include <QString>
#include <QTextDocumentFragment>

namespace nines::gui {

struct Planning {
  Q_DECLARE_TR_FUNCTIONS(Planning)
};

/// Converts a fragment of the HTML report to plain text.
inline QString strip_html(const std::string& html) {
  return QTextDocumentFragment::fromHtml(QString::fromStdString(html)).toPlainText();
}

}  // namespace nines::gui
