#include "models/mechanisms/provisioning.hpp"

#include <algorithm>
#include <cmath>
#include <functional>
#include <memory>

#include "models/mechanisms/rent.hpp"

namespace nines {
namespace {

class Provisioning final : public Reaction {
 public:
  struct Hosted {
    SignalId there = kNone<SignalId>;  ///< none: always
    CellId on{};
    std::vector<int> here;            ///< by member: what `on` is there; 0: it never is
    std::vector<std::size_t> member;  ///< by `on`: the other way round; none: beyond the last
    Room takes{};
    bool moves = true;
  };
  struct Host {
    ComponentId component{};
    SignalId up{};
    SignalId present = kNone<SignalId>;  ///< it is not away for planned work; none: it never is
    CellId there{};
    CellId kept{};  ///< 0 while it is drained
    TimerId starts{};
    Room room{};
  };
  struct Plan {
    std::vector<Host> hosts;
    std::vector<Hosted> hosted;
    std::size_t least = 1;
    double removes_below = 0.0;
    TimerId adds{};
    TimerId removes{};
    LawId sees{};
    LawId starts{};
    LawId holds{};
    Rent rent;
  };
  explicit Provisioning(Plan plan) : plan_(std::move(plan)) {}

  void wake(Context& context, Wake why) const override {
    for (const Host& host : plan_.hosts) {
      const bool waits = why.by == Wake::By::begin && !is_there(context, host);
      if (waits) context.operate(host.component, 0.0);
      if (!why.is(host.starts)) continue;
      context.set(host.there, 1);
      context.set(host.kept, 1);
      context.operate(host.component, 1.0);
    }
    if (why.is(plan_.adds)) add(context);
    if (why.is(plan_.removes) && !keep_all(context)) {
      if (const Host* const host = least_used(context)) context.set(host->kept, 0);
    }
    remove_empty(context);
    const bool more = missing(context) > 0 && next(context) != nullptr;
    if (!more) context.cancel(plan_.adds);
    if (more && !context.pending(plan_.adds)) context.start(plan_.adds, plan_.sees);
    if (more) keep_all(context);
    // One that is drained for so long holds something that may not leave: it is kept.
    const bool fewer = !more && (is_draining(context) || least_used(context) != nullptr);
    if (!fewer) context.cancel(plan_.removes);
    if (fewer && !context.pending(plan_.removes)) context.start(plan_.removes, plan_.holds);
    plan_.rent.pay(context);
  }

  void declare(RandomSources& sources) const override {
    sources.add_durations("provisioning", std::array{plan_.sees, plan_.starts, plan_.holds});
  }

 private:
  static bool waits(const Reading& r, const Hosted& hosted) {
    return r.cell(hosted.on) == 0 && (hosted.there == kNone<SignalId> || r.value(hosted.there));
  }
  static bool is_there(const Reading& r, const Host& host) { return r.cell(host.there) != 0; }
  static bool is_well(const Reading& r, const Host& host) {
    return r.value(host.up) && (host.present == kNone<SignalId> || r.value(host.present));
  }
  bool is_draining(const Reading& r) const {
    return std::any_of(plan_.hosts.begin(), plan_.hosts.end(), [&](const Host& host) {
      return is_there(r, host) && r.cell(host.kept) == 0;
    });
  }
  /// Whether one was to go that now stays.
  bool keep_all(Context& context) const {
    bool any = false;
    for (const Host& host : plan_.hosts) {
      if (!is_there(context, host) || context.cell(host.kept) != 0) continue;
      context.set(host.kept, 1);
      any = true;
    }
    return any;
  }

  /// By member, what those take that run there.
  std::vector<Room> taken(const Reading& r) const {
    std::vector<Room> all(plan_.hosts.size(), Room{});
    for (const Hosted& hosted : plan_.hosted) {
      const std::size_t host = hosted.member[static_cast<std::size_t>(r.cell(hosted.on))];
      if (host < all.size()) take(all[host], hosted);
    }
    return all;
  }
  static void take(Room& taken, const Hosted& hosted) {
    for (std::size_t k = 0; k < taken.size(); ++k) taken[k] += hosted.takes[k];
  }
  static bool fits(Room taken, const Hosted& hosted, const Room& room) {
    take(taken, hosted);
    return std::equal(taken.begin(), taken.end(), room.begin(), std::less_equal<>());
  }

  /// How many more hosts are needed beside those that start already: each that waits goes to the
  /// first of them that has room.
  int missing(const Reading& r) const {
    const Room& room = plan_.hosts.front().room;
    std::vector<Room> hosts;
    for (const Hosted& hosted : plan_.hosted) {
      if (!waits(r, hosted)) continue;
      const auto first = std::find_if(hosts.begin(), hosts.end(),
                                      [&](const Room& taken) { return fits(taken, hosted, room); });
      if (first != hosts.end()) {
        take(*first, hosted);
      } else if (fits({}, hosted, room)) {
        take(hosts.emplace_back(), hosted);
      }
    }
    return static_cast<int>(hosts.size()) -
           static_cast<int>(
               std::count_if(plan_.hosts.begin(), plan_.hosts.end(),
                             [&](const Host& host) { return r.pending(host.starts); }));
  }

  /// The host that would be added; null: there is none.
  const Host* next(const Reading& r) const {
    const auto found = std::find_if(plan_.hosts.begin(), plan_.hosts.end(), [&](const Host& host) {
      return !is_there(r, host) && !r.pending(host.starts) && is_well(r, host);
    });
    return found == plan_.hosts.end() ? nullptr : &*found;
  }
  void add(Context& context) const {
    for (int more = missing(context); more > 0; --more) {
      const Host* const host = next(context);
      if (host == nullptr) return;
      context.start(host->starts, plan_.starts);
    }
  }

  /// Whether all that runs on a host finds a place on the others.
  bool may_be_left(const Reading& r, std::size_t host, std::vector<Room> taken) const {
    for (const Hosted& hosted : plan_.hosted) {
      if (hosted.member[static_cast<std::size_t>(r.cell(hosted.on))] != host) continue;
      std::size_t other = 0;
      for (; hosted.moves && other < plan_.hosts.size(); ++other) {
        const Host& to = plan_.hosts[other];
        const bool may = other != host && hosted.here[other] != 0 && is_there(r, to) &&
                         is_well(r, to) && fits(taken[other], hosted, to.room);
        if (may) break;
      }
      if (!hosted.moves || other == plan_.hosts.size()) return false;
      take(taken[other], hosted);
    }
    return true;
  }

  /// The host that may go: little runs there, and the others have room for it.
  const Host* least_used(const Reading& r) const {
    std::size_t there = 0;
    for (const Host& host : plan_.hosts) {
      if (r.pending(host.starts)) return nullptr;
      if (is_there(r, host) && r.cell(host.kept) == 0) return nullptr;  // one after the other
      there += is_there(r, host) ? 1 : 0;
    }
    if (there <= plan_.least) return nullptr;
    const std::vector<Room> all = taken(r);
    std::vector<std::pair<double, std::size_t>> candidates;
    for (std::size_t h = 0; h < all.size(); ++h) {
      double used = 0.0;
      for (std::size_t k = 0; k < all[h].size(); ++k) {
        used = std::max(used, all[h][k] / plan_.hosts[h].room[k]);
      }
      if (is_there(r, plan_.hosts[h]) && used < plan_.removes_below)
        candidates.emplace_back(used, h);
    }
    std::sort(candidates.begin(), candidates.end());
    const auto first = std::find_if(candidates.begin(), candidates.end(), [&](const auto& host) {
      return may_be_left(r, host.second, all);
    });
    return first == candidates.end() ? nullptr : &plan_.hosts[first->second];
  }

  void remove_empty(Context& context) const {
    if (!is_draining(context)) return;
    const std::vector<Room> all = taken(context);
    for (std::size_t h = 0; h < plan_.hosts.size(); ++h) {
      const Host& host = plan_.hosts[h];
      if (!is_there(context, host) || context.cell(host.kept) != 0 || all[h][0] > 0) continue;
      context.set(host.there, 0);
      context.operate(host.component, 0.0);
    }
  }

  Plan plan_;
};

}  // namespace

Parameter provisioning_key() {
  return record_of(
      "provisioning",
      {count("least", 1e6, "1", "as many as a cluster needs to begin with",
             "Smallest number of hosts. A run begins with these."),
       law_of_time("start", "Time from the decision until a new host can be used.").needed(),
       quantity("every", Dimension::duration, "Time from one look for what waits to the next.")
           .by_default("10s", "Kubernetes Cluster Autoscaler 1.36, `--scan-interval`")
           .above_zero(),
       quantity("removes_below", Dimension::fraction,
                "Share of its `room` below which a host is not needed, if the others have room for "
                "what runs there.")
           .by_default("50 %", "Cluster Autoscaler 1.36, `--scale-down-utilization-threshold`"),
       quantity("removes_after", Dimension::duration,
                "Time for which a host must not have been needed before it is drained and removed.")
           .by_default("10min", "Cluster Autoscaler 1.36, `--scale-down-unneeded-time`")
           .above_zero()},
      "Hosts are added while something finds no room on them, and removed when little runs there. "
      "The group names as many as there may be.");
}

void prepare_provisioned(CompiledComponent& host, bool at_first, ModelBuilder& model) {
  const int there = at_first ? 1 : 0;
  host.there = model.flag(model.cell({host.name + "/there", 0, 1, there}));
  host.kept = model.cell({host.name + "/kept", 0, 1, there});
  leaves_for(host, model.flag(host.kept), model);
}

void compile_provisioning(CompiledGroup& group, const Settings& settings,
                          const std::vector<const HostedComponent*>& on_them,
                          const std::vector<Room>& room, ModelBuilder& model) {
  Provisioning::Plan plan;
  Watches watches;
  const std::string of = group.name + "/provisioning";
  const double period_s = settings.number("every");
  plan.least = static_cast<std::size_t>(settings.number("least"));
  plan.removes_below = settings.number("removes_below");
  plan.adds = model.timer(of + "/up", group.name + " needs more hosts");
  plan.removes = model.timer(of + "/down", group.name + " needs fewer hosts");
  plan.sees = model.law(uniform(0.0, period_s));
  plan.holds = model.law(deterministic(settings.number("removes_after")));
  plan.starts = model.law(settings.law("start"));
  for (std::size_t m = 0; m < group.members.size(); ++m) {
    const CompiledComponent& host = *group.members[m].component;
    plan.hosts.push_back(
        {host.id, host.up, host.present, model.cell_of(host.there), host.kept,
         model.timer(of + "/starts/" + host.name, group.name + " gets " + host.name), room[m]});
    watches.follow(host.up);
    watches.follow(host.present);
    plan.rent.add(host, plan.hosts.back().there, plan.hosts.back().starts);
  }
  for (const HostedComponent* const hosted : on_them) {
    Provisioning::Hosted row{
        hosted->component->there, hosted->on, {}, {}, hosted->takes, hosted->moves};
    row.member.assign(hosted->hosts.size() + 1, group.members.size());
    for (const CompiledGroup::Member& member : group.members) {
      const auto at = std::find(hosted->hosts.begin(), hosted->hosts.end(), member.component);
      row.here.push_back(
          at == hosted->hosts.end() ? 0 : static_cast<int>(at - hosted->hosts.begin()) + 1);
      if (row.here.back() != 0) {
        row.member[static_cast<std::size_t>(row.here.back())] = row.here.size() - 1;
      }
    }
    watches.follow(row.there);
    watches.cells.push_back(row.on);
    plan.hosted.push_back(std::move(row));
  }
  plan.rent.open(group, of + "/rent", model);
  watches.once = true;
  model.reaction(group.name + "#provisioning", std::make_unique<Provisioning>(std::move(plan)),
                 std::move(watches));
}

}  // namespace nines
