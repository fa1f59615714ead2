#include "gui/compare/compare_page.hpp"

#include <QEvent>
#include <QFileDialog>
#include <QMenu>
#include <QPushButton>
#include <algorithm>

#include "engine/base/lists.hpp"
#include "gui/compare/what_if_menu.hpp"
#include "gui/live/design_changes.hpp"
#include "gui/live/figure_text.hpp"
#include "gui/pages/page_file.hpp"
#include "gui/pages/page_layout.hpp"
#include "gui/style/formatting.hpp"
#include "gui/style/saved_file.hpp"
#include "gui/style/searchable_list.hpp"
#include "gui/work/configuration_path.hpp"
#include "studies/report/diagram/topology_svg.hpp"
#include "topologies/editing/operations/alternatives.hpp"

namespace nines::gui {

ComparePage::ComparePage(Document& document, History& history, Estimator& estimator)
    : PaintedPageView("comparison"), document_(document), history_(history), estimator_(estimator) {
  connect(&document_, &Document::about_to_open, this, [this] {
    alternatives_.clear();
    before_.chosen_id = after_.chosen_id = std::nullopt;
  });
  connect(&document_, &Document::changed, this, [this] {
    std::erase_if(alternatives_,
                  [](const DesignChoice& d) { return !d.is_from_file && !d.yaml.empty(); });
    update_designs();
  });
  connect(&history_, &History::changed, this, [this] {
    // The next visit is about the edit that was just made.
    if (!isVisible()) before_.chosen_id = after_.chosen_id = std::nullopt;
    update_designs();
  });
  connect(&estimator_, &Estimator::changed, this, &ComparePage::update_figures);
}

void ComparePage::compare_with_version(std::optional<int> version_id) {
  const bool is_current =
      !history_.versions().empty() && version_id == history_.versions().back().id;
  before_.chosen_id = is_current ? std::nullopt : version_id;
  after_.chosen_id.reset();
  update_designs();
}

int ComparePage::add_alternative(DesignChoice alternative) {
  alternative.id = alternatives_.empty() ? -1 : alternatives_.back().id - 1;
  return alternatives_.emplace_back(std::move(alternative)).id;
}

void ComparePage::compare_with(DesignChoice alternative) {
  if (!history_.versions().empty()) before_.chosen_id = history_.versions().back().id;
  after_.chosen_id = add_alternative(std::move(alternative));
  update_designs();
}

void ComparePage::compare_pair(DesignChoice before, DesignChoice after) {
  before_ = {add_alternative(std::move(before))};
  after_ = {add_alternative(std::move(after))};
  update_designs();
}

void ComparePage::compare_with_file(const QString& path) {
  if (is_configuration_path(path)) {  // the user must see what its import assumes
    Q_EMIT status_message(tr("%1 is a configuration. Import and save it first.").arg(path));
    return;
  }
  try {
    const LoadResult loaded = load_topology_file(to_utf8(path));
    if (!loaded.topology) {
      Q_EMIT status_message(tr("%1 has errors. Open it to see them.").arg(path));
      return;
    }
    // The folder of the open design may lack the data files, so their data goes into the text.
    compare_with({[name = to_qstring(loaded.topology->name)] { return name; }, loaded.topology,
                  loaded.data_files.contents.empty() ? loaded.source.text()
                                                     : expanded_text_of_variant(loaded, loaded),
                  0, true});
  } catch (const std::exception& error) {
    Q_EMIT status_message(translate_message(message_of(error)));
  }
}

void ComparePage::set_controls_visible(bool visible) {
  has_controls_ = visible;
  set_shrinks_to_fit(!visible);
  update_designs();
}

std::vector<DesignChoice> ComparePage::list_designs() const {
  std::vector<DesignChoice> designs;
  for (const DesignVersion& version : history_.versions()) {
    const auto name = [number = designs.size() + 1, version] {
      return QStringLiteral("%1  %2").arg(number).arg(version.name());
    };
    designs.push_back({name, version.topology, {}, version.id});
  }
  append(designs, alternatives_);
  return designs;
}

void ComparePage::update_designs() {
  if (!isVisible()) return;
  const std::vector<DesignChoice> designs = list_designs();
  const std::size_t versions = history_.versions().size();
  const auto choose = [&](const Side& side, std::size_t usual) {
    const auto chosen = std::ranges::find(designs, side.chosen_id, &DesignChoice::id);
    return chosen != designs.end() ? *chosen : designs.empty() ? DesignChoice() : designs[usual];
  };
  // The first version of a design that was drawn here is only its first few parts.
  const bool is_drawn_here = versions > 2 && history_.versions().front().first_undo_index > 0;
  const DesignChoice before = choose(before_, is_drawn_here ? versions - 2 : 0);
  const DesignChoice after = choose(after_, (versions > 1 ? versions : designs.size()) - 1);
  if (before.topology != before_.design.topology || after.topology != after_.design.topology) {
    before_ = {before_.chosen_id};
    after_ = {after_.chosen_id};
  }
  before_.design = before;
  after_.design = after;

  std::vector<LazilyCompiledTopologyPtr> pair, all;
  if (designs.size() > 1) pair = {after.topology, before.topology};
  for (const DesignVersion& version : history_.versions()) all.push_back(version.topology);
  estimator_.request(Estimator::Client::comparison, pair);
  estimator_.request(Estimator::Client::comparison_history,
                     has_controls_ && versions > 1 ? all : decltype(all)());
  update_figures();
}

void ComparePage::update_figures() {
  if (!isVisible()) return;
  const DesignFiguresPtr before = estimator_.find(before_.design.topology);
  const DesignFiguresPtr after = estimator_.find(after_.design.topology);
  const bool is_settled = before && after && before->is_settled() && after->is_settled();
  const bool is_new = before != before_.figures || after != after_.figures;
  before_.figures = before;
  after_.figures = after;
  if (!is_settled) comparison_.reset();
  if (is_settled && is_new) {
    comparison_ = compare_results(
        {to_utf8(before_.design.name()), before->topology->system(), *before->result},
        {to_utf8(after_.design.name()), after->topology->system(), *after->result});
  }
  update_text();
  if (is_settled && is_new && before->state == DesignFigures::State::complete &&
      after->state == DesignFigures::State::complete)
    Q_EMIT finished();
}

void ComparePage::update_text() {
  if (list_designs().size() < 2) {
    text_ = {tr("Nothing to compare yet."),
             tr("Each edit of the design becomes a version here, with its gain and its cost. Or "
                "add another design.")};
  } else {
    text_ = describe_comparison(*before_.design.topology, *after_.design.topology, before_.figures,
                                after_.figures, comparison());
  }
  history_table_ = has_controls_ && history_.versions().size() > 1
                       ? history_table(history_.versions(), estimator_)
                       : report::Table();
  setAccessibleName(tr("Comparison"));
  set_layout_callback([this](PaintedPage& page) { lay_out(page); });
}

void ComparePage::lay_out(PaintedPage& page) {
  constexpr double kGap = 32.0;
  constexpr double kFiguresWidth = 490.0;
  double y = add_heading(page) + 2 * kSpacing;
  if (text_.changes.items.empty()) return;
  // In a narrow window the figures come first, because the drawings would push them out of view.
  const bool is_wide = page.width() > 2.3 * kFiguresWidth;
  double bottom = y;
  if (!text_.figures.rows.empty()) {
    bottom = lay_out_block(page, text_.figures,
                           is_wide ? PageColumn{page.width() - kFiguresWidth, y, kFiguresWidth}
                                   : PageColumn{0, y, page.width()});
  }
  if (!is_wide) y = bottom;
  const double width = (page.width() - (is_wide ? kFiguresWidth + kGap : 0) - kGap) / 2;
  y = std::max(add_side(page, before_, {0, y, width, 0}),
               add_side(page, after_, {width + kGap, y, width, 0}));
  bottom = std::max(bottom, lay_out_block(page, text_.changes, {0, y, 2 * width + kGap}));

  report::Section below;
  below.add(text_.caveats)
      .add(report::Section{.title = to_utf8(tr("What each change gained and cost"))}.add(
          history_table_));
  lay_out_block(page, below, {0, bottom, page.width()},
                [this](const std::any& id) { history_.restore(std::any_cast<int>(id)); });
}

double ComparePage::add_heading(PaintedPage& page) {
  const auto swap_sides = [this] {
    before_.chosen_id = after_.design.id;
    after_.chosen_id = before_.design.id;
    update_designs();
  };
  const auto save_report = [this] {
    ask_and_save(this, tr("Save the report"), "comparison.pdf", "PDF (*.pdf);;HTML (*.html)",
                 [this, report = report_page()](const QString& path) {
                   save_page(report, path, {to_utf8(document_.path())});
                   Q_EMIT status_message(tr("Saved %1.").arg(path));
                 });
  };
  std::vector<PaintedPage::Button> links;
  if (!text_.changes.items.empty())
    links.push_back({tr("Swap"), "swap", ButtonRole::link, {}, swap_sides});
  links.push_back(
      {tr("Add a design…"), "add-design", ButtonRole::link, {}, [this] { offer_additions(); }});
  if (comparison_)
    links.push_back({tr("Report…"), "compare-report", ButtonRole::link, {}, save_report});
  if (!has_controls_) links.clear();
  double x = page.width();
  for (const PaintedPage::Button& link : links)
    x -= PaintedPage::button_width(link.text, link.role);
  const double width = x - kSpacing;
  for (PaintedPage::Button& link : links) x = page.add_button(std::move(link), {x, 4}).right();
  const bool fits = PaintedPage::text_width(text_.headline, {FontSize::headline}) <= width;
  const double y =
      page.add_text(text_.headline, {fits ? FontSize::headline : FontSize::heading}, {0, 2}, width)
          .bottom();
  return page.add_text(text_.subtitle, {FontSize::large, &Theme::muted_text}, {0, y}, page.width())
      .bottom();
}

/// Adds the name and the drawing of one design at the top of `box`. Returns their bottom.
double ComparePage::add_side(PaintedPage& page, Side& side, const QRectF& box) {
  const bool is_before = &side == &before_;
  const char* const name = is_before ? "before" : "after";
  const double x = page.add_text(is_before ? Comparing::tr("Before") : Comparing::tr("After"),
                                 {FontSize::heading}, box.topLeft() + QPointF(0, 2), box.width())
                       .right() +
                   2 * kSpacing;
  const QString title =
      PaintedPage::elided(side.design.name(), {.weight = FontWeight::bold}, box.right() - x - 48);
  if (has_controls_) {
    page.add_button({title + "  ▾", name, ButtonRole::normal, side.design.name(),
                     [this, &side, name] { offer_designs(side, name); }},
                    {x, box.top()});
  } else {
    page.add_text(title, {}, {x, box.top() + 8}, box.width());
  }
  if (!side.diagram || &side.diagram->theme() != &page.theme()) {
    side.diagram =
        make_marked_diagram(side.design.topology, *(is_before ? after_ : before_).design.topology,
                            is_before ? tr("removed") : tr("new"), page.theme());
  }
  // A design of many tiers takes the height at which its names can be read.
  constexpr double kLegibleZoom = 0.45;
  const QSizeF size = side.diagram->content_rect().size();
  const double legible =
      size.height() * std::min(kLegibleZoom, box.width() / std::max(1.0, size.width()));
  const QRectF drawing(box.left(), box.top() + kControlHeight + kSpacing, box.width(),
                       std::clamp(legible, std::min(240.0, 0.6 * box.width()), 480.0));
  page.add_custom_drawing(drawing, [drawing, diagram = side.diagram](QPainter& painter) {
    diagram->paint_into(painter, drawing, 0.8);
  });
  if (!has_controls_ || side.design.yaml.empty()) return drawing.bottom() + kSpacing;
  return page.add_button({tr("Keep this one"), "keep", ButtonRole::primary,
                          tr("Replaces the open design. You can undo this."),
                          [this, design = side.design] { keep(design); }},
                         drawing.bottomLeft() + QPointF(0, 4))
             .bottom() +
         kSpacing;
}

void ComparePage::keep(const DesignChoice& design) {
  std::erase_if(alternatives_, [&](const DesignChoice& other) { return other.id == design.id; });
  document_.replace_text(tr("Keep %1").arg(design.name()), design.yaml);
  update_designs();
  Q_EMIT status_message(
      tr("The design is now “%1”. Undo brings the previous one back.").arg(design.name()));
}

void ComparePage::show_menu_below(const char* button_name, QMenu* menu) {
  const auto* const button = findChild<QPushButton*>(button_name);
  menu->setAttribute(Qt::WA_DeleteOnClose);
  menu->popup(button != nullptr ? button->mapToGlobal(button->rect().bottomLeft())
                                : QCursor::pos());
}

void ComparePage::offer_designs(Side& side, const char* button_name) {
  auto* const menu = new QMenu(this);
  for (const DesignChoice& design : list_designs()) {
    menu->addAction(design.name().replace("&", "&&"), this, [this, &side, id = design.id] {
      side.chosen_id = id;
      update_designs();
    });
  }
  show_menu_below(button_name, menu);
}

void ComparePage::offer_additions() {
  auto* const menu = new QMenu(this);
  menu->addAction(tr("A file…"), this, [this] {
    for (const QString& path : QFileDialog::getOpenFileNames(
             this, tr("Add files"), {}, tr("Topologies (*.yaml *.yml *.json)")))
      compare_with_file(path);
  });
  menu->addAction(tr("From the library…"), this, [this] {
    QStringList names;
    for (const std::string& name : library_topology_names()) names << to_qstring(name);
    show_searchable_list(*this, tr("Add from the library"), names, [this, names](std::size_t i) {
      compare_with_file(
          to_qstring(library_topology_path(to_utf8(names[static_cast<qsizetype>(i)]))));
    });
  });
  show_menu_below("add-design", menu);
}

report::Page ComparePage::report_page() const {
  report::Page page(ui_language(), to_utf8(document_.name()));
  page.add(report::Text(to_utf8(text_.headline))).add(report::Text(to_utf8(text_.subtitle)));
  report::LabelledLines names;
  report::Section drawings;
  for (const Side* const side : {&before_, &after_}) {
    const std::string label =
        to_utf8(side == &before_ ? Comparing::tr("Before") : Comparing::tr("After"));
    names.push_back({label, to_utf8(side->design.name())});
    drawings.add(report::Picture{
        report::topology_svg(side->figures->report(), page.language,
                             least_available_service(side->figures->result->estimates))});
  }
  page.add(names).add(text_.figures).add(text_.caveats).add(text_.changes).add(drawings);
  page.add(report::Section{.title = to_utf8(tr("What each change gained and cost"))}.add(
      history_table_));
  page.add(report::Text(to_utf8(tr("Components with the same name fail at the same times in all "
                                   "designs. Ranges are 95 % confidence intervals.")),
                        report::Tone::faint));
  return page;
}

void ComparePage::showEvent(QShowEvent* event) {
  PaintedPageView::showEvent(event);
  update_designs();
}

void ComparePage::hideEvent(QHideEvent* event) {
  PaintedPageView::hideEvent(event);
  estimator_.request(Estimator::Client::comparison_history, {});
  if (has_controls_) estimator_.request(Estimator::Client::comparison, {});
}

void ComparePage::changeEvent(QEvent* event) {
  if (event->type() == QEvent::LanguageChange) {
    before_.diagram = after_.diagram = nullptr;
    update_designs();
  }
  PaintedPageView::changeEvent(event);
}

}  // namespace nines::gui
