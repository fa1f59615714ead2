// Poster: a page of words, bars and pictures that is laid out for a width, and painted on a screen
// or on paper. Measures are pixels at a text size of 100 %.
#pragma once

#include <functional>
#include <vector>

#include <QAbstractScrollArea>
#include <QPainter>

#include "gui/style/signs.hpp"
#include "gui/style/theme.hpp"

namespace nines::gui {

class Poster {
 public:
  struct Ink {
    TypeSize size = TypeSize::text;
    QColor Theme::*color = &Theme::text;
    Weight weight = Weight::usual;
    Qt::AlignmentFlag align = Qt::AlignLeft;
  };

  struct Tip {
    QRectF box;
    QString words;
    std::function<void()> click;
  };

  Poster(const Theme& theme, double width) : theme_(&theme), width_(width) {}

  const Theme& theme() const { return *theme_; }
  double width() const { return width_; }
  double height() const { return height_; }
  static double width_of(const QString& words, const Ink& ink);

  /// Breaks lines at blanks. Returns the box of the words: as wide as their longest line.
  QRectF write(const QString& words, const Ink& ink, QPointF at, double width);
  /// A light bar gets a frame.
  void bar(const QRectF& box, const QColor& color);
  void rule(QPointF at, double width) { bar({at, QSizeF(width, 1)}, theme_->line); }
  /// In a circle; that of `Sign::down` is filled.
  void sign(Sign sign, const QRectF& box, QColor Theme::*own);
  void picture(const QRectF& box, std::function<void(QPainter&)> paint);
  /// `click`: what a click into the box does.
  void add_tip(const QRectF& box, const QString& tip, std::function<void()> click = {}) {
    tips_.push_back({box, tip, std::move(click)});
  }

  void paint(QPainter& painter) const;
  /// Of boxes that overlap, the one whose middle is nearest. Without words where there is none.
  Tip tip_at(QPointF at) const;
  const std::vector<Tip>& tips() const { return tips_; }
  /// All that was written, for screen readers.
  const QStringList& words() const { return words_; }

 private:
  const Theme* theme_;
  double width_;
  double height_ = 0.0;
  std::vector<std::function<void(QPainter&)>> pieces_;
  std::vector<Tip> tips_;
  QStringList words_;
};

using Composer = std::function<void(Poster&)>;

/// Shows a poster that is as wide as the widget, and scrolls if it is higher.
class PosterView final : public QAbstractScrollArea {
  Q_OBJECT
 public:
  explicit PosterView(const QString& name);
  void show_poster(Composer composer);
  /// The widget takes the height that the poster needs, and does not scroll.
  void set_as_high_as_poster() { is_as_high_ = true; }
  /// The poster reaches from edge to edge, as the controls around it do.
  void set_without_margins() { margin_ = 0; }
  const Poster& poster() const { return poster_; }
  /// From the poster to the viewport.
  QTransform placing() const;

 protected:
  void paintEvent(QPaintEvent* event) override;
  void mousePressEvent(QMouseEvent* event) override;
  void resizeEvent(QResizeEvent* event) override;
  void changeEvent(QEvent* event) override;
  bool viewportEvent(QEvent* event) override;

 private:
  void compose();
  bool is_as_high_ = false;
  int margin_ = 4 * kSpace;
  Composer composer_;
  Poster poster_{light_theme(), 0.0};
};

/// Paints a poster as large as fits into a box, with at most `most` pixels for each of its own.
void paint_to_fit(QPainter& painter, const QRectF& box, const Theme& theme,
                  const Composer& composer, double most);

}  // namespace nines::gui
