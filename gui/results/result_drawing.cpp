#include "gui/results/result_drawing.hpp"

#include <algorithm>

#include <QEvent>
#include <QVBoxLayout>

#include "engine/base/lists.hpp"
#include "gui/results/blocks.hpp"
#include "gui/style/words.hpp"

namespace nines::gui {
namespace {

constexpr std::array kLoadSteps{0.5, 0.7, 0.85};

const FigureEstimate* figure_called(const ServiceEstimates& s, std::string_view key) {
  const auto at =
      std::ranges::find(s.figures, key, [](const FigureEstimate& f) { return f.measure->key; });
  return at == s.figures.end() ? nullptr : &*at;
}

void join_pairs(Diagram& diagram, const cli::Blame& blame) {
  const std::vector<TopologyComponent>& all = diagram.topology().components;
  std::set<const ComponentItem*> joined;  // lines from one part would run over each other
  for (const cli::Blame::Pair& pair : first_of(blame.pairs, 12)) {
    const ComponentItem* const a = diagram.component(text(all[pair.first].name));
    const ComponentItem* const b = diagram.component(text(all[pair.second].name));
    if (pair.share < 0.01 || a == nullptr || b == nullptr || joined.size() >= 6) continue;
    if (std::ranges::any_of(joined,
                            [&](const auto* c) { return c->y() == a->y() || c->y() == b->y(); }))
      continue;
    diagram.join(a->name(), b->name(), Results::tr("both: %1").arg(share_text(pair.share)));
    joined.insert({a, b});
  }
}

}  // namespace

QString mark_shares(Diagram& diagram, const Answer& answer) {
  if (answer.estimates().none_seen) return Results::tr("No downtime was seen.");
  const cli::Blame blame = cli::blame_of(answer.report(), language_of_window(), answer.service);
  for (const auto& [c, share] : blame.of_component) {
    const TopologyComponent& component = diagram.topology().components[c];
    const std::size_t step = cli::step_of_share(share.value);
    const bool has_note = diagram.is_table() && component.in_graph();
    diagram.mark(text(component.name),
                 {look_of_step(step), step == 0 || has_note ? QString() : share_text(share.value),
                  Results::tr("involved in %1 of the downtime (%2)")
                      .arg(share_text(share.value),
                           range_text(share_text(share.low), share_text(share.high)))});
  }
  for (std::size_t r = 0; r < diagram.table().rows.size(); ++r) {
    const cli::Cause cause = blame.among(diagram.table().rows[r].parts);
    if (cause.share.value > 0) {
      diagram.add_note(r, share_text(cause.share.value),
                       cause.share.value < 0.01 ? QString() : text(cause.words));
    }
  }
  join_pairs(diagram, blame);
  const Per& per = answer.result->estimates.per;
  return (per.run ? Results::tr("Share of %1 down a run") : Results::tr("Share of %1 down a year"))
      .arg(duration(per.years() * answer.estimates().downtime_per_year_s.value));
}

QString mark_single_points(Diagram& diagram, const Structure& structure) {
  std::vector<std::string> names;
  for (const SinglePoint& point : structure.single_points) {
    const std::string& name = structure.elements[point.element].name;
    // Of a strike of a domain, the domain.
    diagram.mark(
        text(name.substr(0, name.find('/'))),
        {Mark::Look::down, Results::tr("SPOF"), Results::tr("without it %1").arg(told(point.why))});
    names.push_back(utf8(plain_name(name)));
  }
  if (names.empty()) return Results::tr("No single point of failure.");
  return Results::tr("Alone enough to take %1 down: %2")
      .arg(text(structure.service), text(cli::Wording(language_of_window()).names(names, 5)));
}

QString mark_load(Diagram& diagram, const Answer& answer) {
  const FigureEstimate* const usual = figure_called(answer.estimates(), "utilisation");
  const FigureEstimate* const in_hour =
      figure_called(answer.estimates(), "utilisation_in_busiest_hour");
  if (usual == nullptr)
    return Results::tr("To see the load, give the service a workload and its servers a capacity.");
  const FigureEstimate& highest = in_hour != nullptr ? *in_hour : *usual;
  const auto of = [](const FigureEstimate& figure, const std::string& name) {
    const auto at =
        std::ranges::find_if(figure.parts, [&](const auto& part) { return part.first == name; });
    return at == figure.parts.end() ? 0.0 : at->second.value;
  };
  for (const auto& [name, share] : highest.parts) {
    const auto step = static_cast<std::size_t>(std::ranges::upper_bound(kLoadSteps, share.value) -
                                               kLoadSteps.begin());
    diagram.mark(text(name), {look_of_step(step), share_text(share.value),
                              Results::tr("uses %1 of its capacity").arg(share_text(share.value))});
  }
  for (std::size_t r = 0; r < diagram.table().rows.size(); ++r) {
    double mean = 0.0;
    double most = 0.0;
    for (const std::size_t c : diagram.table().rows[r].parts) {
      mean = std::max(mean, of(*usual, diagram.topology().components[c].name));
      most = std::max(most, of(highest, diagram.topology().components[c].name));
    }
    if (most > 0) {
      diagram.add_note(r, share_text(most),
                       in_hour == nullptr
                           ? Results::tr("of the capacity")
                           : Results::tr("in the busiest hour; usually %1").arg(share_text(mean)));
    }
  }
  const FigureEstimate* const lost = figure_called(answer.estimates(), "utilisation_with_one_lost");
  QString busiest = Results::tr("The busiest part uses %1 of its capacity.")
                        .arg(share_text(highest.estimate.value));
  if (lost == nullptr || !std::isfinite(lost->estimate.value)) return busiest;
  return busiest + " " +
         Results::tr("After the worst single failure it would need %1.")
             .arg(share_text(lost->estimate.value));
}

ResultDrawing::ResultDrawing() {
  sentence_ = new Caption(TypeSize::room, Weight::bold);
  sentence_->setWordWrap(true);
  sentence_->setContentsMargins(4 * kSpace, 0, 4 * kSpace, 0);
  view_ = new DiagramView(diagram_);
  view_->setObjectName("result-drawing");
  legend_ = new PosterView("legend");
  legend_->set_as_high_as_poster();
  auto* layout = new QVBoxLayout(this);
  layout->setContentsMargins(0, kSpace, 0, 0);
  layout->setSpacing(0);
  layout->addWidget(sentence_);
  layout->addWidget(view_, 1);
  layout->addWidget(legend_);
  diagram_.set_theme(theme_of(palette()));
  connect(&diagram_, &Diagram::drawn_anew, this, &ResultDrawing::mark);
}

void ResultDrawing::changeEvent(QEvent* event) {
  if (event->type() == QEvent::LanguageChange || event->type() == QEvent::PaletteChange ||
      event->type() == QEvent::FontChange)
    diagram_.set_theme(theme_of(palette()));
  QWidget::changeEvent(event);
}

void ResultDrawing::show_answer(const Answer& answer, Shows shows) {
  const bool is_other = answer.drawn.topology != answer_.drawn.topology;
  if (is_other || answer.service != answer_.service) {
    structure_.reset();
    task_.cancel();
  }
  const bool refits = is_other || shows != shows_;
  answer_ = answer;
  shows_ = shows;
  is_other ? diagram_.draw(answer.drawn) : mark();
  if (refits) view_->fit();
  if (shows != Shows::single_points || structure_ || task_.running() ||
      answer.drawn.topology->services.empty())
    return;
  const std::string name = answer.is_known() ? answer.estimates().name : "";
  task_.start([this, name, topology = answer.drawn.topology](const std::atomic<bool>& cancelled) {
    const auto& services = topology->services;
    const auto asked =
        std::ranges::find(services, name.substr(0, name.find('/')), &TopologyService::name);
    const auto service =
        asked == services.end() ? 0 : static_cast<std::size_t>(asked - services.begin());
    const Structure found = structure_of(
        *topology, service, {.order = 1, .probabilities = false, .interrupted = &cancelled},
        simulate_single_failures(Prepared(*topology, Hashed::no), &cancelled).at(service));
    return Task::Done([this, found] {
      structure_ = found;
      mark();
    });
  });
}

void ResultDrawing::mark() {
  const QRectF before = diagram_.drawn();
  diagram_.clear_marks();
  const bool known = answer_.is_known();
  switch (shows_) {
    case Shows::shares:
      sentence_->setText(known ? mark_shares(diagram_, answer_)
                               : tr("Run to see what takes it down."));
      break;
    case Shows::single_points:
      sentence_->setText(structure_ ? mark_single_points(diagram_, *structure_) : QString());
      break;
    case Shows::load:
      sentence_->setText(known ? mark_load(diagram_, answer_) : tr("Run to see the load."));
      break;
    case Shows::plain:
      sentence_->setText(told(diagram_.topology().title));
      break;
  }
  view_->setAccessibleName(tr("The result on the drawing"));
  if (diagram_.drawn() != before) view_->refit();
  legend_->show_poster([this](Poster& poster) { compose_legend(poster); });
}

void ResultDrawing::compose_legend(Poster& poster) const {
  if (!answer_.is_known() || (shows_ != Shows::shares && shows_ != Shows::load)) return;
  const std::array edges = shows_ == Shows::load ? kLoadSteps : std::array{0.01, 0.1, 0.5};
  const QString title = shows_ == Shows::load
                            ? tr("Share of its capacity that a part uses")
                            : tr("Share of the downtime that a part is involved in");
  QPointF at =
      poster.write(title, {TypeSize::text, &Theme::faint}, {}, poster.width()).bottomRight() +
      QPointF(24, -20);
  for (std::size_t step = 0; step <= edges.size(); ++step) {
    const QString words =
        step == 0 ? tr("under %1").arg(share_text(edges[0]))
        : step == edges.size()
            ? Results::tr("over %1").arg(share_text(edges.back()))
            : range_text(QString::number(100 * edges[step - 1]), share_text(edges[step]));
    if (at.x() + 32 + Poster::width_of(words, {}) > poster.width()) at = {0, at.y() + 24};
    poster.bar({at.x(), at.y() + 2, 24, 16}, poster.theme().shares[step]);
    at.setX(poster.write(words, {}, at + QPointF(32, 0), poster.width()).right() + 24);
  }
}

}  // namespace nines::gui
