#include "topologies/importing/input_format.hpp"

#include <algorithm>
#include <filesystem>

#include "engine/base/text.hpp"
#include "topologies/importing/common/text_outline.hpp"
#include "topologies/importing/haproxy/config.hpp"
#include "topologies/importing/keepalived/keepalived.hpp"
#include "topologies/importing/kubernetes/kubernetes.hpp"
#include "topologies/importing/terraform/terraform.hpp"

namespace nines {
namespace {

bool starts_with_any(std::string_view text, KeyNames prefixes) {
  return std::ranges::any_of(prefixes,
                             [&](std::string_view prefix) { return text.starts_with(prefix); });
}

bool has_line_starting_with(std::string_view text, KeyNames prefixes) {
  return any_content_line(
      text, [&](const ContentLine& line) { return starts_with_any(line.text, prefixes); });
}

bool has_unindented_line_starting_with(std::string_view text, KeyNames prefixes) {
  return any_content_line(text, [&](const ContentLine& line) {
    return line.indent == 0 && starts_with_any(line.text, prefixes);
  });
}

InputFormat detect_by_outermost_keys(std::string_view text, const OutermostKeys& keys) {
  using enum InputFormat;
  if (keys.has_any({"terraform_version", "planned_values", "resource_changes"})) return terraform;
  if (keys.has_any({"apiVersion", "kind"})) {
    if (has_unindented_line_starting_with(text, {"apiVersion: kustomize.config.k8s.io/"}) &&
        !keys.has("spec"))
      return kustomization;
    if (!keys.has("kind") && keys.has("name") && keys.has("version")) return helm_chart;
    if (keys.has("apiVersion") || keys.has("metadata")) return kubernetes;
  }
  if (keys.has("components") && keys.has_any({"groups", "services"})) return topology;
  if (keys.has("services") &&
      has_line_starting_with(text, {"image:", "build:", "extends:", "\"image\":"}))
    return compose;
  if (keys.has("postgresql") && keys.has_any({"scope", "restapi", "bootstrap"})) return patroni;
  if (keys.has_any({"_meta", "all", "- hosts"})) return ansible;
  if (keys.has_any({"Job", "TaskGroups"})) return nomad;
  if (keys.has_any({"replicaCount", "nameOverride", "fullnameOverride", "image"}))
    return helm_values;
  if (keys.has_any({"bases", "patches", "patchesStrategicMerge"})) return kustomization;
  return unknown;
}

bool is_ini_section(const ContentLine& line) {
  return line.text.starts_with('[') && line.text.ends_with(']') && line.text.size() > 2 &&
         line.text.find_first_of(" ,\"{") == std::string_view::npos;
}

bool is_ansible_ini(std::string_view text) {
  bool starts_with_section = false;
  any_content_line(text, [&](const ContentLine& first) {
    starts_with_section = is_ini_section(first);
    return true;
  });
  bool follows_section = false;
  return any_content_line(text, [&](const ContentLine& line) {
    const bool is_section = is_ini_section(line);
    // Other INI files have `key=value` where an inventory has the name of a host.
    const std::size_t word_end = line.text.find_first_of(" \t=");
    const std::size_t next = line.text.find_first_not_of(" \t", word_end);
    const bool is_host = starts_with_section && follows_section && !is_section &&
                         line.text[0] != ';' &&
                         (next == std::string_view::npos || line.text[next] != '=');
    follows_section = is_section;
    return is_host || line.text.contains(" ansible_host=") ||
           (is_section && (line.text.ends_with(":children]") || line.text.ends_with(":vars]")));
  });
}

bool is_nginx_config(std::string_view text) {
  return any_content_line(text, [](const ContentLine& line) {
    return line.text.contains('{') &&
           starts_with_any(line.text, {"upstream ", "location ", "server {", "server{", "http {",
                                       "stream {", "events {"});
  });
}

InputFormat detect_by_lines(std::string_view text) {
  using enum InputFormat;
  if (has_unindented_line_starting_with(text, {"job \""})) return nomad;
  if (has_unindented_line_starting_with(
          text, {"resource \"", "module \"", "provider \"", "variable \"", "data \"", "output \"",
                 "locals {", "terraform {"}))
    return terraform_source;
  if (is_terraform_config(text)) return terraform;
  if (is_kubernetes_config(text)) return kubernetes;
  if (is_keepalived_config(text)) return keepalived;
  constexpr std::size_t kMaxTokenizedBytes = 4'000'000;
  if (is_haproxy_config(std::string(text.substr(0, kMaxTokenizedBytes)))) return haproxy;
  if (is_nginx_config(text)) return nginx;
  if (has_line_starting_with(text, {"[mysqld", "[mariadb", "[galera]", "[mysql]"})) return mysql;
  return is_ansible_ini(text) ? ansible : unknown;
}

Message remedy_for(InputFormat format, const std::string& path) {
  const std::filesystem::path parent = std::filesystem::path(path).parent_path();
  const std::string folder = shell_quote_path(parent.empty() ? "." : parent.string());
  switch (format) {
    case InputFormat::topology:
      return "give it on its own to `nines run`";
    case InputFormat::helm_chart:
    case InputFormat::helm_values:
      return Message("render the chart first: helm template {} | nines run -", folder);
    case InputFormat::kustomization:
      return Message("build it first: kubectl kustomize {} | nines run -", folder);
    case InputFormat::terraform_source:
      return "write the plan as JSON: terraform plan -out tfplan && terraform show -json tfplan > "
             "plan.json";
    default:
      return "write the topology by hand; `nines list` has examples to start from";
  }
}

}  // namespace

InputFormat detect_format(std::string_view text) {
  const OutermostKeys keys(text);
  if (keys.is_text_empty()) return InputFormat::empty;
  if (keys.has_nines_version()) return InputFormat::topology;
  const InputFormat format = detect_by_outermost_keys(text, keys);
  return format == InputFormat::unknown ? detect_by_lines(text) : format;
}

bool is_unrelated_text(std::string_view text) {
  return detect_format(text) == InputFormat::unknown && !OutermostKeys(text).has("components");
}

bool is_configuration(InputFormat format) { return format > InputFormat::topology; }

bool is_importable(InputFormat format) {
  return format >= InputFormat::haproxy && format <= InputFormat::terraform;
}

Message format_name(InputFormat format) {
  using enum InputFormat;
  switch (format) {
    case unknown:
      return "an unrecognised format";
    case empty:
      return "an empty file";
    case topology:
      return "a topology";
    case haproxy:
      return "an HAProxy configuration";
    case keepalived:
      return "a keepalived configuration";
    case kubernetes:
      return "a Kubernetes manifest";
    case terraform:
      return "a Terraform plan or state";
    case helm_chart:
      return "a Helm chart";
    case helm_values:
      return "a Helm values file";
    case kustomization:
      return "a kustomization";
    case terraform_source:
      return "Terraform source code";
    case ansible:
      return "an Ansible file";
    case compose:
      return "a Docker Compose file";
    case mysql:
      return "a MySQL option file";
    case nginx:
      return "an nginx configuration";
    case nomad:
      return "a Nomad job";
    case patroni:
      return "a Patroni configuration";
  }
  return {};
}

ImportDiagnostic refusal_of(InputFormat format, const std::string& path) {
  ImportDiagnostic error;
  error.has_location = false;
  if (format == InputFormat::empty) {
    error.message = "the file is empty";
  } else if (format == InputFormat::unknown) {
    error.message =
        "unrecognised file format; expected a haproxy.cfg, a keepalived.conf, Kubernetes "
        "manifests or the output of `terraform show -json`";
    error.hint = "if the file is a topology, begin it with 'nines: 1'";
  } else {
    error.message = Message("{} cannot be imported", format_name(format));
    error.hint = remedy_for(format, path);
  }
  return error;
}

}  // namespace nines
