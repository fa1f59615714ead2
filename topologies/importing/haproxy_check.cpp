#include "topologies/importing/haproxy_check.hpp"

#include <algorithm>
#include <array>
#include <functional>
#include <initializer_list>
#include <map>
#include <regex>
#include <set>
#include <string_view>

namespace nines {
namespace {

using By = HaproxyCheck::By;
using Passes = HaproxyCheck::Passes;

bool contains_any(const std::string& text, std::initializer_list<std::string_view> words) {
  return std::any_of(words.begin(), words.end(),
                     [&](std::string_view word) { return text.find(word) != std::string::npos; });
}

/// In small letters, without blanks, quotes, backslashes and brackets of characters.
std::string plain(const std::string& text) {
  std::string out;
  for (const char c : text) {
    if (std::string_view(" \t\\\"'*+").find(c) != std::string_view::npos) continue;
    out += c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  }
  return out;
}

/// "GET", "/up?full=1", "HTTP/1.1": the path.
std::string path_in(const ConfigLine& line, std::size_t from) {
  for (std::size_t i = from; i < line.size(); ++i) {
    const std::string& word = line[i].text;
    if (const std::size_t slash = word.find('/'); slash == 0) return word;
    if (word.rfind("http://", 0) == 0 || word.rfind("https://", 0) == 0) {
      const std::size_t path = word.find('/', word.find("//") + 2);
      return path == std::string::npos ? "/" : word.substr(path);
    }
  }
  return "/";
}

/// Whether a code passes a rule: "200,301", "200-399", or an expression.
bool has_code(const std::string& rule, int code) {
  const std::string text = std::to_string(code);
  const bool is_list = rule.find_first_not_of("0123456789,-") == std::string::npos;
  if (!is_list) {
    try {
      return std::regex_search(text, std::regex(rule));
    } catch (const std::regex_error&) {
      return code < 400;  // one that HAProxy may know
    }
  }
  for (std::size_t from = 0; from < rule.size();) {
    const std::size_t comma = std::min(rule.find(',', from), rule.size());
    const std::string part = rule.substr(from, comma - from);
    const std::size_t dash = std::min(part.find('-'), part.size());
    const std::string last = dash < part.size() ? part.substr(dash + 1) : part;
    if (part.substr(0, dash) <= text && text <= last) return true;
    from = comma + 1;
  }
  return false;
}

/// Without such a rule codes from 200 to 399 pass (Configuration Manual 2.6, `http-check expect`).
bool accepts(const std::vector<HaproxyCheck::Expected>& expected, int code) {
  bool any = false;
  for (const HaproxyCheck::Expected& one : expected) {
    if (!one.status) continue;
    any = true;
    if (has_code(one.text, code) == one.denied) return false;
  }
  return any || code < 400;
}

/// Paths that answer 200 on the primary alone, or on the others alone, and which code elsewhere.
struct Role {
  Passes passes;
  int elsewhere;
};
const std::map<std::string, Role>& roles() {
  // Patroni 4.0, "REST API"; HashiCorp Vault, "/sys/health"; Hadoop 3.4, "WebHDFS" and
  // `IsActiveServlet`. `/read-only`, `/health` and the like pass on each member.
  static const std::map<std::string, Role> table{
      {"/primary", {Passes::primary, 503}},        {"/master", {Passes::primary, 503}},
      {"/leader", {Passes::primary, 503}},         {"/read-write", {Passes::primary, 503}},
      {"/standby-leader", {Passes::primary, 503}}, {"/replica", {Passes::replicas, 503}},
      {"/slave", {Passes::replicas, 503}},         {"/sync", {Passes::replicas, 503}},
      {"/synchronous", {Passes::replicas, 503}},   {"/async", {Passes::replicas, 503}},
      {"/asynchronous", {Passes::replicas, 503}},  {"/v1/sys/health", {Passes::active, 429}},
      {"/webhdfs/v1", {Passes::active, 403}},      {"/isactive", {Passes::active, 405}}};
  return table;
}

/// Returns a path as `roles` lists it: without its query and its last slash.
std::string endpoint_of(const std::string& path) {
  std::string endpoint = plain(path.substr(0, path.find('?')));
  if (endpoint.starts_with("/webhdfs/v1")) return "/webhdfs/v1";
  while (endpoint.size() > 1 && endpoint.back() == '/') endpoint.pop_back();
  return endpoint;
}

Passes other(Passes passes) {
  return passes == Passes::all        ? Passes::all
         : passes == Passes::replicas ? Passes::primary
                                      : Passes::replicas;
}

/// Who answers so: Redis, MongoDB, PostgreSQL, HDFS, YARN, HBase.
Passes who_says(const std::string& text) {
  // Of PostgreSQL, `select pg_is_in_recovery()`: a row of one column with one byte, f or t. Of
  // MongoDB the field "ismaster" of its answer, true.
  if (text.ends_with("0000000166") || text.find("69736d61737465720001") != std::string::npos) {
    return Passes::primary;
  }
  if (text.ends_with("0000000174")) return Passes::replicas;
  static const std::set<std::string, std::less<>> kPrimary{"master", "primary", "leader"};
  static const std::set<std::string, std::less<>> kOthers{"standby",   "slave",  "replica",
                                                          "secondary", "backup", "passive"};
  if (kPrimary.contains(text) ||
      contains_any(text, {"role:master", "role:primary", "role:leader", "ismaster:true",
                          "isleader:true", "in_recovery:false"})) {
    return Passes::primary;
  }
  if (text == "active" || contains_any(text, {"standby:false", "state:active", "status:active",
                                              "isactivemaster:true", "active:true"})) {
    return Passes::active;
  }
  if (kOthers.contains(text) ||
      contains_any(text, {"standby:true", "role:slave", "role:replica", "role:standby",
                          "state:standby", "ismaster:false", "isleader:false", "active:false"})) {
    return Passes::replicas;
  }
  return Passes::all;
}

}  // namespace

bool HaproxyCheck::take_option(const ConfigLine& line, std::size_t at) {
  static const std::map<std::string, By> kOptions{
      {"httpchk", By::http},         {"mysqlchk", By::http},
      {"tcp-check", By::tcp},        {"ssl-hello-chk", By::tls},
      {"smtpchk", By::protocol},     {"ldap-check", By::protocol},
      {"spop-check", By::protocol},  {"external-check", By::protocol},
      {"mysql-check", By::database}, {"pgsql-check", By::database},
      {"redis-check", By::database}};
  const auto found = kOptions.find(line.size() > at ? line[at].text : "");
  if (found == kOptions.end()) return false;
  // Rules stay that belong to it; those of another check do not (tried with HAProxy 2.6).
  if (by != found->second) *this = {};
  by = found->second;
  option = found->first;
  if (by == By::http) path = path_in(line, at + 1);
  return true;
}

void HaproxyCheck::take_rule(const ConfigLine& line) {
  const std::string what = line.size() > 1 ? line[1].text : "";
  const auto value_of = [&](const char* key) -> std::string {
    for (std::size_t i = 2; i + 1 < line.size(); ++i) {
      if (line[i].text == key) return line[i + 1].text;
    }
    return "";
  };
  if (what == "connect") {
    connects = true;
    if (const std::string given = value_of("port"); !given.empty()) port = given;
    over_tls = over_tls || std::any_of(line.begin(), line.end(),
                                       [](const ConfigWord& word) { return word.text == "ssl"; });
  } else if (what.starts_with("send") && line[0].text == "tcp-check" && line.size() > 2) {
    const std::string& text = line[2].text;
    sent += plain(text);
    // HTTP by hand: "GET /primary HTTP/1.0".
    const std::size_t from = text.find(" /");
    if (from != std::string::npos && text.find(" HTTP/", from) != std::string::npos) {
      path = text.substr(from + 1, text.find(' ', from + 1) - from - 1);
    }
  } else if (what == "send" && !value_of("uri").empty()) {
    path = value_of("uri");
  } else if (what == "expect") {
    static const std::set<std::string, std::less<>> kWithValue{
        "min-recv",    "comment",    "ok-status", "error-status",
        "tout-status", "on-success", "on-error",  "status-code"};
    std::size_t i = 2;
    while (i + 1 < line.size() && kWithValue.contains(line[i].text)) i += 2;
    Expected one;
    std::string kind = i < line.size() ? line[i].text : "";
    if (!kind.empty() && kind.front() == '!') {
      one.denied = true;
      kind = kind.size() > 1 ? kind.substr(1) : ++i < line.size() ? line[i].text : "";
    }
    one.status = kind == "status" || kind == "rstatus";
    for (++i; i < line.size(); ++i) one.text += one.status ? line[i].text : plain(line[i].text);
    expected.push_back(std::move(one));
  }
}

bool HaproxyCheck::applies(const ConfigLine& rule) const {
  return by == (rule[0].text == "http-check" ? By::http : By::tcp);
}

HaproxyCheck::Product HaproxyCheck::product() const {
  if (option == "redis-check") return Product::redis;
  if (option == "pgsql-check") return Product::postgresql;
  if (option == "mysql-check") return Product::mysql;
  if (by == By::protocol && option != "external-check") return Product::other;
  std::string dialogue = sent;
  for (const Expected& one : expected) dialogue += " " + one.text;
  // `clustercheck` answers "Percona XtraDB Cluster Node is synced."
  if (contains_any(dialogue + plain(path), {"nodeissynced", "clustercheck", "galera", "wsrep"})) {
    return Product::galera;
  }
  if (!path.empty()) {
    const auto role = roles().find(endpoint_of(path));
    if (role == roles().end()) return Product::unknown;
    return role->second.passes == Passes::active ? Product::other : Product::postgresql;
  }
  // In hexadecimal: "ismaster" and "isMaster"; "pg_is_in_recovery".
  if (contains_any(dialogue, {"69736d6173746572", "69734d6173746572", "ismaster"})) {
    return Product::mongodb;
  }
  if (contains_any(dialogue, {"70675f69735f696e5f7265636f76657279", "pg_is_in_recovery"})) {
    return Product::postgresql;
  }
  return contains_any(dialogue, {"inforeplication", "role:master", "role:slave", " pong"})
             ? Product::redis
             : Product::unknown;
}

Passes HaproxyCheck::passes(const std::string& checked_port) const {
  for (const Expected& one : expected) {
    if (one.status) continue;
    const Passes who = who_says(one.text);
    if (who != Passes::all) return one.denied ? other(who) : who;
  }
  if (path.empty()) return Passes::all;
  if (path.find("standbyok", path.find('?')) != std::string::npos) return Passes::all;
  std::string asked = endpoint_of(path);
  // Patroni answers on this port, at "/" as at "/primary".
  const std::string& at = port.empty() ? checked_port : port;
  if (asked == "/" && at == "8008") asked = "/primary";
  const auto role = roles().find(asked);
  if (role == roles().end()) return Passes::all;
  const bool there = accepts(expected, 200);
  const bool elsewhere = accepts(expected, role->second.elsewhere);
  if (there == elsewhere) return Passes::all;
  return there ? role->second.passes : other(role->second.passes);
}

}  // namespace nines
