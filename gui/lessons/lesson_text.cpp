#include "gui/lessons/lesson_text.hpp"

#include <algorithm>

#include <QBuffer>
#include <QDesktopServices>
#include <QPainter>
#include <QPdfWriter>
#include <QRegularExpression>
#include <QScrollBar>
#include <QTextBlock>

#include "gui/diagram/diagram.hpp"
#include "gui/style/words.hpp"
#include "studies/report/output.hpp"
#include "topologies/loading/load.hpp"

namespace nines::gui {
namespace {

constexpr QSizeF kOnPaper{600, 300};  ///< the most that a picture takes of A4, at 96 dpi
constexpr int kSharper = 2;           ///< pixels of a drawing for each of the page

class SheetDocument final : public QTextDocument {
 public:
  using QTextDocument::QTextDocument;

 protected:
  QVariant loadResource(int, const QUrl&) override { return {}; }
};

QImage drawing_of(const std::string& topology, const Theme& theme, QSizeF most) {
  const Loaded loaded = load_topology({}, topology, {}, Hashed::no);
  std::shared_ptr<const Topology> shown = loaded.topology;
  if (!shown && loaded.draft) shown = std::make_shared<const Topology>(*loaded.draft);
  if (!shown) return {};
  Diagram diagram;
  diagram.set_theme(theme);
  diagram.draw({shown, positions_of(*shown, loaded.root)});
  diagram.name_links();
  const QSizeF own = 0.8 * diagram.drawn().size() + QSizeF(kSpace, kSpace);
  const QSizeF size = own.scaled(own.boundedTo(most), Qt::KeepAspectRatio);
  QImage image((kSharper * size).toSize(), QImage::Format_RGB32);
  image.setDevicePixelRatio(kSharper);
  image.fill(theme.surface);
  QPainter painter(&image);
  diagram.paint_into(painter, {{}, size}, 0.8);
  return image;
}

QImage image_in(const QByteArray& data_url) {
  return QImage::fromData(QByteArray::fromBase64(data_url.mid(data_url.indexOf(',') + 1)));
}

QString data_url_of(const QImage& image) {
  QBuffer bytes;
  image.save(&bytes, "PNG");
  return "data:image/png;base64," + QString::fromLatin1(bytes.data().toBase64());
}

struct Filling {
  const cli::LessonSheet& sheet;
  const std::map<std::string, std::string>& pictures;
  const Theme& theme;
  QSizeF most;  ///< of a picture
  int apart;    ///< between paragraphs
  bool is_html = false;
};

void set_picture(QTextDocument& document, const QTextFragment& fragment, const Filling& with) {
  QTextImageFormat format = fragment.charFormat().toImageFormat();
  const std::string name = utf8(format.name());
  const std::string url = with.pictures.contains(name) ? with.pictures.at(name) : name;
  const QImage image = with.sheet.drawings.contains(name)
                           ? drawing_of(with.sheet.drawings.at(name), with.theme, with.most)
                           : image_in(QByteArray::fromStdString(url));
  const QSizeF own = image.deviceIndependentSize();
  const QSizeF size = own.scaled(own.boundedTo(with.most), Qt::KeepAspectRatio);
  format.setName(!with.is_html              ? QStringLiteral("picture:%1").arg(fragment.position())
                 : url.starts_with("data:") ? text(url)
                                            : data_url_of(image));
  format.setWidth(size.width());
  format.setHeight(size.height());
  if (!with.is_html) document.addResource(QTextDocument::ImageResource, QUrl(format.name()), image);
  QTextCursor cursor(&document);
  cursor.setPosition(fragment.position());
  cursor.setPosition(fragment.position() + fragment.length(), QTextCursor::KeepAnchor);
  cursor.setCharFormat(format);
}

/// What people write, as the Markdown of Qt needs it.
QString markdown_of(const Filling& with) {
  QString markdown = text(with.sheet.markdown);
  markdown.replace("![](", "![-](");             // it leaves out a picture without words
  for (const auto& [name, url] : with.pictures)  // a name may have blanks
    markdown.replace("](" + text(name) + ")", "](<" + text(name) + ">)");
  // No emphasis ends between a sign and a letter, as in "**(DB)**를": a word joiner stands between.
  static const QRegularExpression kBeforeParticle(
      R"((?<=[\p{P}\p{S}])(?<![*\\])(?=\*\*?\p{Hangul}))");
  return markdown.replace(kBeforeParticle, QChar(0x2060));
}

void fill_document(QTextDocument& document, const Filling& with) {
  document.setMarkdown(markdown_of(with));
  std::vector<QTextFragment> pictures;
  for (QTextBlock block = document.begin(); block.isValid(); block = block.next()) {
    QTextBlockFormat apart;
    apart.setTopMargin(block.blockFormat().headingLevel() > 0 ? 2 * with.apart : with.apart);
    QTextCursor(block).mergeBlockFormat(apart);
    for (auto at = block.begin(); !at.atEnd(); ++at) {
      if (at.fragment().charFormat().isImageFormat()) pictures.push_back(at.fragment());
    }
  }
  for (const QTextFragment& picture : pictures) set_picture(document, picture, with);
}

void fill_for_paper(QTextDocument& document, const Lesson& lesson, const cli::LessonSheet& sheet,
                    bool is_html) {
  QFont font = font_of(TypeSize::text);
  font.setPointSizeF(10.5);
  document.setDefaultFont(font);
  fill_document(document, {sheet, lesson.pictures, light_theme(), kOnPaper, kSpace / 2, is_html});
  document.setMetaInformation(QTextDocument::DocumentTitle, text(lesson.title));
}

}  // namespace

LessonText::LessonText(const QString& name) {
  setObjectName(name);
  setFrameShape(QFrame::NoFrame);
  setDocument(new SheetDocument(this));
  setOpenLinks(false);
  connect(this, &QTextBrowser::anchorClicked, this, [](const QUrl& url) {
    if (url.scheme() == "https" || url.scheme() == "http") QDesktopServices::openUrl(url);
  });
}

void LessonText::show_sheet(const Lesson& lesson, cli::LessonSheet sheet) {
  sheet_ = std::move(sheet);
  pictures_ = lesson.pictures;
  fill();
}

void LessonText::resizeEvent(QResizeEvent* event) {
  QTextBrowser::resizeEvent(event);
  if (width_ != width() && (!pictures_.empty() || !sheet_.drawings.empty())) fill();
}

void LessonText::fill() {
  width_ = width();
  document()->setDefaultFont(font());
  const int room = std::max(kSpace, width_ - verticalScrollBar()->sizeHint().width() - 2 * kSpace);
  fill_document(*document(), {sheet_, pictures_, theme_of(palette()), QSizeF(room, scaled(280)),
                              scaled(kSpace)});
  moveCursor(QTextCursor::Start);
}

void print_sheet(const Lesson& lesson, const cli::LessonSheet& sheet, QPagedPaintDevice& paper) {
  SheetDocument document;
  fill_for_paper(document, lesson, sheet, false);
  document.print(&paper);
}

void save_sheet(const Lesson& lesson, const cli::LessonSheet& sheet, const QString& path) {
  QBuffer bytes;
  if (path.endsWith(".html", Qt::CaseInsensitive)) {
    SheetDocument document;
    fill_for_paper(document, lesson, sheet, true);
    bytes.setData(document.toHtml().toUtf8());
  } else {
    bytes.open(QIODevice::WriteOnly);
    QPdfWriter paper(&bytes);
    paper.setPageSize(QPageSize(QPageSize::A4));
    paper.setPageMargins({});  // the document has margins of its own
    paper.setTitle(text(lesson.title));
    print_sheet(lesson, sheet, paper);
  }
  cli::write_output(utf8(path), bytes.data().toStdString());
}

}  // namespace nines::gui
