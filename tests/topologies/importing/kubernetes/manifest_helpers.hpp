// Test helpers that write small Kubernetes manifests and read them into a cluster.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "engine/base/lists.hpp"
#include "topologies/importing/kubernetes/manifests/cluster.hpp"

namespace nines::test::manifests {

/// Returns an object in flow style. `body` is its fields after `metadata`.
inline std::string object(const std::string& api_version, const std::string& kind,
                          const std::string& name, const std::string& body) {
  return fmt::format("---\napiVersion: {}\nkind: {}\nmetadata: {{name: {}}}\n{}\n", api_version,
                     kind, name, body);
}

/// The three strings are further fields, in flow style.
struct Fields {
  std::string container = {};
  std::string pod = {};
  std::string spec = {};
  std::string kind = "Deployment";
  std::string api_version = "apps/v1";
};

/// `name` may be followed by further metadata: "web, namespace: prod".
inline std::string controller(const std::string& name, const Fields& fields = {}) {
  return object(
      fields.api_version, fields.kind, name,
      fmt::format("spec: {{template: {{metadata: {{labels: {{app: {0}}}}}, spec: "
                  "{{containers: [{{name: main, image: 'acme/{0}:1', {1}}}], {2}}}}}, {3}}}",
                  name.substr(0, name.find(',')), fields.container, fields.pod, fields.spec));
}

inline std::string service(const std::string& name, const std::string& spec = {}) {
  return object("v1", "Service", name,
                fmt::format("spec: {{selector: {{app: {}}}, ports: [{{port: 5432}}], {}}}",
                            name.substr(0, name.find(',')), spec));
}

inline std::string app(const std::string& name, const Fields& fields = {}) {
  return controller(name, fields) + service(name);
}

/// Returns the Deployment `web` behind a load balancer.
inline std::string web(const Fields& fields = {}) {
  return controller("web", fields) + service("web", "type: LoadBalancer");
}

inline std::string env(const std::string& name, const std::string& value) {
  return fmt::format("env: [{{name: {}, value: '{}'}}]", name, value);
}

struct Reading {
  ImportResult result = {};
  kubernetes::Cluster cluster = {};  ///< empty after an error

  /// Returns the diagnostics and the "Assumed" and "Not read" lines as one text.
  std::string told() const {
    return format_diagnostics(result) + join(result.summary.assumed, "\n", &Message::english) +
           "\n" + join(result.summary.not_read, "\n", &Message::english);
  }
  /// Returns "a*2 b*1" for two replicas of a and one of b.
  std::string workloads() const {
    return join(cluster.workloads, " ", [](const kubernetes::Workload& workload) {
      return fmt::format("{}*{}", workload.name, workload.replicas);
    });
  }
  /// Returns "a>b a>c?" if a calls b, and perhaps c.
  std::string dependencies() const {
    return join(cluster.dependencies, " ", [&](const kubernetes::Dependency& dependency) {
      return fmt::format("{}>{}{}", cluster.workloads[dependency.workload].name,
                         cluster.services[dependency.service].name,
                         dependency.is_certain ? "" : "?");
    });
  }
  std::string entries() const { return join(cluster.entries, " ", &kubernetes::Entry::name); }
};

inline Reading read(const std::string& text, const ImportOptions& options = {}) {
  Reading reading;
  reading.result.sources.emplace_back("app.yaml", text);
  reading.cluster =
      kubernetes::read_cluster(options, reading.result).value_or(kubernetes::Cluster{});
  return reading;
}

inline testing::AssertionResult tells(const Reading& reading, const std::string& part) {
  const std::string told = reading.told();
  return testing::AssertionResult(told.find(part) != std::string::npos) << told;
}

}  // namespace nines::test::manifests
