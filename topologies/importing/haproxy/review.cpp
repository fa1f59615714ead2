#include "topologies/importing/haproxy/review.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "topologies/importing/common/wording.hpp"
#include "topologies/language/unit_spelling.hpp"

namespace nines {
namespace {

bool lacks_health_check(const HaproxyServer& server) {
  return server.receives_traffic() && !server.options.has_check &&
         server.options.tracked_server.empty();
}

std::ptrdiff_t serving_count(const HaproxyProxySection& section) {
  return std::ranges::count_if(section.servers, &HaproxyServer::receives_traffic);
}

/// True for a backend whose checks cannot detect a hang. A check on another port may test more, and
/// a TLS handshake does detect a hang.
bool has_only_connection_checks(const HaproxyProxySection& section) {
  return section.settings.check.method == HaproxyHealthCheck::Method::connection &&
         std::ranges::all_of(section.servers, [](const HaproxyServer& server) {
           const HaproxyServerOptions& options = server.options;
           return !server.receives_traffic() ||
                  (options.has_check && options.check_port.empty() &&
                   options.healthcheck_name.empty() && !options.is_checked_over_tls());
         });
}

/// Returns the distinct values that the servers of `section` have for an option.
template <class ToText>
std::string server_option_values(const HaproxyProxySection& section, ToText to_text) {
  std::set<std::string> values;
  for (const HaproxyServer& server : section.servers) {
    if (server.receives_traffic()) values.insert(to_text(server.options));
  }
  return join(values, ", ");
}

DraftSettings backend_settings(const HaproxyProxySection& section) {
  const HaproxyInheritableSettings& settings = section.settings;
  const auto timeout = [&](const char* name) -> std::string {
    const std::optional<double> timeout_s = settings.timeout_s(name);
    return timeout_s ? format_exact_duration(*timeout_s) : "none";
  };
  const auto values = [&](auto to_text) { return server_option_values(section, to_text); };
  const auto on_or_off = [](bool is_on) { return is_on ? "on" : "off"; };
  return {
      {"servers", std::to_string(serving_count(section))},
      {"backup", values([&](const auto& it) { return on_or_off(it.is_backup); })},
      {"weight", values([](const auto& it) { return std::to_string(it.weight); })},
      {"check", values([&](const auto& it) { return on_or_off(it.has_check); })},
      {"inter", values([](const auto& it) { return format_exact_duration(it.check_interval_s); })},
      {"fall", values([](const auto& it) { return std::to_string(it.fall); })},
      {"rise", values([](const auto& it) { return std::to_string(it.rise); })},
      {"check option",
       settings.check.option_keyword.empty() ? "none" : settings.check.option_keyword},
      {"option redispatch", on_or_off(settings.redispatch_every_nth_retry != 0)},
      {"retries", std::to_string(settings.retries)},
      {"balance", sanitize_name(settings.balance)},
      {"timeout connect", timeout("connect")},
      {"timeout check", timeout("check")},
      {"timeout server", timeout("server")}};
}

/// In TCP mode the servers may not speak HTTP, so `haproxy_edits` proposes no better check.
void add_risk_of_unseen_hangs(const HaproxyConfig& config, const ImportedBackends& backends,
                              ImportResult& result) {
  std::vector<std::string> names;
  for (const std::size_t index : backends.balanced_sections) {
    const HaproxyProxySection& section = config.sections[index];
    if (section.settings.is_tcp_mode && has_only_connection_checks(section))
      names.push_back(sanitize_name(section.name.text));
  }
  if (names.empty()) return;
  result.remaining_risks.push_back(
      Message("the checks of {} only connect, so a hung server still gets requests: if the "
              "servers speak HTTP, add `option httpchk`",
              short_name_list(names)));
}

/// Collects edits that each apply to all backends with the same weakness.
class BackendEdits {
 public:
  BackendEdits(const HaproxyConfig& config, const SourceText& source)
      : config_(config), source_(source) {}

  template <class Applies, class Edit>
  void add(CandidateChange change, const std::set<std::size_t>& sections, Applies applies,
           Edit edit) {
    std::vector<std::size_t> selected;
    for (const std::size_t index : sections) {
      const HaproxyProxySection& section = config_.sections[index];
      if (!applies(section)) continue;
      selected.push_back(index);
      change.locations.push_back({sanitize_name(section.name.text), source_.path(),
                                  source_.position(section.name.span.begin).line});
    }
    if (selected.empty()) return;
    const Message subject = selected.size() == 1 ? Message("{}", change.locations.front().name)
                                                 : Message("{} backends", selected.size());
    change.finding = Message("{}: {}", subject, change.finding);
    edits_.push_back({std::move(change), [selected, edit](HaproxyConfig& config) {
                        for (const std::size_t index : selected) edit(config.sections[index]);
                      }});
  }

  std::vector<ConfigEdit<HaproxyConfig>> take() { return std::move(edits_); }

 private:
  const HaproxyConfig& config_;
  const SourceText& source_;
  std::vector<ConfigEdit<HaproxyConfig>> edits_;
};

}  // namespace

std::vector<ConfigSetting> haproxy_settings(const HaproxyConfig& config,
                                            const ImportedBackends& backends) {
  std::vector<ConfigSetting> settings;
  for (std::size_t i = 0; i < config.sections.size(); ++i) {
    const HaproxyProxySection& section = config.sections[i];
    if (section.servers.empty()) continue;
    const std::string object = fmt::format("backend `{}`", sanitize_name(section.name.text));
    for (auto& [key, value] : backend_settings(section))
      settings.push_back({object, key, std::move(value), backends.sections.contains(i)});
  }
  return settings;
}

void describe_haproxy(const HaproxyConfig& config, const ImportedBackends& backends,
                      ImportResult& result) {
  std::ptrdiff_t server_count = 0;
  std::vector<std::string> single_server_backends;
  for (const std::size_t index : backends.sections) {
    const HaproxyProxySection& section = config.sections[index];
    server_count += serving_count(section);
    if (serving_count(section) == 1)
      single_server_backends.push_back(sanitize_name(section.name.text));
  }
  ImportSummary& summary = result.summary;
  const Message read =
      Message("HAProxy: {} with {}", counted(backends.sections.size(), "{} backend", "{} backends"),
              counted(static_cast<std::size_t>(server_count), "{} server", "{} servers"));
  summary.read = summary.read.empty() ? read : Message("{}; {}", summary.read, read);
  if (backends.has_single_instance) {
    summary.assumed.push_back(
        Message("One HAProxy: if hosts share its address, add the keepalived.conf of each"));
    result.remaining_risks.push_back(
        Message("HAProxy runs on one host, so all requests fail while that host is down"));
  }
  summary.assumed.push_back(
      Message("One server of a backend can carry its whole load, and servers fail independently"));
  if (backends.assumes_failover_times) {
    summary.assumed.push_back(
        Message("A cluster that elects its primary has the default failover times of its product"));
  }
  if (!single_server_backends.empty()) {
    result.remaining_risks.push_back(
        Message("only one server in {}", short_name_list(single_server_backends, 4)));
  }
  add_risk_of_unseen_hangs(config, backends, result);
  append(result.settings, haproxy_settings(config, backends));
}

std::vector<ConfigEdit<HaproxyConfig>> haproxy_edits(const HaproxyConfig& config,
                                                     const ImportedBackends& backends,
                                                     const SourceText& source) {
  const Message failure_guess =
      Message("a guess: a crash every 2 to 4 months, a failed host every 2 to 4 years");
  BackendEdits edits(config, source);
  edits.add(
      {.id = "haproxy-check",
       .title = Message("health checks"),
       .finding = Message("a server without check keeps its share of the requests when it fails"),
       .edit = Message("`check` on each server line"),
       .rests_on = failure_guess},
      backends.sections,
      [](const HaproxyProxySection& section) {
        // With some servers checked, the model already treats all of them as checked.
        return serving_count(section) > 1 &&
               std::ranges::count_if(section.servers, lacks_health_check) == serving_count(section);
      },
      [](HaproxyProxySection& section) {
        for (HaproxyServer& server : section.servers) server.options.has_check = true;
      });
  edits.add(
      {.id = "haproxy-http-check",
       .title = Message("HTTP health checks"),
       .finding = Message("the checks only connect, so a hung server is never marked down"),
       .edit = Message("`option httpchk GET PATH` with a path that a healthy server answers"),
       .rests_on = Message("a guess: a hang every 120 days that lasts 15 min")},
      backends.balanced_sections,
      [](const HaproxyProxySection& section) {
        return !section.settings.is_tcp_mode && has_only_connection_checks(section);
      },
      [](HaproxyProxySection& section) {
        section.settings.check.parse_option({{"httpchk", {}, ""}}, 0);
      });
  edits.add(
      {.id = "haproxy-redispatch",
       .title = Message("option redispatch"),
       .finding = Message("a failed connection is retried only on the same server"),
       .edit = Message("`option redispatch` in the backend"),
       .rests_on = failure_guess},
      backends.balanced_sections,
      [](const HaproxyProxySection& section) {
        return section.settings.redispatch_every_nth_retry == 0 && section.settings.retries > 0;
      },
      [](HaproxyProxySection& section) { section.settings.redispatch_every_nth_retry = -1; });
  return edits.take();
}

}  // namespace nines
