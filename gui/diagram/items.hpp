// What a diagram is made of: components, edges between them, areas around them, and notes.
#pragma once

#include <functional>
#include <vector>

#include <QGraphicsItem>

#include "gui/style/signs.hpp"
#include "gui/style/theme.hpp"
#include "topologies/layout/table.hpp"

namespace nines::gui {

/// What is shown of a thing besides its name: never by colour alone.
struct Mark {
  /// A stack shows the last of these states that any of its parts has.
  enum class Look : unsigned char {
    plain,
    absent,  ///< it does not exist now
    little,  ///< steps of a share
    much,
    most,
    away,
    taking_over,
    warm,
    down,
  };
  Look look = Look::plain;
  QString caption = {};
  QString tip = {};
  bool operator==(const Mark&) const = default;
};
/// The look of a step of `Theme::shares`.
Mark::Look look_of_step(std::size_t step);

struct Colors {
  QColor ground;
  QColor text;
  QColor frame;
  Sign sign = Sign::none;
};
Colors colors_of(Mark::Look look, const Theme& theme);

/// Below this zoom a part shows its name alone, in type that does not shrink.
inline constexpr double kNamesAlone = 0.7;
/// Below this zoom there are no texts.
inline constexpr double kNoTexts = 0.3;
double zoom_of(const QPainter& painter);
/// As large as a note on the screen at least, and at most `most` pixels of the drawing.
QFont readable_font(TypeSize size, Weight weight, double zoom, int most);
/// Text on a filled shape with round ends.
void paint_pill(QPainter& painter, QPointF middle, const QString& words, const QColor& ground,
                const QColor& text);
QSizeF pill_size(const QString& words, double zoom);
void paint_ring(QPainter& painter, const QRectF& around, const Theme& theme);
/// Shortened if it is too long for the box.
void paint_text(QPainter& painter, const QRectF& box, const QString& words,
                Qt::Alignment align = Qt::AlignLeft);
inline QRectF rect_of(const Box& box) { return {box.x, box.y, box.width, box.height}; }

class EdgeItem;
class AreaItem;

class ComponentItem final : public QGraphicsItem {
 public:
  enum { Type = UserType + 1 };
  ComponentItem(QString name, QString kind, QString icon, double width, const Theme* theme);

  int type() const override { return Type; }
  const QString& name() const { return name_; }
  const QString& kind() const { return kind_; }
  void set_mark(const Mark& mark);
  const Mark& mark() const { return mark_; }
  void set_problem(const QString& text);
  /// It stands for all of these, itself among them; the others are not drawn.
  void set_stack(const QString& name, std::vector<ComponentItem*> parts);
  /// Itself, or the parts of its stack.
  const std::vector<ComponentItem*>& parts() const { return parts_; }
  /// Itself, or the top of the stack that it is in.
  ComponentItem* shown_by() const { return top_; }
  QRectF box() const { return {-width_ / 2, -kCardHeight / 2, width_, kCardHeight}; }
  /// Links are drawn from there.
  bool is_border(QPointF own) const;

  /// These follow where it is moved.
  std::vector<EdgeItem*> edges;
  std::vector<AreaItem*> areas;

  QRectF boundingRect() const override { return box().adjusted(-6, -10, 10, 6); }
  QPainterPath shape() const override;
  void paint(QPainter* painter, const QStyleOptionGraphicsItem* option, QWidget*) override;

 protected:
  QVariant itemChange(GraphicsItemChange change, const QVariant& value) override;
  void hoverMoveEvent(QGraphicsSceneHoverEvent* event) override;

 private:
  Mark shown_mark() const;
  void paint_words(QPainter& painter, const Mark& mark, const QColor& color) const;
  void refresh();

  QString name_;
  QString kind_;
  QString icon_;
  QString label_;
  double width_;
  const Theme* theme_;
  Mark mark_;
  QString problem_;
  std::vector<ComponentItem*> parts_{this};
  ComponentItem* top_ = this;
};

class EdgeItem final : public QGraphicsItem {
 public:
  enum { Type = UserType + 2 };
  using Kind = Connection::Kind;
  /// A straight line that follows its ends.
  EdgeItem(QString name, Kind kind, ComponentItem* from, ComponentItem* to, const Theme* theme);
  /// A line of a table.
  EdgeItem(QString name, Kind kind, const Way& way, const Theme* theme);

  int type() const override { return Type; }
  const QString& name() const { return name_; }
  Kind kind() const { return kind_; }
  /// Another line stands for it: it is drawn only while it is selected or not well.
  void set_implied();
  void set_mark(const Mark& mark);
  const Mark& mark() const { return mark_; }
  /// How much goes over it, from 0 to 1 of the most there is, and in words.
  void set_traffic(double share, const QString& text);
  /// Nothing gets from one end to the other, though everything is up.
  void set_broken(const QString& why);
  bool broken() const { return broken_; }
  void follow();

  QRectF boundingRect() const override { return bounds_; }
  QPainterPath shape() const override;
  void paint(QPainter* painter, const QStyleOptionGraphicsItem* option, QWidget*) override;

 private:
  bool is_drawn() const;
  void set_way(QPolygonF way);
  QLineF longest_piece() const;
  void paint_caption(QPainter& painter, const QColor& color) const;

  QString name_;
  Kind kind_;
  ComponentItem* from_ = nullptr;
  ComponentItem* to_ = nullptr;
  const Theme* theme_;
  Mark mark_;
  bool implied_ = false;
  bool broken_ = false;
  double traffic_ = 0.0;
  QString traffic_text_;
  QPolygonF way_;
  QRectF bounds_;
};

/// A domain or a group: a column or row of a table, or an area around its members.
class AreaItem final : public QGraphicsItem {
 public:
  enum { Type = UserType + 3 };
  enum class Kind : unsigned char { domain, group };
  struct Words {
    QString title;
    QString note = {};  ///< "2 of 4 needed", "never fails"
  };
  AreaItem(QString name, Words words, Kind kind, QColor color, const Theme* theme);

  int type() const override { return Type; }
  const QString& name() const { return name_; }
  Kind kind() const { return kind_; }
  void set_mark(const Mark& mark);
  const Mark& mark() const { return mark_; }
  /// In a table. `title_width`: of a title at the left; 0: the title stands above.
  void set_box(const QRectF& box, double title_width, std::size_t depth);
  /// It surrounds its members, wherever they are moved.
  void set_margin(int margin);
  /// A click on the title opens or closes this key of the table.
  void set_fold(const QString& key, Sign sign);
  const QString& fold() const { return fold_; }
  void follow();
  const QRectF& box() const { return box_; }
  QRectF title_box() const;

  std::vector<ComponentItem*> members;

  /// With room for a caption on the lower border.
  QRectF boundingRect() const override {
    return box_.adjusted(margin_ > 0 ? -60 : -6, -6, margin_ > 0 ? 60 : 6, 18);
  }
  QPainterPath shape() const override;
  void paint(QPainter* painter, const QStyleOptionGraphicsItem* option, QWidget*) override;

 private:
  QPainterPath bubble() const;
  const QPainterPath& outline() const;
  void paint_title(QPainter& painter, const QColor& color) const;

  QString name_;
  Words words_;
  Kind kind_;
  QColor color_;  ///< invalid: the hues rest
  const Theme* theme_;
  int margin_ = 0;
  double title_width_ = 0.0;
  std::size_t depth_ = 0;
  QString fold_;
  Sign fold_sign_ = Sign::none;
  Mark mark_;
  QRectF box_;
  mutable QPainterPath outline_;  ///< empty: nobody has looked yet
};

/// Painted by a function: notes at the end of rows, the line that joins a pair.
class NoteItem final : public QGraphicsItem {
 public:
  NoteItem(const QRectF& box, std::function<void(QPainter&)> paint)
      : box_(box), paint_(std::move(paint)) {
    setAcceptedMouseButtons(Qt::NoButton);
  }
  QRectF boundingRect() const override { return box_; }
  QPainterPath shape() const override { return {}; }
  void paint(QPainter* painter, const QStyleOptionGraphicsItem*, QWidget*) override {
    paint_(*painter);
  }

 private:
  QRectF box_;
  std::function<void(QPainter&)> paint_;
};

}  // namespace nines::gui
