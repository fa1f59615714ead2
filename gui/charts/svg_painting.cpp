#include "gui/charts/svg_painting.hpp"

#include <QBuffer>
#include <QPaintEngine>
#include <QPainterPath>

#include "gui/style/formatting.hpp"
#include "studies/report/format/markup.hpp"

namespace nines::gui {
namespace {

std::string svg_paint(const char* property, const QColor& color) {
  return fmt::format(R"({0}="{1}" {0}-opacity="{2:.3g}")", property, to_utf8(color.name()),
                     color.alphaF());
}

std::string svg_stroke(const QPen& pen) {
  if (pen.style() == Qt::NoPen) return {};
  const double width = pen.widthF() > 0 ? pen.widthF() : 1.0;
  std::string dashes;
  for (const double length : pen.dashPattern()) dashes += fmt::format("{:g} ", length * width);
  return fmt::format(
      R"( {} stroke-width="{:g}" stroke-dasharray="{}" stroke-linecap="{}" stroke-linejoin="{}")",
      svg_paint("stroke", pen.color()), width, dashes.empty() ? "none" : dashes,
      pen.capStyle() == Qt::FlatCap    ? "butt"
      : pen.capStyle() == Qt::RoundCap ? "round"
                                       : "square",
      pen.joinStyle() == Qt::MiterJoin ? "miter" : "round");
}

/// Qt reduces all other shapes to paths and polygons.
class SvgPaintEngine final : public QPaintEngine {
 public:
  SvgPaintEngine() : QPaintEngine(AllFeatures) {}
  bool begin(QPaintDevice*) override { return true; }
  bool end() override { return true; }
  Type type() const override { return User; }
  void updateState(const QPaintEngineState&) override {}

  void drawPath(const QPainterPath& path) override { add_path(path, painter()->brush()); }

  using QPaintEngine::drawPolygon;
  void drawPolygon(const QPointF* points, int count, PolygonDrawMode mode) override {
    QPainterPath path;
    path.addPolygon(QList<QPointF>(points, points + count));
    if (mode != PolylineMode) path.closeSubpath();
    add_path(path, mode == PolylineMode ? QBrush() : painter()->brush());
  }

  void drawPixmap(const QRectF& box, const QPixmap& pixmap, const QRectF& source) override {
    QBuffer png;
    pixmap.copy(source.toRect()).save(&png, "PNG");
    add(fmt::format(R"(<image x="{:g}" y="{:g}" width="{:g}" height="{:g}" )"
                    R"(href="data:image/png;base64,{}"/>)",
                    box.x(), box.y(), box.width(), box.height(),
                    png.data().toBase64().toStdString()));
  }

  void drawTextItem(const QPointF& at, const QTextItem& item) override {
    const QFontInfo font(item.font());
    // The length keeps the text in its box if the viewer has another font.
    add(report::svg_text({at.x(), at.y()}, report::escape_html(to_utf8(item.text())),
                         fmt::format(R"({} font-size="{}" font-weight="{}" textLength="{:g}")",
                                     svg_paint("fill", painter()->pen().color()), font.pixelSize(),
                                     item.font().bold() ? "bold" : "normal", item.width())));
  }

  std::string elements;

 private:
  void add_path(const QPainterPath& path, const QBrush& brush) {
    std::string data;
    for (int i = 0; i < path.elementCount(); ++i) {
      const QPainterPath::Element e = path.elementAt(i);
      data += fmt::format("{}{:g} {:g}", "MLC "[e.type], e.x, e.y);
    }
    add(report::svg_path(
        data, (brush.style() == Qt::NoBrush ? R"(fill="none")" : svg_paint("fill", brush.color())) +
                  svg_stroke(painter()->pen())));
  }

  void add(const std::string& element) {
    const QTransform t = painter()->combinedTransform();
    elements +=
        fmt::format(
            R"svg(<g transform="matrix({:g} {:g} {:g} {:g} {:g} {:g})" opacity="{:g}">{}</g>)svg",
            t.m11(), t.m12(), t.m21(), t.m22(), t.dx(), t.dy(), painter()->opacity(), element) +
        "\n";
  }
};

class SvgPaintDevice final : public QPaintDevice {
 public:
  explicit SvgPaintDevice(QSize size) : size_(size) {}
  QPaintEngine* paintEngine() const override { return &engine_; }
  const std::string& elements() const { return engine_.elements; }

 private:
  int metric(PaintDeviceMetric kind) const override {
    if (kind == PdmWidth) return size_.width();
    if (kind == PdmHeight) return size_.height();
    if (kind == PdmDepth) return 32;
    if (kind >= PdmDpiX && kind <= PdmPhysicalDpiY) return 96;
    return kind == PdmDevicePixelRatio ? 1 : QPaintDevice::metric(kind);
  }

  QSize size_;
  mutable SvgPaintEngine engine_;
};

}  // namespace

std::string painted_svg(QSize size, const QString& title,
                        const std::function<void(QPainter&)>& paint) {
  SvgPaintDevice device(size);
  QPainter painter(&device);
  paint(painter);
  painter.end();
  return fmt::format(
      R"(<svg xmlns="http://www.w3.org/2000/svg" width="{0}" height="{1}" viewBox="0 0 {0} {1}" )"
      R"(font-family="Noto Sans, Noto Sans CJK KR, sans-serif" xml:space="preserve">)"
      "\n<title>{2}</title>\n{3}</svg>\n",
      size.width(), size.height(), report::escape_html(to_utf8(title)), device.elements());
}

}  // namespace nines::gui
