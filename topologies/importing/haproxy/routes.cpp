#include "topologies/importing/haproxy/routes.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "topologies/language/names.hpp"

namespace nines {
namespace {

std::string listener_key(const HaproxyAddress& address) {
  return address.is_unix_socket()
             ? address.host
             : fmt::format("{}:{}", address.is_wildcard() ? "" : address.host, address.port);
}

bool server_receives_traffic(const HaproxyServer& server) { return server.receives_traffic(); }

/// Converts a computed backend name to a glob: "%[req.hdr(host)]-site" becomes "*-site".
std::string to_glob(const std::string& computed_name) {
  std::string pattern;
  for (std::size_t at = 0; at < computed_name.size(); ++at) {
    if (computed_name.compare(at, 2, "%[") != 0) {
      pattern += computed_name[at];
      continue;
    }
    pattern += '*';
    // Skip to the closing "]". Brackets inside parentheses belong to arguments.
    for (int paren_depth = 0;
         at < computed_name.size() && (paren_depth > 0 || computed_name[at] != ']'); ++at) {
      paren_depth += computed_name[at] == '(' ? 1 : computed_name[at] == ')' ? -1 : 0;
    }
  }
  return pattern;
}

}  // namespace

HaproxyRouteFinder::HaproxyRouteFinder(const std::vector<HaproxyProxySection>& sections,
                                       GroupedWarnings& warnings)
    : sections_(sections), warnings_(warnings) {
  for (const HaproxyProxySection& section : sections) {
    if (section.settings.disabled) continue;
    if (section.kind != HaproxyProxySection::Kind::frontend)
      backend_by_name_.emplace(section.name.text, &section);
    for (const HaproxyAddress& bind : section.binds)
      listener_by_address_.emplace(listener_key(bind), &section);
  }
  for (const HaproxyProxySection& section : sections) {
    for (const HaproxyServer& server : section.servers) {
      const HaproxyProxySection* const listener = section_listening_at(server);
      if (listener != nullptr && listener != &section) chained_listeners_.insert(listener);
    }
  }
}

const HaproxyProxySection* HaproxyRouteFinder::section_listening_at(
    const HaproxyServer& server) const {
  const HaproxyAddress& address = server.address;
  if (!address.is_local() && !address.is_wildcard()) return nullptr;
  if (address.port.empty() && !address.is_unix_socket()) return nullptr;
  for (const std::string& key : {listener_key(address), ":" + address.port}) {
    const auto found = listener_by_address_.find(key);
    if (found != listener_by_address_.end()) return found->second;
  }
  return nullptr;
}

const HaproxyProxySection* HaproxyRouteFinder::chained_backend_of(
    const HaproxyServer& server) const {
  const HaproxyProxySection* const listener = section_listening_at(server);
  return listener == nullptr ? nullptr : backend_at_end_of_chain(*listener, 0);
}

const HaproxyProxySection* HaproxyRouteFinder::backend_at_end_of_chain(
    const HaproxyProxySection& section, int depth) const {
  constexpr int kMaxDepth = 10;  // stops the recursion if sections forward in a cycle
  if (depth > kMaxDepth) return nullptr;
  if (!section.backend_rules.empty()) {
    if (section.backend_rules.size() > 1 || !section.backend_rules[0].condition.empty())
      return nullptr;
    const HaproxyProxySection* const target = find_backend(section.backend_rules[0].backend.text);
    return target == nullptr ? nullptr : backend_at_end_of_chain(*target, depth + 1);
  }
  if (std::count_if(section.servers.begin(), section.servers.end(), server_receives_traffic) == 0)
    return nullptr;
  const HaproxyServer& server =
      *std::find_if(section.servers.begin(), section.servers.end(), server_receives_traffic);
  const HaproxyProxySection* const listener = section_listening_at(server);
  const bool is_pass_through =
      listener != nullptr &&
      std::count_if(section.servers.begin(), section.servers.end(), server_receives_traffic) == 1;
  return is_pass_through ? backend_at_end_of_chain(*listener, depth + 1) : &section;
}

const HaproxyProxySection* HaproxyRouteFinder::find_backend(const std::string& name) const {
  const auto found = backend_by_name_.find(name);
  return found == backend_by_name_.end() ? nullptr : found->second;
}

int HaproxyRouteFinder::min_servers_before_fallback(const HaproxyProxySection& section) const {
  const auto found = min_servers_before_fallback_.find(&section);
  return found == min_servers_before_fallback_.end() ? 1 : found->second;
}

bool HaproxyRouteFinder::is_internal_listener(const HaproxyProxySection& section) const {
  return chained_listeners_.contains(&section) &&
         std::all_of(section.binds.begin(), section.binds.end(),
                     [](const HaproxyAddress& bind) { return bind.is_local(); });
}

std::vector<HaproxyRoute> HaproxyRouteFinder::find_routes() {
  std::vector<HaproxyRoute> routes;
  for (const HaproxyProxySection& section : sections_) {
    if (section.kind == HaproxyProxySection::Kind::backend || section.settings.disabled ||
        is_internal_listener(section)) {
      continue;
    }
    RouteTraversal traversal;
    follow_frontend(section, traversal);
    reached_sections_.insert(traversal.visited_backends.begin(), traversal.visited_backends.end());
    reached_sections_.insert(traversal.indirectly_used.begin(), traversal.indirectly_used.end());
    for (const HaproxyProxySection* target : traversal.destinations) {
      HaproxyRoute route{section.name.text, target, {}, &section};
      if (traversal.destinations.size() > 1) route.name += "-" + target->name.text;
      // A fallback may have fallbacks of its own.
      std::vector<const HaproxyProxySection*> chain{target};
      for (std::size_t i = 0; i < chain.size(); ++i) {
        for (const HaproxyProxySection* fallback : traversal.fallbacks_by_backend[chain[i]]) {
          if (std::find(chain.begin(), chain.end(), fallback) == chain.end())
            chain.push_back(fallback);
        }
      }
      route.fallbacks.assign(chain.begin() + 1, chain.end());
      const bool is_duplicate =
          std::any_of(routes.begin(), routes.end(), [&](const HaproxyRoute& other) {
            return other.backend == route.backend && other.fallbacks == route.fallbacks;
          });
      if (!is_duplicate) routes.push_back(std::move(route));
    }
  }
  if (!routes.empty()) warn_of_unreachable_sections();
  return routes;
}

void HaproxyRouteFinder::warn_of_unreachable_sections() const {
  std::set<std::string> tracked_backends;  // `track` targets, which need no traffic
  for (const HaproxyProxySection& section : sections_) {
    for (const HaproxyServer& server : section.servers) {
      tracked_backends.insert(
          server.options.tracked_server.substr(0, server.options.tracked_server.find('/')));
    }
  }
  for (const HaproxyProxySection& section : sections_) {
    const bool is_left_out =
        !section.settings.disabled && !is_internal_listener(section) &&
        !reached_sections_.contains(&section) && !tracked_backends.contains(section.name.text) &&
        std::any_of(section.servers.begin(), section.servers.end(), server_receives_traffic);
    if (!is_left_out) continue;
    warnings_.add(
        section.name.span,
        section.kind == HaproxyProxySection::Kind::backend
            ? "skipped backend {}: no requests are routed to it"
            : "skipped the servers of {}: HAProxy sends all its requests to another backend",
        section.name.text);
  }
}

void HaproxyRouteFinder::follow_backend(const HaproxyProxySection& section,
                                        RouteTraversal& traversal) {
  if (!traversal.visited_backends.insert(&section).second) return;
  std::set<const HaproxyProxySection*> inner_backends;
  bool has_own_servers = false;
  bool all_resolved = true;  // every forwarding server leads to exactly one backend
  const bool uses_cookies =
      section.settings.cookie == HaproxyInheritableSettings::CookieMode::by_server;
  for (const HaproxyServer& server : section.servers) {
    if (!server.receives_traffic()) continue;
    const HaproxyProxySection* const listener = section_listening_at(server);
    if (listener == nullptr || listener == &section) {
      has_own_servers = true;
    } else {
      inner_backends.insert(chained_backend_of(server));
      // A client can select a backup server by its cookie, so that server is not a true backup.
      const bool is_selectable =
          uses_cookies && server.options.is_backup && server.options.has_cookie;
      all_resolved = all_resolved && chained_backend_of(server) != nullptr && !is_selectable;
    }
  }
  // If the servers lead to several backends, those backends become members of this one's group.
  if (has_own_servers || (all_resolved && inner_backends.size() > 1))
    traversal.destinations.push_back(&section);
  for (const HaproxyServer& server : section.servers) {
    const HaproxyProxySection* const listener = section_listening_at(server);
    if (listener == nullptr || listener == &section || !server.receives_traffic()) continue;
    if (all_resolved && (has_own_servers || inner_backends.size() > 1)) {
      traversal.indirectly_used.insert(listener);
      traversal.indirectly_used.insert(chained_backend_of(server));
    } else {
      follow_frontend(*listener, traversal);
    }
  }
}

void HaproxyRouteFinder::follow_frontend(const HaproxyProxySection& section,
                                         RouteTraversal& traversal) {
  if (!traversal.visited_frontends.insert(&section).second) return;
  const bool uses_own_servers = section.backend_rules.empty() ||
                                !section.backend_rules.back().matches_all_requests() ||
                                find_backend(section.backend_rules.back().backend.text) == nullptr;
  if (uses_own_servers) follow_backend(section, traversal);
  for (std::size_t i = 0; i < section.backend_rules.size(); ++i) {
    const HaproxyProxySection::BackendRule& rule = section.backend_rules[i];
    if (rule.backend.text.contains("%[")) {
      follow_dynamic_backend_rule(rule, traversal);
      continue;
    }
    const HaproxyProxySection* const target = find_backend(rule.backend.text);
    if (target == nullptr) {
      std::vector<std::string> names;
      for (const auto& [name, candidate] : backend_by_name_) names.push_back(name);
      const std::string suggestion = closest_name(rule.backend.text, names);
      warnings_.add(rule.backend.span, "unknown backend {}", rule.backend.text,
                    suggestion.empty() ? "" : write_hint(suggestion));
      continue;
    }
    const std::optional<ServersUpAclCondition> condition =
        parse_server_count_condition(section, rule);
    if (!condition || !tests_all_servers_of_backend(*condition)) {
      follow_backend(*target, traversal);
    } else if (condition->is_true_below_min_servers) {
      add_fallback(rule, *condition, traversal);
    } else {
      follow_backend(*target, traversal);
      // The default backend is the fallback. A rule that tests only the server count ends the scan.
      const HaproxyProxySection::BackendRule& default_rule = section.backend_rules.back();
      if (i + 1 < section.backend_rules.size() && default_rule.condition.empty())
        add_fallback(default_rule, *condition, traversal);
      if (condition->is_only_term_of_rule) return;
    }
  }
}

/// True for `nbsrv`, and for `srv_is_up` if the backend has only one server.
bool HaproxyRouteFinder::tests_all_servers_of_backend(
    const ServersUpAclCondition& condition) const {
  if (condition.server.empty()) return true;
  const HaproxyProxySection* const tested_backend = find_backend(condition.backend);
  return tested_backend != nullptr &&
         std::count_if(tested_backend->servers.begin(), tested_backend->servers.end(),
                       server_receives_traffic) == 1;
}

void HaproxyRouteFinder::follow_dynamic_backend_rule(const HaproxyProxySection::BackendRule& rule,
                                                     RouteTraversal& traversal) {
  const std::string pattern = to_glob(rule.backend.text);
  warnings_.add(
      rule.backend.span,
      "the backend name {} is computed per request: imported all backends that could match",
      rule.backend.text);
  for (const HaproxyProxySection& other : sections_) {
    if (other.kind == HaproxyProxySection::Kind::backend && !other.settings.disabled &&
        matches_glob(pattern, other.name.text)) {
      follow_backend(other, traversal);
    }
  }
}

void HaproxyRouteFinder::add_fallback(const HaproxyProxySection::BackendRule& rule,
                                      const ServersUpAclCondition& condition,
                                      RouteTraversal& traversal) {
  const HaproxyProxySection* const target = find_backend(rule.backend.text);
  const HaproxyProxySection* const tested_backend = find_backend(condition.backend);
  if (tested_backend == nullptr) {
    warnings_.add(rule.backend.span, "unknown backend {}", condition.backend);
    return;
  }
  if (target == nullptr || target == tested_backend) return;
  traversal.indirectly_used.insert(target);
  // A backend without servers only returns an error page, which does not count as service.
  if (std::none_of(target->servers.begin(), target->servers.end(), server_receives_traffic)) return;
  const bool has_checks = std::any_of(
      tested_backend->servers.begin(), tested_backend->servers.end(),
      [](const auto& s) { return s.options.has_check || !s.options.tracked_server.empty(); });
  if (has_checks) {
    traversal.fallbacks_by_backend[tested_backend].push_back(target);
    min_servers_before_fallback_[tested_backend] =
        std::max(min_servers_before_fallback(*tested_backend), condition.min_servers);
    return;
  }
  warnings_.add(rule.backend.span,
                Message("fallback backend '{}' is never used: no server of {{}} has 'check', "
                        "so none is ever marked down",
                        rule.backend.text),
                condition.backend, "write check on the server lines of {}");
}

}  // namespace nines
