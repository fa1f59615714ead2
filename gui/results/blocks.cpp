#include "gui/results/blocks.hpp"

#include <algorithm>
#include <cmath>
#include <map>

#include "engine/base/lists.hpp"
#include "gui/style/words.hpp"

namespace nines::gui {
namespace {

constexpr Poster::Ink kSoft{TypeSize::text, &Theme::faint};
constexpr Poster::Ink kNote{TypeSize::note, &Theme::faint};
constexpr int kYearBars = 14;
constexpr std::array kRoundTimes_s{0.1,     1.0,     5.0,      10.0,     30.0,   60.0,
                                   300.0,   600.0,   1800.0,   3600.0,   7200.0, 14400.0,
                                   43200.0, 86400.0, 604800.0, 2592000.0};

double add_head(Poster& poster, Column at, const QString& title, const QString& note) {
  const double y = poster.write(title, {TypeSize::heading}, {at.x, at.y}, at.width).bottom();
  return poster.write(note, kSoft, {at.x, y}, at.width).bottom() + 2 * kSpace;
}

ServiceObjectives objectives_in(const Answer& answer) {
  const auto& services = answer.result->estimates.services;
  return answer.result->campaign.questions.of(
      services[answer.estimates().part_of.value_or(answer.service)].name);
}

bool is_yearly(const Answer& answer) {
  return std::abs(answer.result->campaign.horizon_s - kYear_s) < 1.0;
}

/// A whole number of bars fits into what the objective allows, so that no bar is half met.
double bar_width_s(double longest_s, std::optional<double> allowed_s) {
  const double least_s = longest_s / (kYearBars - 1);
  if (allowed_s && *allowed_s >= least_s && *allowed_s < 2 * longest_s)
    return *allowed_s / std::clamp(std::floor(*allowed_s / least_s), 1.0, kYearBars - 4.0);
  const auto round = std::ranges::lower_bound(kRoundTimes_s, least_s);
  return round == kRoundTimes_s.end() ? least_s : *round;
}

double add_histogram(Poster& poster, Column at, const Answer& answer) {
  constexpr double kHeight = 120.0;
  const ServiceSummary& summary = answer.result->outcome.summary.services[answer.service];
  const double horizon_s = answer.result->campaign.horizon_s;
  const auto objective = objectives_in(answer).availability;
  const auto allowed_s = objective ? std::optional((1.0 - *objective) * horizon_s) : std::nullopt;
  const double width_s = bar_width_s(std::max(1e-6, summary.downtime_s.quantile(0.98)), allowed_s);
  std::array<double, kYearBars> runs{static_cast<double>(answer.result->outcome.summary.runs)};
  for (const Sketch::Bins::value_type& bin : summary.downtime_s.bins()) {
    runs[0] -= static_cast<double>(bin.second.count);
    runs[static_cast<std::size_t>(std::min(Sketch::value_of(bin) / width_s, kYearBars - 1.0))] +=
        static_cast<double>(bin.second.count);
  }
  const double most = std::ranges::max(runs);
  const double step = at.width / kYearBars;
  const double met_bars = allowed_s.value_or(0.0) / width_s;
  const bool judges = met_bars > 0.99;
  const double base = at.y + (judges ? 24.0 : 0.0) + kHeight;
  const Theme& theme = poster.theme();
  for (int i = 0; i < kYearBars; ++i) {
    const double count = runs[static_cast<std::size_t>(i)];
    const double height = count > 0 ? std::max(1.5, kHeight * count / most) : 0.0;
    const QColor color = !judges ? theme.edge : i + 0.99 < met_bars ? theme.good : theme.shares[2];
    poster.bar({at.x + i * step, base - height, step - 2, height}, color);
    const QString from = duration(i * width_s);
    poster.add_tip({at.x + i * step, base - kHeight, step, kHeight},
                   (i + 1 == kYearBars ? Results::tr("over %1").arg(from)
                                       : range_text(from, duration((i + 1) * width_s))) +
                       ": " + whole(count));
  }
  poster.bar({at.x, base, at.width - 2, 1}, theme.edge);
  poster.write("0", kNote, {at.x, base + 6}, step);
  constexpr int kMiddle = kYearBars / 2 - 1;
  poster.write(duration(kMiddle * width_s),
               {TypeSize::note, &Theme::faint, Weight::usual, Qt::AlignHCenter},
               {at.x + (kMiddle - 3) * step, base + 6}, 6 * step);
  poster.write(Results::tr("over %1").arg(duration((kYearBars - 1) * width_s)),
               {TypeSize::note, &Theme::faint, Weight::usual, Qt::AlignRight},
               {at.x + at.width - 5 * step, base + 6}, 5 * step);
  if (judges) {
    const Poster::Ink ink{TypeSize::text, &Theme::text, Weight::bold};
    const QString words = Results::tr("objective: %1").arg(duration(allowed_s.value_or(0.0)));
    const double x = at.x + std::min<double>(met_bars, kYearBars) * step - 1;
    const double own = Poster::width_of(words, ink);
    for (double y = at.y; y < base && met_bars < kYearBars; y += 8)
      poster.bar({x - 1, y, 2, 4}, theme.text);
    poster.write(words, ink, {x + 8 + own < at.x + at.width ? x + 8 : x - 8 - own, at.y - 4},
                 own + 1);
  }
  return base + 32;
}

}  // namespace

QString capitalised(const std::string& words, const Topology& topology) {
  const std::string first = words.substr(0, words.find_first_of(" ,:"));
  const bool is_name =
      std::ranges::any_of(topology.components,
                          [&](const auto& c) { return c.own_name() == first; }) ||
      std::ranges::any_of(topology.groups, [&](const auto& g) { return g.whole_name() == first; });
  const QString plain = text(words);
  return is_name ? plain : plain.left(1).toUpper() + plain.mid(1);
}

double add_causes(Poster& poster, Column at, const Answer& answer,
                  const std::vector<cli::Cause>& causes) {
  constexpr double kShare = 80.0;
  constexpr double kRange = 88.0;
  double y = is_led_by_requests(answer.estimates())
                 ? add_head(poster, at, Results::tr("What failed its requests"),
                            Results::tr("share of the failed requests"))
                 : add_head(poster, at, Results::tr("What took it down"),
                            Results::tr("share of the downtime"));
  const double room = at.width - kShare - kRange;
  for (const cli::Cause& cause : first_of(causes, 4)) {
    const Estimate& share = cause.share;
    poster.write(share_text(share.value),
                 {TypeSize::heading, &Theme::text, Weight::bold, Qt::AlignRight}, {at.x - 8, y - 2},
                 kShare - 8);
    y = poster
            .write(capitalised(cause.words, *answer.drawn.topology), {TypeSize::room},
                   {at.x + kShare, y}, at.width - kShare)
            .bottom() +
        4;
    const double width = std::max(2.0, room * share.value / causes.front().share.value *
                                           std::min(1.0, 0.5 + causes.front().share.value));
    const std::size_t step = cli::step_of_share(share.value);
    poster.bar({at.x + kShare, y, width, 16},
               step == 0 ? poster.theme().edge : poster.theme().shares[step]);
    const QString low = QString::number(std::floor(100.0 * share.low));
    if (step > 0) {
      poster.write(
          range_text(low, quantity(std::ceil(100.0 * share.high) / 100.0, Quantity::share)), kNote,
          {at.x + kShare + width + 8, y}, kRange);
    }
    y += 36;
  }
  return y - 20;
}

double add_odds(Poster& poster, Column at, const Answer& answer) {
  const ServiceEstimates& s = answer.estimates();
  const bool yearly = is_yearly(answer);
  const QString runs = whole(static_cast<double>(answer.result->outcome.summary.runs));
  const bool is_seldom = !(s.downtime_quantiles_s.p95.value > 0);
  double y =
      add_head(poster, at, yearly ? Results::tr("Odds of a year") : Results::tr("Odds of a run"),
               is_seldom ? (yearly ? Results::tr("most years have no outage")
                                   : Results::tr("most runs have no outage"))
               : yearly  ? Results::tr("how many of %1 years are down for so long").arg(runs)
                         : Results::tr("how many of %1 runs are down for so long").arg(runs));
  const auto add_line = [&](const QString& one_in, const QString& what) {
    const QString odds =
        (yearly ? Results::tr("1 year in %1") : Results::tr("1 run in %1")).arg(one_in);
    const double left = std::max(152.0, Poster::width_of(odds, {TypeSize::room}) + 16);
    poster.write(odds, {TypeSize::room, &Theme::faint}, {at.x, y}, left);
    y = poster.write(what, {TypeSize::room}, {at.x + left, y}, at.width - left).bottom();
  };
  if (is_seldom) {
    const double any = s.any_outage > 0 ? s.any_outage : 1.0 - s.no_outage.value;
    if (any > 0) add_line(text(cli::rough(1.0 / any)), Results::tr("has an outage"));
  } else {
    y = add_histogram(poster, {at.x, y, at.width}, answer);
  }
  const Quantiles& q = s.downtime_quantiles_s;
  for (const auto& [one_in, down] :
       {std::pair(2, q.p50), std::pair(20, q.p95), std::pair(100, q.p99)}) {
    const double down_s = down.value * answer.result->campaign.horizon_s / kYear_s;
    if (down_s > 0 && std::isfinite(down_s))
      add_line(QString::number(one_in), Results::tr("above %1").arg(duration(down_s)));
  }
  return y;
}

bool has_lengths(const Answer& answer) {
  const std::uint64_t seen =
      answer.result->outcome.summary.services[answer.service].lengths_s.count();
  return seen >= (answer.estimates().runs_with_copies > 0 ? 30U : 1U) &&
         answer.estimates().outage_length_quantiles_s;
}

double add_lengths(Poster& poster, Column at, const Answer& answer) {
  constexpr std::size_t kMostEdges = 5;
  const Spans& lengths = answer.result->outcome.summary.services[answer.service].lengths_s;
  const Per& per = answer.result->estimates.per;
  const double median_s =
      answer.estimates().outage_length_quantiles_s.value_or(Quantiles{}).p50.value;
  const QString count = text(cli::rough(per.years() * answer.estimates().outages_per_year.value));
  QString note =
      (per.run ? Results::tr("%1 outages a run") : Results::tr("%1 outages a year")).arg(count);
  if (std::isfinite(median_s))
    note += Results::tr(", half of them within %1").arg(duration(median_s));
  double y = add_head(poster, at, Results::tr("Length of an outage"), note);
  const std::optional<double> rto_s = objectives_in(answer).rto_s;
  std::vector<double> edges(kRoundTimes_s.begin(), kRoundTimes_s.end());
  if (rto_s) add_once(edges, *rto_s);
  std::ranges::sort(edges);
  std::map<double, double> surviving;  // each takes a pass over all lengths
  for (const double edge : edges)
    surviving[edge] = edge > lengths.largest() ? 0.0 : lengths.survival(edge);
  // The edge that parts the fewest outages from their neighbours goes first.
  const auto longer = [&](std::size_t i) {
    return i == 0 ? 1.0 : i > edges.size() ? 0.0 : surviving.at(edges[i - 1]);
  };
  const auto share = [&](std::size_t i) { return std::max(0.0, longer(i) - longer(i + 1)); };
  while (edges.size() > 1) {
    const auto weight = [&](std::size_t e) {
      return edges[e] == rto_s ? 2.0 : std::min(share(e), share(e + 1));
    };
    std::size_t least = 0;
    for (std::size_t e = 1; e < edges.size(); ++e) least = weight(e) < weight(least) ? e : least;
    if (edges.size() <= kMostEdges && weight(least) > 0) break;
    edges.erase(edges.begin() + static_cast<std::ptrdiff_t>(least));
  }
  if (edges.size() == 1 && share(0) * share(1) == 0 && edges[0] != rto_s) {
    const auto above = std::ranges::lower_bound(kRoundTimes_s, lengths.largest());
    edges = {above == kRoundTimes_s.end() ? kRoundTimes_s.back() : *above};
  }
  QStringList labels{Results::tr("up to %1").arg(duration(edges.front()))};
  for (std::size_t i = 1; i < edges.size(); ++i)
    labels << range_text(duration(edges[i - 1]), duration(edges[i]));
  labels << Results::tr("over %1").arg(duration(edges.back()));
  double left = 0.0;
  double most = 0.0;
  for (std::size_t i = 0; i <= edges.size(); ++i) {
    left =
        std::max(left, Poster::width_of(labels[static_cast<qsizetype>(i)], {TypeSize::room}) + 16);
    most = std::max(most, share(i));
  }
  for (std::size_t i = 0; i <= edges.size(); ++i, y += 40) {
    const double width = std::max(1.0, (at.width - left - 64) * share(i) / most);
    const bool is_too_long = rto_s && i > 0 && edges[i - 1] >= *rto_s;
    poster.write(labels[static_cast<qsizetype>(i)], {TypeSize::room}, {at.x, y}, left);
    poster.bar({at.x + left, y + 4, width, 16},
               is_too_long ? poster.theme().shares[3] : poster.theme().edge);
    poster.write(share_text(share(i)), {TypeSize::room}, {at.x + left + width + 8, y}, 64);
  }
  return y - 16;
}

}  // namespace nines::gui
