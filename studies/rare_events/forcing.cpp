#include "studies/rare_events/forcing.hpp"

#include <algorithm>
#include <cmath>

#include "engine/base/lists.hpp"

namespace nines {
namespace {

constexpr double kNatural = 0.15;           // of all choices, at least: nothing is changed
constexpr double kNaturalOnceHarmed = 0.6;  // a set is complete, and worse harm or luck may follow
constexpr double kAnywhere = 0.1;  // of the others: any failure at all, in case a set is not known
constexpr double kSoon = 0.2;    // of the time that a failure lasts: a race worth a look of its own
constexpr double kRaces = 0.25;  // share of the choices that such a race gets
constexpr double kLikely = 3.0;  // times the failures to expect: the share of choices to leave
constexpr double kGuess = 3.0;   // times the mean: the window where no end is known
constexpr double kNaturalIfGuessed = 0.4;
constexpr double kNaturalIfDormant = 0.8;  // a standby gets another choice when it wakes
constexpr double kByRate = 0.25;        // share of the last failures of a set that go by rate alone
constexpr double kWorthAChoice = 0.05;  // prospect after a further failure, over the first one
constexpr double kNaturalWithoutSets = 0.6;  // only failures off the list can be forced
constexpr double kNaturalForSpares = 0.3;
constexpr std::size_t kFewUsers = 20;      // failure modes that share a stock of spares
constexpr std::size_t kMostAdoptions = 2;  // that get forcing steps of their own

}  // namespace

Forcing::Forcing(const Model& model, const SourceList& sources, const FailureSets& sets,
                 Simulator& branch, HarmAttribution& harm)
    : model_(model),
      sources_(sources),
      sets_(sets),
      branch_(branch),
      harm_(harm),
      impaired_(harm.impaired()),
      choices_(model, sets, branch),
      draws_(model, sources, sets, branch, harm),
      destroys_(sources.onsets(), 1),
      largest_(sources.parts(), 1),
      rest_(sources.parts()) {
  for (const FailureSets::Set& set : sets.all()) {
    for (const std::uint32_t part : set.parts)
      largest_[part] = std::max(largest_[part], set.parts.size());
  }
  for (const FailureMode& mode : sets.modes()) {
    destroys_[mode.onset] = sets.is_among(mode, FailureSets::Modes::destroying);
  }
  branch.set_hook(&draws_);
}

void Forcing::run_from_onset(std::uint64_t key, double end_s, const std::atomic<bool>& cancelled) {
  draws_.begin_at_onset(mix(key, 1));
  run(key, end_s, cancelled);
}

void Forcing::run_from_rare_draw(const RareDraw& draw, double end_s,
                                 const std::atomic<bool>& cancelled) {
  draws_.begin_before_rare_draw(mix(draw.key, 1), draw.forced);
  if (!draw.forced) branch_.end_after(draw.arrival, 0.0);
  branch_.step(kNever);
  const Episodes::Opening expected{draw.source, draw.forced ? draw.forced->draw : 0};
  if (harm_.episodes().opening() != expected) return;
  draws_.apply_weight();
  harm_.look(branch_.moment());
  run(draw.key, end_s, cancelled);
}

void Forcing::run(std::uint64_t key, double end_s, const std::atomic<bool>& cancelled) {
  path_ = key;
  holder_ = harm_.holder();
  end_s_ = end_s;
  is_crowded_ = false;
  adoptions_ = 0;
  spares_forced_at_ = 0;
  last_ = impaired_.all();
  choices_left_ = 3;
  for (const ImpairedParts::Part& part : last_) {
    if (part.owner == holder_) choices_left_ = std::max(choices_left_, largest_[part.part] + 2);
  }
  force_use_of_spares();
  begin_anew(0.0);
  while (harm_.goes_on() && !cancelled.load(std::memory_order_relaxed)) {
    if (branch_.step(std::min(again_s_, end_s))) {
      draws_.apply_weight();
      harm_.look(branch_.moment());
      look();
    } else if (again_s_ < end_s) {  // a window was a guess, and too short
      branch_.advance(again_s_);
      begin_anew(0.0);
    } else {
      return harm_.close(end_s);
    }
  }
}

double Forcing::left_s(std::size_t slot) const {
  const State& state = branch_.now();
  const Slot& s = state.slots[slot];
  return s.pending() ? fire_time(s, state.speeds[slot]) - state.now_s : kNever;
}

/// The time for which a part stays as it is; none: no pending event tells.
std::optional<double> Forcing::rest_s(const ImpairedParts::Part& part) const {
  if (impaired_.is_surge(part.part)) {
    double last_s = 0.0;
    for (const TimerId end : sources_.triggers()[part.part - sources_.components()].surge_ends) {
      const double end_s = left_s(index(model_.slot(end)));
      if (end_s < kNever) last_s = std::max(last_s, end_s);
    }
    return last_s;
  }
  const Component& component = model_.components[part.part];
  const State& state = branch_.now();
  if (state.restarting[part.part] != 0) return left_s(index(component.restart_slot));
  double most_s = 0.0;
  for (std::uint32_t m = component.first_mode; m < component.first_mode + component.mode_count;
       ++m) {
    if (state.failed[m] == 0) continue;
    if (!state.slots[m].pending() || state.speeds[m] == 0) return std::nullopt;
    most_s = std::max(most_s, left_s(m));
  }
  if (most_s > 0) return most_s;
  for (std::size_t t = model_.modes.size(); t < state.slots.size(); ++t) {
    const auto origin = index(state.timers[t - model_.modes.size()].origin);
    if (origin == part.onset && origin < model_.modes.size() && is_delay(t) && left_s(t) < kNever) {
      most_s = std::max(most_s, left_s(t));
    }
  }
  return most_s > 0 ? std::optional(most_s) : std::nullopt;
}

/// Of a wait for a crew, of data that are copied back, of planned work. A guess that was too short
/// is followed by a much longer one.
double Forcing::guessed_rest_s(const ImpairedParts::Part& part) const {
  const double now_s = branch_.now().now_s;
  const double mean_s = part.is_up ? sets_.aftermath_s(part.onset) : sets_.down_s(part.onset);
  const double guess_s = kGuess * std::max(mean_s, now_s == again_s_ ? now_s - part.owner : 0.0);
  return part.is_up ? guess_s : std::max(guess_s, known_wait_s(part) + mean_s);
}

/// Returns how long a repair that has not begun probably waits: for the next spare if the stock is
/// empty, else for the repair of the part that has adopted it.
double Forcing::known_wait_s(const ImpairedParts::Part& part) const {
  if (!sources_.is_mode(SlotId(part.onset))) return 0.0;
  const Episodes& episodes = harm_.episodes();
  if (episodes.exhausted_stock_of(part.onset)) {
    double next_s = kNever;
    for (const Episodes::Order& order : episodes.orders()) {
      if (contains(sources_.stocks()[order.stock].used_by, ModeId(part.onset)))
        next_s = std::min(next_s, left_s(index(order.slot)));
    }
    if (next_s < kNever) return next_s;
  }
  double wait_s = 0.0;
  for (const ImpairedParts::Part& other : impaired_.all()) {
    if (part.is_adopted && other.owner == part.owner)
      wait_s = std::max(wait_s, rest_s(other).value_or(0.0));
  }
  return wait_s;
}

/// Time until the first timer fires that a failure has started: a detection, a takeover.
double Forcing::next_timer_s() const {
  const State& state = branch_.now();
  double soon_s = kNever;
  for (std::size_t t = model_.modes.size() + model_.restarts.size(); t < state.slots.size(); ++t) {
    if (!state.slots[t].pending() || !is_delay(t)) continue;
    const SlotId origin = state.timers[t - model_.modes.size()].origin;
    if (index(origin) < model_.modes.size()) soon_s = std::min(soon_s, left_s(t));
  }
  return soon_s;
}

Forcing::Gap& Forcing::gap_of(double window_s, std::size_t missing, FailureSets::Modes modes) {
  for (std::size_t i = 0; i < gap_count_; ++i) {
    Gap& gap = gaps_[i];
    if (gap.window_s == window_s && gap.missing == missing && gap.modes == modes) return gap;
  }
  if (gap_count_ == gaps_.size()) gaps_.emplace_back();
  Gap& gap = gaps_[gap_count_++];
  gap.overlap.resize(rest_.size(), -1.0);
  gap.share.resize(rest_.size());
  for (const std::uint32_t part : gap.parts) gap.overlap[part] = -1.0;
  gap.parts.clear();
  gap.window_s = window_s;
  gap.missing = missing;
  gap.modes = modes;
  return gap;
}

double Forcing::add_to_gap(const FailureSets::Set& set, Gap& gap, double matters) {
  double share = matters * gap.window_s / static_cast<double>(gap.missing);
  for (const std::uint32_t part : set.parts) {
    if (impaired_.owner_of(part)) continue;
    if (gap.overlap[part] < 0) {
      gap.parts.push_back(part);
      gap.overlap[part] = sets_.overlap(part, gap.window_s, gap.modes);
      gap.share[part] = 0.0;
    }
    share *= gap.overlap[part];
  }
  for (const std::uint32_t part : set.parts) {
    if (!impaired_.owner_of(part)) gap.share[part] += share;
  }
  return share;
}

/// What is missing of a set fails while the rest of it lasts.
double Forcing::consider(const FailureSets::Set& set) {
  double window_s = kNever;
  std::size_t missing = 0;
  double to_data = set.matters_to_data;
  parts_seen_ += set.parts.size();
  for (const std::uint32_t part : set.parts) {
    const std::optional<Owner> owner = impaired_.owner_of(part);
    if (!owner) {
      ++missing;
    } else if (*owner < holder_) {
      return 0.0;  // it would be the outage of an older failure
    } else {
      window_s = std::min(window_s, rest_[part].lasts_s);
      if (!rest_[part].destroys) to_data = 0.0;
    }
  }
  double& most = missing == 0 ? complete_ : open_;
  most = std::max({most, set.matters, to_data});
  if (missing == 0 || !(window_s > 0)) return (set.matters + to_data) * window_s;
  const auto add = [&](FailureSets::Modes modes, double matters) {
    return matters > 0 ? add_to_gap(set, gap_of(window_s, missing, modes), matters) : 0.0;
  };
  const double harm = add(FailureSets::Modes::all, set.matters);
  return harm + add(FailureSets::Modes::destroying, to_data);
}

/// The more parts are missing, the earlier the next one must fail to leave time for the others.
/// Returns the sum of the squares of the shares, each over the odds of its failure.
double Forcing::add_choices(const Gap& gap, double soon_s) {
  const auto missing = static_cast<double>(gap.missing);
  const double races = soon_s > 0 && soon_s < kSoon * gap.window_s ? kRaces : 0.0;
  double squares = 0.0;
  for (const std::uint32_t part : gap.parts) {
    if (!(gap.share[part] > 0)) continue;
    for (const std::uint32_t m : sets_.modes_of(part)) {
      const FailureMode& mode = sets_.modes()[m];
      if (!sets_.is_among(mode, gap.modes)) continue;
      const double lasts_s = sets_.lasts_s(mode);
      const double keeps_open = std::min(1.0, missing * lasts_s / gap.window_s);
      const double by_time = mode.per_s * std::min(gap.window_s, lasts_s) / gap.overlap[part];
      // A short failure closes the window for others. As the last one it still makes an outage.
      const double share =
          gap.share[part] * (gap.missing > 1 ? by_time * std::max(0.1, keeps_open)
                                             : std::lerp(by_time, mode.of_part, kByRate));
      if (const double speed = branch_.now().speeds[index(mode.slot)]; speed < 1.0) {
        dormant_.emplace_back(mode.slot, speed);
        dormant_share_ += share;
      }
      const double haste = missing * keeps_open;
      const double early = haste > 0.5 ? (1.0 - races) * haste / (haste + 1.5) : 0.0;
      choices_.add(mode, gap.window_s, share * (1.0 - races - early));
      choices_.add(mode, gap.window_s * std::min(0.6, 1.5 / (haste + 1.0)), share * early);
      choices_.add(mode, soon_s, share * races);
      squares += share * share / (mode.per_s * gap.window_s);
      parts_seen_ += 3;
    }
  }
  return squares;
}

/// Finds the windows and the gaps of this instant: of the sets that have the component `with`, or
/// of all.
void Forcing::survey(std::optional<std::uint32_t> with) {
  const double now_s = branch_.now().now_s;
  after_s_ = complete_ = open_ = prospect_ = 0.0;
  lasts_s_ = std::min(harm_.episodes().adopts_for_s(holder_), end_s_ - now_s);
  gap_count_ = 0;
  is_guess_ = false;
  for (const ImpairedParts::Part& part : impaired_.all()) {
    if (part.owner < holder_) continue;
    const std::optional<double> known_s = rest_s(part);
    is_guess_ = is_guess_ || !known_s;
    rest_[part.part] = {std::min(known_s ? *known_s : guessed_rest_s(part), end_s_ - now_s),
                        destroys_[part.onset] != 0};
    if (part.owner > holder_) continue;
    lasts_s_ = std::max(lasts_s_, rest_[part.part].lasts_s);
    if (!part.is_up) after_s_ = std::max(after_s_, sets_.aftermath_s(part.onset));
  }
  widest_s_ = with ? std::min(lasts_s_, rest_[*with].lasts_s) : lasts_s_;
  for (const ImpairedParts::Part& part : impaired_.all()) {
    if (part.owner != holder_) continue;
    for (const std::uint32_t i : sets_.of(part.part)) {
      const FailureSets::Set& set = sets_.all()[i];
      if (with && !std::binary_search(set.parts.begin(), set.parts.end(), *with)) continue;
      prospect_ += consider(set);
    }
  }
}

/// After a survey. At least the share `natural` of the choices changes nothing.
void Forcing::force(double natural) {
  const double now_s = branch_.now().now_s;
  // A little later, so that a repair at the end of the window comes first.
  again_s_ = lasts_s_ > 0 ? (now_s + lasts_s_) * (1.0 + 1e-15) : kNever;
  const bool is_down = harm_.outages().any_counted();
  if (is_down && complete_ >= open_) return;  // more failures would only prolong the outage
  if (!(lasts_s_ > 0) || choices_left_ == 0) return;
  choices_.clear();
  dormant_share_ = 0.0;
  const double soon_s = next_timer_s();
  // What is likely anyway need not be forced: a branch without it would weigh too much.
  double squares = 0.0;
  for (std::size_t i = 0; i < gap_count_; ++i) squares += add_choices(gaps_[i], soon_s);
  if (squares > 0)
    natural = std::max(natural, kLikely * choices_.total() * choices_.total() / squares);
  if (dormant_share_ > 0) {
    natural = std::max(
        natural, kNaturalIfDormant * dormant_share_ / std::max(dormant_share_, choices_.total()));
  }
  // What may come later needs branches in which nothing has come before.
  const double later = (1.0 - kNatural) * after_s_ / (after_s_ + lasts_s_);
  const bool is_harmed = is_down || complete_ >= 0.1 * open_;
  if (!(choices_.total() > 0) || may_empty_stock())
    natural = std::max(natural, kNaturalWithoutSets);
  natural = std::max({natural, later, is_guess_ ? kNaturalIfGuessed : 0.0,
                      is_harmed ? kNaturalOnceHarmed : kNatural});
  if (natural >= 1.0) return;
  --choices_left_;
  choices_.add_any(widest_s_, kAnywhere);
  parts_seen_ += sets_.modes().size() / 2;
  harm_.reweight(now_s, choices_.make(natural, next_address()));
}

void Forcing::begin_anew(double natural) {
  dormant_.clear();
  survey(std::nullopt);
  first_prospect_ = prospect_;
  force(natural);
}

/// How long a host stays crowded is not known: windows of several lengths share the choice.
void Forcing::force_crowded_host() {
  const double now_s = branch_.now().now_s;
  choices_.clear();
  for (const std::uint32_t m : sets_.modes_of(harm_.crowding().host())) {
    const FailureMode& mode = sets_.modes()[m];
    for (const double part : {1.0, 0.1}) choices_.add(mode, part * (end_s_ - now_s), mode.per_s);
  }
  harm_.reweight(now_s, choices_.make(kNaturalOnceHarmed, next_address()));
}

/// Whether the holder has ordered a spare, and no repair waits for one yet. Branches in which no
/// set is completed then still have harm to find.
bool Forcing::may_empty_stock() const {
  return std::ranges::count(harm_.episodes().orders(), holder_, &Episodes::Order::owner) > 0 &&
         std::ranges::none_of(impaired_.all(), &ImpairedParts::Part::is_adopted);
}

/// Whether a component that takes spares from a small stock is being repaired for a small part of
/// the window. It cannot be forced to fail until then, yet it is as likely as any to fail next.
bool Forcing::is_user_back_soon(const RandomSources::Stock& stock, double window_s) const {
  if (stock.used_by.size() > kFewUsers) return false;
  return std::ranges::any_of(impaired_.all(), [&](const ImpairedParts::Part& part) {
    return !part.is_up && part.owner >= holder_ && contains(stock.used_by, ModeId(part.onset)) &&
           rest_s(part).value_or(sets_.down_s(part.onset)) < kSoon * window_s;
  });
}

/// While the holder's order of a spare is pending, forces one more failure each time the stock has
/// shrunk, until a repair has to wait.
void Forcing::force_use_of_spares() {
  const std::vector<Episodes::Order>& orders = harm_.episodes().orders();
  const auto own = std::ranges::find(orders, holder_, &Episodes::Order::owner);
  if (own == orders.end()) return;
  const RandomSources::Stock& stock = sources_.stocks()[own->stock];
  const auto pending = static_cast<int>(std::ranges::count_if(orders, [&](const auto& order) {
    return order.stock == own->stock && order.owner >= holder_;
  }));
  if (pending <= spares_forced_at_ || pending > stock.spares) return;
  const double now_s = branch_.now().now_s;
  const double window_s = std::min(left_s(index(own->slot)), end_s_ - now_s);
  if (is_user_back_soon(stock, window_s)) return;  // tried again after the next event
  const double pace_s = window_s / (stock.spares + 1 - pending);
  choices_.clear();
  for (const ModeId id : stock.used_by) {
    for (const std::uint32_t m :
         sets_.modes_of(static_cast<std::uint32_t>(model_.modes[index(id)].component))) {
      const FailureMode& mode = sets_.modes()[m];
      if (mode.slot != model_.slot(id)) continue;
      choices_.add(mode, pace_s, 0.6 * mode.per_s);
      choices_.add(mode, window_s, 0.4 * mode.per_s);
    }
  }
  parts_seen_ += 2 * stock.used_by.size();
  if (!(choices_.total() > 0)) return;  // all are down: tried again after the next event
  spares_forced_at_ = pending;
  const double natural = std::max(kNaturalForSpares, choices_.total() * pace_s);
  if (natural < 1.0) harm_.reweight(now_s, choices_.make(natural, next_address()));
}

/// Branches in which a step forces nothing weigh more. So a further failure leads to a choice
/// only if it opens a prospect, and only within its own window: an earlier choice stands beyond
/// that.
void Forcing::look() {
  force_use_of_spares();
  if (!is_crowded_ && harm_.crowding().owner() == holder_) {
    is_crowded_ = true;
    force_crowded_host();
  }
  const std::vector<ImpairedParts::Part>& now = impaired_.all();
  const auto has_woken = [&](const auto& was) {
    return branch_.now().speeds[index(was.first)] > was.second;
  };
  if (std::any_of(dormant_.begin(), dormant_.end(), has_woken)) {
    last_ = now;
    return begin_anew(0.0);
  }
  if (now == last_) return;
  const auto changed = std::find_if(now.begin(), now.end(), [&](const ImpairedParts::Part& part) {
    return part.owner >= holder_ && !contains(last_, part) &&
           sets_.shares_set_with(part.part, impaired_, holder_);
  });
  const bool is_adopted = changed != now.end() && changed->owner == holder_ &&
                          std::ranges::count(last_, changed->part, &ImpairedParts::Part::part) == 0;
  last_ = now;
  if (is_adopted) {
    if (++adoptions_ > kMostAdoptions) return;
    choices_left_ = std::max(choices_left_, largest_[changed->part]);
    return begin_anew(kNaturalIfGuessed);
  }
  if (changed == now.end() || choices_left_ == 0) return;
  if (changed->owner == holder_) return begin_anew(0.0);  // it runs again, without its data
  survey(changed->part);
  if (prospect_ < kWorthAChoice * first_prospect_) return;
  force(first_prospect_ > 0
            ? std::min(kNaturalOnceHarmed, first_prospect_ / (first_prospect_ + prospect_))
            : 0.0);
}

}  // namespace nines
