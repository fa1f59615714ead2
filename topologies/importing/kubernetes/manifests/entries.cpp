#include "topologies/importing/kubernetes/manifests/entries.hpp"

#include <algorithm>
#include <functional>
#include <numeric>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include "engine/base/lists.hpp"
#include "topologies/importing/kubernetes/manifests/known_images.hpp"
#include "topologies/importing/kubernetes/manifests/stores.hpp"
#include "topologies/language/text_folding.hpp"

namespace nines::kubernetes::manifests {
namespace {

/// Returns the fields of a route that refer to its backends.
std::vector<Field> backend_references(const Object& route) {
  const Field spec = route.spec();
  std::vector<Field> references;
  const auto add_nested = [&](const char* rules, const char* backends) {
    for (const Field& rule : spec[rules].items()) append(references, rule[backends].items());
  };
  if (route.kind == "Ingress") {
    for (const Field& rule : spec["rules"].items()) {
      for (const Field& path : rule["http"]["paths"].items()) references.push_back(path["backend"]);
    }
    references.push_back(spec[spec["backend"] ? "backend" : "defaultBackend"]);
  } else if (route.kind == "Route") {
    references = spec["alternateBackends"].items();
    references.push_back(spec["to"]);
  } else if (route.kind == "VirtualService") {
    for (const char* protocol : {"http", "tcp", "tls"}) add_nested(protocol, "route");
  } else {
    add_nested("rules", "backendRefs");  // Gateway API
    add_nested("routes", "services");    // Traefik and Contour
  }
  return references;
}

/// Returns the DNS name of a backend, or "" if it gets no requests.
std::string backend_host(const Field& reference) {
  if (reference["weight"].text() == "0") return {};
  for (const Field& name : {reference["service"]["name"], reference["serviceName"],
                            reference["destination"]["host"], reference["name"]}) {
    if (!name) continue;
    const std::string namespace_name = reference["namespace"].name();
    const std::string text = name.text();
    if (has_text(text, "@")) return {};  // a service inside Traefik, such as api@internal
    return namespace_name.empty() ? name.name()
                                  : fmt::format("{}.{}.svc", name.name(), namespace_name);
  }
  return {};
}

/// False for a route that only steers calls inside a service mesh.
bool takes_outside_requests(const Object& route) {
  if (route.kind == "VirtualService") {
    return std::ranges::any_of(route.spec()["gateways"].texts(),
                               [](const std::string& gateway) { return gateway != "mesh"; });
  }
  const std::vector<Field> parents = route.spec()["parentRefs"].items();
  return parents.empty() || std::ranges::any_of(parents, [](const Field& parent) {
           return parent["kind"].text() != "Service";
         });
}

bool is_istio_gateway(const Workload& workload) {
  const auto label = workload.pod_labels.find("istio");
  return label != workload.pod_labels.end() && has_text(label->second, "ingress");
}

bool is_ingress_controller(const Workload& workload) {
  return runs_image(workload, {"/ingress-nginx/controller", "/nginx-ingress-controller:",
                               "/nginx-ingress:", "/traefik:", "/haproxy-ingress:",
                               "/kubernetes-ingress:", "/kubernetes-ingress-controller:"});
}

bool is_load_generator(const Workload& workload) {
  return has_any_text(workload.name,
                      {"loadgen", "load-gen", "loadtest", "load-test", "locust", "traffic-gen"});
}

/// True for what a chart installs beside a data store, and what no request passes through.
bool only_assists_a_store(const Workload& workload) {
  return workload.store_role != StoreRole::member ||
         (workload.store == nullptr &&
          has_any_text(workload.name + ":", {"injector:", "operator:", "exporter:", "webhook:",
                                             "csi-provider:", "controller-manager:"}));
}

class EntryFinder {
 public:
  EntryFinder(const Objects& objects, const Network& network, Messages& messages)
      : routes_(objects.with_role(Role::route)), network_(network), messages_(messages) {
    for (std::size_t i = 0; i < network.controllers().size(); ++i) {
      if (is_istio_gateway(network.workload(i))) istio_gateways_.push_back(i);
      if (is_ingress_controller(network.workload(i))) ingress_controllers_.push_back(i);
    }
  }

  bool empty() const { return entries_.empty(); }

  void add_named(const std::string& word) {
    // Charts give an Ingress, its Service and its workload the same name. The first takes the
    // whole path of a request.
    bool is_known = false;
    for (const Object* route : routes_) {
      if (is_named(*route, word) && takes_outside_requests(*route)) is_known |= add_route(*route);
    }
    if (is_known) return;
    for (std::size_t i = 0; i < network_.services().size(); ++i) {
      if (is_named(network_.services()[i].service, word)) is_known |= add_service(i, {});
    }
    if (is_known) return;
    for (std::size_t i = 0; i < network_.controllers().size(); ++i) {
      if (!is_named(network_.workload(i), word)) continue;
      add(network_.workload(i), {{i}});
      is_known = true;
    }
    if (!is_known) reject(word);
  }

  void add_annotated() {
    for (const Object* route : routes_) {
      Corrections corrections;
      read_corrections(route->root, route->name, corrections, messages_);
      if (corrections.is_entry) add_route(*route);
    }
    for (std::size_t i = 0; i < network_.services().size(); ++i) {
      if (network_.services()[i].corrections.is_entry) add_service(i, {});
    }
    for (std::size_t i = 0; i < network_.controllers().size(); ++i) {
      if (network_.workload(i).corrections.is_entry) add(network_.workload(i), {{i}});
    }
  }

  void add_exposed() {
    for (const Object* route : routes_) {
      if (takes_outside_requests(*route)) add_route(*route);
    }
    const auto add_services = [&](std::string_view type, auto is_wanted) {
      for (std::size_t i = 0; i < network_.services().size(); ++i) {
        const Service& service = network_.services()[i].service;
        const bool is_front_of_routes =
            service.workloads.size() == 1 && used_proxies_.contains(service.workloads[0]);
        if (service.type == type && !is_front_of_routes && is_wanted(service)) add_service(i, {});
      }
    };
    const auto is_store = [&](const Service& service) {
      return !service.workloads.empty() && runs_data_store(network_.workload(service.workloads[0]));
    };
    add_services("LoadBalancer", [](const Service&) { return true; });
    add_services("NodePort", std::not_fn(is_store));
    // Beside an application, the node port of a store is for its administrators.
    if (entries_.empty()) add_services("NodePort", is_store);
    if (entries_.empty() && stopped_entry_ != nullptr) {
      messages_.error(
          stopped_entry_->origin,
          Message("the entry '{}' has 0 replicas, so every request fails", stopped_entry_->name));
    }
  }

  void add_uncalled(const std::vector<Calls>& calls) {
    const bool has_store = std::ranges::any_of(network_.controllers(), [](const Controller& it) {
      return runs_data_store(it.workload) && !only_assists_a_store(it.workload);
    });
    const auto stands_in_for_users = [&](std::size_t i) {
      return acts_as_user(i, calls[i]) || (has_store && only_assists_a_store(network_.workload(i)));
    };
    std::vector<bool> is_called(calls.size());
    for (std::size_t caller = 0; caller < calls.size(); ++caller) {
      if (stands_in_for_users(caller)) continue;
      for (const Call& call : calls[caller].calls) {
        const std::vector<std::size_t>& targets =
            network_.services()[call.service].service.workloads;
        if (contains(targets, caller)) continue;
        for (const std::size_t target : targets) is_called[target] = true;
      }
    }
    // Workloads that call each other in a circle come last, those with the most calls first.
    std::vector<std::size_t> order(calls.size());
    std::iota(order.begin(), order.end(), std::size_t{0});
    std::ranges::stable_sort(order, std::greater{}, [&](std::size_t i) {
      return std::tuple{!is_called[i], takes_requests(i), calls[i].calls.size()};
    });
    const bool has_server = std::ranges::any_of(order, [&](std::size_t i) {
      return takes_requests(i) && !stands_in_for_users(i) &&
             !(is_called[i] && runs_data_store(network_.workload(i)));
    });
    std::vector<bool> is_reached(calls.size());
    for (const std::size_t i : order) {
      if (is_reached[i] || stands_in_for_users(i)) continue;
      const bool is_worker = has_server && !takes_requests(i);
      if (!is_worker || !entries_.empty()) mark_reached(i, network_, calls, is_reached);
      if (!is_worker) add_with_its_versions(i);
    }
    messages_.assume(
        Message("No entry was found, so requests enter at what nothing calls ({}): choose with "
                "--entry NAME",
                list_names(names_)));
  }

  std::vector<Entry> finish() {
    for (const Object* route : routes_) {
      if (takes_outside_requests(*route)) continue;
      messages_.not_read(route->name, Message("{} inside a mesh", route->kind));
    }
    if (has_unknown_proxy_) {
      messages_.assume(Message("The ingress controller or gateway never fails"));
    }
    std::ranges::sort(entries_, {}, &Entry::name);
    return std::move(entries_);
  }

 private:
  bool takes_requests(std::size_t workload) const {
    return !network_.services_of(workload).empty() ||
           !main_container(network_.workload(workload)).ports.empty();
  }

  /// True for a bot or a pod of tools that offers no port.
  bool is_bot(std::size_t workload) const {
    const std::string name = network_.workload(workload).name + ":";
    return has_any_text(name, {"-bot:", "-toolbox:", "-toolset:"}) &&
           std::ranges::all_of(network_.services_of(workload),
                               [&](std::size_t i) { return network_.services()[i].ports.empty(); });
  }

  /// True for a load generator, and for a bot that calls an application rather than a database.
  /// What they call is the entry. That is never such a caller itself, so an entry always remains.
  bool acts_as_user(std::size_t caller, const Calls& calls) const {
    const bool is_called_by_bot = is_bot(caller);
    if (!is_called_by_bot && !is_load_generator(network_.workload(caller))) return false;
    const auto can_be_entry = [&](std::size_t i) {
      const Workload& target = network_.workload(i);
      return !is_load_generator(target) && !is_bot(i) &&
             !(is_called_by_bot && runs_data_store(target));
    };
    return std::ranges::any_of(calls.calls, [&](const Call& call) {
      return std::ranges::any_of(network_.services()[call.service].service.workloads, can_be_entry);
    });
  }

  template <class Named>
  void add(const Named& object, std::vector<std::vector<std::size_t>> needs) {
    if (!backends_.insert(needs.back()).second) return;
    std::string name = object.name;
    if (names_.contains(name)) name = fmt::format("{}-{}", object.name, object.namespace_name);
    for (int i = 2; !names_.insert(name).second; ++i) name = fmt::format("{}-{}", object.name, i);
    entries_.push_back({std::move(name), std::move(needs)});
  }

  /// Returns false if the Service has no pods. `proxy` is the workload in front of it, if any.
  bool add_service(std::size_t index, std::optional<std::size_t> proxy) {
    network_.report_on_pods_of(index, messages_);
    const Service& service = network_.services()[index].service;
    if (service.workloads.empty()) {
      if (!network_.services()[index].stopped_workload.empty()) stopped_entry_ = &service;
      return false;
    }
    std::vector<std::vector<std::size_t>> needs{service.workloads};
    if (proxy && !contains(service.workloads, *proxy)) {
      needs.insert(needs.begin(), {*proxy});
      used_proxies_.insert(*proxy);
    }
    add(service, std::move(needs));
    return true;
  }

  /// Adds an entry for each backend, because a request goes to only one of them.
  bool add_route(const Object& route) {
    std::optional<std::size_t> proxy;
    if (route.kind == "VirtualService" && istio_gateways_.size() == 1) proxy = istio_gateways_[0];
    if (route.kind.starts_with("Ingress") && ingress_controllers_.size() == 1)
      proxy = ingress_controllers_[0];
    bool has_backend = false;
    for (const Field& reference : backend_references(route)) {
      const std::string host = backend_host(reference);
      if (host.empty()) continue;
      if (const auto target = network_.resolve(fold_text(host), route.namespace_name)) {
        has_backend |= add_service(target->service, proxy);
      } else {
        messages_.not_read(host, Message("backend of a route, not in the files"));
      }
    }
    if (has_backend && !proxy) has_unknown_proxy_ = true;
    return has_backend;
  }

  /// Adds a workload or, if all its Services spread requests over several versions, one of those.
  void add_with_its_versions(std::size_t workload) {
    std::optional<std::size_t> shared;
    for (const std::size_t i : network_.services_of(workload)) {
      const ServiceDetails& details = network_.services()[i];
      if (details.service.workloads.size() == 1)
        return add(network_.workload(workload), {{workload}});
      if (!shared && !details.is_headless) shared = i;
    }
    if (!shared || !add_service(*shared, {})) add(network_.workload(workload), {{workload}});
  }

  void reject(const std::string& word) {
    Names known;
    for (const ServiceDetails& details : network_.services()) {
      if (!details.service.workloads.empty()) known.insert(details.service.name);
    }
    for (const Controller& controller : network_.controllers())
      known.insert(controller.workload.name);
    for (const Object* route : routes_) {
      if (route->name != word) known.insert(route->name);
    }
    messages_.general_error(
        Message("--entry {}: no Service, Ingress or workload of this name has pods", word),
        suggestion_for(word, {known.begin(), known.end()}));
  }

  std::vector<const Object*> routes_;
  const Network& network_;
  Messages& messages_;
  std::vector<std::size_t> istio_gateways_;
  std::vector<std::size_t> ingress_controllers_;
  std::set<std::size_t> used_proxies_;
  bool has_unknown_proxy_ = false;
  const Service* stopped_entry_ = nullptr;  ///< an exposed Service of 0 replicas
  std::vector<Entry> entries_;
  Names names_;
  std::set<std::vector<std::size_t>> backends_;
};

}  // namespace

std::vector<Entry> find_entries(const Objects& objects, const Network& network,
                                const std::vector<Calls>& calls, const ImportOptions& options,
                                Messages& messages) {
  EntryFinder finder(objects, network, messages);
  for (const std::string& word : options.entries) finder.add_named(word);
  if (options.entries.empty()) {
    finder.add_annotated();
    if (finder.empty()) finder.add_exposed();
    if (finder.empty()) finder.add_uncalled(calls);
  }
  return finder.finish();
}

Names public_hosts(const Objects& objects) {
  Names hosts;
  for (const Object* route : objects.with_role(Role::route)) {
    const Field spec = route->spec();
    hosts.insert(spec["host"].text());
    for (const Field& rule : spec["rules"].items()) hosts.insert(rule["host"].text());
    for (const Field& host : spec["hostnames"].items()) hosts.insert(host.text());
  }
  return hosts;
}

void mark_reached(std::size_t start, const Network& network, const std::vector<Calls>& calls,
                  std::vector<bool>& is_reached) {
  for (std::vector<std::size_t> pending{start}; !pending.empty();) {
    const std::size_t caller = pending.back();
    pending.pop_back();
    if (is_reached[caller]) continue;
    is_reached[caller] = true;
    // The workloads of one store, which share a Service, need each other.
    const DataStore* const store = network.workload(caller).store;
    for (const std::size_t service : network.services_of(caller)) {
      for (const std::size_t other : network.services()[service].service.workloads) {
        if (store != nullptr && network.workload(other).store == store) pending.push_back(other);
      }
    }
    for (const Call& call : calls[caller].calls) {
      const std::vector<std::size_t>& targets = network.services()[call.service].service.workloads;
      if (!contains(targets, caller)) append(pending, targets);
    }
  }
}

}  // namespace nines::kubernetes::manifests
