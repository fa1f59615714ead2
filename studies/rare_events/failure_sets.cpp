#include "studies/rare_events/failure_sets.hpp"

#include <algorithm>
#include <cmath>

namespace nines {
namespace {

constexpr double kLongest_s = 1e9;  // a repair that never ends
constexpr std::size_t kMostSets = 4'000;
constexpr double kBesideDowntime = 0.5;  // attention that other harm gets

/// Whether a life may end at any age: of fixed or measured times it may not.
bool ends_any_time(const Law& life) {
  const double soon_s = 1e-6 * life.mean();
  return std::isfinite(soon_s) && life.cdf(soon_s) > 0 && life.cdf(2.0 * soon_s) > life.cdf(soon_s);
}

bool does(const FailureSets::Set& set, std::size_t harm) {
  return std::find(set.harms.begin(), set.harms.end(), harm) != set.harms.end();
}

}  // namespace

FailureSets::FailureSets(const System& system, const SourceList& sources)
    : harms_(system),
      modes_of_(sources.parts()),
      destroys_(sources.parts()),
      components_(sources.components()),
      first_part_onset_(sources.onset_of_part(0)),
      of_(sources.parts()),
      count_(harms_.count()),
      attention_(harms_.count(), kBesideDowntime),
      likely_(harms_.count()),
      aftermath_s_(sources.onsets()),
      down_s_(sources.onsets()),
      follows_(sources.onsets()) {
  std::fill_n(attention_.begin(), harms_.services, 1.0);
  const Model& model = *system.model;
  std::vector<bool> destroys(model.modes.size());
  for (const CompiledComponent& component : system.components) {
    for (const CompiledMode& mode : component.modes) destroys[index(mode.id)] = mode.destroys_data;
  }
  for (std::uint32_t m = 0; m < model.modes.size(); ++m) {
    const Law& life = model.law(model.modes[m].life);
    down_s_[m] = mean_repair_s(model, ModeId(m));
    add_mode({SlotId(m), m, static_cast<std::uint32_t>(model.modes[m].component),
              arrivals_per_s(life), true, ends_any_time(life), destroys[m]});
  }
  for (std::uint32_t part = components_; part < sources.parts(); ++part) {
    const RandomSource& trigger = sources[sources.source_of_trigger(part - components_)];
    const bool is_random = trigger.kind == RandomSource::Kind::arrival;
    down_s_[sources.onset_of_part(part)] = trigger.lasts_s;
    add_mode({trigger.slot, sources.onset_of_part(part), part, trigger.per_s, is_random,
              is_random && ends_any_time(model.law(trigger.law))});
  }
  double random_per_s = 0.0;
  for (const FailureMode& mode : modes_) random_per_s += mode.is_random ? mode.per_s : 0.0;
  const auto random = static_cast<double>(std::ranges::count_if(modes_, &FailureMode::is_random));
  for (const std::vector<std::uint32_t>& modes : modes_of_) {
    double per_s = 0.0;
    for (const std::uint32_t m : modes) per_s += modes_[m].per_s;
    for (const std::uint32_t m : modes) {
      FailureMode& mode = modes_[m];
      mode.of_part = mode.per_s / per_s;
      if (mode.is_random) mode.of_any = 0.5 / random + 0.5 * mode.per_s / random_per_s;
    }
  }
}

void FailureSets::add_mode(FailureMode mode) {
  if (!(mode.per_s > 0)) return;
  modes_of_[mode.part].push_back(static_cast<std::uint32_t>(modes_.size()));
  if (mode.destroys_data) destroys_[mode.part] = 1;
  modes_.push_back(mode);
}

void FailureSets::set_times(std::uint32_t onset, double down_s, double aftermath_s) {
  down_s_[onset] = std::max(down_s_[onset], down_s);
  aftermath_s_[onset] = aftermath_s;
}

double FailureSets::overlap(std::uint32_t component, double window_s, Modes modes) const {
  double sum = 0.0;
  for (const std::uint32_t m : modes_of_[component]) {
    const FailureMode& mode = modes_[m];
    if (!is_among(mode, modes)) continue;
    sum += mode.per_s * std::min(window_s, lasts_s(mode));
  }
  return sum;
}

double FailureSets::likely(const Set& set, Modes modes) const {
  double share = 1.0;
  for (const std::uint32_t part : set.parts)
    share *= std::min(1.0, overlap(part, kLongest_s, modes));
  return share;
}

FailureSets::Modes FailureSets::modes_for(std::size_t harm) const {
  return harm >= harms_.data_loss(0) && harm < harms_.crowding() ? Modes::destroying : Modes::all;
}

bool FailureSets::has_part_of(std::size_t harm, const CutSet& parts) const {
  return std::any_of(parts.begin(), parts.end(), [&](std::uint32_t part) {
    return alone_.contains({harm, part}) ||
           std::any_of(of_[part].begin(), of_[part].end(), [&](std::uint32_t i) {
             const CutSet& known = all_[i].parts;
             return does(all_[i], harm) &&
                    std::includes(parts.begin(), parts.end(), known.begin(), known.end());
           });
  });
}

bool FailureSets::does_harm_alone(std::uint32_t part) const {
  for (std::size_t service = 0; service < harms_.services; ++service) {
    if (alone_.contains({Harms::downtime(service), part})) return true;
  }
  return false;
}

bool FailureSets::shares_set_with(std::uint32_t part, const ImpairedParts& impaired,
                                  Owner owner) const {
  for (const std::uint32_t i : of_[part]) {
    for (const std::uint32_t other : all_[i].parts) {
      if (impaired.owner_of(other) == owner) return true;
    }
  }
  return false;
}

void FailureSets::add(std::size_t harm, const CutSet& parts) {
  if (parts.size() == 1) alone_.emplace(harm, parts.front());
  if (parts.size() < 2 || parts.size() > kMostParts) return;
  auto at = place_of_.find(parts);
  if (at != place_of_.end() && does(all_[at->second], harm)) return;
  // Only the sets of outages without a surge arrive minimal.
  const bool is_minimal = harms_.is_downtime(harm) && parts.back() < components_;
  if (!is_minimal && modes_for(harm) == Modes::all && has_part_of(harm, parts)) return;
  if (at == place_of_.end()) {
    if (all_.size() == kMostSets) return;
    at = place_of_.emplace(parts, static_cast<std::uint32_t>(all_.size())).first;
    for (const std::uint32_t part : parts) of_[part].push_back(at->second);
    all_.push_back({parts, {}});
  }
  all_[at->second].harms.push_back(harm);
  ++count_[harm];
}

double FailureSets::follows(std::uint32_t component, double lasts_s, Modes modes) const {
  double sum = 0.0;
  for (const std::uint32_t i : of_[component]) {
    double share = lasts_s * (modes == Modes::all ? all_[i].matters : all_[i].matters_to_data);
    for (const std::uint32_t part : all_[i].parts) {
      if (part != component) share *= std::min(1.0, overlap(part, lasts_s, modes));
    }
    sum += share / static_cast<double>(all_[i].parts.size());
  }
  return sum;
}

void FailureSets::weigh() {
  std::fill(likely_.begin(), likely_.end(), 0.0);
  for (const Set& set : all_) {
    for (const std::size_t harm : set.harms) likely_[harm] += likely(set, modes_for(harm));
  }
  for (Set& set : all_) {
    set.matters = set.matters_to_data = 0.0;
    for (const std::size_t harm : set.harms) {
      double& matters = modes_for(harm) == Modes::all ? set.matters : set.matters_to_data;
      matters = std::max(matters, attention_[harm] / (likely_[harm] > 0 ? likely_[harm] : 1.0));
    }
  }
  for (std::uint32_t part = 0; part < components_; ++part) {  // maintenance
    const std::uint32_t onset = first_part_onset_ + part;
    follows_[onset] = follows(part, aftermath_s_[onset], Modes::all);
  }
  for (const FailureMode& mode : modes_) {
    follows_[mode.onset] = follows(mode.part, lasts_s(mode), Modes::all);
    if (is_among(mode, Modes::destroying)) {
      follows_[mode.onset] += follows(mode.part, lasts_s(mode), Modes::destroying);
    }
  }
}

double FailureSets::share_from(std::size_t first, std::size_t harm) const {
  double sum = 0.0;
  for (std::size_t i = first; i < all_.size(); ++i) {
    if (does(all_[i], harm)) sum += likely(all_[i], modes_for(harm));
  }
  return sum > 0 ? sum / likely_[harm] : 0.0;
}

}  // namespace nines
