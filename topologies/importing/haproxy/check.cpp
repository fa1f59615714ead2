#include "topologies/importing/haproxy/check.hpp"
#include "topologies/language/regex.hpp"

#include <algorithm>
#include <array>
#include <functional>
#include <initializer_list>
#include <map>
#include <set>
#include <string_view>

namespace nines {
namespace {

using Method = HaproxyHealthCheck::Method;
using RolePassingCheck = HaproxyHealthCheck::RolePassingCheck;

bool contains_any(const std::string& text, std::initializer_list<std::string_view> needles) {
  return std::any_of(needles.begin(), needles.end(),
                     [&](std::string_view needle) { return text.contains(needle); });
}

/// Converts to lower case, and removes blanks, quotes, backslashes, `*` and `+`.
std::string normalize_for_matching(const std::string& text) {
  std::string out;
  for (const char c : text) {
    if (std::string_view(" \t\\\"'*+").contains(c)) continue;
    out += c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  }
  return out;
}

/// Returns the path among tokens such as "GET", "/up?full=1", "HTTP/1.1"; "/" if there is none.
std::string request_path(const ConfigLine& line, std::size_t first_token) {
  for (std::size_t i = first_token; i < line.size(); ++i) {
    const std::string& token = line[i].text;
    if (const std::size_t slash = token.find('/'); slash == 0) return token;
    // "OPTIONS/replica", without a blank, is common with Patroni, which reads it as two words.
    if (token.starts_with("OPTIONS/") || token.starts_with("GET/") || token.starts_with("HEAD/"))
      return token.substr(token.find('/'));
    if (token.rfind("http://", 0) == 0 || token.rfind("https://", 0) == 0) {
      const std::size_t path = token.find('/', token.find("//") + 2);
      return path == std::string::npos ? "/" : token.substr(path);
    }
  }
  return "/";
}

/// True if the status `code` matches `pattern`: "200,301", "200-399" or a regular expression.
bool matches_status(const std::string& pattern, int code) {
  const std::string text = std::to_string(code);
  const bool is_list = pattern.find_first_not_of("0123456789,-") == std::string::npos;
  if (!is_list) {
    try {
      return std::regex_search(text, make_regex(pattern));
    } catch (const std::regex_error&) {
      return code < 400;  // a regex that only HAProxy may parse: pass 2xx and 3xx
    }
  }
  for (std::size_t from = 0; from < pattern.size();) {
    const std::size_t comma = std::min(pattern.find(',', from), pattern.size());
    const std::string range = pattern.substr(from, comma - from);
    const std::size_t dash = std::min(range.find('-'), range.size());
    const std::string last = dash < range.size() ? range.substr(dash + 1) : range;
    if (range.substr(0, dash) <= text && text <= last) return true;
    from = comma + 1;
  }
  return false;
}

/// True if `code` passes `rules`; by default 200 to 399 do (Manual 2.6, `http-check expect`).
bool accepts_status(const std::vector<HaproxyHealthCheck::ExpectRule>& rules, int code) {
  bool has_status_rule = false;
  for (const HaproxyHealthCheck::ExpectRule& rule : rules) {
    if (!rule.is_status_code) continue;
    has_status_rule = true;
    if (matches_status(rule.pattern, code) == rule.is_negated) return false;
  }
  return has_status_rule || code < 400;
}

/// An HTTP path that returns 200 on members with `role`, and another status on all others.
struct RoleCheckEndpoint {
  RolePassingCheck role;
  int status_of_other_roles;
};
const std::map<std::string, RoleCheckEndpoint>& role_check_endpoints() {
  // Sources: Patroni 4.0, "REST API"; HashiCorp Vault, "/sys/health"; Hadoop 3.4, "WebHDFS" and
  // `IsActiveServlet`. Paths that pass on every member, such as `/health`, are not listed.
  static const std::map<std::string, RoleCheckEndpoint> table{
      {"/primary", {RolePassingCheck::primary, 503}},
      {"/master", {RolePassingCheck::primary, 503}},
      {"/leader", {RolePassingCheck::primary, 503}},
      {"/read-write", {RolePassingCheck::primary, 503}},
      {"/standby-leader", {RolePassingCheck::primary, 503}},
      {"/replica", {RolePassingCheck::replicas, 503}},
      {"/slave", {RolePassingCheck::replicas, 503}},
      {"/sync", {RolePassingCheck::replicas, 503}},
      {"/synchronous", {RolePassingCheck::replicas, 503}},
      {"/async", {RolePassingCheck::replicas, 503}},
      {"/asynchronous", {RolePassingCheck::replicas, 503}},
      {"/v1/sys/health", {RolePassingCheck::active, 429}},
      {"/webhdfs/v1", {RolePassingCheck::active, 403}},
      {"/isactive", {RolePassingCheck::active, 405}}};
  return table;
}

/// Returns `path` as a key of `role_check_endpoints`: without the query and trailing slashes.
std::string canonical_endpoint(const std::string& path) {
  std::string endpoint = normalize_for_matching(path.substr(0, path.find('?')));
  if (endpoint.starts_with("/webhdfs/v1")) return "/webhdfs/v1";
  while (endpoint.size() > 1 && endpoint.back() == '/') endpoint.pop_back();
  return endpoint;
}

RolePassingCheck opposite_role(RolePassingCheck role) {
  return role == RolePassingCheck::all        ? RolePassingCheck::all
         : role == RolePassingCheck::replicas ? RolePassingCheck::primary
                                              : RolePassingCheck::replicas;
}

/// Returns the role of a Redis, MongoDB, PostgreSQL, HDFS, YARN or HBase node that replies `text`.
RolePassingCheck role_implied_by_response(const std::string& text) {
  // Hex patterns: PostgreSQL's one-byte reply to `select pg_is_in_recovery()`, f (66) or t (74),
  // and MongoDB's field "ismaster" with the value true.
  if (text.ends_with("0000000166") || text.contains("69736d61737465720001")) {
    return RolePassingCheck::primary;
  }
  if (text.ends_with("0000000174")) return RolePassingCheck::replicas;
  static const std::set<std::string, std::less<>> kPrimaryWords{"master", "primary", "leader"};
  static const std::set<std::string, std::less<>> kReplicaWords{"standby",   "slave",  "replica",
                                                                "secondary", "backup", "passive"};
  if (kPrimaryWords.contains(text) ||
      contains_any(text, {"role:master", "role:primary", "role:leader", "ismaster:true",
                          "isleader:true", "in_recovery:false"})) {
    return RolePassingCheck::primary;
  }
  if (text == "active" || contains_any(text, {"standby:false", "state:active", "status:active",
                                              "isactivemaster:true", "active:true"})) {
    return RolePassingCheck::active;
  }
  if (kReplicaWords.contains(text) ||
      contains_any(text, {"standby:true", "role:slave", "role:replica", "role:standby",
                          "state:standby", "ismaster:false", "isleader:false", "active:false"})) {
    return RolePassingCheck::replicas;
  }
  return RolePassingCheck::all;
}

}  // namespace

bool HaproxyHealthCheck::parse_option(const ConfigLine& line, std::size_t name_index) {
  static const std::map<std::string, Method> kOptions{
      {"httpchk", Method::http},         {"mysqlchk", Method::http},
      {"tcp-check", Method::tcp},        {"ssl-hello-chk", Method::tls},
      {"smtpchk", Method::protocol},     {"ldap-check", Method::protocol},
      {"spop-check", Method::protocol},  {"external-check", Method::protocol},
      {"mysql-check", Method::database}, {"pgsql-check", Method::database},
      {"redis-check", Method::database}};
  const auto found = kOptions.find(line.size() > name_index ? line[name_index].text : "");
  if (found == kOptions.end()) return false;
  // Switching to another check method discards the earlier rules (observed with HAProxy 2.6).
  if (method != found->second) *this = {};
  method = found->second;
  option_keyword = found->first;
  if (method == Method::http) http_path = request_path(line, name_index + 1);
  return true;
}

void HaproxyHealthCheck::parse_rule(const ConfigLine& line) {
  const std::string action = line.size() > 1 ? line[1].text : "";
  const auto value_of = [&](const char* key) -> std::string {
    for (std::size_t i = 2; i + 1 < line.size(); ++i) {
      if (line[i].text == key) return line[i + 1].text;
    }
    return "";
  };
  if (action == "connect") {
    has_connect_rule = true;
    if (const std::string rule_port = value_of("port"); !rule_port.empty()) port = rule_port;
    connects_over_tls = connects_over_tls ||
                        std::any_of(line.begin(), line.end(),
                                    [](const ConfigToken& token) { return token.text == "ssl"; });
  } else if (action.starts_with("send") && line[0].text == "tcp-check" && line.size() > 2) {
    const std::string& text = line[2].text;
    tcp_send_payload += normalize_for_matching(text);
    // A `tcp-check` may send a raw HTTP request, such as "GET /primary HTTP/1.0".
    const std::size_t from = text.find(" /");
    if (from != std::string::npos && text.find(" HTTP/", from) != std::string::npos) {
      http_path = text.substr(from + 1, text.find(' ', from + 1) - from - 1);
    }
  } else if (action == "send" && !value_of("uri").empty()) {
    http_path = value_of("uri");
  } else if (action == "expect") {
    static const std::set<std::string, std::less<>> kOptionsWithValue{
        "min-recv",    "comment",    "ok-status", "error-status",
        "tout-status", "on-success", "on-error",  "status-code"};
    std::size_t i = 2;
    while (i + 1 < line.size() && kOptionsWithValue.contains(line[i].text)) i += 2;
    ExpectRule rule;
    std::string match_kind = i < line.size() ? line[i].text : "";
    if (!match_kind.empty() && match_kind.front() == '!') {
      rule.is_negated = true;
      match_kind = match_kind.size() > 1 ? match_kind.substr(1)
                   : ++i < line.size()   ? line[i].text
                                         : "";
    }
    rule.is_status_code = match_kind == "status" || match_kind == "rstatus";
    for (++i; i < line.size(); ++i)
      rule.pattern += rule.is_status_code ? line[i].text : normalize_for_matching(line[i].text);
    expect_rules.push_back(std::move(rule));
  }
}

bool HaproxyHealthCheck::is_rule_applicable(const ConfigLine& rule) const {
  return method == (rule[0].text == "http-check" ? Method::http : Method::tcp);
}

HaproxyHealthCheck::CheckedSoftware HaproxyHealthCheck::guess_software() const {
  if (option_keyword == "redis-check") return CheckedSoftware::redis;
  if (option_keyword == "pgsql-check") return CheckedSoftware::postgresql;
  if (option_keyword == "mysql-check") return CheckedSoftware::mysql;
  if (method == Method::protocol && option_keyword != "external-check")
    return CheckedSoftware::other;
  std::string exchange_text = tcp_send_payload;
  for (const ExpectRule& rule : expect_rules) exchange_text += " " + rule.pattern;
  // Galera's `clustercheck` script responds with "Percona XtraDB Cluster Node is synced."
  if (contains_any(exchange_text + normalize_for_matching(http_path),
                   {"nodeissynced", "clustercheck", "galera", "wsrep"})) {
    return CheckedSoftware::galera;
  }
  if (!http_path.empty()) {
    const auto known = role_check_endpoints().find(canonical_endpoint(http_path));
    if (known == role_check_endpoints().end()) return CheckedSoftware::unknown;
    return known->second.role == RolePassingCheck::active ? CheckedSoftware::other
                                                          : CheckedSoftware::postgresql;
  }
  // The hex strings spell "ismaster", "isMaster" and, below, "pg_is_in_recovery".
  if (contains_any(exchange_text, {"69736d6173746572", "69734d6173746572", "ismaster"})) {
    return CheckedSoftware::mongodb;
  }
  if (contains_any(exchange_text, {"70675f69735f696e5f7265636f76657279", "pg_is_in_recovery"})) {
    return CheckedSoftware::postgresql;
  }
  return contains_any(exchange_text, {"inforeplication", "role:master", "role:slave", " pong"})
             ? CheckedSoftware::redis
             : CheckedSoftware::unknown;
}

RolePassingCheck HaproxyHealthCheck::role_that_passes(const std::string& checked_port) const {
  for (const ExpectRule& rule : expect_rules) {
    if (rule.is_status_code) continue;
    const RolePassingCheck role = role_implied_by_response(rule.pattern);
    if (role != RolePassingCheck::all) return rule.is_negated ? opposite_role(role) : role;
  }
  if (http_path.empty()) return RolePassingCheck::all;
  if (http_path.find("standbyok", http_path.find('?')) != std::string::npos)
    return RolePassingCheck::all;
  std::string endpoint = canonical_endpoint(http_path);
  // Port 8008 is Patroni's REST API, where "/" is an alias of "/primary".
  const std::string& effective_port = port.empty() ? checked_port : port;
  if (endpoint == "/" && effective_port == "8008") endpoint = "/primary";
  const auto known = role_check_endpoints().find(endpoint);
  if (known == role_check_endpoints().end()) return RolePassingCheck::all;
  const bool accepts_role = accepts_status(expect_rules, 200);
  const bool accepts_others = accepts_status(expect_rules, known->second.status_of_other_roles);
  if (accepts_role == accepts_others) return RolePassingCheck::all;
  return accepts_role ? known->second.role : opposite_role(known->second.role);
}

}  // namespace nines
