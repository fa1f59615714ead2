// Rare draws: chooses where along a trunk a branch is split off with a rare failure, an unlikely
// outcome or a time from the far tail, and gives that branch its weight.
//
//   arrival   at a uniform time t in a window of length T   weight = T * hazard(t) / n
//   chance    at each choice of the trunk                    weight = probability / n
//   tail      at each draw, from the tail proposal g         weight = f / g / n
//
// n is the mean number of such branches per window, choice or draw.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "studies/rare_events/biased_draws.hpp"

namespace nines {

struct RareDraw {
  std::uint32_t source = 0;
  double t_s = 0.0;
  double weight = 0.0;
  std::uint64_t key = 0;                  ///< of the branch's random numbers
  SlotId arrival = kNone<SlotId>;         ///< the slot that fires at `t_s`, if it is an arrival
  std::optional<ForcedDraw> forced = {};  ///< the draw to replace, if it is not
};

class RareDraws final : private DrawHook {
 public:
  /// `branches` is n, by source. All arguments must outlive this object.
  RareDraws(const Model& model, const SourceList& sources, const EpisodeRules& rules,
            std::span<const double> branches, SimulatorOptions options);

  /// Call when the count of a run begins.
  void begin(const Simulator& trunk, std::uint64_t key, double end_s);
  /// Returns the rare draws up to the trunk's next instant and within it. Call once before each
  /// instant, and once before the horizon.
  const std::vector<RareDraw>& before_next_instant(Simulator& trunk, const Episodes& episodes);
  /// Events that were simulated to look ahead: a measure of CPU time.
  std::uint64_t events() const { return scout_ ? scout_->events() : 0; }

 private:
  /// An arrival that will be forced. Its weight lacks the hazard rate.
  struct Planned {
    RareDraw draw;
    double trigger_s = 0.0;      ///< of an early failure: when its trigger fires
    bool is_always_kept = true;  ///< else only while a watched part is impaired
  };
  /// A scheduled trigger, and the failures that may come shortly before it.
  struct Scheduled {
    std::uint32_t source = 0;
    std::vector<std::uint32_t> arrivals;
    std::vector<double> cumulative;  ///< probability of choosing each of them
    double planned_for_s = 0.0;
  };
  void add_scheduled(std::uint32_t source);
  std::uint64_t count_of(std::uint32_t source, std::uint64_t key) const;
  void plan_early_failures(const State& state, Scheduled& scheduled);
  void add_if_due(const Planned& planned, const State& state, const Episodes& episodes);
  std::uint64_t key_of_draw(std::uint32_t source, const DrawSite& site) const;

  // The scout's hook.
  double duration_s(const DrawSite& site, LawId law, double drawn_s) override;
  std::size_t choice(const DrawSite& site, ReactionId reaction, std::span<const double> weights,
                     std::size_t drawn) override;

  const Model& model_;
  const SourceList& sources_;
  const EpisodeRules& rules_;
  std::span<const double> branches_;
  std::uint64_t density_;               ///< planned arrivals for each one that is always kept
  std::vector<std::uint64_t> streams_;  ///< by source: a hash of its name
  std::vector<std::uint32_t> rare_arrivals_;
  std::vector<Scheduled> scheduled_;
  /// Runs one instant ahead of the trunk to learn its draws. Absent if no draw can be rare.
  std::optional<Simulator> scout_;
  std::uint32_t draws_ = 0;  ///< of the scout, in this instant
  std::uint64_t key_ = 0;
  double end_s_ = 0.0;
  std::vector<Planned> planned_;  ///< the latest first
  std::vector<RareDraw> due_;
};

}  // namespace nines
