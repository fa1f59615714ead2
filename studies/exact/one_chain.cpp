#include "studies/exact/parts.hpp"

#include <algorithm>
#include <cmath>
#include <cstring>
#include <limits>
#include <map>
#include <numeric>
#include <unordered_map>

#include <fmt/format.h>

#include "engine/base/check.hpp"
#include "engine/solve/interval_laws.hpp"
#include "engine/solve/steady.hpp"
#include "engine/solve/transient.hpp"
#include "models/measures/close_look.hpp"
#include "models/measures/cuts.hpp"

namespace nines {
namespace {

constexpr StateId kMostLookedAt = 200'000;  // closely: beyond it takes long

using Marks = std::vector<std::uint8_t>;  ///< by state

/// What is so in a state, as far as anybody asks. Few differ, however many states there are.
struct Face {
  std::vector<std::uint8_t> available;    ///< by service
  std::vector<ServiceNumbers> numbers;    ///< by service, of those with a load
  std::vector<std::uint8_t> flags;        ///< split brain by group, then sessions open by service
  std::vector<std::vector<CutSet>> cuts;  ///< by service; of one that is down
};

/// Things that states have, each once.
template <class Thing>
class Things {
 public:
  /// Of the next state. `key`: equal for equal things.
  void note(const std::string& key, Thing thing) {
    const auto [it, fresh] = known_.emplace(key, static_cast<std::uint32_t>(all_.size()));
    if (fresh) all_.push_back(std::move(thing));
    of_state_.push_back(it->second);
  }
  const std::vector<Thing>& all() const { return all_; }
  const std::vector<std::uint32_t>& of_states() const { return of_state_; }
  /// How likely each is.
  Vector shares(const Vector& of_states) const {
    Vector shares(all_.size(), 0.0);
    for (std::size_t i = 0; i < of_state_.size(); ++i) shares[of_state_[i]] += of_states[i];
    return shares;
  }

 private:
  std::unordered_map<std::string, std::uint32_t> known_;
  std::vector<Thing> all_;
  std::vector<std::uint32_t> of_state_;
};

/// Notes the face of every state, and how it looks closely.
class Faces final : public StateVisitor {
 public:
  explicit Faces(const System& system)
      : system_(system),
        cuts_(*system.model, system.services),
        looks_(*system.model, system.services) {}

  void visit(StateId state, const Reading& reading,
             const std::function<std::span<const double>(EvaluationId)>& numbers) override {
    Face face;
    key_.clear();
    for (std::size_t s = 0; s < system_.services.size(); ++s) {
      const CompiledService& service = system_.services[s];
      const bool available = reading.value(service.available);
      face.available.push_back(available ? 1 : 0);
      face.numbers.emplace_back();
      if (service.with_load) {
        face.numbers.back() =
            ServiceNumbers::read(numbers(service.evaluation).data() + service.first_number);
      }
      face.cuts.emplace_back();
      if (!available) {
        face.cuts.back() = cuts_.minimal(s, cuts_.down(s, reading), reading);
      }
    }
    for (const CompiledGroup& group : system_.groups) {
      const SignalId split = group.failovers.split;
      face.flags.push_back(split != kNone<SignalId> && !reading.value(split) ? 1 : 0);
    }
    for (const CompiledService& service : system_.services) {
      face.flags.push_back(service.sessions && reading.value(service.sessions->open) ? 1 : 0);
    }
    CHECK(state == faces_.of_states().size(), "state {} comes after {}", state,
          faces_.of_states().size());
    note(std::move(face));
    if (state < kMostLookedAt) {
      std::vector<Parts> looks(looks_.count());
      looks_.at(reading, [&](std::size_t i, const Parts& parts) { looks[i] = parts; });
      note(std::move(looks));
    }
  }

  const std::vector<Face>& faces() const { return faces_.all(); }
  Vector shares(const Vector& of_states) const { return faces_.shares(of_states); }
  /// By service and measure, where there are few states.
  const Things<std::vector<Parts>>& close() const { return close_; }

  /// The states where a service is down.
  Marks down(std::size_t service) const {
    Marks marks;
    for (const std::uint32_t face : faces_.of_states()) {
      marks.push_back(faces_.all()[face].available[service] == 0 ? 1 : 0);
    }
    return marks;
  }

 private:
  template <class T>
  void append(const T& value) {
    key_.append(reinterpret_cast<const char*>(&value), sizeof value);
  }

  void note(Face face) {
    for (const std::uint8_t value : face.available) append(value);
    for (const std::uint8_t value : face.flags) append(value);
    for (const ServiceNumbers& n : face.numbers) append(n);
    for (const std::vector<CutSet>& cuts : face.cuts) {
      append(cuts.size());
      for (const CutSet& cut : cuts) {
        append(cut.size());
        for (const std::uint32_t c : cut) append(c);
      }
    }
    faces_.note(key_, std::move(face));
  }
  void note(std::vector<Parts> looks) {
    key_.clear();
    for (const Parts& parts : looks) {
      append(parts.size());
      for (const auto& [part, value] : parts) {
        append(part);
        append(value);
      }
    }
    close_.note(key_, std::move(looks));
  }

  const System& system_;
  Cuts cuts_;
  CloseLooks looks_;
  std::string key_;
  Things<Face> faces_;
  Things<std::vector<Parts>> close_;
};

Marks inverted(const Marks& marks) {
  Marks result(marks.size());
  for (std::size_t i = 0; i < marks.size(); ++i) result[i] = marks[i] == 0 ? 1 : 0;
  return result;
}

double share_of(const Vector& probability, const Marks& marks) {
  double sum = 0.0;
  for (std::size_t i = 0; i < marks.size(); ++i) {
    if (marks[i] != 0) sum += probability[i];
  }
  return sum;
}

class Whole {
 public:
  Whole(const System& system, const ExactQuestion& question, const Explored& explored,
        const Faces& faces)
      : system_(system), question_(question), explored_(explored), faces_(faces) {}

  Exact answer() {
    Exact exact;
    exact.whole = true;
    exact.states = chain().size();
    exact.transitions = chain().out.other.size();
    Marks matters(chain().size(), 0);
    for (std::size_t s = 0; s < system_.services.size(); ++s) {
      const Marks down = faces_.down(s);
      for (std::size_t i = 0; i < down.size(); ++i) matters[i] |= down[i];
    }
    tell("the long run");
    const Steady steady = steady_state(chain(), matters, options_);
    exact.method = steady.method;
    exact.residual = steady.residual;
    probability_ = steady.probability;
    share_of_face_ = faces_.shares(probability_);
    earned_ = earnings(*system_.model, explored_, probability_);
    for (std::size_t s = 0; s < system_.services.size(); ++s) {
      exact.services.push_back(service(s));
    }
    if (question_.long_run_known) question_.long_run_known();
    try {
      find_first_outages(exact);
      look_ahead(exact);
    } catch (const Interrupted&) {  // the long run is known
      exact.stopped = true;
      exact.left_out.emplace_back("what comes after the long run: the solution was stopped");
    }
    for (std::size_t g = 0; g < system_.groups.size(); ++g) {
      if (!system_.groups[g].tells()) continue;
      exact.groups.push_back(failovers_of(
          system_.groups[g], [&](MeasureId measure) { return earned_[index(measure)]; },
          share_with(g)));
    }
    return exact;
  }

 private:
  const MarkovChain& chain() const { return explored_.chain; }
  void tell(const std::string& what) const {
    if (question_.progress) question_.progress(what, std::nullopt);
  }
  ExactService service(std::size_t s) const {
    const CompiledService& compiled = system_.services[s];
    ExactService out;
    out.name = compiled.name;
    out.part_of = compiled.part_of;
    const Marks down = faces_.down(s);
    const Marks up = inverted(down);
    out.unavailability = share_of(probability_, down);
    out.outages_per_s = flow_between(chain(), probability_, up, down);
    if (compiled.with_load) out.load = load(s);
    if (compiled.sessions) {
      count_sessions(*compiled.sessions, earned_[index(compiled.sessions->lost)],
                     share_with(system_.groups.size() + s), out);
    }
    if (chain().size() <= kMostLookedAt) add_figures(s, out);
    std::map<CutSet, double> by_set;
    for (std::size_t f = 0; f < faces_.faces().size(); ++f) {
      if (faces_.faces()[f].available[s] != 0) continue;
      const std::vector<CutSet>& cuts = faces_.faces()[f].cuts[s];
      for (const CutSet& cut : cuts) {
        by_set[cut] += share_of_face_[f] / static_cast<double>(cuts.size());
      }
    }
    for (const auto& [cut, share] : by_set) {
      if (share > 0) {
        out.by_set.push_back(
            {cut_names(*system_.model, compiled, cut), share / out.unavailability});
      }
    }
    std::stable_sort(out.by_set.begin(), out.by_set.end(),
                     [](const auto& a, const auto& b) { return a.of_downtime > b.of_downtime; });
    return out;
  }

  void find_first_outages(Exact& exact) const {
    for (std::size_t s = 0; s < exact.services.size(); ++s) {
      tell("the time to the first outage of " + exact.services[s].name);
      exact.services[s].first_outage_s = mean_time_to(chain(), faces_.down(s), options_);
    }
  }

  /// The means over time of close looks.
  void add_figures(std::size_t s, ExactService& out) const {
    const std::vector<LookedMeasure>& measures = looked_measures();
    const std::vector<std::vector<Parts>>& looks = faces_.close().all();
    const Vector shares = faces_.close().shares(probability_);
    for (std::size_t m = 0; m < measures.size(); ++m) {
      std::map<std::uint32_t, double> sums;
      double told = 0.0;  // share of the time in which there is anything to tell
      for (std::size_t f = 0; f < looks.size(); ++f) {
        const Parts& parts = looks[f][s * measures.size() + m];
        if (!parts.empty()) told += shares[f];
        for (const auto& [part, value] : parts) sums[part] += value * shares[f];
      }
      if (sums.empty()) continue;
      if (measures[m].over == LookedMeasure::Over::its_time) {
        for (auto& [part, sum] : sums) sum /= told;
      }
      FigureEstimate figure{&measures[m], exactly(sums[kWhole]), {}};
      sums.erase(kWhole);
      for (const auto& [part, sum] : sums) {
        figure.parts.emplace_back(system_.model->components[part].name, exactly(sum));
      }
      std::stable_sort(figure.parts.begin(), figure.parts.end(), [](const auto& a, const auto& b) {
        return a.second.value > b.second.value;
      });
      out.figures.push_back(std::move(figure));
    }
  }

  ExactService::Load load(std::size_t s) const {
    LoadSums sums;
    for (std::size_t f = 0; f < faces_.faces().size(); ++f) {
      sums.add(faces_.faces()[f].numbers[s], share_of_face_[f], system_.services[s].with_responses);
    }
    return sums.load();
  }

  /// The share of time in which a flag of the faces is on.
  double share_with(std::size_t flag) const {
    double share = 0.0;
    for (std::size_t f = 0; f < faces_.faces().size(); ++f) {
      if (faces_.faces()[f].flags[flag] != 0) share += share_of_face_[f];
    }
    return share;
  }

  /// What happens from the start until some time.
  void look_ahead(Exact& exact) const {
    TransientOptions options;
    options.interrupted = question_.interrupted;
    const auto ahead = [&](const MarkovChain& of, double t_s, const std::string& what) {
      options.progress = [&](double share) {
        if (question_.progress) question_.progress(what, share);
      };
      return transient(of, t_s, options);
    };
    try {
      for (const double t_s : question_.at_s) {
        const Transient then = ahead(chain(), t_s, "a point in time");
        for (std::size_t s = 0; s < exact.services.size(); ++s) {
          exact.services[s].unavailable_at.push_back(share_of(then.probability, faces_.down(s)));
        }
      }
      if (!question_.horizon_s) return;
      const double horizon_s = *question_.horizon_s;
      const Transient then = ahead(chain(), horizon_s, "the horizon");
      for (std::size_t s = 0; s < exact.services.size(); ++s) {
        const Marks down = faces_.down(s);
        ExactService::Horizon horizon;
        horizon.unavailability = share_of(then.time_s, down) / horizon_s;
        horizon.outages = flow_between(chain(), then.time_s, inverted(down), down);
        for (const auto& [state, probability] : chain().initial) {
          if (down[state] != 0) horizon.outages += probability;  // planned work that begins at once
        }
        const Transient until =
            ahead(stopped(chain(), down), horizon_s, "the first outage within the horizon");
        horizon.some_outage = share_of(until.probability, down);
        horizon.no_outage = share_of(until.probability, inverted(down));
        exact.services[s].horizon = horizon;
      }
      find_laws(exact);
    } catch (const OutOfReach& out_of_reach) {
      exact.left_out.push_back(fmt::format("what happens until a time: {}", out_of_reach.what()));
    }
  }

  /// How many outages there are until the horizon, and whether the objective is met: laws, which
  /// take more than means do.
  void find_laws(Exact& exact) const {
    constexpr std::size_t kMostOutages = 20;
    const double horizon_s = *question_.horizon_s;
    const bool one = std::count_if(exact.services.begin(), exact.services.end(),
                                   [](const ExactService& s) { return !s.part_of; }) == 1;
    for (std::size_t s = 0; s < exact.services.size(); ++s) {
      if (exact.services[s].part_of) continue;
      ExactService::Horizon& horizon = *exact.services[s].horizon;
      const Marks down = faces_.down(s);
      try {
        horizon.outages_law =
            law_of_entries(chain(), down, horizon_s, kMostOutages, question_.interrupted);
        if (!question_.availability_objective || !one) continue;
        const double allowed_s = (1.0 - *question_.availability_objective) * horizon_s;
        horizon.objective_met =
            law_of_time(chain(), down, horizon_s, {allowed_s}, question_.interrupted).front();
      } catch (const OutOfReach& out_of_reach) {
        exact.left_out.push_back(fmt::format("{} within the horizon: {}; `nines run` tells them",
                                             horizon.outages_law.empty()
                                                 ? "the number of outages, and the odds of the "
                                                   "objective,"
                                                 : "the odds of the objective",
                                             out_of_reach.what()));
      }
    }
  }

  const System& system_;
  const ExactQuestion& question_;
  const Explored& explored_;
  const Faces& faces_;
  SteadyOptions options_{.interrupted = question_.interrupted};
  Vector probability_;
  Vector share_of_face_;
  Vector earned_;
};

}  // namespace

Exact solve_whole(const System& system, const ExactQuestion& question) {
  Modules modules(*system.model);
  modules.join_all();
  Faces faces(system);
  const std::vector<std::vector<std::size_t>> list = modules.list();
  std::optional<Explored> explored;
  if (!list.empty()) {
    explored = explore(*system.model, modules, list.front(), explore_options(question), faces);
  }
  CHECK(explored.has_value(), "one module touches another");
  return Whole(system, question, *explored, faces).answer();
}

}  // namespace nines
