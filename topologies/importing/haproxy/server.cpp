#include "topologies/importing/haproxy/server.hpp"

#include <algorithm>
#include <charconv>
#include <map>
#include <string_view>
#include <utility>

#include "topologies/importing/haproxy/keywords.hpp"

namespace nines {
namespace {

/// Replaces "$NAME" and "${NAME}" with NAME, which then identifies the host. HAProxy expands
/// variables in addresses even without quotes (Manual 2.6, section 4.2, `server`).
std::string strip_variable_syntax(std::string text) {
  for (std::size_t at = text.find('$'); at != std::string::npos; at = text.find('$', at + 1)) {
    const bool in_braces = text.substr(at + 1, 1) == "{";
    const std::size_t begin = at + (in_braces ? 2 : 1);
    std::size_t end = begin;
    while (end < text.size() &&
           (std::isalnum(static_cast<unsigned char>(text[end])) != 0 || text[end] == '_')) {
      ++end;
    }
    if (end == begin || (in_braces && text.substr(end, 1) != "}")) continue;
    const std::string name = text.substr(begin, end - begin);
    const std::size_t after = end + (in_braces ? 1 : 0);
    // "[$NAME]:80" is an IPv6 address, so drop the brackets too.
    const bool in_brackets = at > 0 && text[at - 1] == '[' && text.substr(after, 1) == "]";
    text.replace(at - (in_brackets ? 1 : 0), after - at + (in_brackets ? 2 : 0), name);
  }
  return text;
}

int to_int(std::string_view text) {
  int value = 0;
  std::from_chars(text.data(), text.data() + text.size(), value);
  return value;
}

/// Returns the number of servers in a `server-template` range: 3 for both "3" and "1-3".
int template_server_count(const std::string& text) {
  const std::size_t dash = text.find('-');
  const int count = dash == std::string::npos
                        ? to_int(text)
                        : to_int(std::string_view(text).substr(dash + 1)) - to_int(text) + 1;
  constexpr int kMaxServers = 1000;
  return std::clamp(count, 1, kMaxServers);
}

}  // namespace

HaproxyAddress HaproxyAddress::parse(const ConfigToken& token) {
  std::string text = strip_variable_syntax(token.text);
  if (text.rfind("abns", 0) == 0 || text.rfind("unix@", 0) == 0) return {text, ""};
  if (text.rfind('/', 0) == 0) return {"unix@" + text, ""};
  if (const std::size_t at = text.find('@'); at != std::string::npos) text = text.substr(at + 1);
  const std::size_t colon = text.rfind(':');
  if (colon == std::string::npos || text.back() == ']') return {text, ""};
  return {text.substr(0, colon), text.substr(colon + 1)};
}

bool HaproxyAddress::is_unix_socket() const {
  return host.rfind("abns", 0) == 0 || host.rfind("unix@", 0) == 0;
}

bool HaproxyAddress::is_wildcard() const {
  return host.empty() || host == "*" || host == "0.0.0.0" || host == "::" || host == "[::]" ||
         host == "0";
}

bool HaproxyAddress::is_local() const {
  return is_unix_socket() || host == "::1" || host == "[::1]" || host == "localhost" ||
         host.rfind("127.", 0) == 0;
}

bool HaproxyAddress::is_redacted() const {
  int octet_count = 0;
  bool has_masked_octet = false;
  for (std::size_t from = 0; from <= host.size(); ++octet_count) {
    const std::size_t dot = std::min(host.find('.', from), host.size());
    const std::string octet = host.substr(from, dot - from);
    const bool is_masked_octet =
        !octet.empty() && octet.find_first_not_of("xX*?") == std::string::npos;
    if (!is_masked_octet &&
        (octet.empty() || octet.find_first_not_of("0123456789") != std::string::npos)) {
      return false;
    }
    has_masked_octet = has_masked_octet || is_masked_octet;
    from = dot + 1;
  }
  constexpr int kIpv4Octets = 4;
  return has_masked_octet && octet_count == kIpv4Octets;
}

// ---- Server options

bool HaproxyServerOptions::parse_flag(const std::string& token) {
  const bool is_negated = token.rfind("no-", 0) == 0;
  const std::string name = is_negated ? token.substr(3) : token;
  if (name == "check") {
    has_check = !is_negated;
  } else if (name == "backup") {
    is_backup = !is_negated;
  } else if (name == "ssl") {
    ssl = !is_negated;
  } else if (name == "check-ssl") {
    check_ssl = !is_negated;
  } else if (token == "disabled" || token == "enabled") {
    disabled = token == "disabled";
  } else {
    return false;
  }
  return true;
}

bool HaproxyServerOptions::parse_valued_option(const ConfigLine& line, std::size_t value_index,
                                               HaproxyValueParser& value_parser) {
  using Options = HaproxyServerOptions;
  static const std::map<std::string_view, std::pair<int Options::*, int>> kIntegerOptions{
      {"fall", {&Options::fall, 1}},
      {"rise", {&Options::rise, 1}},
      {"weight", {&Options::weight, 0}},
      {"error-limit", {&Options::error_limit, 1}}};  // each number is the option's minimum
  static const std::map<std::string_view, std::string Options::*> kStringOptions{
      {"observe", &Options::observe_layer},
      {"on-error", &Options::on_error},
      {"port", &Options::check_port},
      {"addr", &Options::check_address},
      {"healthcheck", &Options::healthcheck_name},
      {"track", &Options::tracked_server}};
  const std::string& token = line[value_index - 1].text;
  const std::string value = line.size() > value_index ? line[value_index].text : "";
  if (const auto number = kIntegerOptions.find(token); number != kIntegerOptions.end()) {
    int& option = this->*number->second.first;
    option = value_parser.parse_integer(line, value_index, number->second.second).value_or(option);
  } else if (const auto text = kStringOptions.find(token); text != kStringOptions.end()) {
    this->*text->second = value;
  } else if (token == "inter") {
    check_interval_s = value_parser.parse_time_s(line, value_index, 0.0).value_or(check_interval_s);
  } else if (token == "fastinter") {
    fast_interval_s = value_parser.parse_time_s(line, value_index, 0.0);
  } else if (token == "downinter") {
    down_interval_s = value_parser.parse_time_s(line, value_index, 0.0);
  } else if (token == "cookie") {
    has_cookie = true;
  } else if (token == "on-marked-down") {
    closes_sessions_when_down = value == "shutdown-sessions";
  } else {
    return false;
  }
  return true;
}

void HaproxyServerOptions::parse(const ConfigLine& line, std::size_t first_token,
                                 HaproxyValueParser& value_parser, GroupedWarnings& warnings) {
  for (std::size_t i = first_token; i < line.size(); ++i) {
    const std::string& token = line[i].text;
    if (parse_flag(token)) continue;
    if (parse_valued_option(line, i + 1, value_parser)) {
      ++i;
    } else if (const int arity = ignored_server_option_arity(token); arity >= 0) {
      i += static_cast<std::size_t>(arity);
    } else if (token == "agent-check") {
      warnings.add(line[i].span, "'agent-check' is ignored: agent responses are not modelled", "");
    } else if (!value_parser.detect_template_placeholder(line[i])) {
      warnings.add(line[i].span, "skipped unrecognised keyword {}", token);
      if (may_hold_secret(token)) return;  // the next token may be its value
    }
  }
}

bool HaproxyServerOptions::is_checked_over_tls() const {
  return check_ssl.value_or(ssl && check_port.empty() && check_address.empty());
}

// ---- Server lines

std::vector<HaproxyServer> parse_servers(const ConfigLine& line, HaproxyServerOptions options,
                                         HaproxyValueParser& value_parser, Diagnostics& diagnostics,
                                         GroupedWarnings& warnings) {
  const std::string& directive = line[0].text;
  const bool is_template = directive == "server-template";
  const std::size_t address_index = directive == "dispatch" ? 1 : is_template ? 3 : 2;
  if (line.size() <= address_index) {
    diagnostics.add_error(line[0].span, Message("'{}' has no address", directive));
    return {};
  }
  HaproxyServer server;
  server.name = line[address_index == 1 ? 0 : 1];
  server.address = HaproxyAddress::parse(line[address_index]);
  const ConfigToken address{strip_variable_syntax(line[address_index].text),
                            line[address_index].span, line[address_index].unset_env_variable};
  if (value_parser.detect_template_placeholder(server.name) ||
      value_parser.detect_template_placeholder(address))
    return {};
  if (server.address.is_redacted()) {
    diagnostics.add_error(
        line[address_index].span,
        Message("'{}' is not a valid address: part of it is redacted", line[address_index].text));
    return {};
  }
  options.parse(line, address_index + 1, value_parser, warnings);
  server.options = std::move(options);
  if (!is_template) return {server};
  const int count = template_server_count(line[2].text);
  warnings.add(
      line[2].span,
      Message("the model assumes that DNS fills every slot ({} in total) of server-template {{}}",
              count),
      server.name.text);
  std::vector<HaproxyServer> servers;
  for (int i = 1; i <= count; ++i) {
    HaproxyServer instance = server;
    instance.name.text += std::to_string(i);
    instance.address.host += "#" + std::to_string(i);
    servers.push_back(std::move(instance));
  }
  return servers;
}

}  // namespace nines
