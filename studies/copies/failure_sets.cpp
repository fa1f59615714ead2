#include "studies/copies/failure_sets.hpp"

#include <algorithm>
#include <cmath>

namespace nines {
namespace {

constexpr double kLongest_s = 1e9;  // a repair that never ends
constexpr std::size_t kMostSets = 4'000;
constexpr double kBesideDowntime = 0.5;  // attention that other harm gets

double mean_repair_s(const Model& model, const Mode& mode) {
  const LawId restart = model.components[index(mode.component)].restart;
  const double repair_s = std::min(model.law(mode.repair).mean(), kLongest_s);
  return repair_s + (restart == kNone<LawId> ? 0.0 : model.law(restart).mean());
}

/// Whether a life may end at any age: of fixed or measured times it may not.
bool ends_any_time(const Law& life) {
  const double soon_s = 1e-6 * life.mean();
  return std::isfinite(soon_s) && life.cdf(soon_s) > 0 && life.cdf(2.0 * soon_s) > life.cdf(soon_s);
}

bool does(const FailureSets::Set& set, std::size_t harm) {
  return std::find(set.harms.begin(), set.harms.end(), harm) != set.harms.end();
}

}  // namespace

FailureSets::FailureSets(const System& system)
    : harms_(system),
      modes_of_(system.model->components.size()),
      destroys_(modes_of_.size()),
      of_(modes_of_.size()),
      count_(harms_.count()),
      attention_(harms_.count(), kBesideDowntime),
      likely_(harms_.count()),
      aftermath_s_(onset_count(*system.model)),
      down_s_(aftermath_s_.size()),
      follows_(aftermath_s_.size()),
      share_of_(aftermath_s_.size()) {
  std::fill_n(attention_.begin(), harms_.services, 1.0);
  const Model& model = *system.model;
  std::vector<bool> destroys(model.modes.size());
  for (const CompiledComponent& component : system.components) {
    for (const CompiledMode& mode : component.modes) destroys[index(mode.id)] = mode.destroys_data;
  }
  for (std::uint32_t m = 0; m < model.modes.size(); ++m) {
    const Mode& mode = model.modes[m];
    const Law& life = model.law(mode.life);
    down_s_[m] = mean_repair_s(model, mode);
    // A life that may never end has no mean.
    const double per_s =
        std::isfinite(life.mean()) ? 1.0 / life.mean() : life.cdf(kYear_s) / kYear_s;
    if (!(per_s > 0)) continue;
    const auto c = static_cast<std::uint32_t>(mode.component);
    modes_of_[c].push_back(static_cast<std::uint32_t>(modes_.size()));
    modes_.push_back({ModeId(m), c, per_s, ends_any_time(life), destroys[m]});
    if (destroys[m]) destroys_[c] = 1;
    all_per_s_ += per_s;
  }
  for (const std::vector<std::uint32_t>& modes : modes_of_) {
    double per_s = 0.0;
    for (const std::uint32_t m : modes) per_s += modes_[m].per_s;
    for (const std::uint32_t m : modes) modes_[m].of_component = modes_[m].per_s / per_s;
  }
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

/// Whether fewer of these parts are known to do the harm.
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

void FailureSets::add(std::size_t harm, const CutSet& parts) {
  if (parts.size() == 1) alone_.emplace(harm, parts.front());
  if (parts.size() < 2 || parts.size() > kMostParts) return;
  auto at = place_of_.find(parts);
  if (at != place_of_.end() && does(all_[at->second], harm)) return;
  // The parts of failed requests and lost writes come unthinned.
  if (!harms_.is_downtime(harm) && modes_for(harm) == Modes::all && has_part_of(harm, parts))
    return;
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
  for (const FailureMode& mode : modes_) {
    const std::size_t onset = index(mode.id);
    follows_[onset] = follows(mode.component, lasts_s(mode), Modes::all);
    if (is_among(mode, Modes::destroying)) {
      follows_[onset] += follows(mode.component, lasts_s(mode), Modes::destroying);
    }
    share_of_[onset] = mode.per_s * follows_[onset];
  }
  for (std::uint32_t c = 0; c < of_.size(); ++c) {
    const std::size_t onset = follows_.size() - of_.size() + c;
    follows_[onset] = follows(c, aftermath_s_[onset], Modes::all);
  }
  std::vector<double> all = likely_;
  for (const auto& [harm, component] : alone_) all[harm] += overlap(component, kLongest_s);
  for (const auto& [harm, component] : alone_) {
    if (!harms_.is_downtime(harm) || !(all[harm] > 0)) continue;
    for (const std::uint32_t m : modes_of_[component]) {
      double& share = share_of_[index(modes_[m].id)];
      share = std::max(share, modes_[m].per_s * lasts_s(modes_[m]) / all[harm]);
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
