#include "gui/break_it/canvas_input.hpp"

#include <algorithm>

#include <QMouseEvent>
#include <QToolTip>

#include "engine/base/lists.hpp"
#include "gui/break_it/network_cuts.hpp"
#include "gui/style/formatting.hpp"
#include "studies/report/format/korean.hpp"
#include "studies/teaching/playback/incident_replay.hpp"

namespace nines::gui {
namespace {

constexpr int kCableReach_px = 8;
constexpr double kChevronWidth = 24.0;
constexpr qsizetype kMaxMenuActions = 16;

}  // namespace

QString describe_start_of(const Cause& disruption) {
  if (disruption.kind == Cause::Kind::phase)
    return CanvasInput::tr("Start %1 with a bad version").arg(to_qstring(disruption.detail));
  return CanvasInput::tr("Start %1")
      .arg(to_qstring(disruption.detail.empty() ? disruption.subject : disruption.detail));
}

CanvasInput::CanvasInput(BreakIt& run, CanvasOverlay& overlay, CanvasScene& scene, CanvasView& view)
    : run_(run), overlay_(overlay), scene_(scene), view_(view) {
  view.installEventFilter(this);
  view.viewport()->installEventFilter(this);
  connect(&run, &BreakIt::active_changed, this, [this] {
    await_click({});
    view_.viewport()->unsetCursor();
    if (run_.is_active()) view_.setFocus();
  });
  connect(&scene, &CanvasScene::rebuilt, this, [this] {
    keyboard_position_.reset();
    overlay_.highlight(awaited_box());
  });
}

bool CanvasInput::await_click(const QString& name, std::function<void()> on_click) {
  awaited_name_ = name;
  on_awaited_click_ = std::move(on_click);
  keyboard_position_.reset();
  const QRectF box = awaited_box();
  overlay_.highlight(box);
  return !box.isEmpty();
}

QRectF CanvasInput::awaited_box() const {
  const std::optional<std::size_t> awaited = run_.find_component(awaited_name_);
  for (const Target& target : awaited ? targets_in_reading_order() : std::vector<Target>()) {
    if (contains(target.components, awaited.value_or(0))) return target.box;
  }
  return {};
}

CanvasInput::Target CanvasInput::target_of(const QGraphicsItem* item) const {
  Target target;
  const auto add = [&](const QString& name) {
    const std::optional<std::size_t> c = run_.find_component(name);
    if (c && !run_.playback().system().components[*c].failure_modes.empty() &&
        run_.view().components[*c] != ComponentStatus::not_provisioned)
      target.components.push_back(*c);
  };
  if (const auto* card = qgraphicsitem_cast<const ComponentItem*>(item)) {
    for (const ComponentItem* const stacked : card->stacked_items()) add(stacked->name());
    target.box = card->box().translated(card->pos());
  } else if (const auto* edge = qgraphicsitem_cast<const EdgeItem*>(item);
             edge && edge->is_drawn()) {
    add(edge->name());
    target.box = edge->route().boundingRect().adjusted(-2, -2, 2, 2);
  } else if (const auto* area = qgraphicsitem_cast<const GroupOrDomainItem*>(item);
             area != nullptr && area->kind() == GroupOrDomainItem::Kind::domain) {
    add(area->name());
    for (const TableLayout::Column& column : scene_.table_layout().columns) {
      if (target.components.size() == 1 && column.domains.front() == target.components.front())
        target.components = column.domains;
    }
    target.box = area->title_box().adjusted(4, 4, -4, -4);
  }
  return target;
}

CanvasInput::Target CanvasInput::target_at(QPoint position) const {
  const QPointF point = view_.mapToScene(position);
  const QPoint reach(kCableReach_px, kCableReach_px);
  for (const QGraphicsItem* item : view_.items(QRect(position - reach, position + reach))) {
    const auto* const area = qgraphicsitem_cast<const GroupOrDomainItem*>(item);
    // The chevron of a stack of domains still expands it.
    if (area != nullptr && !area->collapse_key().isEmpty() &&
        point.x() < area->title_box().left() + kChevronWidth)
      continue;
    Target target = target_of(item);
    if (!target.components.empty() &&
        (item->type() == EdgeItem::Type || target.box.adjusted(-4, -4, 4, 4).contains(point)))
      return target;
  }
  return {};
}

std::vector<CanvasInput::Target> CanvasInput::targets_in_reading_order() const {
  std::vector<Target> targets;
  for (const QGraphicsItem* item : scene_.items()) {
    if (Target target = item->isVisible() ? target_of(item) : Target(); !target.components.empty())
      targets.push_back(std::move(target));
  }
  std::ranges::sort(targets, {}, [](const Target& target) {
    return std::tuple(target.box.center().y(), target.box.left(), target.components.front());
  });
  return targets;
}

std::optional<std::size_t> CanvasInput::next_to_fail(const Target& target) const {
  const auto working =
      std::ranges::find_if_not(target.components, std::bind_front(&BreakIt::has_failed, &run_));
  return working == target.components.end() ? std::nullopt : std::optional(*working);
}

QString CanvasInput::describe_click(const Target& target) const {
  const std::optional<std::size_t> next = next_to_fail(target);
  const TopologyComponent& part =
      run_.playback().topology().components[next.value_or(target.components.front())];
  const QString text = !next                                        ? tr("Click to repair %1")
                       : part.has_network_role(NetworkRole::domain) ? tr("Click to take %1 down")
                       : part.is_network_node()                     ? tr("Click to break %1")
                                                                    : tr("Click to cut %1");
  return text.arg(to_qstring(part.declared_name()));
}

void CanvasInput::click(const Target& target) {
  if (is_locked()) return;
  const std::optional<std::size_t> awaited = run_.find_component(awaited_name_);
  if (awaited && contains(target.components, *awaited)) {
    const std::function<void()> on_click = on_awaited_click_;
    await_click({});
    return on_click();
  }
  const auto name_of = [this](std::size_t c) {
    return to_qstring(run_.playback().topology().components[c].name);
  };
  if (const std::optional<std::size_t> next = next_to_fail(target))
    return run_.fail(name_of(*next));
  for (const std::size_t c : target.components) run_.repair(name_of(c));
}

void CanvasInput::hover(QPoint position) {
  const Target target = target_at(position);
  const bool has_target = !target.components.empty();
  overlay_.highlight(has_target ? target.box : awaited_box());
  view_.viewport()->setCursor(has_target ? Qt::PointingHandCursor : Qt::ArrowCursor);
  const QPointF point = view_.mapToScene(position);
  const bool is_on_bare_lane = std::ranges::any_of(overlay_.lanes().lanes, [&](const auto& lane) {
    const QRectF box = lane.route.boundingRect();
    return lane.cable.isEmpty() && box.isEmpty() && box.adjusted(-4, -4, 4, 4).contains(point);
  });
  const QString text = has_target         ? describe_click(target)
                       : !is_on_bare_lane ? QString()
                       : scene_.topology().has_links()
                           ? tr("Right-click a part to cut one of its cables")
                           : tr("This design has no cable here to cut");
  QToolTip::showText(view_.viewport()->mapToGlobal(position), text.toHtmlEscaped(),
                     view_.viewport());
}

/// Tab goes through the targets, and on to the next widget after the last.
bool CanvasInput::handle_key(const QKeyEvent& event) {
  if (event.key() == Qt::Key_Space) {
    run_.is_playing() ? run_.pause() : run_.play();
    return true;
  }
  const bool is_enter = event.key() == Qt::Key_Return || event.key() == Qt::Key_Enter;
  if (!is_enter && event.key() != Qt::Key_Tab && event.key() != Qt::Key_Backtab) return false;
  const std::vector<Target> targets = targets_in_reading_order();
  if (is_enter) {
    const auto awaited = std::ranges::find(targets, awaited_box(), &Target::box);
    const std::size_t position =
        keyboard_position_.value_or(static_cast<std::size_t>(awaited - targets.begin()));
    if (position < targets.size()) click(targets[position]);
    return true;
  }
  const std::size_t next = event.key() == Qt::Key_Tab ? keyboard_position_.value_or(SIZE_MAX) + 1
                                                      : keyboard_position_.value_or(0) - 1;
  keyboard_position_ = next < targets.size() ? std::optional(next) : std::nullopt;
  overlay_.highlight(keyboard_position_ ? targets[next].box : awaited_box());
  if (!keyboard_position_) return false;
  view_.ensureVisible(targets[next].box);
  Q_EMIT run_.status_message(describe_click(targets[next]));
  return true;
}

bool CanvasInput::eventFilter(QObject* watched, QEvent* event) {
  if (!run_.is_active()) return false;
  if (watched == &view_)
    return event->type() == QEvent::KeyPress && handle_key(*static_cast<QKeyEvent*>(event));
  if (event->type() == QEvent::ToolTip) return true;  // `hover` has shown one
  if (event->type() == QEvent::Leave) overlay_.highlight(awaited_box());
  const auto* const mouse = dynamic_cast<QMouseEvent*>(event);
  if (mouse == nullptr || mouse->modifiers() != Qt::NoModifier) return false;
  if (event->type() == QEvent::MouseMove && mouse->buttons() == Qt::NoButton) {
    hover(mouse->pos());
    return true;
  }
  if (mouse->button() != Qt::LeftButton) return false;
  const Target target = target_at(mouse->pos());
  if (target.components.empty()) return false;
  // A double click would repair what its first half has broken.
  if (event->type() != QEvent::MouseButtonPress) return true;
  view_.setFocus();
  QToolTip::hideText();
  click(target);
  return true;
}

// ---- The context menu ----

void CanvasInput::partition_network(const QString& domain, const QString& other_domain) {
  const std::optional<std::size_t> a = run_.find_component(domain);
  const std::optional<std::size_t> b = run_.find_component(other_domain);
  if (!a) return;
  const Topology& topology = run_.playback().topology();
  std::vector<Cause> cuts;
  for (const std::size_t link :
       b ? min_cut_links(topology, *a, *b) : links_crossing_domain_boundary(topology, *a))
    cuts.push_back({Cause::Kind::component, topology.components[link].name});
  run_.inject(cuts);
}

void CanvasInput::add_partition_actions(QMenu& menu, std::size_t domain) {
  const Topology& topology = run_.playback().topology();
  if (links_crossing_domain_boundary(topology, domain).empty()) return;
  const QString name = to_qstring(topology.components[domain].name);
  menu.addSeparator();
  menu.addAction(tr("Isolate: cut all external links"), this,
                 [this, name] { partition_network(name, {}); });
  for (std::size_t d = 0; d < topology.components.size(); ++d) {
    const std::string& other = topology.components[d].name;
    if (!topology.components[d].has_network_role(NetworkRole::domain) ||
        menu.actions().size() >= kMaxMenuActions || min_cut_links(topology, domain, d).empty())
      continue;
    menu.addAction(to_qstring(report::resolve_korean_particles(
                       to_utf8(tr("Partition from %1").arg(display_name(other))))),
                   this, [this, name, other] { partition_network(name, to_qstring(other)); });
  }
}

/// A client has the surges of its services, a group its maintenance, and the background has all.
void CanvasInput::add_disruption_actions(QMenu& menu, const std::string& name) {
  const Topology& topology = run_.playback().topology();
  const auto is_of_element = [&](const Cause& cause) {
    if (cause.kind == Cause::Kind::load_surge) {
      const auto service =
          std::ranges::find(topology.services, cause.subject, &TopologyService::name);
      return topology.components[service->client_component].name == name;
    }
    const auto work = std::ranges::find(topology.planned_work, cause.subject, &PlannedWork::name);
    return work->target_group && topology.groups[*work->target_group].declared_name() == name;
  };
  for (const Cause& cause : list_disruptions(topology)) {
    if (name.empty() || is_of_element(cause))
      menu.addAction(describe_start_of(cause), this, [this, cause] { run_.inject({cause}); });
  }
}

QMenu* CanvasInput::make_context_menu(const QString& name) {
  auto* const menu = new QMenu(&view_);
  menu->setAttribute(Qt::WA_DeleteOnClose);
  if (!run_.is_active()) return menu;
  add_disruption_actions(*menu, to_utf8(name));
  const std::optional<std::size_t> c = run_.find_component(name);
  if (!c) return menu;
  const Playback& playback = run_.playback();
  const std::vector<TopologyComponent>& all = playback.topology().components;
  for (const CompiledFailureMode& mode : playback.system().components[*c].failure_modes) {
    const Cause cause{Cause::Kind::event, all[*c].name, mode.name};
    menu->addAction(mode.name == kManualFaultMode ? tr("Fail until manually repaired")
                                                  : tr("Fail: %1").arg(to_qstring(mode.name)),
                    this, [this, cause] { run_.inject({cause}); })
        ->setEnabled(playback.state().mode_failed[index(mode.id)] == 0);
  }
  if (run_.has_failed(*c))
    menu->addAction(tr("Repair now"), this, [this, name] { run_.repair(name); });
  // The table layout does not draw every link, so offer this component's links in the menu.
  for (const TopologyComponent& link : all) {
    const std::vector<std::size_t>& ends = link.link_end_components;
    if (!contains(ends, *c) || menu->actions().size() >= kMaxMenuActions) continue;
    menu->addAction(tr("Cut the link to %1").arg(to_qstring(all[ends[ends[0] == *c ? 1 : 0]].name)),
                    this, [this, cable = to_qstring(link.name)] { run_.fail(cable); });
  }
  if (all[*c].has_network_role(NetworkRole::domain)) add_partition_actions(*menu, *c);
  return menu;
}

}  // namespace nines::gui
