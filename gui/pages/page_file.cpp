#include "gui/pages/page_file.hpp"

#include <algorithm>
#include <cmath>
#include <ranges>
#include <stdexcept>

#include <QBuffer>
#include <QCoreApplication>
#include <QFileInfo>
#include <QPdfWriter>

#include "gui/pages/page_layout.hpp"
#include "gui/style/saved_file.hpp"
#include "studies/report/page/renderers.hpp"

namespace nines::gui {
namespace {

struct PageFile {
  Q_DECLARE_TR_FUNCTIONS(PageFile)
};

constexpr report::OutputKind kPageAsPdf{"page", report::FileFormat::pdf};
constexpr report::OutputKind kPageAsHtml{"page", report::FileFormat::html};

std::string page_pdf(const report::Page& page) {
  constexpr int kPixelsPerInch = 112;  // makes body text 9 points high
  constexpr double kFooterHeight = 4 * kSpacing;
  QBuffer file;
  file.open(QIODevice::WriteOnly);
  QPdfWriter writer(&file);
  writer.setResolution(kPixelsPerInch);
  writer.setPageSize(QPageSize(QPageSize::A4));
  writer.setPageMargins({18, 16, 18, 12}, QPageLayout::Millimeter);
  writer.setTitle(to_qstring(page.title));
  writer.setCreator("nines");
  PaintedPage painted(light_theme(), writer.width());
  lay_out_blocks(painted, page, nullptr);
  std::vector<double> tops = sheet_tops(painted, writer.height() - kFooterHeight);
  const std::size_t sheet_count = tops.size();
  tops.push_back(HUGE_VAL);
  QPainter painter(&writer);
  for (std::size_t sheet = 0; sheet < sheet_count; ++sheet) {
    if (sheet > 0) writer.newPage();
    painter.setTransform(QTransform::fromTranslate(0, -tops[sheet]));
    // Clipping would leave the text of the other sheets in this one, for searches to find.
    for (const auto& [box, paint] : painted.drawings()) {
      if (tops[sheet] <= box.top() && box.top() < tops[sheet + 1]) paint(painter);
    }
    painter.resetTransform();
    painter.setFont(unscaled_font(FontSize::caption));
    painter.setPen(light_theme().muted_text);
    if (sheet_count > 1) {
      painter.drawText(QRect(0, 0, writer.width(), writer.height()),
                       Qt::AlignRight | Qt::AlignBottom,
                       QStringLiteral("%1 / %2").arg(sheet + 1).arg(sheet_count));
    }
  }
  painter.end();
  return file.data().toStdString();
}

}  // namespace

std::vector<double> sheet_tops(const PaintedPage& painted, double sheet_height) {
  // A drawing that no sheet could hold is broken between the drawings within it.
  std::vector<QRectF> boxes;
  for (const auto& [box, paint] : painted.drawings()) {
    if (box.height() < 0.9 * sheet_height) boxes.push_back(box);
  }
  std::ranges::sort(boxes, std::greater(), &QRectF::top);
  std::vector<double> tops{0.0};
  while (tops.back() + sheet_height < painted.height()) {
    double end = tops.back() + sheet_height;
    for (const QRectF& box : boxes) {
      if (tops.back() < box.top() && box.top() < end && box.bottom() > end + 0.01) end = box.top();
    }
    tops.push_back(end);
  }
  return tops;
}

void save_page(const report::Page& page, const QString& path,
               const std::vector<std::string>& input_paths) {
  const QString extension = QFileInfo(path).suffix().toLower();
  if (extension == "pdf")
    return confirmed_output(path, kPageAsPdf, input_paths).write(page_pdf(page));
  if (extension != "html" && extension != "htm")
    throw std::runtime_error(to_utf8(PageFile::tr("The file name must end in .pdf or .html.")));
  confirmed_output(path, kPageAsHtml, input_paths).write(page_html(page));
}

}  // namespace nines::gui
