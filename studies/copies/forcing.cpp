#include "studies/copies/forcing.hpp"

#include <algorithm>
#include <cmath>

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
constexpr double kLongRepairs = 0.85;     // so many repairs are drawn from the longer ones
constexpr double kLongLastRepairs = 0.5;  // the same of the last part of a set
// A standby that fails on demand completes a set by luck. Share of the first choices of a copy that
// take an unlikely outcome.
constexpr double kBadLuck = 0.3;
constexpr std::uint64_t kFavouredChoices = 2;
constexpr double kNaturalIfDormant = 0.8;  // a standby gets another choice when it wakes
constexpr double kByRate = 0.25;        // share of the last failures of a set that go by rate alone
constexpr double kWorthAChoice = 0.05;  // prospect after a further failure, over the first one

}  // namespace

Forcing::Forcing(const Model& model, const FailureSets& sets, Simulator& copy, OwnedHarm& harm)
    : model_(model),
      sets_(sets),
      copy_(copy),
      harm_(harm),
      unwell_(harm.unwell()),
      choices_(model, sets, copy),
      destroys_(onset_count(model), 1),
      sizes_(model.components.size()),
      rest_(model.components.size()) {
  for (const FailureSets::Set& set : sets.all()) {
    const double its_harm = set.matters * sets.likely(set);
    for (const std::uint32_t part : set.parts) {
      SetSizes& sizes = sizes_[part];
      sizes.largest = std::max(sizes.largest, set.parts.size());
      if (its_harm <= sizes.most_harm) continue;
      sizes.most_harm = its_harm;
      sizes.usual = set.parts.size();
    }
  }
  for (const Mode& mode : model.modes) {
    const Law& law = model.law(mode.repair);
    // That of an exponential distribution is 13.8 times its mean.
    const bool has_tail = law.quantile_of_complement(1e-6) > 15.0 * law.mean();
    const bool may = law.cv() > 0 && !(law.cdf(0.0) > 0) && !law.goes_by_the_clock();
    lengthened_.push_back(!may       ? Lengthened::never
                          : has_tail ? Lengthened::with_tail
                                     : Lengthened::usually);
  }
  for (const FailureMode& mode : sets.modes()) {
    destroys_[index(mode.id)] = sets.is_among(mode, FailureSets::Modes::destroying);
  }
}

void Forcing::follow(std::uint64_t address, double end_s, const std::atomic<bool>& cancelled) {
  path_ = address;
  failed_s_ = copy_.now().now_s;
  end_s_ = end_s;
  is_crowded_ = false;
  last_ = unwell_.all();
  repairs_left_ = usual_left_ = 1;
  for (const UnwellParts::Part& part : last_) {
    if (part.since_s != failed_s_) continue;
    repairs_left_ = std::max(repairs_left_, sizes_[part.component].largest);
    usual_left_ = std::max(usual_left_, sizes_[part.component].usual);
  }
  choices_left_ = repairs_left_ + 2;
  lengthen_repairs();
  begin_anew();
  const std::uint64_t last_favoured = copy_.unlikely_choices() + kFavouredChoices;
  while (harm_.goes_on() && !cancelled.load(std::memory_order_relaxed)) {
    copy_.favour_unlikely(copy_.unlikely_choices() < last_favoured ? kBadLuck : 0.0);
    if (harm_.step(copy_, std::min(again_s_, end_s))) {
      look();
    } else if (again_s_ < end_s) {  // a window was a guess, and too short
      copy_.advance(again_s_);
      begin_anew();
    } else {
      return harm_.close(end_s);
    }
  }
}

/// Most of what a rare outage costs comes from long repairs. So the odds that a repair lasts longer
/// are drawn as a product of uniform numbers: the more parts must yet fail, the more of them. A
/// distribution with a heavy tail gets the square of one number, which reaches further.
void Forcing::lengthen(ModeId mode, std::size_t parts) {
  const bool has_tail = lengthened_[index(mode)] == Lengthened::with_tail;
  const double share = parts > 1 || has_tail ? kLongRepairs : kLongLastRepairs;
  const std::size_t factors = std::clamp<std::size_t>(parts, 2, 3);
  double odds = unit_of(next_address());
  if (unit_of(next_address()) < share) {
    if (has_tail) odds *= odds;
    for (std::size_t i = 1; i < factors && !has_tail; ++i) odds *= unit_of(next_address());
  }
  double density = has_tail ? 0.5 / std::sqrt(odds) : -std::log(odds);
  if (!has_tail && factors == 3) density *= 0.5 * density;
  copy_.end_after(mode, model_.law(model_.modes[index(mode)].repair).draw(odds));
  harm_.discount(copy_.now().now_s, 1.0 - share + share * density);
}

/// Of those that begin now.
void Forcing::lengthen_repairs() {
  const State& state = copy_.now();
  for (const UnwellParts::Part& part : unwell_.all()) {
    if (part.is_up || part.since_s < failed_s_ || part.onset >= model_.modes.size()) continue;
    const Slot& repair = state.slots[part.onset];
    if (repair.since_s != state.now_s || state.failed[part.onset] == 0 || !repair.pending() ||
        repair.age_s > 0 || lengthened_[part.onset] == Lengthened::never) {
      continue;
    }
    if (part.since_s > failed_s_ && !is_near(part.component)) continue;
    if (repairs_left_ == 0) return;
    --repairs_left_;
    lengthen(ModeId(part.onset), usual_left_);
    usual_left_ -= usual_left_ > 1 ? 1 : 0;
  }
}

double Forcing::left_s(std::size_t slot) const {
  const State& state = copy_.now();
  const Slot& s = state.slots[slot];
  return s.pending() ? fire_time(s, state.speeds[slot]) - state.now_s : kNever;
}

/// The time for which a part stays as it is; none: no pending event tells.
std::optional<double> Forcing::rest_s(const UnwellParts::Part& part) const {
  const Component& component = model_.components[part.component];
  const State& state = copy_.now();
  if (state.restarting[part.component] != 0) return left_s(index(component.restart_slot));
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
    if (origin == part.onset && origin < model_.modes.size() && left_s(t) < kNever) {
      most_s = std::max(most_s, left_s(t));
    }
  }
  return most_s > 0 ? std::optional(most_s) : std::nullopt;
}

/// Of a wait for a crew, of data that are copied back, of planned work. A guess that was too short
/// is followed by a much longer one.
double Forcing::guessed_rest_s(const UnwellParts::Part& part) const {
  const double now_s = copy_.now().now_s;
  const double mean_s = part.is_up ? sets_.aftermath_s(part.onset) : sets_.down_s(part.onset);
  return kGuess * std::max(mean_s, now_s == again_s_ ? now_s - part.since_s : 0.0);
}

/// Time until the first timer fires that a failure has started: a detection, a takeover.
double Forcing::next_timer_s() const {
  const State& state = copy_.now();
  double soon_s = kNever;
  for (std::size_t t = model_.modes.size() + model_.restarts.size(); t < state.slots.size(); ++t) {
    if (!state.slots[t].pending()) continue;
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
    if (unwell_.since_s(part)) continue;
    if (gap.overlap[part] < 0) {
      gap.parts.push_back(part);
      gap.overlap[part] = sets_.overlap(part, gap.window_s, gap.modes);
      gap.share[part] = 0.0;
    }
    share *= gap.overlap[part];
  }
  for (const std::uint32_t part : set.parts) {
    if (!unwell_.since_s(part)) gap.share[part] += share;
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
    const std::optional<double> since_s = unwell_.since_s(part);
    if (!since_s) {
      ++missing;
    } else if (*since_s < failed_s_) {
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
                                             : std::lerp(by_time, mode.of_component, kByRate));
      if (const double speed = copy_.now().speeds[index(mode.id)]; speed < 1.0) {
        dormant_.emplace_back(mode.id, speed);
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
  const double now_s = copy_.now().now_s;
  lasts_s_ = after_s_ = complete_ = open_ = prospect_ = 0.0;
  gap_count_ = 0;
  is_guess_ = false;
  for (const UnwellParts::Part& part : unwell_.all()) {
    if (part.since_s < failed_s_) continue;
    const std::optional<double> known_s = rest_s(part);
    is_guess_ = is_guess_ || !known_s;
    rest_[part.component] = {std::min(known_s ? *known_s : guessed_rest_s(part), end_s_ - now_s),
                             destroys_[part.onset] != 0};
    if (part.since_s > failed_s_) continue;
    lasts_s_ = std::max(lasts_s_, rest_[part.component].lasts_s);
    if (!part.is_up) after_s_ = std::max(after_s_, sets_.aftermath_s(part.onset));
  }
  widest_s_ = with ? std::min(lasts_s_, rest_[*with].lasts_s) : lasts_s_;
  for (const UnwellParts::Part& part : unwell_.all()) {
    if (part.since_s != failed_s_) continue;
    for (const std::uint32_t i : sets_.of(part.component)) {
      const FailureSets::Set& set = sets_.all()[i];
      if (with && !std::binary_search(set.parts.begin(), set.parts.end(), *with)) continue;
      prospect_ += consider(set);
    }
  }
}

/// After a survey. At least the share `natural` of the choices changes nothing.
void Forcing::force(double natural) {
  const double now_s = copy_.now().now_s;
  // A little later, so that a repair at the end of the window comes first.
  again_s_ = lasts_s_ > 0 ? (now_s + lasts_s_) * (1.0 + 1e-15) : kNever;
  const bool is_down = harm_.outages().any_counted();
  if (is_down && complete_ >= open_) return;  // more failures would only prolong the outage
  if (!(lasts_s_ > 0) || choices_left_ == 0) return;
  choices_.clear();
  dormant_share_ = 0.0;
  const double soon_s = next_timer_s();
  // What is likely anyway need not be forced: a copy that then does without would count too much.
  double squares = 0.0;
  for (std::size_t i = 0; i < gap_count_; ++i) squares += add_choices(gaps_[i], soon_s);
  if (squares > 0)
    natural = std::max(natural, kLikely * choices_.total() * choices_.total() / squares);
  if (dormant_share_ > 0) {
    natural = std::max(
        natural, kNaturalIfDormant * dormant_share_ / std::max(dormant_share_, choices_.total()));
  }
  // What may come later needs copies in which nothing has come before.
  const double later = (1.0 - kNatural) * after_s_ / (after_s_ + lasts_s_);
  const bool is_harmed = is_down || complete_ >= 0.1 * open_;
  natural = std::max({natural, later, is_guess_ ? kNaturalIfGuessed : 0.0,
                      is_harmed ? kNaturalOnceHarmed : kNatural});
  if (natural >= 1.0) return;
  --choices_left_;
  choices_.add_any(widest_s_, kAnywhere);
  parts_seen_ += sets_.modes().size() / 2;
  harm_.discount(now_s, choices_.make(natural, next_address()));
}

void Forcing::begin_anew() {
  dormant_.clear();
  survey(std::nullopt);
  first_prospect_ = prospect_;
  force(0.0);
}

/// How long a host stays crowded is not known: windows of several lengths share the choice.
void Forcing::force_crowded_host() {
  const double now_s = copy_.now().now_s;
  choices_.clear();
  for (const std::uint32_t m : sets_.modes_of(harm_.crowding().host())) {
    const FailureMode& mode = sets_.modes()[m];
    for (const double part : {1.0, 0.1}) choices_.add(mode, part * (end_s_ - now_s), mode.per_s);
  }
  harm_.discount(now_s, choices_.make(kNaturalOnceHarmed, next_address()));
}

/// Whether a component shares a set with one that is followed.
bool Forcing::is_near(std::uint32_t component) const {
  for (const std::uint32_t i : sets_.of(component)) {
    for (const std::uint32_t part : sets_.all()[i].parts) {
      if (unwell_.since_s(part) == failed_s_) return true;
    }
  }
  return false;
}

/// Copies that a choice leaves alone count several times. So a further failure leads to a choice
/// only if it opens a prospect, and only within its own window: an earlier choice stands beyond
/// that.
void Forcing::look() {
  lengthen_repairs();
  if (!is_crowded_ && harm_.crowding().owner() == failed_s_) {
    is_crowded_ = true;
    force_crowded_host();
  }
  const std::vector<UnwellParts::Part>& now = unwell_.all();
  const auto has_woken = [&](const auto& was) {
    return copy_.now().speeds[index(was.first)] > was.second;
  };
  if (std::any_of(dormant_.begin(), dormant_.end(), has_woken)) {
    last_ = now;
    return begin_anew();
  }
  if (now == last_) return;
  const auto changed = std::find_if(now.begin(), now.end(), [&](const UnwellParts::Part& part) {
    return part.since_s >= failed_s_ &&
           std::find(last_.begin(), last_.end(), part) == last_.end() && is_near(part.component);
  });
  last_ = now;
  if (changed == now.end() || choices_left_ == 0) return;
  if (changed->since_s == failed_s_) return begin_anew();  // it runs again, without its data
  survey(changed->component);
  if (prospect_ < kWorthAChoice * first_prospect_) return;
  force(first_prospect_ > 0
            ? std::min(kNaturalOnceHarmed, first_prospect_ / (first_prospect_ + prospect_))
            : 0.0);
}

}  // namespace nines
