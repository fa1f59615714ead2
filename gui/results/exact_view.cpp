#include "gui/results/exact_view.hpp"

#include <cmath>

#include <QEvent>
#include <QHBoxLayout>

#include "engine/base/lists.hpp"
#include "gui/results/figures_table.hpp"
#include "gui/style/words.hpp"
#include "studies/report/text.hpp"
#include "topologies/compiling/symmetry.hpp"

namespace nines::gui {

ExactView::ExactView(Document& document, const Answer& simulated)
    : document_(document), simulated_(simulated) {
  solve_ = make_button(ButtonRole::outline, "solve");
  note_ = new Caption(TypeSize::text, Weight::usual, &Theme::faint);
  note_->setWordWrap(true);
  table_ = make_table("exact", 5);
  auto* bar = new QHBoxLayout;
  bar->setSpacing(2 * kSpace);
  bar->addWidget(solve_);
  bar->addWidget(note_, 1);
  auto* layout = new QVBoxLayout(this);
  layout->setContentsMargins(4 * kSpace, kSpace, 4 * kSpace, 0);
  layout->addLayout(bar);
  layout->addWidget(table_, 1);
  layout->addStretch();
  connect(solve_, &QPushButton::clicked, this,
          [this] { solver_.running() ? solver_.cancel() : start(); });
  connect(&solver_, &Task::running_changed, this, [this](bool running) {
    solve_->setText(running ? tr("Stop") : tr("Solve &exactly"));
    if (running) note_->setText(tr("The Markov chain of the same model is solved…"));
  });
  connect(&solver_, &Task::failed, this, [this](const QString& why) {
    note_->setText(tr("Not solved: %1").arg(told(utf8(why))));
  });
  connect(&document_, &Document::changed, this, [this] {
    // The answer would not be about the topology on the screen.
    solver_.cancel();
    exact_.reset();
    show_exact();
  });
  show_exact();
}

void ExactView::changeEvent(QEvent* event) {
  if (event->type() == QEvent::LanguageChange) show_exact();
  QWidget::changeEvent(event);
}

void ExactView::start() {
  if (!document_.topology()) {
    Q_EMIT say(tr("Something is wrong with the topology: see the problems."));
    return;
  }
  solver_.start([this, topology = document_.topology()](const std::atomic<bool>& cancelled) {
    const System& system = topology->system();
    ExactQuestion question;
    question.interrupted = &cancelled;
    question.interchangeable = interchangeable(*topology, system);
    question.apart_if_small = true;
    auto exact = std::make_shared<Exact>(solve(system, question));
    return Task::Done([this, exact] {
      exact_ = exact;
      show_exact();
    });
  });
}

void ExactView::show_exact() {
  solve_->setText(tr("Solve &exactly"));
  table_->setAccessibleName(tr("Exact"));
  table_->setHorizontalHeaderLabels(
      {tr("service"), tr("measure"), tr("exact"), tr("simulated"), tr("within the interval")});
  table_->setRowCount(0);
  table_->setVisible(exact_ != nullptr);
  note_->setText(
      tr("Where all times are exponential, the Markov chain gives the figures without chance."));
  if (!exact_) return;
  // What a run from new until a horizon says is near the long run only.
  const auto now = document_.topology();
  const bool same = simulated_.result && simulated_.summaries && now &&
                    simulated_.drawn.topology->input_hash == now->input_hash;
  for (std::size_t i = 0; i < exact_->services.size(); ++i) {
    const ExactService& s = exact_->services[i];
    const ServiceEstimates* const sim = same && i < simulated_.result->estimates.services.size()
                                            ? &simulated_.result->estimates.services[i]
                                            : nullptr;
    const auto add_row = [&](const QString& measure, double value, const Estimate* estimate,
                             const std::function<QString(double, int)>& words) {
      const int row = table_->rowCount();
      table_->setRowCount(row + 1);
      QStringList cells{text(s.name), measure, words(value, 12)};
      if (estimate != nullptr) {
        cells << words(estimate->value, 6)
              << (estimate->low <= value && value <= estimate->high ? tr("yes") : tr("no"));
      }
      for (int c = 0; c < cells.size(); ++c) table_->setItem(row, c, make_cell(cells[c]));
    };
    const auto add = [&](const char* key, auto... rest) {
      add_row(measure_in_words(key), rest...);
    };
    const auto of = [&](Estimate ServiceEstimates::*member) {
      return sim != nullptr ? &(sim->*member) : nullptr;
    };
    const auto digits = [](double value, int count) { return QString::number(value, 'g', count); };
    const auto time = [](double value, int) { return duration(value); };
    add("unavailability", s.unavailability, of(&ServiceEstimates::unavailability), digits);
    add("availability", 1.0 - s.unavailability, of(&ServiceEstimates::availability),
        [](double value, int count) {
          return QString::number(100.0 * value, 'g', count + 2) + " %";
        });
    add("nines", -std::log10(s.unavailability), of(&ServiceEstimates::nines), digits);
    add("downtime_per_year_s", s.unavailability * kYear_s,
        of(&ServiceEstimates::downtime_per_year_s), time);
    add("outages_per_year", s.outages_per_s * kYear_s, of(&ServiceEstimates::outages_per_year),
        digits);
    if (s.outages_per_s > 0) {
      add("time_between_outages_s", (1.0 - s.unavailability) / s.outages_per_s, nullptr, time);
      add("outage_duration_s", s.unavailability / s.outages_per_s, nullptr, time);
    }
    if (s.load && sim != nullptr && sim->failed_requests_per_year) {
      add("failed_requests_per_year", s.load->failed_per_s * kYear_s,
          &*sim->failed_requests_per_year, digits);
    }
    constexpr std::size_t kMostSets = 8;
    for (const ExactService::Share& set : first_of(s.by_set, kMostSets)) {
      const std::vector<BlameShare> none;
      const std::vector<BlameShare>& seen = sim != nullptr ? sim->by_set : none;
      const auto same_set = std::ranges::find(seen, set.names, &BlameShare::names);
      add_row(tr("share of %1").arg(text(cli::blamed_name(set.names))), set.of_downtime,
              same_set == seen.end() ? nullptr : &same_set->share,
              [](double value, int) { return QString::number(100.0 * value, 'f', 2) + " %"; });
    }
  }
  table_->resizeColumnsToContents();
  note_->setText(
      tr("%1 states, in the long run. A simulation from new until a horizon differs by its "
         "beginning.")
          .arg(whole(static_cast<double>(exact_->states))));
}

}  // namespace nines::gui
