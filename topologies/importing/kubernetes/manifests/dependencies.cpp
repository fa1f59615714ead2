#include "topologies/importing/kubernetes/manifests/dependencies.hpp"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

#include "engine/base/lists.hpp"
#include "topologies/importing/kubernetes/manifests/entries.hpp"

namespace nines::kubernetes::manifests {
namespace {

/// True if `word` names the Service, its only workload, or another Service of the same workloads.
bool names_target(const std::string& word, const ServiceDetails& target, const Network& network) {
  const std::vector<std::size_t>& workloads = target.service.workloads;
  if (is_named(target.service, word) || word == target.stopped_workload) return true;
  if (workloads.empty()) return false;
  if (workloads.size() == 1 && is_named(network.workload(workloads[0]), word)) return true;
  return std::ranges::any_of(network.services_of(workloads[0]), [&](std::size_t i) {
    const Service& other = network.services()[i].service;
    return is_named(other, word) && other.workloads == workloads;
  });
}

std::vector<bool> reached_from(const std::vector<Entry>& entries, const Network& network,
                               const std::vector<Calls>& calls) {
  std::vector<bool> is_reached(calls.size());
  for (const Entry& entry : entries) {
    for (const std::vector<std::size_t>& workloads : entry.needs) {
      for (const std::size_t i : workloads) mark_reached(i, network, calls, is_reached);
    }
  }
  return is_reached;
}

Message describe_sign(Sign sign) {
  switch (sign) {
    case Sign::other_namespace:
      return Message("an address in another namespace");
    case Sign::init_container:
      return Message("an init container");
    case Sign::shared_config_map:
      return Message("a shared ConfigMap");
    case Sign::mounted_config_map:
      return Message("a mounted ConfigMap");
    case Sign::secret:
      return Message("the name of a Secret");
    case Sign::network_policy:
      return Message("a NetworkPolicy");
    case Sign::address:
      break;
  }
  return {};
}

class DependencyChooser {
 public:
  DependencyChooser(const Network& network, Messages& messages)
      : network_(network), messages_(messages) {}

  void add_calls(std::size_t caller, const std::vector<Call>& calls) {
    std::map<std::vector<std::size_t>, std::vector<const Call*>> by_target;
    for (const Call& call : calls) {
      const ServiceDetails& target = network_.services()[call.service];
      if (contains(target.service.workloads, caller)) continue;
      network_.report_on_pods_of(call.service, messages_);
      if (!target.service.workloads.empty()) {
        by_target[target.service.workloads].push_back(&call);
      } else if (!target.stopped_workload.empty() && call.sign == Sign::address) {
        // Leaving it out would make scaling to zero look like an improvement.
        messages_.error(
            call.origin,
            Message("'{}' calls '{}', which has 0 replicas, so every request fails",
                    network_.workload(caller).name, target.service.name),
            Message("if requests do not need it, add --without {}", target.service.name));
      }
    }
    for (const auto& [workloads, equal_calls] : by_target) add_dependency(caller, equal_calls);
  }

  void list_unread(std::size_t caller, const Calls& calls, const Names& own_hosts) {
    const std::string& name = network_.workload(caller).name;
    if (network_.controllers()[caller].spec["strategy"]["type"].text() == "Recreate") {
      messages_.not_read(name, Message("strategy Recreate: each release is an outage"));
    }
    for (const std::string& host : calls.unknown_hosts) {
      const bool is_own_pod = network_.workload(caller).kind == "StatefulSet" &&
                              host.starts_with(name + "-") &&
                              parse_digits(host.substr(name.size() + 1));
      if (!own_hosts.contains(host) && !is_own_pod) callers_of_unknown_[host].insert(name);
    }
    for (const std::string& place : calls.unreadable_places) {
      messages_.not_read(fmt::format("{}: {}", name, place),
                         Message("an address of no known Service"));
    }
    for (const std::string& config_map : calls.missing_config_maps) {
      messages_.not_read(config_map, Message("ConfigMap, not in the files"));
    }
    for (const std::string& config_map : calls.directories) {
      messages_.not_read(
          config_map,
          Message("shared by over 10 workloads, so it shows no calls but to data stores"));
    }
    if (calls.has_secret_addresses) secret_users_.insert(name);
    for (const std::string& login : calls.login_services) {
      messages_.not_read(login, Message("only a NetworkPolicy names it, and it serves logins"));
    }
  }

  std::vector<Dependency> finish() {
    Names workloads;
    for (const Controller& controller : network_.controllers())
      workloads.insert(controller.workload.name);
    for (const auto& [host, callers] : callers_of_unknown_) {
      if (workloads.contains(host)) {
        messages_.not_read(
            host, Message("named by {}, but its Service is not in the files", list_names(callers)));
        continue;
      }
      messages_.not_read(host, Message("named by {}, not in the files", list_names(callers)));
    }
    if (!secret_users_.empty()) {
      const Message users = list_names(secret_users_);
      messages_.not_read("Secrets", Message("never opened; may hold addresses for {}", users));
    }
    if (!dependencies_.empty()) state_assumptions();
    return std::move(dependencies_);
  }

 private:
  /// `calls` all lead to the same workloads.
  void add_dependency(std::size_t caller, const std::vector<const Call*>& calls) {
    const Call& best = **std::ranges::min_element(calls, {}, [](const Call* call) {
      return std::tuple{call->sign, !call->pod.empty(), call->service};
    });
    const Service& service = network_.services()[best.service].service;
    dependencies_.push_back({caller, best.service, best.sign == Sign::address, best.evidence});
    const Workload& target = network_.workload(service.workloads[0]);
    const std::string& name = best.pod.empty() ? service.name : target.name;
    if (best.sign != Sign::address) uncertain_[best.sign].insert(name);

    const auto goes_to_same_pod = [&](const Call* call) {
      return call->sign > best.sign || call->pod == best.pod;
    };
    if (!best.pod.empty() && target.replicas > 1 && target.store == nullptr &&
        std::ranges::all_of(calls, goes_to_same_pod)) {
      messages_.warn(best.origin,
                     "an address names a single pod of {}, but nines lets any of its pods answer",
                     target.name, "the answer is too good if the caller needs that one pod");
    }
  }

  void state_assumptions() {
    messages_.assume(
        Message("Every request needs every dependency: --without NAME for one that is optional"));

    for (const auto& [sign, targets] : uncertain_) {
      messages_.assume(Message("Uncertain, as only {} shows them: calls to {}", describe_sign(sign),
                               list_names(targets)));
    }
  }

  const Network& network_;
  Messages& messages_;
  std::vector<Dependency> dependencies_;
  std::map<Sign, Names> uncertain_;
  std::map<std::string, Names> callers_of_unknown_;
  Names secret_users_;
};

}  // namespace

void report_missing_calls(const Network& network, const std::vector<Calls>& calls,
                          const std::vector<Entry>& entries, Messages& messages) {
  const std::vector<bool> is_reached = reached_from(entries, network, calls);
  bool has_dependency = false;
  Names uncalled;
  for (std::size_t i = 0; i < calls.size(); ++i) {
    if (!is_reached[i]) {
      if (!network.services_of(i).empty() && network.workload(i).store_role == StoreRole::member)
        uncalled.insert(network.workload(i).name);
      continue;
    }
    for (const Call& call : calls[i].calls) {
      const std::vector<std::size_t>& targets = network.services()[call.service].service.workloads;
      if (!targets.empty() && !contains(targets, i)) has_dependency = true;
    }
  }
  if (!has_dependency && uncalled.empty()) {
    messages.assume(Message(
        "No dependency was found: the answer is too good if requests need another service"));
  } else if (!has_dependency) {
    messages.assume(Message(
        "No dependency was found, so the answer is too good: it leaves out {}. Add each that is "
        "needed to its caller's env, as SERVICE:PORT",
        list_names(uncalled)));
  } else if (!uncalled.empty()) {
    messages.assume(
        Message("No request needs {}: otherwise the answer is too good", list_names(uncalled)));
  }
}

std::vector<std::string> remove_optional_calls(const Network& network, const ImportOptions& options,
                                               std::vector<Calls>& calls) {
  std::vector<std::string> removed;
  for (std::size_t caller = 0; caller < calls.size(); ++caller) {
    for (const std::string& word : options.optional_dependencies) {
      if (calls[caller].unknown_hosts.erase(word) + calls[caller].login_services.erase(word) > 0)
        add_unique(removed, word);
    }
    std::erase_if(calls[caller].calls, [&](const Call& call) {
      const ServiceDetails& target = network.services()[call.service];
      bool is_optional = false;
      for (const std::string& word : options.optional_dependencies) {
        if (contains(target.service.workloads, caller) || !names_target(word, target, network))
          continue;
        add_unique(removed, word);
        is_optional = true;
      }
      return is_optional;
    });
  }
  return removed;
}

void remove_unneeded_calls(const Network& network, const std::vector<Entry>& entries,
                           std::vector<Calls>& calls, Messages& messages) {
  const std::vector<bool> is_reached = reached_from(entries, network, calls);
  Names monitoring;
  for (std::size_t w = 0; w < calls.size(); ++w) {
    const Workload& caller = network.workload(w);
    std::erase_if(calls[w].calls, [&](const Call& call) {
      const ServiceDetails& target = network.services()[call.service];
      const std::vector<std::size_t>& workloads = target.service.workloads;
      if (workloads.empty() || contains(workloads, w)) return false;
      const Workload& callee = network.workload(workloads[0]);
      const auto names_it = [&](const std::string& it) {
        return names_target(it, target, network);
      };
      if (std::ranges::any_of(caller.corrections.optional_dependencies, names_it)) return true;
      if (call.is_declared) return false;
      if (target.corrections.is_optional || callee.corrections.is_optional) return true;
      if (!is_monitoring(callee) || is_monitoring(caller)) return false;
      if (is_reached[w]) monitoring.insert(target.service.name);
      return true;
    });
  }
  if (monitoring.empty()) return;
  messages.assume(Message("Requests do not need monitoring ({}): `nines/depends-on` if they do",
                          list_names(monitoring)));
}

std::vector<Dependency> choose_dependencies(const Network& network, const std::vector<Calls>& calls,
                                            const std::vector<Entry>& entries,
                                            const Names& own_hosts, Messages& messages) {
  const std::vector<bool> is_reached = reached_from(entries, network, calls);
  DependencyChooser chooser(network, messages);
  for (std::size_t i = 0; i < calls.size(); ++i) {
    if (!is_reached[i]) continue;
    chooser.add_calls(i, calls[i].calls);
    chooser.list_unread(i, calls[i], own_hosts);
  }
  return chooser.finish();
}

}  // namespace nines::kubernetes::manifests
