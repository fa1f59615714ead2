#include "studies/report/report.hpp"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "studies/report/summary/findings.hpp"

namespace nines::cli {
namespace {

constexpr std::size_t kMostServicesInFull = 3;
constexpr std::size_t kMostServicesInTable = 20;
constexpr std::size_t kMostPartsInText = 6;  // of services: reads and writes, shards
constexpr std::size_t kMostGroupsInFull = 4;
constexpr std::size_t kMostBlamedInText = 5;

std::string bar(double share) {
  constexpr double kWidth = 24.0;
  static const char* const kEighths[] = {"", "▏", "▎", "▍", "▌", "▋", "▊", "▉"};
  const auto eighths = static_cast<std::size_t>(std::llround(share * kWidth * 8.0));
  std::string out;
  for (std::size_t i = 0; i < eighths / 8; ++i) out += "█";
  return out + kEighths[eighths % 8];
}

/// A probability, with its interval; never "100 %" of a thing of which only the runs were seen.
std::string probability_text(const Estimate& p, const Paint& paint) {
  const double half = 0.5 * (p.high - p.low);
  const auto as_percent = [half](double x) { return percent(x, half); };
  if (p.low >= 1.0 - 1e-14) return "100 %";
  if (p.value >= 1.0) return fmt::format("more than {} %", as_percent(p.low));
  return paint.with(p, as_percent, "%");
}

/// "half shorter than 2 h  (1 h … 3 h)"; where the end of the runs hides it, what is known.
std::string quantile_text(const std::string& words, const Estimate& e, const Paint& paint) {
  if (std::isinf(e.value)) {
    return fmt::format("{} {} at least: runs end before", words, duration(e.low));
  }
  return words + " " + paint.with(e, duration);
}

/// A share of the downtime in whole per cent.
std::string whole_percent(double share) {
  const double value = share * 100.0;
  return value > 0 && value < 0.5 ? "<1" : fmt::format("{:.0f}", value);
}

std::size_t widest_name(const std::vector<BlameShare>& shares) {
  constexpr std::size_t kWidest = 48;
  std::size_t widest = 0;
  for (const BlameShare& share : first_of(shares, kMostBlamedInText)) {
    widest = std::max(widest, columns(blamed_name(share.names)));
  }
  return std::min(widest, kWidest);
}

void add_blame(std::string& out, const std::string& title, const std::vector<BlameShare>& shares,
               std::size_t width, const Paint& paint) {
  if (shares.empty()) return;
  out += paint.heading(title);
  const std::size_t shown = std::min(shares.size(), kMostBlamedInText);
  for (std::size_t i = 0; i < shown; ++i) {
    const Estimate& e = shares[i].share;
    out += fmt::format(
        "  {}  {} {}  {}\n", padded(blamed_name(shares[i].names), width),
        paint.warm(padded(bar(e.value), 24)), fmt::format("{:>3} %", whole_percent(e.value)),
        paint.faint(fmt::format("({} … {})", whole_percent(e.low), whole_percent(e.high))));
  }
  if (shares.size() > shown) {
    out += "  " + paint.faint(fmt::format("and {} more", shares.size() - shown)) + "\n";
  }
}

void add_response(std::string& out, const ServiceEstimates& s, const std::string& per,
                  const Paint& paint) {
  if (s.response_s && s.response_s->value > 0) {
    out += row("response", paint.with(*s.response_s, duration, "on average"));
    if (const auto& q = s.response_quantiles_s) {
      out += row("", "one request in 20 slower than " + paint.with(q->p95, duration));
      out += row("", "one request in 100 slower than " + paint.with(q->p99, duration));
    } else {
      out += row(
          "", paint.faint("no quantiles: the members have more than eight different capacities"));
    }
  }
  if (s.saturated_per_year_s->value > 0) {
    out += row("overload", paint.with(*s.saturated_per_year_s, duration, per));
    out += row("", paint.faint("a queue grew without limit: these requests have no response time"));
  }
}

std::string warnings_text(const std::vector<SeldomSeen>& warnings, const Paint& paint) {
  std::string out;
  for (const SeldomSeen& one : warnings) {
    const std::string name = blamed_name(one.names);
    const std::string figure = one.measure == "unavailability"             ? "downtime"
                               : one.measure == "failed_requests_per_year" ? "failed requests"
                                                                           : "losses";
    std::array<std::string, 2> lines;
    if (one.reason == SeldomSeen::Reason::undersampled) {
      lines = {fmt::format("seldom seen: {}, once in {},", name, duration(one.every_s)),
               fmt::format("with about {} % of the {}", whole_percent(std::min(1.0, one.share)),
                           figure)};
    } else if (one.reason == SeldomSeen::Reason::not_sampled) {
      lines = {fmt::format("sampled too rarely: {}; its possible harm", name),
               fmt::format("is in the upper limit of the {}", figure)};
    } else {
      lines = {fmt::format("plain runs and rare-event sampling disagree on {};", name),
               fmt::format("the interval of the {} spans both", figure)};
    }
    for (const std::string& line : lines) out += row("", paint.warm(line));
  }
  return out;
}

/// What was lost of acknowledged writes.
std::string losses_text(const GroupEstimates& g, const std::string& per, const Paint& paint) {
  if (!g.losses) return {};
  const LossEstimates& l = *g.losses;
  if (!l.followed) {
    return paint.heading(fmt::format("data of {}", g.name)) +
           row("data losses", rate_text(l.data_losses_per_year, per, paint)) +
           warnings_text(l.seldom, paint);
  }
  std::string out = paint.heading(fmt::format("acknowledged writes lost by {}", g.name));
  if (l.counted) {
    out += row("lost", l.lost_writes_per_year.value > 0
                           ? rate_text(l.lost_writes_per_year, per, paint)
                           : fmt::format("none seen; fewer than {} losses {}",
                                         number(l.losses_per_year.high), per));
    const auto& q = l.lost_writes_quantiles;
    if (q.p95.value > 0) {
      out += row("", fmt::format("one {} in 20 more than {}{}", per.substr(2), number(q.p95.value),
                                 paint.within(q.p95, number)));
    }
  }
  if (l.losses_per_year.value > 0 || !l.counted) {
    out += row("losses", rate_text(l.losses_per_year, per, paint));
  }
  if (l.writes && l.counted) {
    out += row("", paint.with(l.writes->mean_s, number, "writes each on average") + ", at most " +
                       number(l.largest_loss));
  }
  if (l.reach_s && l.reach_s->mean_s.value > 0) {
    out += row("recovery point", paint.with(l.reach_s->mean_s, duration, "back on average") +
                                     ", at most " + duration(l.furthest_s));
  }
  if (l.data_losses_per_year.value > 0) {
    out += row("data losses", paint.bad(rate_text(l.data_losses_per_year, per, paint)));
  }
  return out + warnings_text(l.seldom, paint);
}

/// The share of the takeovers of a group that are left to people.
double share_by_hand(const Topology& topology, const std::string& group) {
  const auto at = std::ranges::find(topology.groups, group, &TopologyGroup::name);
  return at == topology.groups.end() ? 0.0 : 1.0 - at->settings.number_or("automatic", 1.0);
}

std::string group_text(const Topology& topology, const GroupEstimates& g, const std::string& per,
                       const Paint& paint) {
  std::string out;
  const auto delay = [&](const char* label, const std::optional<DelayEstimate>& d) {
    if (!d || !(d->quantiles_s.p99.value > 0)) return;
    if (d->share_of_long > 0 && d->share_of_long < 0.4) {
      const double by_hand = &d == &g.detection ? 0.0 : share_by_hand(topology, g.name);
      out +=
          row(label,
              fmt::format("usually {}; one in {} {} {}", duration(d->quantiles_s.p50.value),
                          number(std::round(1.0 / (by_hand > 0 ? by_hand : d->share_of_long))),
                          by_hand > 0 ? "by hand," : "takes longer,", duration(d->mean_of_long_s)));
      const bool some_fail = &d != &g.detection && g.failed_per_year.value > 0;
      out +=
          row("", paint.with(d->mean_s, duration,
                             some_fail ? "on average of those that came to an end" : "on average"));
      return;
    }
    out += row(label, paint.with(d->mean_s, duration, "on average"));
    out += row("", quantile_text("one in 20 longer than", d->quantiles_s.p95, paint));
  };
  const auto some = [&](const char* label, const Estimate& e) {
    if (e.value > 0) out += row(label, rate_text(e, per, paint));
  };
  if (g.takes_over) {
    out += row("tried", rate_text(g.failovers_per_year, per, paint));
    some("failed", g.failed_per_year);
    some("unfounded", g.unfounded_per_year);
    some("failbacks", g.failbacks_per_year);
  } else {
    some("false alarms", g.unfounded_per_year);
  }
  delay("detection", g.detection);
  delay("takeover", g.takeover);
  delay("recovery", g.recovery);
  if (g.split_brain_per_year_s.value > 0) {
    out += row("split brain", paint.bad(duration(g.split_brain_per_year_s.value) + " " + per) +
                                  paint.within(g.split_brain_per_year_s, duration));
  }
  if (g.unknown_commits_per_year && g.unknown_commits_per_year->value > 0) {
    out += row("unknown", rate_text(*g.unknown_commits_per_year, per, paint));
    out += row("", paint.faint("writes under way at a failure, which may be done or not"));
  }
  out += figures_text(g.figures, per, paint);
  if (!out.empty()) {  // else nothing was ever to be noticed, or it takes no time
    const char* const what = g.takes_over ? "failovers" : g.figures.empty() ? "checks" : "members";
    out = paint.heading(fmt::format("{} of {}", what, g.name)) + out;
  }
  if (g.buffer) {
    out += paint.heading(fmt::format("writes that wait in {}", g.name)) +
           row("waiting", paint.with(g.buffer->waiting, number, "on average") + ", at most " +
                              number(g.buffer->most)) +
           row("each for", paint.with(g.buffer->wait_s, duration, "on average"));
  }
  return out + losses_text(g, per, paint);
}

std::string first_outage_text(const ServiceEstimates& s, const Paint& paint) {
  std::string out;
  if (s.first_outage_s) {
    out += row("first outage", paint.bold("after " + duration(s.first_outage_s->value)) +
                                   " on average" + paint.within(*s.first_outage_s, duration));
  }
  if (s.first_outage_quantiles_s) {
    const Estimate& half = s.first_outage_quantiles_s->p50;
    out += row("", std::isinf(half.value) ? "fewer than half of the runs have one"
                                          : quantile_text("half of the runs by", half, paint));
  } else {
    out += row("first outage", "none in any run");
  }
  return out;
}

/// How to see more of what is rare: a precision that was reached without it does not help.
std::string more_runs(const Report& report, const ServiceEstimates& s) {
  if (!samples_rare_events(report.campaign.sampling) && !report.campaign.precision)
    return "Leave out --runs and --plain";
  if (!report.campaign.precision) return "Add --precision 5%";
  if (s.runs_with_copies > 0) return "Allow more time";
  const double enough = runs_past_doubt(s, report.campaign.horizon_s);
  const double digit = std::pow(10.0, std::floor(std::log10(std::max(1.0, enough))));
  return fmt::format("Take --runs {:.0f} instead", std::ceil(enough / digit) * digit);
}

/// How a bad run looks; of a service that most runs never see down, how many do.
std::string spread_text(const Report& report, const ServiceEstimates& s, const Paint& paint) {
  const bool yearly = std::fabs(report.campaign.horizon_s - kYear_s) < 1.0;
  const Quantiles& years = s.downtime_quantiles_s;
  const char* const one = yearly ? "year" : "run";
  if (const std::optional<double> in = runs_to_an_outage(s)) {
    std::string words =
        fmt::format("one {} in {} has an outage", one,
                    *in < 1e15 ? grouped(static_cast<std::uint64_t>(*in)) : number(*in));
    if (const auto& lengths = s.outage_length_quantiles_s;
        lengths && std::isfinite(lengths->p50.value)) {
      words += "; half of them are longer than " + duration(lengths->p50.value);
    }
    return row("", words);
  }
  std::string out;
  const char* const scaled = yearly || report.estimates.per.run ? "" : " a year";
  for (const auto& [of, quantile] : {std::pair(20, years.p95), std::pair(100, years.p99)}) {
    out += row("", fmt::format("one {} in {} above {}{}{}", one, of, duration(quantile.value),
                               scaled, paint.within(quantile, duration)));
  }
  return out;
}

std::string failed_requests_text(const ServiceEstimates& s, const std::string& per,
                                 const Paint& paint) {
  if (!is_led_by_requests(s) || !s.degraded_per_year_s) return {};
  return row("", paint.bad(fmt::format(
                     "but {} % of the requests fail, most of them in {} {} while it is up",
                     number(100.0 * failed_share_of(s).value_or(Estimate{}).value),
                     duration(s.degraded_per_year_s->value), per)));
}

/// Members that take turns are busy for a part of the time each: their group stands for them.
void put_busiest_first(const Topology& topology, FigureEstimate& utilisation) {
  auto& parts = utilisation.parts;
  for (const TopologyGroup& group : topology.groups) {
    if (!group.policy->has_roles) continue;
    const auto is_member = [&](const auto& part) {
      return std::ranges::any_of(group.members,
                                 [&](Ref m) { return topology.name_of(m) == part.first; });
    };
    double sum = 0.0;
    for (const auto& part : parts) sum += is_member(part) ? part.second.value : 0.0;
    const double of_active = sum / group.settings.number_or("active", 1.0);
    if (!(sum > 0) || of_active > 1.001 * utilisation.estimate.value)
      continue;  // all of them serve
    std::erase_if(parts, is_member);
    parts.emplace_back("the active one of " + group.name,
                       Estimate{of_active, of_active, of_active});
  }
  std::ranges::stable_sort(parts, std::greater<>(),
                           [](const auto& part) { return part.second.value; });
}

std::string looks_text(const Topology& topology, const ServiceEstimates& s, const std::string& per,
                       const Paint& paint) {
  std::vector<FigureEstimate> figures = s.figures;
  const std::vector<std::string> single = single_points_of(s);
  for (FigureEstimate& figure : figures) {
    if (figure.measure->key.starts_with("utilisation")) put_busiest_first(topology, figure);
  }
  std::string pauses;
  for (const std::string& line : pause_phrases(Wording(Language::english), s, kMostBlamedInText))
    pauses += row(pauses.empty() ? "pauses" : "", line);
  if (single.empty()) return pauses + figures_text(figures, per, paint);
  std::erase_if(figures, [](const FigureEstimate& f) { return f.measure->key == "time_at_risk"; });
  const std::string more = single.size() > kMostBlamedInText
                               ? fmt::format(" and {} more", single.size() - kMostBlamedInText)
                               : "";
  return row("at risk",
             paint.warm("always; single point of failure: " +
                        without_domain(joined(first_of(single, kMostBlamedInText), ", ")) + more)) +
         pauses + figures_text(figures, per, paint);
}

/// Of a service that was down in some run.
std::string downtime_text(const Report& report, const ServiceEstimates& s, const std::string& per,
                          const Paint& paint) {
  std::string out;
  const auto as_percent = [&](double a) {
    return percent(a, 0.5 * (s.availability.high - s.availability.low));
  };
  out +=
      row("availability", paint.bold(as_percent(s.availability.value) + " %") +
                              paint.within(s.availability, as_percent) + "   " +
                              paint.bold(nines_text(s.nines.value) + " nines") +
                              (s.nines.low > kMostNines ? "" : paint.within(s.nines, [](double n) {
                                return nines_text(n);
                              })));
  if (is_negligible(s.unavailability.value)) out += row("", paint.warm(kNegligibleWords));
  out += failed_requests_text(s, per, paint);
  out += row("downtime", paint.with(s.downtime_per_year_s, duration, per));
  out += warnings_text(s.seldom, paint);
  if (std::ranges::count(s.seldom, SeldomSeen::Reason::undersampled, &SeldomSeen::reason) > 0) {
    out += row("", paint.warm("so the interval is too narrow. " + more_runs(report, s)));
  } else if (rests_on_few_runs(s)) {
    out += row("", paint.warm(fmt::format(
                       "only {:.0f} runs make most of the downtime: rarer, longer outages",
                       std::max(1.0, s.carried_by_runs))));
    out +=
        row("", paint.warm("may be missing, and the interval too narrow. " + more_runs(report, s)));
  }
  if (has_unlisted_sets(s)) {
    out += row("", paint.warm(fmt::format(
                       "{} % of it is by sets of failures that were not foreseen: others",
                       whole_percent(s.unlisted_share.value))));
    out += row("", paint.warm("may be missing, and the interval too narrow"));
  }
  out += spread_text(report, s, paint);
  out += row("outages", paint.with(s.outages_per_year, number, per));
  if (s.outage_length_s) {
    out += row("", paint.with(*s.outage_length_s, duration, "long on average"));
    if (!s.outage_length_quantiles_s) return out;  // no plain run has had one
    const Quantiles& lengths = *s.outage_length_quantiles_s;
    out += row(
        "", quantile_text(std::isinf(lengths.p50.value) ? "half longer than" : "half shorter than",
                          lengths.p50, paint));
    out += row("", quantile_text("one in 20 longer than", lengths.p95, paint));
  }
  return out;
}

std::string load_text(const ServiceEstimates& s, const std::string& per, const Paint& paint) {
  std::string out = row("requests", probability_text(*s.request_availability, paint) + " served");
  if (s.failed_requests_per_year->value > 0) {
    out += row("failed", rate_text(*s.failed_requests_per_year, per, paint));
  }
  if (s.stale_per_year) out += row("stale reads", rate_text(*s.stale_per_year, per, paint));
  const Estimate& degraded = *s.degraded_per_year_s;
  out += row("degraded", degraded.value > 0 ? paint.with(degraded, duration, per) : "never seen");
  add_response(out, s, per, paint);
  return out;
}

std::string service_text(const Report& report, const ServiceEstimates& s, const Paint& paint,
                         bool named) {
  const std::string per = report.estimates.per.text();
  std::string out;
  if (named) out += paint.bold(s.name) + "\n";
  if (report.campaign.questions.until_first_outage) return out + first_outage_text(s, paint);
  const bool never_down = s.none_seen && std::isinf(s.nines.low);
  if (never_down) {
    out += row(
        "availability",
        "no downtime is possible: nothing that the service needs fails, or repairs take no time");
  } else if (s.none_seen) {
    out += row("availability",
               paint.bold(fmt::format("above {} %",
                                      percent(s.availability.low, 0.5 * s.unavailability.high))) +
                   fmt::format("   more than {:.2f} nines", std::min(kMostNines, s.nines.low)));
    out +=
        row("", paint.faint("no downtime was seen; the bound assumes that an outage would last"));
    out += row("", paint.faint(fmt::format("{}, the longest mean repair in the topology",
                                           duration(report.estimates.assumed_repair_s))));
    out += row("outages", fmt::format("fewer than {} {}", number(s.outages_per_year.high), per));
  } else {
    out += downtime_text(report, s, per, paint);
  }
  if (s.none_seen) out += warnings_text(s.seldom, paint) + failed_requests_text(s, per, paint);
  const bool years = std::fabs(report.campaign.horizon_s - kYear_s) < 1.0;
  const auto odds = [&](const Estimate& p) {
    return never_down ? "100 %" : probability_text(p, paint);
  };
  out += row("without outage", odds(s.no_outage) + (years ? " of years" : " of runs"));
  for (const auto& [t_s, available] : s.available_at) {
    out += row("at " + span(t_s), "available with " + odds(available));
  }
  if (s.degraded_per_year_s) out += load_text(s, per, paint);
  if (s.lost_sessions_per_year) {
    out += row("lost sessions", rate_text(*s.lost_sessions_per_year, per, paint));
    if (s.largest_loss_of_sessions > 0) {
      out += row("", fmt::format("at most {} at once", number(s.largest_loss_of_sessions)));
    }
  }
  if (const ServiceDataLoss loss = data_loss_of(report.estimates, s);
      loss.groups.size() > 1 || loss.lacks_write_rate())
    out += row("data", data_loss_text(Wording(Language::english), report.estimates.per, loss));
  out += looks_text(report.topology, s, per, paint);
  const std::size_t width = std::max(
      {widest_name(s.by_cause), widest_name(s.by_set), widest_name(s.failed_by_cause), kLabel - 2});
  if (s.by_origin.size() > 1) {
    add_blame(out, "where the downtime comes from", s.by_origin, width, paint);
  }
  add_blame(out, "how far people are while it is down", s.by_work, width, paint);
  add_blame(out, "what took it down", s.by_cause, width, paint);
  add_blame(out, "what kept it down", s.by_set, width, paint);
  // Else the same as what took it down.
  if (s.degraded_per_year_s && s.degraded_per_year_s->value > 0) {
    add_blame(out, "what failed the requests", s.failed_by_cause, width, paint);
  }
  return out;
}

/// Many services, or parts of services: the worst of them, one line each.
std::string table_text(const Report& report, std::vector<const ServiceEstimates*> worst,
                       std::size_t most, const Paint& paint) {
  std::ranges::stable_sort(worst, [](const auto* a, const auto* b) {
    return a->unavailability.value > b->unavailability.value;
  });
  std::size_t widest = 7;
  const std::size_t shown = std::min(worst.size(), most);
  for (std::size_t i = 0; i < shown; ++i) widest = std::max(widest, columns(worst[i]->name));
  std::string out = "\n  " + paint.bold(padded("service", widest)) +
                    paint.bold("  availability             nines  outages " +
                               std::string(report.estimates.per.text()) + "\n");
  for (std::size_t i = 0; i < shown; ++i) {
    const ServiceEstimates& s = *worst[i];
    const std::string available = (s.none_seen ? "above " : "") +
                                  percent(s.none_seen ? s.availability.low : s.availability.value,
                                          0.5 * (s.availability.high - s.availability.low)) +
                                  " %";
    out +=
        fmt::format("  {}  {} {}  {}\n", padded(s.name, widest), padded(available, 22),
                    fmt::format("{}{:5.2f}", s.none_seen || s.nines.value > kMostNines ? ">" : " ",
                                std::min(kMostNines, s.none_seen ? s.nines.low : s.nines.value)),
                    number(s.outages_per_year.value));
  }
  return out + paint.more(worst.size(), shown, "; --json has them all");
}

/// Money a year, or a run, as a sum.
std::string costs_text(const CostEstimates& costs, const std::string& per, const Paint& paint) {
  const auto line = [&](const char* label, const Estimate& e, const std::string& more) {
    return row(label, paint.with(e, money, costs.currency) + more);
  };
  std::string out = "\n" + paint.bold("Cost " + per) + "\n";
  out += line("in all", costs.all, "");
  out +=
      row("bought", fmt::format("{} {}, over its lifetime", money(costs.capital), costs.currency));
  out += row("running", fmt::format("{} {}", money(costs.running), costs.currency));
  if (costs.repair_visits.high > 0) {
    out += line("repairs", costs.repairs,
                fmt::format(", {} of them", number(costs.repair_visits.value)));
  }
  if (costs.downtime.high > 0) out += line("downtime", costs.downtime, "");
  if (costs.lost_writes.high > 0) out += line("lost writes", costs.lost_writes, "");
  return out;
}

/// Both spreads: by chance within the runs, and by what nobody knows of the inputs.
std::string doubt_text(const Report& report, const Paint& paint) {
  const InputDoubt& doubt = *report.doubt;
  const Per& per = report.estimates.per;
  const std::string downtime = std::string("downtime ") + per.text();
  std::string out = "\n" + paint.bold("Doubt about inputs") +
                    paint.faint(fmt::format("  {} drawn {} times, {} runs each",
                                            counted(report.topology.doubts.size(), "input"),
                                            doubt.samples, grouped(doubt.runs_each))) +
                    "\n";
  for (const ServiceDoubt& service : doubt.services) {
    const DoubtSpread& u = service.unavailability;
    const auto time = [&](double share) { return duration(share * per.years() * kYear_s); };
    const std::string name = doubt.services.size() > 1 ? service.service + ": " : "";
    if (!(u.mean > 0)) {
      out += row(downtime, name + "none in any draw: too few runs for a spread");
      continue;
    }
    out += row(downtime,
               fmt::format("{}{} on average, give or take {}; nine in ten between {} and {}", name,
                           time(u.mean), time(u.mean_error), time(u.p05), time(u.p95)));
    out += row("by the inputs", fmt::format("standard deviation {}", time(u.input_sd)));
    out +=
        row("by chance", fmt::format("standard deviation {} within a draw", time(u.simulation_sd)));
  }
  return out;
}

std::string exact_text(const Report& report, const Paint& paint) {
  const bool ahead = report.exact->services.front().horizon.has_value();
  std::string out =
      paint.heading("beside the exact answer",
                    fmt::format("  a Markov chain of {} states{}", grouped(report.exact->states),
                                ahead ? "" : ", in the long run"));
  for (std::size_t s = 0; s < report.exact->services.size(); ++s) {
    if (report.exact->services.size() > 1) out += "  " + report.exact->services[s].name + "\n";
    for (const Checked& check : checked(report, s)) {
      std::string name = check.measure;
      std::ranges::replace(name, '_', ' ');
      out += fmt::format(
          "  {}  {:>11.5g}  {}  exact {:>11.5g}  {}\n", padded(name, 24), check.estimate.value,
          padded(fmt::format("({:.5g} … {:.5g})", check.estimate.low, check.estimate.high), 26),
          check.exact, check.inside() ? paint.good("inside") : paint.bad("outside"));
    }
  }
  return out;
}

std::string head_text(const Report& report, const Paint& paint, double seconds) {
  const Campaign& campaign = report.campaign;
  const StoppedBy stopped_by = report.outcome.stopped_by;
  const std::string runs = counted(report.outcome.summary.runs, "run");
  const auto& branches = report.outcome.branches;
  const std::string besides =
      branches ? fmt::format(" and {} of rare-event sampling", grouped(branches->runs)) : "";
  const std::string head =
      campaign.questions.until_first_outage
          ? fmt::format("{} until the first outage, seed {}", runs, campaign.seed)
          : fmt::format("{} of {}{}, seed {}", runs, span(campaign.horizon_s), besides,
                        campaign.seed);
  std::string out = fmt::format("{}   {}   {}\n", paint.bold(report.topology.name), head,
                                paint.faint(fmt::format("{:.1f} s", seconds)));
  if (!report.topology.title.empty()) out += paint.faint(report.topology.title) + "\n";
  if (stopped_by == StoppedBy::interrupt) {
    out += paint.bad("interrupted: partial result") + "\n";
  } else if (stopped_by == StoppedBy::time) {
    out += paint.warm("stopped by --time-limit") + "\n";
  } else if (stopped_by == StoppedBy::precision && campaign.precision) {
    out += paint.faint("stopped by --precision") + "\n";
  }
  if (campaign.precision && stopped_by != StoppedBy::precision) {
    out += paint.warm("--precision was not reached") + "\n";
  }
  if (report.memoryless) out += paint.warm("all times exponential, with the same means\n");
  if (!campaign.steady_state) return out;
  const WarmUp& warm_up = report.outcome.warm_up;
  return out +
         paint.faint(warm_up.exact
                         ? std::string("steady state: all components start in equilibrium\n")
                         : fmt::format("steady state: the first {} of every run dropped{}\n",
                                       duration(warm_up.length_s),
                                       warm_up.found
                                           ? ""
                                           : ", though the end of the transient was not found"));
}

std::string objective_text(const Report& report, const ObjectiveEstimate& o, const Paint& paint) {
  const std::string target =
      o.name == "experiments"    ? "experiments with " + o.of
      : o.name == "requests"     ? fmt::format("{:.10g} % of the requests served", o.target * 100.0)
      : o.name == "availability" ? fmt::format("availability {:.10g} %", o.target * 100.0)
      : o.name == "rto_s"        ? fmt::format("no outage above {}", duration(o.target))
      : o.name == "rpo_s"        ? fmt::format("recovery point of at most {}", duration(o.target))
      : o.target == 0            ? std::string("no acknowledged write lost")
                                 : fmt::format("no loss above {} writes", number(o.target));
  const bool in_hours = o.name == "availability" && report.campaign.questions.hours;
  const ObjectiveStatus status = status_of(o, report.gate);
  const std::string met = "met in " + probability_text(o.met, paint) + " of runs";
  std::string told =
      status == ObjectiveStatus::missed ? paint.bad("missed") + ": " + met : paint.good(met);
  if (status == ObjectiveStatus::missed_by_requests) {
    told = paint.bad("missed, counting failed requests") + " (see serves_at_least); by time " + met;
  } else if (o.met_on_average) {
    told = *o.met_on_average ? told + ", " + paint.good("met on average")
           : status == ObjectiveStatus::missed
               ? told + ", " + paint.bad("missed on average")
               : paint.bad("missed on average") + ", though " + told;
  } else if (is_recovery_objective(o.name)) {
    told += ", violated in " +
            (o.met.value < 1.0 ? number(100.0 * (1.0 - o.met.value))
                               : "less than " + number(100.0 * (1.0 - o.met.low))) +
            " %";
  }
  const std::string whose = o.of.empty() || o.name == "experiments" ? "" : o.of + ": ";
  return row("objective", whose + target + (in_hours ? " in service hours: " : ": ") + told);
}

}  // namespace

std::string report_text(const Report& yearly, const Paint& paint, double seconds) {
  const Per& told = yearly.estimates.per;
  const Estimates estimates = of_years(yearly.estimates, told.years());
  const Report report{yearly.topology,   yearly.campaign, yearly.outcome, estimates,
                      yearly.memoryless, yearly.exact,    yearly.doubt,   yearly.gate};
  const std::string per = told.text();
  const RunsSummary& summary = report.outcome.summary;
  std::string out = head_text(report, paint, seconds);
  if (summary.runs == 0) return out + "no run was finished\n";
  const std::vector<ServiceEstimates>& services = report.estimates.services;
  const auto is_whole = [](const ServiceEstimates& s) { return !s.part_of; };
  const bool few = services.size() <= kMostServicesInFull;
  const bool few_whole =
      static_cast<std::size_t>(std::ranges::count_if(services, is_whole)) <= kMostServicesInFull;
  std::vector<const ServiceEstimates*> in_table;
  const bool until_first = report.campaign.questions.until_first_outage;
  for (const ServiceEstimates& s : services) {
    if (until_first && s.part_of) continue;  // runs end with the first outage of a whole
    if (few || until_first || (few_whole && is_whole(s))) {
      out += "\n" + service_text(report, s, paint, services.size() > 1);
    } else {
      in_table.push_back(&s);
    }
  }
  if (!in_table.empty()) {
    out += table_text(report, std::move(in_table),
                      few_whole ? kMostPartsInText : kMostServicesInTable, paint);
  }
  const std::vector<GroupEstimates>& groups = report.estimates.groups;
  for (const auto& group : first_of(groups, kMostGroupsInFull))
    out += group_text(report.topology, group, per, paint);
  if (groups.size() > kMostGroupsInFull) {
    out += paint.faint(fmt::format("\n  and the failovers of {} more groups; --json has them all\n",
                                   groups.size() - kMostGroupsInFull));
  }
  if (const std::string assumed = assumed_placement(Wording(Language::english), report.topology);
      !assumed.empty())
    out += "\n" + row("assumed", paint.warm(assumed));
  if (report.estimates.costs) out += costs_text(*report.estimates.costs, per, paint);
  if (report.doubt != nullptr) out += doubt_text(report, paint);
  if (report.exact != nullptr) out += exact_text(report, paint);
  if (!report.estimates.objectives.empty()) out += "\n";
  const std::vector<ObjectiveEstimate>& objectives = report.estimates.objectives;
  for (const ObjectiveEstimate& o : first_of(objectives, kMostServicesInTable))
    out += objective_text(report, o, paint);
  out += paint.more(objectives.size(), kMostServicesInTable, "; --json has them all");
  out += "\n" +
         paint.faint(fmt::format("{:.10g} % intervals; {}", report.campaign.confidence * 100.0,
                                 report.doubt != nullptr
                                     ? "of the simulation error; doubt about inputs is separate"
                                     : "simulation error only")) +
         "\n";
  return out;
}

}  // namespace nines::cli
