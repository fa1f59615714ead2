#include "gui/results/result_drawing.hpp"

#include <algorithm>

#include <QEvent>
#include <QMenu>
#include <QVBoxLayout>

#include "engine/base/lists.hpp"
#include "gui/results/summary_sections.hpp"
#include "gui/style/formatting.hpp"

namespace nines::gui {
namespace {

constexpr std::array kUtilisationHeatThresholds{0.5, 0.7, 0.85};

const MeasureEstimate* find_extra_measure(const ServiceEstimates& s, std::string_view key) {
  const auto it = std::ranges::find(s.extra_measures, key,
                                    [](const MeasureEstimate& f) { return f.measure->key; });
  return it == s.extra_measures.end() ? nullptr : &*it;
}

void draw_two_component_cut_sets(Diagram& diagram, const report::DowntimeAttribution& attribution) {
  const std::vector<TopologyComponent>& components = diagram.topology().components;
  std::set<const ComponentItem*> joined;  // at most one line per diagram row, to avoid overlap
  for (const report::DowntimeAttribution::ComponentPair& pair :
       first_n(attribution.two_component_cut_sets, 12)) {
    const ComponentItem* const a =
        diagram.find_component_item(to_qstring(components[pair.first].name));
    const ComponentItem* const b =
        diagram.find_component_item(to_qstring(components[pair.second].name));
    if (pair.share < 0.01 || a == nullptr || b == nullptr || joined.size() >= 6) continue;
    if (std::ranges::any_of(joined,
                            [&](const auto* c) { return c->y() == a->y() || c->y() == b->y(); }))
      continue;
    diagram.add_labelled_line(a->name(), b->name(),
                              Results::tr("both: %1").arg(format_whole_percent(pair.share)));
    joined.insert({a, b});
  }
}

}  // namespace

/// Boxes stand side by side, so there is room to name only the largest cause among them.
void annotate_rows_with_causes(Diagram& diagram, const report::DowntimeAttribution& attribution) {
  const std::vector<TableLayout::Row>& rows = diagram.table_layout().rows;
  std::vector<report::LabelledDowntimeCause> causes;
  std::pair<double, std::size_t> worst_box;
  for (std::size_t r = 0; r < rows.size(); ++r) {
    causes.push_back(attribution.total_share_involving(rows[r].components));
    if (rows[r].is_box) worst_box = std::max(worst_box, std::pair(causes[r].share.value, r));
  }
  for (std::size_t r = 0; r < rows.size(); ++r) {
    const double share = causes[r].share.value;
    if (share <= 0 || (rows[r].is_box && share < 0.01)) continue;
    if (rows[r].is_box) {
      diagram.set_status_mark(to_qstring(rows[r].collapse_key),
                              {style_for_heat_level(report::heat_level_of_share(share))});
    }
    const bool is_named = rows[r].is_box ? r == worst_box.second : share >= 0.01;
    diagram.add_table_row_annotation(r, format_whole_percent(share),
                                     is_named ? to_qstring(causes[r].label) : QString());
  }
}

QString mark_downtime_shares(Diagram& diagram, const DisplayedSimulationResult& snapshot) {
  if (snapshot.service_estimates().no_downtime_seen)
    return Results::tr("No downtime was observed.");
  const report::DowntimeAttribution attribution =
      report::attribute_downtime(snapshot.report(), ui_language(), snapshot.service_index);
  for (const auto& [c, share] : attribution.share_by_component) {
    const TopologyComponent& component = diagram.topology().components[c];
    const std::size_t heat_level = report::heat_level_of_share(share.value);
    const bool has_note = diagram.is_table_layout() && component.is_network_node();
    diagram.set_status_mark(
        to_qstring(component.name),
        {style_for_heat_level(heat_level),
         heat_level == 0 || has_note ? QString() : format_whole_percent(share.value),
         Results::tr("involved in %1 of the downtime (%2)")
             .arg(
                 format_whole_percent(share.value),
                 format_range(format_whole_percent(share.low), format_whole_percent(share.high)))});
  }
  annotate_rows_with_causes(diagram, attribution);
  draw_two_component_cut_sets(diagram, attribution);
  const RateReportingPeriod& basis = snapshot.result->estimates.rate_basis;
  return (basis.is_per_run ? Results::tr("Share of the downtime (%1 per run)")
                           : Results::tr("Share of the downtime (%1 per year)"))
      .arg(format_duration(basis.period_years() *
                           snapshot.service_estimates().downtime_per_year_s.value));
}

QString mark_spofs(Diagram& diagram, const StructuralAnalysis& structure) {
  std::vector<std::string> names;
  for (const Spof& spof : structure.spofs) {
    const BasicEvent& event = structure.basic_events[spof.basic_event_index];
    const std::string& name = event.name;
    diagram.set_status_mark(to_qstring(event.component_name),
                            {StatusMark::Style::down, Results::tr("SPOF"),
                             Results::tr("if it fails, %1").arg(translate_message(spof.reason))});
    names.push_back(to_utf8(display_name(name)));
    const std::vector<TableLayout::Row>& rows = diagram.table_layout().rows;
    for (std::size_t r = 0; r < rows.size(); ++r) {
      if (rows[r].is_box &&
          contains(rows[r].components, structure.basic_events[spof.basic_event_index].component))
        diagram.add_table_row_annotation(r, Results::tr("SPOF"), {});
    }
  }
  if (names.empty()) return Results::tr("No single point of failure.");
  return Results::tr("Single points of failure for %1: %2")
      .arg(to_qstring(structure.service),
           to_qstring(report::Localiser(ui_language()).join_names(names, 5)));
}

QString mark_utilisation(Diagram& diagram, const DisplayedSimulationResult& snapshot) {
  const MeasureEstimate* const average =
      find_extra_measure(snapshot.service_estimates(), "utilisation");
  const MeasureEstimate* const busiest_hour =
      find_extra_measure(snapshot.service_estimates(), "utilisation_in_busiest_hour");
  if (average == nullptr)
    return Results::tr("To see the load, give the service a workload and its servers a capacity.");
  const MeasureEstimate& highest = busiest_hour != nullptr ? *busiest_hour : *average;
  const auto utilisation_of = [](const MeasureEstimate& measure, const std::string& name) {
    const auto it = std::ranges::find_if(measure.by_component,
                                         [&](const auto& entry) { return entry.first == name; });
    return it == measure.by_component.end() ? 0.0 : it->second.value;
  };
  for (const auto& [name, share] : highest.by_component) {
    const auto heat_level =
        static_cast<std::size_t>(std::ranges::upper_bound(kUtilisationHeatThresholds, share.value) -
                                 kUtilisationHeatThresholds.begin());
    diagram.set_status_mark(
        to_qstring(name),
        {style_for_heat_level(heat_level), format_whole_percent(share.value),
         Results::tr("uses %1 of its capacity").arg(format_whole_percent(share.value))});
  }
  for (std::size_t r = 0; r < diagram.table_layout().rows.size(); ++r) {
    double mean = 0.0;
    double peak = 0.0;
    for (const std::size_t c : diagram.table_layout().rows[r].components) {
      mean = std::max(mean, utilisation_of(*average, diagram.topology().components[c].name));
      peak = std::max(peak, utilisation_of(highest, diagram.topology().components[c].name));
    }
    for (const std::size_t c : diagram.table_layout().rows[r].components) {
      const TopologyComponent& component = diagram.topology().components[c];
      if (!(peak > 0) || component.spec->capacity_per_s) continue;
      diagram.set_status_mark(to_qstring(component.name),
                              {StatusMark::Style::warning, QStringLiteral("∞"),
                               Results::tr("has no capacity, so it counts as unlimited")});
    }
    if (peak > 0) {
      diagram.add_table_row_annotation(
          r, format_whole_percent(peak),
          busiest_hour == nullptr
              ? Results::tr("of capacity")
              : Results::tr("in the peak hour; average %1").arg(format_whole_percent(mean)));
    }
  }
  const MeasureEstimate* const with_one_lost =
      find_extra_measure(snapshot.service_estimates(), "utilisation_with_one_lost");
  QString caption = Results::tr("The busiest component uses %1 of its capacity.")
                        .arg(format_whole_percent(highest.estimate.value));
  if (with_one_lost == nullptr || !std::isfinite(with_one_lost->estimate.value)) return caption;
  return caption + " " +
         Results::tr("After the worst single failure it would need %1.")
             .arg(format_whole_percent(with_one_lost->estimate.value));
}

bool has_utilisation(const DisplayedSimulationResult& snapshot) {
  return snapshot.has_estimates() &&
         find_extra_measure(snapshot.service_estimates(), "utilisation") != nullptr;
}

ResultDrawing::ResultDrawing() {
  caption_label_ = new ThemedLabel(FontSize::large, FontWeight::bold);
  caption_label_->setWordWrap(true);
  caption_label_->setContentsMargins(4 * kSpacing, 0, 4 * kSpacing, 0);
  view_ = new DiagramView(diagram_);
  view_->setContextMenuPolicy(Qt::CustomContextMenu);
  view_->setObjectName("result-drawing");
  legend_view_ = new PaintedPageView("legend");
  legend_view_->fit_height_to_page();
  auto* layout = new QVBoxLayout(this);
  layout->setContentsMargins(0, kSpacing, 0, 0);
  layout->setSpacing(0);
  layout->addWidget(caption_label_);

  layout->addWidget(view_, 1);
  layout->addWidget(legend_view_);
  diagram_.set_theme(theme_of(palette()));
  connect(&diagram_, &Diagram::rebuilt, this, &ResultDrawing::update_marks);
  connect(view_, &QWidget::customContextMenuRequested, this, &ResultDrawing::show_context_menu);
}

void ResultDrawing::changeEvent(QEvent* event) {
  if (event->type() == QEvent::LanguageChange || event->type() == QEvent::PaletteChange ||
      event->type() == QEvent::FontChange)
    diagram_.set_theme(theme_of(palette()));
  QWidget::changeEvent(event);
}

void ResultDrawing::show_snapshot(const DisplayedSimulationResult& snapshot,
                                  ResultOverlay overlay) {
  const bool is_new_topology =
      snapshot.diagram_content.topology != snapshot_.diagram_content.topology;
  if (is_new_topology || snapshot.service_index != snapshot_.service_index) {
    spof_analysis_.reset();
    spof_task_.cancel();
  }
  const bool needs_refit = is_new_topology || overlay != overlay_;
  snapshot_ = snapshot;
  overlay_ = overlay;
  is_new_topology ? diagram_.set_content(snapshot.diagram_content) : update_marks();
  if (needs_refit) view_->zoom_to_fit_legibly();
  if (overlay != ResultOverlay::spofs || spof_analysis_ || spof_task_.is_running() ||
      snapshot.diagram_content.topology->services.empty())
    return;
  std::string name;
  if (snapshot.has_estimates()) {
    const std::optional<std::size_t> parent = snapshot.service_estimates().parent_service_index;
    name = snapshot.result->estimates.services[parent.value_or(snapshot.service_index)].name;
  }
  spof_task_.start([this, name, topology = snapshot.diagram_content.topology](
                       const std::atomic<bool>& cancelled) {
    const auto& services = topology->services;
    const auto match = std::ranges::find(services, name, &TopologyService::name);
    const auto service =
        match == services.end() ? 0 : static_cast<std::size_t>(match - services.begin());
    const StructuralAnalysis analysis = analyse_structure_with_spofs(
        *topology, service,
        {.max_cut_order = 1, .compute_probabilities = false, .interrupted = &cancelled},
        simulate_single_failures(LazilyCompiledTopology(*topology, ComputeHash::no), &cancelled)
            .at(service));
    return BackgroundTask::Completion([this, analysis] {
      spof_analysis_ = analysis;
      update_marks();
    });
  });
}

void ResultDrawing::update_marks() {
  const QRectF old_bounds = diagram_.content_rect();
  diagram_.clear_marks();
  const bool has_estimates = snapshot_.has_estimates();
  switch (overlay_) {
    case ResultOverlay::downtime_shares:
      caption_label_->setText(has_estimates ? mark_downtime_shares(diagram_, snapshot_)
                                            : QString());
      break;
    case ResultOverlay::spofs:
      caption_label_->setText(spof_analysis_ ? mark_spofs(diagram_, *spof_analysis_) : QString());
      break;
    case ResultOverlay::load:
      caption_label_->setText(has_estimates ? mark_utilisation(diagram_, snapshot_) : QString());
      break;
  }
  view_->setAccessibleName(tr("Results shown on the diagram"));
  if (diagram_.content_rect() != old_bounds) view_->refit_if_auto_fit();
  view_->keep_in_view(diagram_.box_of_worst_mark());
  legend_view_->set_layout_callback([this](PaintedPage& page) { lay_out_legend(page); });
}

void ResultDrawing::show_context_menu(QPoint viewport_position) {
  const QGraphicsItem* const item = view_->itemAt(viewport_position);
  QString name = diagram_.selected_names().value(0);
  if (const auto* c = qgraphicsitem_cast<const ComponentItem*>(item)) name = c->name();
  if (const auto* e = qgraphicsitem_cast<const EdgeItem*>(item)) name = e->name();
  if (const auto* a = qgraphicsitem_cast<const GroupOrDomainItem*>(item)) name = a->name();
  if (name.isEmpty()) return;
  auto* const menu = new QMenu(this);
  menu->setAttribute(Qt::WA_DeleteOnClose);
  menu->addAction(tr("Edit in Design"), this,
                  [this, name] { Q_EMIT edit_element_requested(name); });
  menu->popup(view_->viewport()->mapToGlobal(viewport_position));
}

void ResultDrawing::lay_out_legend(PaintedPage& page) const {
  if (!snapshot_.has_estimates() ||
      (overlay_ != ResultOverlay::downtime_shares && overlay_ != ResultOverlay::load))
    return;
  const std::array thresholds =
      overlay_ == ResultOverlay::load ? kUtilisationHeatThresholds : std::array{0.01, 0.1, 0.5};
  const QString title = overlay_ == ResultOverlay::load
                            ? tr("Utilisation of each component")
                            : tr("Share of downtime involving each component");
  QPointF position =
      page.add_text(title, {FontSize::body, &Theme::muted_text}, {}, page.width()).bottomRight() +
      QPointF(24, -20);
  for (std::size_t heat_level = 0; heat_level <= thresholds.size(); ++heat_level) {
    const QString label = heat_level == 0 ? tr("under %1").arg(format_whole_percent(thresholds[0]))
                          : heat_level == thresholds.size()
                              ? Results::tr("over %1").arg(format_whole_percent(thresholds.back()))
                              : format_range(QString::number(100 * thresholds[heat_level - 1]),
                                             format_whole_percent(thresholds[heat_level]));
    if (position.x() + 32 + PaintedPage::text_width(label, {}) > page.width())
      position = {0, position.y() + 24};
    page.add_filled_rect({position.x(), position.y() + 2, 24, 16},
                         page.theme().heat_scale[heat_level]);
    position.setX(page.add_text(label, {}, position + QPointF(32, 0), page.width()).right() + 24);
  }
}

}  // namespace nines::gui
