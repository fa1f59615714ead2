// Test helpers that run shell commands on a small shop, given as manifests and as a Terraform plan.
#pragma once

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <string>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "engine/base/text.hpp"
#include "engine/platform/terminal.hpp"
#include "tests/support/program.hpp"

namespace nines::test::config_commands {

/// Every password and token in the inputs contains this word.
inline constexpr const char* kSecretWord = "hunter2";

inline std::string workload(const std::string& name, int replicas, const std::string& env = "") {
  return fmt::format(R"(---
apiVersion: apps/v1
kind: Deployment
metadata: {{name: {0}}}
spec:
  replicas: {1}
  selector: {{matchLabels: {{app: {0}}}}}
  template:
    metadata: {{labels: {{app: {0}, release: r1}}}}
    spec:
      containers:
      - name: main
        image: example/{0}:1.0
        env: [{2}]
        readinessProbe: {{httpGet: {{path: /up, port: 80}}}}
        livenessProbe: {{httpGet: {{path: /up, port: 80}}}}
)",
                     name, replicas, env);
}

inline std::string service(const std::string& name, const std::string& type = "ClusterIP") {
  return fmt::format(R"(---
apiVersion: v1
kind: Service
metadata: {{name: {0}}}
spec: {{type: {1}, selector: {{app: {0}}}, ports: [{{port: 80}}]}}
)",
                     name, type);
}

inline std::string storefront() {
  return workload("web", 2,
                  "{name: CART_URL, value: 'http://web:hunter2@cart:80/?key=hunter2'}, "
                  "{name: BANK_URL, value: 'https://web:hunter2@bank.example.org'}") +
         service("web", "LoadBalancer") +
         "---\napiVersion: v1\nkind: Secret\nmetadata: {name: keys}\nstringData: {key: hunter2}\n";
}

/// The entry `web` calls `cart`. No request reaches `mailer`.
inline std::string shop(int cart_replicas = 2, int mailer_replicas = 2) {
  return storefront() + workload("cart", cart_replicas) + service("cart") +
         workload("mailer", mailer_replicas);
}

inline std::string database_state(bool is_multi_az) {
  return fmt::format(R"({{"root_module": {{"resources": [{{"address": "aws_db_instance.shop",
"mode": "managed", "type": "aws_db_instance", "name": "shop",
"provider_name": "registry.terraform.io/hashicorp/aws",
"values": {{"engine": "postgres", "multi_az": {}, "password": "hunter2"}}}}]}}}})",
                     is_multi_az);
}

/// `before` is empty for a first plan.
inline std::string plan(const std::string& before, const std::string& after) {
  return fmt::format(R"({{"format_version": "1.2", "terraform_version": "1.9.0",
"variables": {{"password": {{"value": "hunter2"}}}}, "planned_values": {}{}}})",
                     after, before.empty() ? "" : R"(, "prior_state": {"values": )" + before + "}");
}

/// Gives each test a folder with shop.yaml, and fails it if any output contains a secret.
class ConfigCommandTest : public testing::Test {
 protected:
  ConfigCommandTest() { write("shop.yaml", shop()); }

  void write(const std::string& name, const std::string& text) const {
    std::filesystem::create_directories((folder_.path() / name).parent_path());
    std::ofstream(folder_ / name) << text;
  }

  /// Runs `script` with bash in the folder, with `nines` on the path.
  CommandResult shell(const std::string& script) const {
    const int status = std::system(
        fmt::format("cd {} && PATH={}:$PATH bash -c {} >.out 2>.err </dev/null",
                    platform::shell_quote(folder_.path().string()),
                    platform::shell_quote(
                        std::filesystem::path(nines_executable_path()).parent_path().string()),
                    platform::shell_quote(script))
            .c_str());
    CommandResult result{WIFEXITED(status) ? WEXITSTATUS(status) : -1,
                         file_contents(folder_ / ".out"), file_contents(folder_ / ".err")};
    const std::string all = result.stdout_text + result.stderr_text;
    EXPECT_EQ(all.find(kSecretWord), std::string::npos) << script << "\n" << all;
    return result;
  }

  /// Runs `script`, expects the exit code, and returns standard output followed by standard error.
  std::string output_of(const std::string& script, int exit_code = 0) const {
    const CommandResult result = shell(script);
    EXPECT_EQ(result.exit_code, exit_code) << script << "\n" << result.stderr_text;
    return result.stdout_text + result.stderr_text;
  }

 private:
  TempDir folder_;
};

inline testing::AssertionResult has_text(const std::string& text, const std::string& part) {
  if (text.find(part) != std::string::npos) return testing::AssertionSuccess();
  return testing::AssertionFailure() << "no \"" << part << "\" in:\n" << text;
}

}  // namespace nines::test::config_commands
