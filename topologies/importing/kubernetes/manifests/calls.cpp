#include "topologies/importing/kubernetes/manifests/calls.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "engine/base/lists.hpp"
#include "topologies/importing/kubernetes/manifests/addresses.hpp"
#include "topologies/importing/kubernetes/manifests/known_images.hpp"
#include "topologies/importing/kubernetes/manifests/operators.hpp"
#include "topologies/importing/kubernetes/manifests/pod_spec.hpp"
#include "topologies/language/text_folding.hpp"

namespace nines::kubernetes::manifests {
namespace {

// A ConfigMap that exceeds both is a directory of the system: not every user calls every address.
constexpr int kMaxUsersOfEvidence = 10;
constexpr int kMaxAddressesOfEvidence = 4;

bool may_hold_address(const std::string& variable) {
  const KeyMeaning meaning = meaning_of_key(variable);
  return meaning == KeyMeaning::address || meaning == KeyMeaning::maybe_address ||
         (meaning == KeyMeaning::unknown && has_text(fold_text(variable), "conn"));
}

/// Where an address was found.
struct Place {
  Sign sign = Sign::address;
  std::string evidence = {};
  Origin origin = {};
  std::string directory = {};  ///< the ConfigMap, if it is one
};

class CallFinder {
 public:
  CallFinder(const Objects& objects, const Network& network, const ImportOptions& options)
      : objects_(objects), network_(network) {
    for (const AddressVariable& address : options.earlier_addresses)
      earlier_addresses_.emplace(address.workload, &address);
    for (const Controller& controller : network.controllers()) {
      Names imported;
      for (const Field& container : all_containers(controller.pod_spec)) {
        for (const Field& source : container["envFrom"].items())
          imported.insert(source["configMapRef"]["name"].name());
      }
      for (const std::string& name : imported)
        ++importer_counts_[{controller.workload.namespace_name, name}];
    }
  }

  Calls find(const Controller& controller) {
    namespace_ = controller.workload.namespace_name;
    caller_ = controller.workload.name;
    for (const Field& container : controller.pod_spec["containers"].items())
      scan_container(container, Sign::address);
    for (const Field& container : controller.pod_spec["initContainers"].items())
      scan_container(container, is_sidecar(container) ? Sign::address : Sign::init_container);
    for (const Mount& mount : mounted_config_maps(controller.pod_spec)) scan_files(mount);
    for (const Field& volume : controller.pod_spec["volumes"].items()) {
      // Most mounted Secrets are certificates.
      if (has_any_text(volume["secret"]["secretName"].text(), {"conf", "env", "settings"}))
        found_.has_secret_addresses = true;
      add_call_by_secret(volume["secret"]["secretName"], false);
    }
    return std::exchange(found_, {});
  }

 private:
  using ConfigData = std::map<std::string, Field>;

  /// Returns the data of a ConfigMap, which is empty if it is not in the files.
  const ConfigData& config_data(const Field& reference, bool may_matter) {
    const std::string name = reference["name"].name();
    const Object* config_map = objects_.find(Role::config_map, namespace_, name);
    if (config_map == nullptr && may_matter && !name.empty() && !reference["optional"].is_true() &&
        name != "kube-root-ca.crt")
      found_.missing_config_maps.insert(name);
    const auto [data, is_new] = config_data_.try_emplace(config_map);
    if (is_new && config_map != nullptr) {
      for (const auto& [key, value] : config_map->root["data"].entries()) data->second[key] = value;
    }
    return data->second;
  }

  /// Adds a call if the Secret is an operator's or, if it `has_address`, has a data store's name.
  void add_call_by_secret(const Field& secret, bool has_address) {
    const std::string name = secret.text();
    if (name.empty()) return;
    for (const std::string& host : {service_of_operator_secret(name), has_address ? name : ""}) {
      const auto target = host.empty() ? std::nullopt : network_.resolve(host, namespace_);
      if (!target || network_.services()[target->service].service.workloads.empty()) continue;
      const Controller& callee =
          network_.controllers()[network_.services()[target->service].service.workloads[0]];
      if (host == name ? runs_data_store(callee.workload) : callee.operated.has_value()) {
        found_.calls.push_back(
            {target->service, Sign::secret, {}, "Secret " + secret.name(), secret.origin()});
      }
    }
  }

  /// Keeps the calls of an earlier version of the files whose variable now comes from a Secret.
  void add_calls_in_secrets(const Field& container, const Variables& variables) {
    const bool imports_secret =
        std::ranges::any_of(container["envFrom"].items(),
                            [](const Field& it) { return static_cast<bool>(it["secretRef"]); });
    for (auto [it, end] = earlier_addresses_.equal_range(caller_); it != end; ++it) {
      const AddressVariable& earlier = *it->second;
      const auto value = variables.find(earlier.variable);
      if (value == variables.end() ? !imports_secret : value->second != "$") continue;
      if (const auto target = network_.resolve(earlier.service, namespace_)) {
        found_.calls.push_back(
            {target->service, Sign::address, {}, "env " + earlier.variable, container.origin()});
      }
    }
  }

  /// Returns the value of an item of `env`, or nullopt if the files do not have it.
  std::optional<std::string> value_of(const Field& variable, const Variables& earlier) {
    const Field source = variable["valueFrom"];
    const bool may_matter = may_hold_address(variable["name"].text());
    if (source["secretKeyRef"]) {
      if (may_matter) found_.has_secret_addresses = true;
      add_call_by_secret(source["secretKeyRef"]["name"], may_matter);
      return "$";
    }
    if (const Field reference = source["configMapKeyRef"]) {
      const ConfigData& data = config_data(reference, may_matter);
      const auto value = data.find(reference["key"].text());
      return value == data.end() ? std::nullopt : std::optional(value->second.text());
    }
    // The other fields are the name or address of the pod or its node.
    if (const Field path = source["fieldRef"]["fieldPath"])
      return path.text() == "metadata.namespace" ? namespace_ : "localhost";
    return expand_variables(variable["value"].text(), earlier);
  }

  void scan_container(const Field& container, Sign sign) {
    Variables variables;
    std::map<std::string, Place> places;
    const auto define = [&](const std::string& name, std::string value, Sign source, Origin at) {
      variables[name] = std::move(value);
      const bool is_plain = is_printable_name(name) && !has_text(name, "{");
      places[name] = {std::max(sign, source), is_plain ? "env " + name : "env", at};
    };
    // Container in k8s.io/api/core/v1/types.go: the last source wins, and `env` wins over all.
    for (const Field& source : container["envFrom"].items()) {
      if (source["secretRef"]) found_.has_secret_addresses = true;
      add_call_by_secret(source["secretRef"]["name"], false);
      const Field reference = source["configMapRef"];
      const int users = importer_counts_[{namespace_, reference["name"].name()}];
      const ConfigData& data = config_data(reference, true);
      const bool is_directory =
          users > kMaxUsersOfEvidence && std::ranges::count_if(data, [](const auto& it) {
                                           return may_hold_address(it.first);
                                         }) > kMaxAddressesOfEvidence;
      for (const auto& [key, value] : data) {
        define(source["prefix"].text() + key, value.text(),
               users > 1 ? Sign::shared_config_map : Sign::address, value.origin());
        if (is_directory)
          places[source["prefix"].text() + key].directory = reference["name"].name();
      }
    }
    for (const Field& variable : container["env"].items()) {
      if (std::optional<std::string> value = value_of(variable, variables))
        define(variable["name"].text(), std::move(*value), Sign::address, variable.origin());
    }
    for (const auto& [name, value] : variables) {
      for (const Address& address : find_addresses(value, name)) add(address, places[name]);
    }
    add_calls_in_secrets(container, variables);
    std::vector<std::string> words = container["command"].texts();
    append(words, container["args"].texts());
    const char* key = container["args"] ? "args" : "command";
    for (const Address& address : find_addresses(expand_variables(join(words, " "), variables), {}))
      add(address, {sign, key, container[key].origin()});
  }

  void scan_files(const Mount& mount) {
    const ConfigData& data = config_data(mount.reference, true);
    const std::string evidence = "ConfigMap " + mount.reference["name"].name();
    for (const auto& [key, file] : data) {
      if (!mount.keys.empty() && !mount.keys.contains(key)) continue;
      const auto [addresses, is_new] = file_addresses_.try_emplace(&file);
      if (is_new) {
        const std::string text = file.text();
        // A file of one word is the value of its name, such as "db.host".
        addresses->second = find_addresses(expand_variables(text, {}),
                                           has_any_text(text, {" ", "\n", "="}) ? "" : key);
      }
      for (const Address& address : addresses->second)
        add(address, {Sign::mounted_config_map, evidence, file.origin()});
    }
  }

  void add(const Address& address, const Place& place) {
    const std::optional<Network::Target> target = network_.resolve(address.host, namespace_);
    if (!target) return add_unknown(address, place);
    const ServiceDetails& service = network_.services()[target->service];
    if (address.scheme.empty() && address.key == KeyMeaning::unknown) {
      // Rule out an image such as redis:7, and a file such as redis.conf.
      const bool has_its_port = address.port && contains(service.ports, *address.port);
      const bool is_dns_name = has_text(address.host, ".") && !target->is_namespace_guessed;
      if (!has_its_port && !is_dns_name && !address.is_evident()) return;
    }
    const auto is_store = [&](std::size_t w) { return runs_data_store(network_.workload(w)); };
    if (!place.directory.empty() && std::ranges::none_of(service.service.workloads, is_store)) {
      found_.directories.insert(place.directory);
      return;
    }
    found_.calls.push_back(
        {target->service,
         std::max(place.sign, target->is_namespace_guessed ? Sign::other_namespace : Sign::address),
         target->pod.empty() ? service.only_pod : target->pod, place.evidence, place.origin});
  }

  void add_unknown(const Address& address, const Place& place) {
    if (!address.is_evident() || address.is_local()) return;
    if (place.sign == Sign::mounted_config_map) {
      // Files are full of links to web pages, and of variables that a script fills in.
      const bool is_link = address.scheme.starts_with("http") && !address.port &&
                           has_text(address.host, ".") && !has_text(address.host, ".svc");
      if (is_link || has_text(address.host, "$")) return;
    }
    if (address.is_printable) {
      found_.unknown_hosts.insert(address.host);
    } else {
      found_.unreadable_places.insert(place.evidence);
    }
  }

  const Objects& objects_;
  const Network& network_;
  std::map<std::pair<std::string, std::string>, int> importer_counts_;  ///< users of `envFrom`
  std::map<const Object*, ConfigData> config_data_;
  std::map<const Field*, std::vector<Address>> file_addresses_;
  std::multimap<std::string, const AddressVariable*> earlier_addresses_;  ///< by workload
  std::string namespace_;
  std::string caller_;
  Calls found_;
};

/// A declared dependency names a Service, or a workload that has one.
void add_declared_calls(const Network& network, const Workload& caller, Calls& found,
                        Messages& messages) {
  for (const std::string& name : caller.corrections.dependencies) {
    std::optional<std::size_t> service;
    if (const auto target = network.resolve(fold_text(name), caller.namespace_name))
      service = target->service;
    for (std::size_t w = 0; !service && w < network.controllers().size(); ++w) {
      if (is_named(network.workload(w), name) && !network.services_of(w).empty())
        service = network.services_of(w).front();
    }
    if (service) {
      found.calls.push_back({*service, Sign::address, {}, "nines/depends-on", caller.origin, true});
    } else {
      messages.warn(caller.origin, "'nines/depends-on' names {}, which has no Service in the files",
                    is_printable_name(name) ? name : "?", "the answer is too good without it");
    }
  }
}

}  // namespace

std::vector<Calls> find_calls(const Objects& objects, const Network& network,
                              const ImportOptions& options, Messages& messages) {
  CallFinder finder(objects, network, options);
  std::vector<Calls> calls;
  for (const Controller& controller : network.controllers()) {
    calls.push_back(finder.find(controller));
    add_declared_calls(network, controller.workload, calls.back(), messages);
  }
  add_network_policy_calls(objects, network, calls);
  return calls;
}

}  // namespace nines::kubernetes::manifests
