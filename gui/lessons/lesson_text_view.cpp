#include "gui/lessons/lesson_text_view.hpp"

#include <algorithm>

#include <QBuffer>
#include <QDesktopServices>
#include <QPainter>
#include <QPdfWriter>
#include <QRegularExpression>
#include <QScrollBar>
#include <QTextBlock>

#include "gui/diagram/diagram.hpp"
#include "gui/style/formatting.hpp"
#include "gui/style/saved_file.hpp"
#include "topologies/loading/load.hpp"

namespace nines::gui {
namespace {

constexpr QSizeF kMaxPrintedImageSize{600, 300};  ///< on an A4 page, in pixels at 96 dpi
constexpr int kDiagramPixelRatio = 2;

class SandboxedTextDocument final : public QTextDocument {
 public:
  using QTextDocument::QTextDocument;

 protected:
  QVariant loadResource(int, const QUrl&) override { return {}; }
};

QImage render_diagram(const std::string& yaml, const Theme& theme, QSizeF max_size) {
  const LoadResult loaded = load_topology({}, yaml, {}, ComputeHash::no);
  std::shared_ptr<const Topology> topology = loaded.topology;
  if (!topology && loaded.partial_topology)
    topology = std::make_shared<const Topology>(*loaded.partial_topology);
  if (!topology) return {};
  Diagram diagram;
  diagram.set_theme(theme);
  diagram.set_content({topology, compute_free_layout_positions(*topology, loaded.root)});
  diagram.label_links();
  const QSizeF natural_size = 0.8 * diagram.content_rect().size() + QSizeF(kSpacing, kSpacing);
  const QSizeF size = natural_size.scaled(natural_size.boundedTo(max_size), Qt::KeepAspectRatio);
  QImage image((kDiagramPixelRatio * size).toSize(), QImage::Format_RGB32);
  image.setDevicePixelRatio(kDiagramPixelRatio);
  image.fill(theme.panel_background);
  QPainter painter(&image);
  diagram.paint_into(painter, {{}, size}, 0.8);
  return image;
}

QImage decode_data_url(const QByteArray& data_url) {
  return QImage::fromData(QByteArray::fromBase64(data_url.mid(data_url.indexOf(',') + 1)));
}

QString encode_data_url(const QImage& image) {
  QBuffer bytes;
  image.save(&bytes, "PNG");
  return "data:image/png;base64," + QString::fromLatin1(bytes.data().toBase64());
}

struct LessonSheetRenderOptions {
  const report::LessonSheet& sheet;
  const std::map<std::string, std::string>& data_url_by_image_name;
  const Theme& theme;
  QSizeF max_image_size;
  int paragraph_spacing;
  bool is_html_export = false;
};

void embed_image(QTextDocument& document, const QTextFragment& fragment,
                 const LessonSheetRenderOptions& options) {
  QTextImageFormat format = fragment.charFormat().toImageFormat();
  const std::string name = to_utf8(format.name());
  const std::string url = options.data_url_by_image_name.contains(name)
                              ? options.data_url_by_image_name.at(name)
                              : name;
  const QImage image = options.sheet.topology_yaml_by_image_name.contains(name)
                           ? render_diagram(options.sheet.topology_yaml_by_image_name.at(name),
                                            options.theme, options.max_image_size)
                           : decode_data_url(QByteArray::fromStdString(url));
  const QSizeF natural_size = image.deviceIndependentSize();
  const QSizeF size =
      natural_size.scaled(natural_size.boundedTo(options.max_image_size), Qt::KeepAspectRatio);
  format.setName(!options.is_html_export    ? QStringLiteral("picture:%1").arg(fragment.position())
                 : url.starts_with("data:") ? to_qstring(url)
                                            : encode_data_url(image));
  format.setWidth(size.width());
  format.setHeight(size.height());
  if (!options.is_html_export)
    document.addResource(QTextDocument::ImageResource, QUrl(format.name()), image);
  QTextCursor cursor(&document);
  cursor.setPosition(fragment.position());
  cursor.setPosition(fragment.position() + fragment.length(), QTextCursor::KeepAnchor);
  cursor.setCharFormat(format);
}

/// Returns the sheet's Markdown with workarounds for Qt's Markdown parser.
QString to_qt_markdown(const LessonSheetRenderOptions& options) {
  QString markdown = to_qstring(options.sheet.markdown);
  markdown.replace("![](", "![-](");  // Qt drops images that have no alt text
  for (const auto& [name, url] : options.data_url_by_image_name)  // file names may contain spaces
    markdown.replace("](" + to_qstring(name) + ")", "](<" + to_qstring(name) + ">)");
  // Emphasis cannot end between punctuation and a letter, as in "**(DB)**를", so insert a word
  // joiner (U+2060) there.
  static const QRegularExpression kBeforeParticle(
      R"((?<=[\p{P}\p{S}])(?<![*\\])(?=\*\*?\p{Hangul}))");
  return markdown.replace(kBeforeParticle, QChar(0x2060));
}

void fill_document_from_sheet(QTextDocument& document, const LessonSheetRenderOptions& options) {
  document.setMarkdown(to_qt_markdown(options));
  std::vector<QTextFragment> image_fragments;
  for (QTextBlock block = document.begin(); block.isValid(); block = block.next()) {
    QTextBlockFormat spacing;
    spacing.setTopMargin(block.blockFormat().headingLevel() > 0 ? 2 * options.paragraph_spacing
                                                                : options.paragraph_spacing);
    QTextCursor(block).mergeBlockFormat(spacing);
    for (auto it = block.begin(); !it.atEnd(); ++it) {
      if (it.fragment().charFormat().isImageFormat()) image_fragments.push_back(it.fragment());
    }
  }
  for (const QTextFragment& fragment : image_fragments) embed_image(document, fragment, options);
}

void fill_document_for_print(QTextDocument& document, const Lesson& lesson,
                             const report::LessonSheet& sheet, bool is_html_export) {
  QFont font = unscaled_font(FontSize::body);
  font.setPointSizeF(10.5);
  document.setDefaultFont(font);
  fill_document_from_sheet(document, {sheet, lesson.image_data_urls, light_theme(),
                                      kMaxPrintedImageSize, kSpacing / 2, is_html_export});
  document.setMetaInformation(QTextDocument::DocumentTitle, to_qstring(lesson.title));
}

}  // namespace

LessonTextView::LessonTextView(const QString& object_name) {
  setObjectName(object_name);
  setFrameShape(QFrame::NoFrame);
  setDocument(new SandboxedTextDocument(this));
  setOpenLinks(false);
  connect(this, &QTextBrowser::anchorClicked, this, [](const QUrl& url) {
    if (url.scheme() == "https" || url.scheme() == "http") QDesktopServices::openUrl(url);
  });
}

void LessonTextView::show_sheet(const Lesson& lesson, report::LessonSheet sheet) {
  sheet_ = std::move(sheet);
  data_url_by_image_name_ = lesson.image_data_urls;
  rebuild_document();
}

void LessonTextView::scroll_past(const std::string& opening_markdown) {
  SandboxedTextDocument opening;
  opening.setMarkdown(to_qstring(opening_markdown));
  moveCursor(QTextCursor::End);
  const QTextBlock next_block = document()->findBlockByNumber(opening.blockCount());
  if (next_block.isValid()) setTextCursor(QTextCursor(next_block));
}

void LessonTextView::resizeEvent(QResizeEvent* event) {
  QTextBrowser::resizeEvent(event);
  if (width_at_last_layout_ != width() &&
      (!data_url_by_image_name_.empty() || !sheet_.topology_yaml_by_image_name.empty()))
    rebuild_document();
}

void LessonTextView::rebuild_document() {
  width_at_last_layout_ = width();
  document()->setDefaultFont(font());
  const int available_width = std::max(
      kSpacing, width_at_last_layout_ - verticalScrollBar()->sizeHint().width() - 2 * kSpacing);
  fill_document_from_sheet(*document(),
                           {sheet_, data_url_by_image_name_, theme_of(palette()),
                            QSizeF(available_width, scaled_px(280)), scaled_px(kSpacing)});
  moveCursor(QTextCursor::Start);
}

void print_lesson_sheet(const Lesson& lesson, const report::LessonSheet& sheet,
                        QPagedPaintDevice& device) {
  SandboxedTextDocument document;
  fill_document_for_print(document, lesson, sheet, false);
  document.print(&device);
}

report::OutputKind with_format_of_sheet(report::OutputKind kind, const QString& path) {
  if (path.endsWith(".html", Qt::CaseInsensitive)) kind.format = report::FileFormat::html;
  return kind;
}

void save_lesson_sheet(const Lesson& lesson, const report::LessonSheet& sheet, const QString& path,
                       report::OutputKind kind) {
  kind = with_format_of_sheet(kind, path);
  QBuffer bytes;
  if (kind.format == report::FileFormat::html) {
    SandboxedTextDocument document;
    fill_document_for_print(document, lesson, sheet, true);
    bytes.setData(document.toHtml().toUtf8());
  } else {
    bytes.open(QIODevice::WriteOnly);
    QPdfWriter device(&bytes);
    device.setPageSize(QPageSize(QPageSize::A4));
    device.setPageMargins({});  // the document has its own margins
    device.setTitle(to_qstring(lesson.title));
    print_lesson_sheet(lesson, sheet, device);
  }
  confirmed_output(path, kind).write(bytes.data().toStdString());
}

}  // namespace nines::gui
