#include "studies/teaching/playback/situation.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <ranges>

#include "engine/base/lists.hpp"

namespace nines {
namespace {

Message listed_names(const std::vector<std::string>& names) {
  if (names.size() == 1) return verbatim(names[0]);
  if (names.size() == 2) return Message("{} and {}", names[0], names[1]);
  if (names.size() == 3) return Message("{}, {} and {}", names[0], names[1], names[2]);
  return Message("{}, {} and {} others", names[0], names[1], names.size() - 2);
}

/// Says what a phase means for the requests to `group`, and what ends it.
Message explain_phase(DowntimePhase phase, const std::string& group) {
  switch (phase) {
    case DowntimePhase::detection:
      return Message("{} has not detected that yet, and still sends requests there.", group);
    case DowntimePhase::failover:
      return Message("{} has detected that, and is failing over.", group);
    case DowntimePhase::manual_failover:
      return Message("{} does not fail over by itself, and waits for a person to do it.", group);
    case DowntimePhase::election:
      return Message("{} is electing a new leader, and accepts no writes until then.", group);
    case DowntimePhase::no_quorum:
    case DowntimePhase::no_majority:
      return Message("No majority of {} is in contact, so it may not accept writes.", group);
    case DowntimePhase::restore:
      return Message("{} has lost its data, and is restoring it from a backup.", group);
    case DowntimePhase::rebuild:
    case DowntimePhase::resync:
    case DowntimePhase::recovery:
      return Message("{} has less redundancy until its data is copied again.", group);
    case DowntimePhase::newest_replica:
      return Message("{} waits for the replica that has its newest data.", group);
    case DowntimePhase::start:
    case DowntimePhase::restart:
      return Message("{} waits for its members to start.", group);
    case DowntimePhase::overload:
      return Message("{} is overloaded. Its queues are so long that every answer comes too late.",
                     group);
    case DowntimePhase::bad_deployment:
      return Message("A bad release in {} answers with errors until it is rolled back.", group);
    case DowntimePhase::maintenance:
      return Message("Maintenance has taken a part of {} out of service.", group);
    default:
      return Message("{} cannot recover yet ({}).", group, Message(label_of(phase)));
  }
}

bool matters_while_serving(DowntimePhase phase) {
  using enum DowntimePhase;
  return std::ranges::contains(
      std::array{failover, manual_failover, rebuild, resync, recovery, maintenance}, phase);
}

class SituationWriter {
 public:
  SituationWriter(const Playback& playback, std::size_t service, const Playback::SystemView& view,
                  const Traffic& traffic)
      : playback_(playback),
        service_(playback.topology().services[service]),
        period_(playback.history(service).at(view.t_s)),
        view_(view),
        traffic_(traffic) {}

  Situation write() {
    add_failures();
    const bool has_faults = !out_.sentences.empty();
    const bool has_trouble_with_data = add_trouble_with_data();
    const bool is_failing = period_.failed_share > 0 || !period_.is_available;
    const bool has_phase = period_.phase != DowntimePhase::none;
    if (has_phase && (is_failing || matters_while_serving(period_.phase)))
      add(explain_phase(period_.phase, group_in_phase()));
    if (is_failing && period_.phase == DowntimePhase::failover)
      add(Message("Requests fail until that is done."));
    if (is_failing && (!has_phase || period_.phase == DowntimePhase::maintenance))
      add(explain_failed_requests());
    if (!is_failing && !has_trouble_with_data) add(Message("Every request is served."));
    const bool is_impaired = has_faults || has_phase || has_trouble_with_data;
    out_.tone = period_.failed_share == 1 || !period_.is_available ? TraceLine::Tone::bad
                : is_failing || has_trouble_with_data              ? TraceLine::Tone::warning
                                                                   : TraceLine::Tone::good;
    if (is_failing) {
      out_.headline = headline_of_failure();
    } else if (out_.headline.empty()) {
      out_.headline = Message({is_impaired, "{} is up", "{} is healthy"}, service_.name);
    }
    return out_;
  }

 private:
  void add(Message sentence) { out_.sentences.push_back(std::move(sentence)); }

  Message headline_of_failure() const {
    const double share = period_.failed_share;
    if (share == 1 || share == 0) return Message("{} is down", service_.name);
    const std::int64_t one_in = std::llround(1.0 / share);
    if (one_in > 1 && (one_in > 100 || std::abs(static_cast<double>(one_in) * share - 1) < 0.01))
      return Message("1 request in {} fails", one_in);
    return Message("{} % of the requests fail", std::min(99LL, std::llround(100 * share)));
  }

  void add_failures() {
    std::vector<std::string> parts, cables, domains, restarting;
    for (const auto& [component, status] :
         std::views::zip(topology_.components, view_.components)) {
      if (status == ComponentStatus::restarting) restarting.push_back(component.declared_name());
      if (status != ComponentStatus::failed && status != ComponentStatus::degraded) continue;
      (component.has_network_role(NetworkRole::domain) ? domains
       : component.is_network_node()                   ? parts
                                                       : cables)
          .push_back(component.declared_name());
    }
    if (!domains.empty()) {
      add(Message({domains.size() == 1, "{} is down, with all that needs it.",
                   "{} are down, with all that needs them."},
                  listed_names(domains)));
    }
    if (!parts.empty())
      add(Message({parts.size() == 1, "{} has failed.", "{} have failed."}, listed_names(parts)));
    if (!cables.empty())
      add(Message({cables.size() == 1, "{} is cut.", "{} are cut."}, listed_names(cables)));
    if (!restarting.empty()) {
      add(Message({restarting.size() == 1, "{} is restarting.", "{} are restarting."},
                  listed_names(restarting)));
    }
  }

  /// Returns false if there is none.
  bool add_trouble_with_data() {
    for (std::size_t g = 0; g < topology_.groups.size(); ++g) {
      const TopologyGroup& group = topology_.groups[g];
      const Playback::GroupView& state = view_.groups[g];
      if (state.has_lost_all_data) {
        out_.headline = Message("{} has lost its data", service_.name);
        add(Message("{} has lost all its data for good, because no backup was left.",
                    group.declared_name()));
      } else if (state.has_split_brain) {
        std::vector<std::string> active;
        for (const auto& [member, role] : std::views::zip(group.members, state.members)) {
          if (role.is_active) active.push_back(topology_.name_of(member));
        }
        if (active.size() < 2) continue;
        out_.headline = Message("Split brain in {}", group.declared_name());
        add(Message("{} are active at once. Each accepts writes that the other never sees.",
                    listed_names(active)));
      }
      if (!out_.headline.empty()) return true;
    }
    return false;
  }

  std::string group_in_phase() const {
    const auto state =
        std::ranges::find(view_.groups, period_.phase, &Playback::GroupView::recovery_phase);
    return state == view_.groups.end()
               ? service_.name
               : topology_.groups[static_cast<std::size_t>(state - view_.groups.begin())]
                     .declared_name();
  }

  /// Explains the failures at the part where most requests fail.
  Message explain_failed_requests() const {
    const auto worst = std::ranges::max_element(traffic_.parts, {}, &Traffic::Part::failed);
    const auto c = static_cast<std::size_t>(worst - traffic_.parts.begin());
    const std::string& name = topology_.components[c].name;
    const auto is_around = [&](const TopologyGroup& g) {
      return contains(g.members, ComponentOrGroupRef{false, c});
    };
    const auto group = std::ranges::find_if(topology_.groups, is_around);
    if (group == topology_.groups.end() || worst->failed == 0)
      return Message("{} lacks something that it needs.", service_.name);
    const auto g = static_cast<std::size_t>(group - topology_.groups.begin());
    const std::string& group_name = group->declared_name();
    if (worst->is_full)
      return Message("{} gets more requests than it can serve, and rejects the rest.", group_name);
    if (group->fleet) return Message("Guests of {} are down until a host runs them.", group_name);
    if (view_.components[c] == ComponentStatus::degraded)
      return Message("{} answers some requests with errors.", name);
    const auto is_running = [&](ComponentOrGroupRef member) {
      return member.is_group || view_.components[member.index] <= ComponentStatus::degraded;
    };
    const auto running = std::ranges::count_if(group->members, is_running);
    const auto needed = static_cast<int>(group->cut_set_model.min_healthy);
    if (running == 0) return Message("No member of {} is left to serve its requests.", group_name);
    if (running < needed)
      return Message("{} needs {} members, and has only {}.", group_name, needed, running);
    if (running < std::ssize(group->members) && playback_.system().groups[g].replication_measures &&
        view_.components[c] == ComponentStatus::up)
      return Message("{} has too few replicas left to accept writes.", group_name);
    if (view_.components[c] != ComponentStatus::up)
      return Message("{} still sends requests to {}, where they fail.", group_name, name);
    const std::string& subject = period_.failed_share == 1 ? group_name : name;
    return topology_.has_links()
               ? Message("{} is running, but cannot be reached or lacks what it needs.", subject)
               : Message("{} is running, but lacks something that it needs.", subject);
  }

  const Playback& playback_;
  const Topology& topology_ = playback_.topology();
  const TopologyService& service_;
  const ServicePeriod& period_;
  const Playback::SystemView& view_;
  const Traffic& traffic_;
  Situation out_;
};

}  // namespace

Situation describe_situation(const Playback& playback, std::size_t service,
                             const Playback::SystemView& view, const Traffic& traffic) {
  return SituationWriter(playback, service, view, traffic).write();
}

Message describe_injection(const Playback::Injection& injection) {
  const Cause& cause = injection.cause;
  if (injection.is_repair) return Message("{} was repaired", cause.subject);
  if (cause.kind == Cause::Kind::component || cause.kind == Cause::Kind::event)
    return Message("{} failed", cause.subject);
  return Message("{} started", cause.detail.empty() ? cause.subject : cause.detail);
}

}  // namespace nines
