#include "gui/canvas/palette.hpp"

#include <QKeyEvent>
#include <QMimeData>

#include "gui/canvas/canvas.hpp"
#include "gui/style/formatting.hpp"
#include "gui/style/icons.hpp"
#include "gui/style/painted_controls.hpp"
#include "models/catalogue/catalogue.hpp"
#include "topologies/document/document.hpp"

namespace nines::gui {
namespace {

constexpr int kKindRole = Qt::UserRole;
constexpr int kIconRole = Qt::UserRole + 1;

void paint_palette_entry(PaintedPage& page, const QModelIndex& entry) {
  const QString label = entry.data().toString();
  const bool has_label = page.width() > Palette::kIconOnlyWidth;
  if (!entry.flags().testFlag(Qt::ItemIsEnabled)) {
    if (!has_label) return page.add_horizontal_rule({}, page.width());
    page.add_text(label, {FontSize::caption, &Theme::muted_text, FontWeight::bold}, {kSpacing, 10},
                  page.width());
    return;
  }
  const QString icon_name = entry.data(kIconRole).toString();
  if (!icon_name.isEmpty()) add_icon(page, icon_name, {has_label ? kSpacing : 2.0, 0, 20, 20});
  if (!has_label && icon_name.isEmpty()) page.add_text("…", {}, {6, 0}, 20);
  if (!has_label) return;
  page.add_text(label, {FontSize::body, icon_name.isEmpty() ? &Theme::muted_text : &Theme::text},
                {38, 0}, page.width() - 38);
}

struct PaletteEntries {
  void add_item(const QString& label, const QString& kind, const QString& icon_name,
                const QString& tooltip) {
    auto* item = new QListWidgetItem(label, &list);
    item->setData(kKindRole, kind);
    item->setData(kIconRole, icon_name);
    item->setToolTip(tooltip.isEmpty() ? label : label + ": " + tooltip);
    if (kind.isEmpty()) item->setFlags(Qt::ItemIsEnabled);
    listed_kinds << kind;
  }
  void add_heading(const QString& label) const {
    (new QListWidgetItem(label, &list))->setFlags({});
  }
  void add_template(const QString& label, const char* name, const char* icon_name,
                    const QString& tooltip = {}) {
    add_item(
        label, CanvasView::kPaletteTemplatePrefix + QString(name), icon_name,
        tooltip.isEmpty()
            ? Palette::tr("Ready-made group with typical failure, detection and failover times")
            : tooltip);
  }
  void add_templates() {
    add_heading(Palette::tr("Templates"));
    add_template(Palette::tr("Balancer pair"), "load-balancer-pair", "load_balancer");
    add_template(Palette::tr("Web servers"), "web-servers", "node");
    add_template(Palette::tr("Database pair"), "database-pair", "storage");
    add_template(QStringLiteral("Kubernetes"), "kubernetes-deployment", "pods");
    add_template(
        Palette::tr("Internet lines"), "internet-lines", "internet",
        Palette::tr(
            "Two lines. The second takes over after about a minute, as with OpenWrt mwan3."));
    add_template(Palette::tr("Firewall pair"), "firewall-pair", "firewall",
                 Palette::tr("The standby takes over after about 3 s, by VRRP."));
    add_template(
        Palette::tr("VM cluster"), "vm-cluster", "node",
        Palette::tr(
            "Three hosts. Drop servers on them; they restart elsewhere as with vSphere HA."));
    add_template(QStringLiteral("NAS"), "nas", "volume",
                 Palette::tr("Shared storage for the data of servers."));
    add_template(
        Palette::tr("Nightly backup"), "nightly-backup", "save",
        Palette::tr("Storage of its own, a backup each day, and a restore that takes 4 h."));
    add_item(QStringLiteral("UPS"), CanvasView::kPaletteUpsEntry, "power",
             Palette::tr("Mains power, and a battery that lasts 17 min."));
  }

  QListWidget& list;
  QStringList listed_kinds = {};
};

}  // namespace

Palette::Palette() {
  setObjectName("palette");
  setDragEnabled(true);
  setResizeMode(QListView::Adjust);
  new PaintedRowDelegate(paint_palette_entry, *this);
  connect(this, &QListWidget::itemClicked, this, &Palette::choose);
  retranslator_.add_text_setter([this] { populate(); });
}

void Palette::choose(const QListWidgetItem* item) {
  if (item == nullptr || !item->flags().testFlag(Qt::ItemIsEnabled)) return;
  const QString kind = item->data(kKindRole).toString();
  if (!kind.isEmpty()) return Q_EMIT add_requested(kind);
  shows_all_component_kinds_ = true;
  QMetaObject::invokeMethod(this, &Palette::populate, Qt::QueuedConnection);
}

/// `itemActivated` would add a second one on a double click.
void Palette::keyPressEvent(QKeyEvent* event) {
  const bool is_enter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
  is_enter ? choose(currentItem()) : QListWidget::keyPressEvent(event);
}

QMimeData* Palette::mimeData(const QList<QListWidgetItem*>& items) const {
  auto* mime = new QMimeData;
  if (!items.isEmpty()) {
    mime->setData(CanvasView::kPaletteDragMimeType,
                  items.front()->data(kKindRole).toString().toUtf8());
  }
  return mime;
}

void Palette::populate() {
  setAccessibleName(tr("Components: drag one onto the canvas, or press Enter"));
  const int row = currentRow();
  clear();
  PaletteEntries entries{*this};
  const auto add_kind = [&](const QString& label, const std::string& name) {
    entries.add_item(
        label, to_qstring(name), to_qstring(name),
        translate_text(std::ranges::find(all_component_kinds(), name, [](const ComponentKind& k) {
                         return k.schema.name;
                       })->schema.help));
  };
  entries.add_templates();
  entries.add_heading(tr("Components"));
  add_kind(tr("Users"), "client");
  add_kind(tr("Server"), "node");
  add_kind(tr("Switch"), "switch");
  add_kind(tr("Load balancer"), "load_balancer");
  add_kind(tr("Internet line"), "wan");
  entries.add_template(tr("Database"), "database", "storage",
                       tr("One server. Make it redundant to get a replica."));
  entries.add_template(tr("Cache"), "cache", "stream",
                       tr("A managed cache, which the servers call."));
  entries.add_template(
      QStringLiteral("DNS"), "dns", "internet",
      tr("The service is down whenever it is. Enter the availability of your provider."));
  entries.add_template(
      QStringLiteral("CDN"), "cdn", "wan",
      tr("All requests pass through it first. Enter the availability of your provider."));
  entries.add_template(
      tr("Service with SLA"), "external-service", "service",
      tr("Anything that you rent, such as payments or sign-in. Enter its availability."));
  for (const ComponentKind& kind : all_component_kinds()) {
    const QString label = translate_text(kind.schema.name).replace('_', ' ');
    if (shows_all_component_kinds_ && section_for_kind(kind) == "components" &&
        !entries.listed_kinds.contains(to_qstring(kind.schema.name)))
      add_kind(label.left(1).toUpper() + label.mid(1), kind.schema.name);
  }
  if (!shows_all_component_kinds_) entries.add_item(tr("More…"), {}, {}, {});
  entries.add_heading(tr("Failure domains"));
  entries.add_item(
      tr("Rack"), CanvasView::kPaletteRackEntry, "domain",
      tr("Loses power every 3 years on average. Some members of each group move into it."));
  entries.add_item(
      tr("Data centre"), CanvasView::kPaletteDataCentreEntry, "data_centre",
      tr("Holds racks and components, and has an outage every 4 years on average. Drop it on a "
         "rack to move only that rack into it."));
  setCurrentRow(row);
}

}  // namespace nines::gui
