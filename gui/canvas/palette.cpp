#include "gui/canvas/palette.hpp"

#include <QEvent>
#include <QMimeData>

#include "gui/canvas/canvas.hpp"
#include "gui/style/icons.hpp"
#include "gui/style/poster_controls.hpp"
#include "gui/style/words.hpp"
#include "models/catalogue/catalogue.hpp"
#include "topologies/document/document.hpp"

namespace nines::gui {
namespace {

constexpr int kKindRole = Qt::UserRole;
constexpr int kIconRole = Qt::UserRole + 1;

void compose_entry(Poster& poster, const QModelIndex& entry) {
  const QString words = entry.data().toString();
  const bool has_words = poster.width() > Palette::kNarrow;
  if (!entry.flags().testFlag(Qt::ItemIsEnabled)) {
    if (!has_words) return poster.rule({}, poster.width());
    poster.write(words, {TypeSize::note, &Theme::faint, Weight::bold}, {kSpace, 10},
                 poster.width());
    return;
  }
  const QString icon_name = entry.data(kIconRole).toString();
  if (!icon_name.isEmpty()) add_icon(poster, icon_name, {has_words ? kSpace : 2.0, 0, 20, 20});
  if (!has_words && icon_name.isEmpty()) poster.write("…", {}, {6, 0}, 20);
  if (!has_words) return;
  poster.write(words, {TypeSize::text, icon_name.isEmpty() ? &Theme::faint : &Theme::text}, {38, 0},
               poster.width() - 38);
}

}  // namespace

Palette::Palette() {
  setObjectName("palette");
  setDragEnabled(true);
  setResizeMode(QListView::Adjust);
  new PosterRows(compose_entry, *this);
  const auto show_all = [this](const QListWidgetItem* item) {
    if (item->data(kKindRole).toString().isEmpty() && !std::exchange(has_all_, true))
      QMetaObject::invokeMethod(this, &Palette::fill, Qt::QueuedConnection);
  };
  connect(this, &QListWidget::itemClicked, this, [show_all](const QListWidgetItem* item) {
    if (item->flags().testFlag(Qt::ItemIsEnabled)) show_all(item);
  });
  connect(this, &QListWidget::itemActivated, this, [this, show_all](const QListWidgetItem* item) {
    const QString kind = item->data(kKindRole).toString();
    kind.isEmpty() ? show_all(item) : Q_EMIT asked(kind);
  });
  fill();
}

QMimeData* Palette::mimeData(const QList<QListWidgetItem*>& items) const {
  auto* mime = new QMimeData;
  if (!items.isEmpty())
    mime->setData(CanvasView::kMime, items.front()->data(kKindRole).toString().toUtf8());
  return mime;
}

void Palette::changeEvent(QEvent* event) {
  if (event->type() == QEvent::LanguageChange) fill();
  QListWidget::changeEvent(event);
}

void Palette::fill() {
  setAccessibleName(tr("Parts: drag them onto the canvas, or press Enter"));
  const int row = currentRow();
  clear();
  QStringList listed;
  const auto add = [&](const QString& words, const QString& kind, const QString& icon_name,
                       const QString& tip) {
    auto* item = new QListWidgetItem(words, this);
    item->setData(kKindRole, kind);
    item->setData(kIconRole, icon_name);
    item->setToolTip(tip.isEmpty() ? words : words + ": " + tip);
    if (kind.isEmpty()) item->setFlags(Qt::ItemIsEnabled);
    listed << kind;
  };
  const auto add_head = [&](const QString& words) {
    (new QListWidgetItem(words, this))->setFlags({});
  };
  const auto add_ready = [&](const QString& words, const char* name, const char* icon_name) {
    add(words, CanvasView::kPart + QString(name), icon_name,
        tr("Ready-made, with the usual failures"));
  };
  const auto add_kind = [&](const QString& words, const std::string& name) {
    add(words, text(name), text(name), told(std::ranges::find(all_kinds(), name, [](const Kind& k) {
                                              return k.record.name;
                                            })->record.help));
  };
  add_head(tr("Ready-made"));
  add_ready(tr("Balancer pair"), "load-balancer-pair", "load_balancer");
  add_ready(tr("Web servers"), "web-servers", "node");
  add_ready(tr("Database pair"), "database-pair", "storage");
  add_ready(QStringLiteral("Kubernetes"), "kubernetes-deployment", "pods");
  add_head(tr("Parts"));
  add_kind(tr("Users"), "client");
  add_kind(tr("Server"), "node");
  add_kind(tr("Switch"), "switch");
  add_kind(tr("Storage"), "storage");
  for (const Kind& kind : all_kinds()) {
    const QString words = told(kind.record.name).replace('_', ' ');
    if (has_all_ && section_of(kind) == "components" && !listed.contains(text(kind.record.name)))
      add_kind(words.left(1).toUpper() + words.mid(1), kind.record.name);
  }
  if (!has_all_) add(tr("More…"), {}, {}, {});
  add_head(tr("Places"));
  add(tr("Rack"), CanvasView::kRack, "domain",
      tr("Its power fails once in 3 years. It takes its share of each group."));
  setCurrentRow(row);
}

}  // namespace nines::gui
