#include "topologies/importing/keepalived/keepalived.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "topologies/importing/haproxy/haproxy.hpp"
#include "topologies/importing/haproxy/review.hpp"
#include "topologies/importing/keepalived/description.hpp"
#include "topologies/importing/keepalived/edits.hpp"
#include "topologies/importing/keepalived/virtual_servers.hpp"

namespace nines {
namespace keepalived {
namespace {

/// True if `line` starts a block that only keepalived has. Its brace may be on a later line.
bool opens_top_level_block(std::string_view line, std::string_view following_text) {
  line.remove_prefix(std::min(line.find_first_not_of(" \t\xEF\xBB\xBF"), line.size()));
  const std::string_view keyword = line.substr(0, line.find_first_of(" \t\r{"));
  if (!contains(std::initializer_list<std::string_view>{"global_defs", "vrrp_instance",
                                                        "vrrp_script", "vrrp_sync_group",
                                                        "vrrp_track_process", "virtual_server",
                                                        "virtual_server_group", "real_server"},
                keyword)) {
    return false;
  }
  if (const std::size_t brace = line.find('{'); brace != std::string_view::npos)
    return line.find('=') > brace;  // not an assignment in a program
  const std::size_t next = following_text.find_first_not_of(" \t\r\n");
  return next != std::string_view::npos && following_text[next] == '{';
}

/// Returns the hosts that have an instance or a virtual server.
std::vector<HostConfig> read_hosts(const std::vector<SourceText>& sources,
                                   const std::vector<std::size_t>& files, Messages& messages) {
  std::vector<HostConfig> hosts;
  for (const HostLines& lines : preprocess(sources, files, messages)) {
    if (!is_keepalived_config(join(lines.lines, "\n", &Line::text))) {
      messages.warn({lines.file, 0}, "skipped a file that is no keepalived.conf or haproxy.cfg");
      continue;
    }
    HostConfig host = parse_host_config(lines, messages);
    if (host.instances.empty() && host.virtual_servers.empty()) {
      messages.warn({lines.file, 0},
                    "skipped a file that has no vrrp_instance or virtual_server, and that no "
                    "'include' names");
      continue;
    }
    hosts.push_back(std::move(host));
  }
  return hosts;
}

std::string format_haproxy_settings(const HaproxyConfig& config) {
  return join(haproxy_settings(config, {}), "\n", [](const ConfigSetting& setting) {
    return fmt::format("{} {} {}", setting.object, setting.key, setting.value);
  });
}

/// Reads the first haproxy.cfg, and compares the others with it. Returns nullopt after an error.
std::optional<HaproxyConfig> read_shared_haproxy(const std::vector<std::size_t>& files,
                                                 ImportResult& result, Messages& messages) {
  std::optional<HaproxyConfig> first =
      read_haproxy(result.sources[files.front()], files.front(), result.diagnostics);
  for (std::size_t i = 1; first && i < files.size(); ++i) {
    std::vector<ImportDiagnostic> diagnostics;
    const auto other = read_haproxy(result.sources[files[i]], files[i], diagnostics);
    if (!other) {
      result.diagnostics = std::move(diagnostics);
      return std::nullopt;
    }
    if (format_haproxy_settings(*other) == format_haproxy_settings(*first)) continue;
    messages.warn({files[i], 0},
                  "the backends differ from those of another haproxy.cfg, which the model uses for "
                  "every host");
    messages.note_unread(Message("a haproxy.cfg that differs from the first"));
  }
  return first;
}

void offer_all_edits(const Deployment& deployment, const GeneratedTopology& topology,
                     std::size_t haproxy_file, ImportResult& result) {
  std::vector<ConfigEdit<Deployment>> edits =
      keepalived_edits(deployment, topology, result.sources);
  if (deployment.haproxy) {
    for (const ConfigEdit<HaproxyConfig>& edit : haproxy_edits(
             *deployment.haproxy, topology.haproxy_backends, result.sources[haproxy_file])) {
      edits.push_back({edit.change, [apply = edit.apply](Deployment& edited) {
                         if (edited.haproxy) apply(*edited.haproxy);
                       }});
    }
  }
  const auto to_yaml = [](const Deployment& edited) {
    Messages ignored;
    return generate_topology(edited, 0, ignored).yaml;
  };
  offer_edits(deployment, std::move(edits), to_yaml, result);
}

void import_deployment(ImportResult& result, Messages& messages) {
  const std::vector<SourceText>& sources = result.sources;
  std::vector<std::size_t> keepalived_files;
  std::vector<std::size_t> haproxy_files;
  for (std::size_t file = 0; file < sources.size(); ++file) {
    const std::string& text = sources[file].text();
    const bool is_haproxy = !is_keepalived_config(text) && is_haproxy_config(text);
    (is_haproxy ? haproxy_files : keepalived_files).push_back(file);
  }
  std::ranges::sort(haproxy_files, {}, [&](std::size_t file) { return sources[file].path(); });
  std::vector<HostConfig> hosts;
  if (!keepalived_files.empty()) hosts = read_hosts(sources, keepalived_files, messages);
  if (messages.has_errors()) return;
  Deployment deployment = join_hosts(std::move(hosts), sources, messages);
  if (messages.has_errors()) return;
  if (deployment.routers.empty() && find_virtual_servers(deployment, messages).empty()) {
    messages.error({keepalived_files.empty() ? 0 : keepalived_files.front(), 0},
                   "nothing to import: expected a 'vrrp_instance', or a 'virtual_server' with a "
                   "'real_server'",
                   "if the file includes other files, add them to the command line");
    return;
  }
  const std::size_t haproxy_file = haproxy_files.empty() ? 0 : haproxy_files.front();
  if (!haproxy_files.empty()) {
    deployment.haproxy = read_shared_haproxy(haproxy_files, result, messages);
    if (!deployment.haproxy) return;
  }
  const GeneratedTopology topology = generate_topology(deployment, haproxy_file, messages);
  result.topology_yaml = topology.yaml;
  describe_deployment(deployment, topology, result);
  if (deployment.haproxy) describe_haproxy(*deployment.haproxy, topology.haproxy_backends, result);
  offer_all_edits(deployment, topology, haproxy_file, result);
}

}  // namespace
}  // namespace keepalived

bool is_keepalived_config(std::string_view text) {
  bool has_block = false;
  for (std::size_t begin = 0; begin < text.size();) {
    const std::size_t end = std::min(text.find('\n', begin), text.size());
    const std::string_view line = text.substr(begin, end - begin);
    if (line.starts_with("nines:")) return false;  // a topology may quote a configuration
    has_block = has_block || keepalived::opens_top_level_block(line, text.substr(end));
    begin = end + 1;
  }
  return has_block;
}

ImportResult import_keepalived(std::vector<SourceText> files, const ImportOptions&) {
  ImportResult result{.sources = std::move(files)};
  keepalived::Messages messages;
  keepalived::import_deployment(result, messages);
  if (messages.has_errors() || !result.topology_yaml.empty()) messages.report_to(result);
  return result;
}

}  // namespace nines
