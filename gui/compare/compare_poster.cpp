#include "gui/compare/compare_poster.hpp"

#include <algorithm>
#include <cmath>

#include "engine/base/lists.hpp"
#include "gui/charts/figures.hpp"
#include "gui/editing/alternatives.hpp"
#include "gui/results/blocks.hpp"
#include "gui/style/words.hpp"

namespace nines::gui {
namespace {

struct Comparing {
  Q_DECLARE_TR_FUNCTIONS(Comparing)
};

constexpr double kBetween = 32.0;
constexpr double kDrawingHeight = 216.0;
constexpr Poster::Ink kSmall{TypeSize::note, &Theme::faint};

const ServiceEstimates* service_in(const ShownDesign& design, const std::string& name) {
  if (design.figures == nullptr) return nullptr;
  const std::vector<ServiceEstimates>& all = design.figures->estimates.services;
  const auto at = std::ranges::find(all, name, &ServiceEstimates::name);
  return at == all.end() ? nullptr : &*at;
}

const Difference* difference_in(const ShownDesign& design, Compared measure,
                                const std::string& service) {
  if (design.figures == nullptr) return nullptr;
  const std::vector<Difference>& all = design.figures->differences;
  const auto at = std::ranges::find_if(all, [&](const Difference& d) {
    return d.measure == measure && (d.service.empty() || d.service == service);
  });
  return at == all.end() ? nullptr : &*at;
}

/// The service whose downtime differs most; the others are under "All figures".
std::string service_of(const std::vector<ShownDesign>& designs) {
  std::string name = designs[0].drawn.topology->services.empty()
                         ? ""
                         : designs[0].drawn.topology->services[0].name;
  double most = 0.0;
  for (const ShownDesign& design : designs) {
    for (const TopologyService& service : design.drawn.topology->services) {
      const Difference* const d = difference_in(design, Compared::unavailability, service.name);
      if (d == nullptr || !d->sure() || std::abs(d->difference.value) <= most) continue;
      most = std::abs(d->difference.value);
      name = service.name;
    }
  }
  return name;
}

QString amount_of(const ShownDesign& design, Compared measure, double value) {
  const Estimates& all = design.figures->estimates;
  value *= all.per.years();
  if (measure == Compared::unavailability) return duration(value * kYear_s);
  return measure == Compared::cost_per_year && all.costs
             ? whole(value) + " " + text(all.costs->currency)
             : text(cli::rough(value));
}

QString change_of(const ShownDesign& design, const Difference& d) {
  if (is_none(d)) return Comparing::tr("no difference");
  if (!d.sure()) return Comparing::tr("may be chance");
  return (d.difference.value > 0 ? Comparing::tr("%1 more", "than in the first design")
                                 : Comparing::tr("%1 less", "than in the first design"))
      .arg(amount_of(design, d.measure, std::abs(d.difference.value)));
}

QString sentence_on(const std::vector<ShownDesign>& designs, const std::string& service) {
  if (designs.size() < 2) return Comparing::tr("Compare two designs under the same luck.");
  const auto down = [&](const ShownDesign& design) {
    const ServiceEstimates* const s = service_in(design, service);
    return s == nullptr ? 2.0 : s->unavailability.value;
  };
  if (std::ranges::any_of(designs, [&](const ShownDesign& design) { return down(design) > 1.0; }))
    return Comparing::tr("Which design is down less?");
  const bool by_run = designs[0].figures->estimates.per.run;
  const auto differs = [&](const ShownDesign& design) {
    const Difference* const d = difference_in(design, Compared::unavailability, service);
    return d != nullptr && d->sure() && !is_none(*d);
  };
  if (std::ranges::none_of(designs, differs)) {
    return Comparing::tr("No difference in downtime that %1 simulated years could show.")
        .arg(whole(static_cast<double>(designs[0].figures->outcome.summary.runs)));
  }
  if (designs.size() > 2) {
    const ShownDesign& best = *std::ranges::min_element(designs, {}, down);
    // Differences are known from the first design; between the others the intervals decide.
    const auto is_behind = [&](const ShownDesign& other) {
      if (&best == designs.data() || &other == designs.data())
        return differs(&best == designs.data() ? other : best);
      return service_in(other, service)->unavailability.low >
             service_in(best, service)->unavailability.high;
    };
    QStringList leading;
    for (const ShownDesign& design : designs) {
      if (&design == &best || !is_behind(design)) leading << design.name;
    }
    if (leading.size() > 1)
      return Comparing::tr("Down least, and too close to tell apart: %1.").arg(leading.join(", "));
    return (by_run ? Comparing::tr("%1: %2 is down least, %3 a run.")
                   : Comparing::tr("%1: %2 is down least, %3 a year."))
        .arg(best.name, text(service), amount_of(best, Compared::unavailability, down(best)));
  }
  const double more =
      difference_in(designs[1], Compared::unavailability, service)->difference.value;
  const QString pattern = by_run     ? more > 0 ? Comparing::tr("%1: %2 is down %3 longer a run.")
                                                : Comparing::tr("%1: %2 is down %3 less a run.")
                              : more > 0 ? Comparing::tr("%1: %2 is down %3 longer a year.")
                                     : Comparing::tr("%1: %2 is down %3 less a year.");
  return pattern.arg(designs[1].name, text(service),
                     amount_of(designs[1], Compared::unavailability, std::abs(more)));
}

QString names_in_words(std::vector<std::string> names) {
  for (std::string& name : names) name = utf8(plain_name(name));
  return text(cli::Wording(language_of_window()).names(names));
}

QStringList differences_in_words(const ShownDesign& first, const ShownDesign& other,
                                 const std::string& service, std::size_t most) {
  QStringList lines;
  const std::vector<Alteration> all = alterations(*first.drawn.topology, *other.drawn.topology);
  for (const Alteration& a : first_of(all, most)) {
    const QString names = names_in_words(a.names);
    lines << (a.kind == Alteration::Kind::gone    ? Comparing::tr("Gone: %1.").arg(names)
              : a.kind == Alteration::Kind::added ? Comparing::tr("New: %1.").arg(names)
              : a.after.empty() ? Comparing::tr("%1: no %2.").arg(names, text(a.key))
              : a.before.empty()
                  ? QStringLiteral("%1: %2 %3.").arg(names, text(a.key), text(a.after))
                  : Comparing::tr("%1: %2 %3 instead of %4.")
                        .arg(names, text(a.key), text(a.after), text(a.before)));
  }
  if (all.size() > most) {
    lines << Comparing::tr("Other values that differ: %1.").arg(all.size() - most);
  }
  if (all.empty()) {
    const bool is_same = first.drawn.topology->input_hash == other.drawn.topology->input_hash;
    lines << (is_same ? Comparing::tr("The designs are the same.")
                      : Comparing::tr(
                            "The parts have the same values, but are arranged or used otherwise."));
  }
  const ServiceEstimates* const before = service_in(first, service);
  const ServiceEstimates* const after = service_in(other, service);
  if (before == nullptr || after == nullptr) return lines;
  const auto only_in = [](const ServiceEstimates& s, const ServiceEstimates& not_in) {
    std::vector<std::string> names = single_points_of(s);
    std::erase_if(names, [others = single_points_of(not_in)](const std::string& name) {
      return contains(others, name);
    });
    return names;
  };
  if (const auto names = only_in(*after, *before); !names.empty())
    lines << Comparing::tr("Now a single point of failure: %1.").arg(names_in_words(names));
  if (const auto names = only_in(*before, *after); !names.empty())
    lines << Comparing::tr("No longer a single point of failure: %1.").arg(names_in_words(names));
  if (is_led_by_requests(*after) && !is_led_by_requests(*before))
    lines << Comparing::tr("It fails more requests than its downtime explains.");
  return lines;
}

/// What is gone is dashed, if nothing is new; what is new has a ring.
void add_drawing(Poster& poster, const QRectF& box, const ShownDesign& first,
                 const ShownDesign& design) {
  QStringList gone;
  QStringList added;
  for (const Alteration& a : alterations(*first.drawn.topology, *design.drawn.topology)) {
    for (const std::string& name : a.names) {
      if (a.kind != Alteration::Kind::changed)
        (a.kind == Alteration::Kind::gone ? gone : added) << text(name);
    }
  }
  const auto diagram = std::make_shared<Diagram>();
  diagram->set_theme(poster.theme());
  const bool shows_gone = added.isEmpty() && gone.filter("domain:").isEmpty();
  diagram->draw({(shows_gone && !gone.isEmpty() ? first : design).drawn.topology});
  for (const QString& name : gone) {
    if (diagram->component(name) != nullptr) diagram->mark(name, {Mark::Look::absent});
  }
  added.removeIf([&](const QString& name) { return diagram->component(name) == nullptr; });
  if (2 * added.size() < std::ssize(diagram->components())) diagram->select(added);
  poster.picture(box,
                 [diagram, box](QPainter& painter) { diagram->paint_into(painter, box, 0.8); });
}

double add_measure(Poster& poster, double y, double width, const std::vector<ShownDesign>& two,
                   const Difference& d) {
  const double most = std::max(d.first.value, d.other.value);
  const bool is_sure = d.sure() && !is_none(d);
  for (std::size_t i = 0; i < 2; ++i) {
    const double x = static_cast<double>(i) * (width + kBetween);
    const double value = (i == 0 ? d.first : d.other).value;
    poster.write(title_of(d.measure, two[0].figures->estimates.per), kSmall, {x, y + 6}, width);
    const double words =
        poster.write(amount_of(two[i], d.measure, value), {TypeSize::heading}, {x, y + 22}, width)
            .width();
    const double left = std::max(152.0, words + kSpace);
    if (value > 0 && width > left + 40) {
      poster.bar({x + left, y + 30, std::max(1.0, (width - left) * value / most), 12},
                 is_sure && value == most ? poster.theme().shares[3] : poster.theme().edge);
    }
  }
  const double x = 2 * (width + kBetween);
  if (is_sure && std::isfinite(d.difference.high - d.difference.low)) {
    const auto [low, high] = std::minmax({std::abs(d.difference.low), std::abs(d.difference.high)});
    if (low < high) {
      poster.write(
          range_text(amount_of(two[1], d.measure, low), amount_of(two[1], d.measure, high)), kSmall,
          {x, y + 6}, width);
    }
  }
  return poster
             .write(change_of(two[1], d),
                    {TypeSize::heading, is_sure ? &Theme::text : &Theme::faint}, {x, y + 22}, width)
             .bottom() +
         4;
}

QString main_cause_of(const ShownDesign& design, const ServiceEstimates& s) {
  const ComparedDesign& f = *design.figures;
  const Campaign campaign = campaign_for(*design.drawn.topology);
  const auto service = static_cast<std::size_t>(&s - f.estimates.services.data());
  const cli::Headline headline = cli::headline_of(
      {*design.drawn.topology, campaign, f.outcome, f.estimates}, language_of_window(), service);
  return headline.causes.empty()
             ? QString()
             : text(headline.causes[0].words) + ", " + share_text(headline.causes[0].share.value);
}

void add_two(Poster& poster, double y, const std::vector<ShownDesign>& two,
             const std::string& service) {
  const double width = (poster.width() - 2 * kBetween) / 3;
  const auto left_of = [&](std::size_t i) { return static_cast<double>(i) * (width + kBetween); };
  const auto add_rules = [&] {
    for (std::size_t i = 0; i < 3; ++i) poster.rule({left_of(i), y}, width);
  };
  const QStringList heads{two[0].name, two.size() > 1 ? two[1].name : Comparing::tr("Add a design"),
                          Comparing::tr("What is different")};
  double below = y;
  for (std::size_t i = 0; i <= two.size(); ++i) {
    below = std::max(
        below,
        poster.write(heads[static_cast<qsizetype>(i)], {TypeSize::heading}, {left_of(i), y}, width)
            .bottom());
  }
  y = below + 4;
  add_rules();
  y += 12;
  const double height = std::min(kDrawingHeight, 0.6 * width);
  for (std::size_t i = 0; i < two.size(); ++i)
    add_drawing(poster, {left_of(i), y, width, height}, two[0], two[i]);
  below = y;
  const QStringList lines =
      two.size() > 1
          ? differences_in_words(two[0], two[1], service, 4)
          : QStringList{Comparing::tr("Right-click a part of the drawing and ask What if, or add a "
                                      "file or a topology of the library.")};
  for (const QString& line : lines) {
    below =
        poster.write(line, {TypeSize::room}, {left_of(two.size()), below}, width).bottom() + kSpace;
  }
  y = std::max(below, y + height + 12);
  const std::array services{service_in(two[0], service), service_in(two.back(), service)};
  if (two.size() < 2 || services[0] == nullptr || services[1] == nullptr) return;
  const auto add_words = [&](const QString& title, const auto& words_of, TypeSize size) {
    add_rules();
    below = y;
    for (std::size_t i = 0; i < 2; ++i) {
      poster.write(title, kSmall, {left_of(i), y + 6}, width);
      below = std::max(
          below,
          poster.write(words_of(i), {size, &Theme::text, Weight::bold}, {left_of(i), y + 22}, width)
              .bottom());
    }
    y = below + 4;
  };
  const Difference* const of_downtime = difference_in(two[1], Compared::unavailability, service);
  const double gained = services[1]->nines.value - services[0]->nines.value;
  if (of_downtime != nullptr && of_downtime->sure() && std::isfinite(gained) &&
      std::abs(gained) >= 0.005 &&
      std::max(services[0]->nines.value, services[1]->nines.value) <= kMostNines) {
    poster.write((gained > 0 ? Comparing::tr("%1 more", "than in the first design")
                             : Comparing::tr("%1 less", "than in the first design"))
                     .arg(std::abs(gained), 0, 'f', 2),
                 {TypeSize::heading}, {left_of(2), y + 22}, width);
  }
  add_words(
      Comparing::tr("Nines"), [&](std::size_t i) { return nines_text(services[i]->nines); },
      TypeSize::heading);
  for (const Compared measure :
       {Compared::unavailability, Compared::outages_per_year, Compared::failed_requests_per_year,
        Compared::lost_writes_per_year, Compared::cost_per_year}) {
    const Difference* const d = difference_in(two[1], measure, service);
    const bool by_requests = is_led_by_requests(*services[0]) || is_led_by_requests(*services[1]);
    if (d == nullptr || d->first.value + d->other.value <= 0 ||
        (measure == Compared::failed_requests_per_year && !by_requests))
      continue;
    add_rules();
    y = add_measure(poster, y, width, two, *d);
  }
  add_words(
      Comparing::tr("Largest cause"),
      [&](std::size_t i) { return main_cause_of(two[i], *services[i]); }, TypeSize::room);
}

/// A row for each design.
void add_many(Poster& poster, double y, const std::vector<ShownDesign>& designs,
              const std::string& service) {
  const double width = (poster.width() - 2 * kBetween) / 3;
  double most = 0.0;
  for (const ShownDesign& design : designs) {
    if (const ServiceEstimates* const s = service_in(design, service))
      most = std::max(most, s->unavailability.value);
  }
  if (designs[0].figures != nullptr) {
    const QString head =
        Comparing::tr("%1, and the difference from the first design")
            .arg(title_of(Compared::unavailability, designs[0].figures->estimates.per));
    y = std::max(poster.write(head, kSmall, {width + kBetween, y}, width).bottom(),
                 poster
                     .write(Comparing::tr("What is different"), kSmall, {2 * (width + kBetween), y},
                            width)
                     .bottom()) +
        4;
  }
  for (const ShownDesign& design : designs) {
    poster.rule({0, y}, poster.width());
    y += kSpace;
    double below = poster.write(design.name, {TypeSize::heading}, {0, y}, width).bottom();
    double right = y;
    if (&design != designs.data()) {
      for (const QString& line : differences_in_words(designs[0], design, service, 2))
        right = poster.write(line, {}, {2 * (width + kBetween), right}, width).bottom();
    }
    if (const ServiceEstimates* const s = service_in(design, service)) {
      QString facts = Comparing::tr("%1 nines").arg(nines_text(s->nines));
      if (const auto& costs = design.figures->estimates.costs) {
        facts += ", " + title_of(Compared::cost_per_year, design.figures->estimates.per).toLower() +
                 " " + amount_of(design, Compared::cost_per_year, costs->all.value);
      }
      below = poster.write(facts, {TypeSize::text, &Theme::faint}, {0, below}, width).bottom();
      const Difference* const d = difference_in(design, Compared::unavailability, service);
      const QString down = amount_of(design, Compared::unavailability, s->unavailability.value);
      const double words =
          poster
              .write(d == nullptr ? down : down + ": " + change_of(design, *d),
                     {TypeSize::room, &Theme::text, Weight::bold}, {width + kBetween, y + 2}, width)
              .bottom();
      poster.bar({width + kBetween, words + 6,
                  most > 0 ? std::max(1.0, width * s->unavailability.value / most) : 1.0, 12},
                 poster.theme().edge);
      below = std::max(below, words + 18);
    }
    y = std::max(below, right) + kSpace;
  }
}

}  // namespace

bool is_none(const Difference& d) {
  const double most = std::max(std::abs(d.difference.low), std::abs(d.difference.high));
  return most <= 1e-12 * std::abs(d.first.value);
}

void compose_comparison(Poster& poster, const std::vector<ShownDesign>& designs,
                        const QString& note) {
  const std::string service = designs.empty() ? "" : service_of(designs);
  double y = poster.write(sentence_on(designs, service), {TypeSize::sentence}, {}, poster.width())
                 .bottom();
  y = poster.write(note, {TypeSize::text, &Theme::faint}, {0, y}, poster.width()).bottom() + 12;
  if (designs.empty()) {
    poster.write(Comparing::tr("Draw a design first, or add a file or a topology of the library."),
                 {TypeSize::room, &Theme::faint}, {0, y}, poster.width());
    return;
  }
  designs.size() > 2 ? add_many(poster, y, designs, service) : add_two(poster, y, designs, service);
}

}  // namespace nines::gui
