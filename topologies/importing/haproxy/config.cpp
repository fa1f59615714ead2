#include "topologies/importing/haproxy/config.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "topologies/importing/haproxy/keywords.hpp"
#include "topologies/importing/haproxy/placeholders.hpp"

namespace nines {
namespace {

class HaproxyParser {
 public:
  HaproxyParser(const SourceText& source, Diagnostics& diagnostics, GroupedWarnings& warnings)
      : source_(source),
        diagnostics_(diagnostics),
        warnings_(warnings),
        value_parser_(diagnostics, warnings) {}

  HaproxyConfig parse() {
    for (const ConfigLine& line : tokenize_haproxy(source_, diagnostics_)) {
      if (config_.template_placeholder = find_template_placeholder(source_.text(), line);
          config_.template_placeholder)
        return std::move(config_);
      if (begin_section(line)) continue;
      if (section_type_ == SectionType::healthcheck) {
        parse_healthcheck_line(line);
      } else if (section_type_ != SectionType::other && check_allowed_in_section(line)) {
        parse_directive(line, section_type_ == SectionType::defaults
                                  ? defaults_
                                  : config_.sections.back().settings);
      }
    }
    end_section();
    config_.template_placeholder = value_parser_.first_template_placeholder();
    for (HaproxyProxySection& section : config_.sections) {
      // `default_backend` acts as the last rule, wherever it appears in the section.
      const ConfigToken& default_backend = section.settings.default_backend;
      if (!default_backend.text.empty() && section.kind != HaproxyProxySection::Kind::backend) {
        section.backend_rules.push_back({default_backend, {}});
      }
      drop_unreachable_rules(section);
    }
    return std::move(config_);
  }

 private:
  enum class SectionType : unsigned char { other, defaults, proxy, healthcheck };

  bool begin_section(const ConfigLine& line) {
    const std::string& keyword = line[0].text;
    const bool is_frontend = keyword == "frontend";
    const bool is_proxy = is_frontend || keyword == "backend" || keyword == "listen";
    if (!is_proxy && !is_ignored_section(keyword) && keyword != "healthcheck" &&
        keyword != "defaults") {
      return false;
    }
    end_section();
    if (is_ignored_section(keyword)) {
      section_type_ = SectionType::other;
      return true;
    }
    if (keyword == "healthcheck") {  // this section type is from HAProxy 3.4
      section_type_ = SectionType::healthcheck;
      healthcheck_section_name_ = line.size() > 1 ? line[1].text : "";
      return true;
    }
    if (keyword == "defaults") {
      section_type_ = SectionType::defaults;
      save_named_defaults();
      defaults_ = inherited_settings(line).value_or(HaproxyInheritableSettings{});
      defaults_name_ = line.size() > 1 && line[1].text != "from" ? line[1].text : "";
      return true;
    }
    section_type_ = SectionType::proxy;
    save_named_defaults();
    HaproxyProxySection section;
    section.kind = is_frontend            ? HaproxyProxySection::Kind::frontend
                   : keyword == "backend" ? HaproxyProxySection::Kind::backend
                                          : HaproxyProxySection::Kind::listen;
    section.name = line.size() > 1 ? line[1] : line[0];
    value_parser_.detect_template_placeholder(section.name);
    section.settings = inherited_settings(line).value_or(defaults_);
    if (line.size() > 2 && line[2].text != "from") parse_binds(line[2], section);
    config_.sections.push_back(std::move(section));
    return true;
  }

  /// Applies the check rules, which may precede their `option`; drops HTTP settings in TCP mode.
  void end_section() {
    if (section_type_ != SectionType::defaults && section_type_ != SectionType::proxy) return;
    HaproxyHealthCheck& check =
        (section_type_ == SectionType::defaults ? defaults_ : config_.sections.back().settings)
            .check;
    for (const ConfigLine& rule : std::exchange(pending_check_rules_, {})) {
      if (check.is_rule_applicable(rule)) {
        check.parse_rule(rule);
        continue;
      }
      const char* const option = rule[0].text == "http-check" ? "httpchk" : "tcp-check";
      warnings_.add(
          rule[0].span,
          Message("skipped the '{}' rules of {{}}: HAProxy ignores them without 'option {}'",
                  rule[0].text, option),
          section_type_ == SectionType::proxy ? config_.sections.back().name.text : "defaults",
          Message("write option {} in {{}}", option));
    }
    if (section_type_ == SectionType::proxy) drop_http_only_settings(config_.sections.back());
  }

  /// Drops the rules after a catch-all, since the first match wins (Manual 2.6, `use_backend`).
  void drop_unreachable_rules(HaproxyProxySection& section) {
    const auto catch_all = std::ranges::find_if(
        section.backend_rules, &HaproxyProxySection::BackendRule::matches_all_requests);
    if (catch_all == section.backend_rules.end()) return;
    for (auto rule = catch_all + 1; rule != section.backend_rules.end(); ++rule) {
      if (rule->backend.text == catch_all->backend.text) continue;
      warnings_.add(
          rule->backend.span,
          "skipped the rule for {}: it follows an unconditional 'use_backend', so it never applies",
          rule->backend.text);
    }
    section.backend_rules.erase(catch_all + 1, section.backend_rules.end());
  }

  /// Drops `cookie` and URL or header balancing in TCP mode. HAProxy 2.6 warns and ignores them.
  void drop_http_only_settings(HaproxyProxySection& section) {
    HaproxyInheritableSettings& settings = section.settings;
    if (!settings.is_tcp_mode || section.servers.empty()) return;
    const auto warn = [&](const Message& setting) {
      warnings_.add(section.name.span,
                    Message("skipped {} in {{}}: HAProxy ignores it in TCP mode", setting),
                    section.name.text, "write mode http in {}");
    };
    if (settings.cookie != HaproxyInheritableSettings::CookieMode::none) {
      settings.cookie = HaproxyInheritableSettings::CookieMode::none;
      warn("'cookie'");
    }
    if (settings.balance == "uri" || settings.balance == "url_param" || settings.balance == "hdr") {
      settings.balance = "roundrobin";
      warn("'balance' by URL or header");
    }
  }

  /// Warns and returns false if HAProxy ignores or rejects the directive in this type of section.
  bool check_allowed_in_section(const ConfigLine& line) {
    const std::size_t keyword_index = line[0].text == "no" && line.size() > 1 ? 1 : 0;
    std::string keyword = line[keyword_index].text;
    if ((keyword == "option" || keyword == "timeout") && line.size() > keyword_index + 1) {
      keyword += " " + line[keyword_index + 1].text;
    }
    const AllowedSections allowed = allowed_sections(keyword);
    using Kind = HaproxyProxySection::Kind;
    const bool is_allowed = section_type_ == SectionType::defaults ? allowed.defaults
                            : config_.sections.back().kind == Kind::frontend
                                ? allowed.frontend
                                : config_.sections.back().kind != Kind::backend || allowed.backend;
    if (is_allowed) return true;
    const char* const section_name = section_type_ == SectionType::defaults ? "defaults"
                                     : allowed.backend                      ? "frontend"
                                                                            : "backend";
    warnings_.add(
        line[0].span,
        Message("skipped {{}} in a '{}' section: HAProxy does not use it there", section_name),
        keyword,
        Message("move {{}} to a '{}' or 'listen' section",
                allowed.backend ? "backend" : "frontend"));
    return false;
  }

  void save_named_defaults() {
    if (!defaults_name_.empty()) named_defaults_[defaults_name_] = defaults_;
  }

  /// Returns the `defaults` that a header line ending in `from NAME` refers to, else nullopt.
  std::optional<HaproxyInheritableSettings> inherited_settings(const ConfigLine& line) {
    if (line.size() < 3 || line[line.size() - 2].text != "from") return {};
    const auto found = named_defaults_.find(line.back().text);
    if (found != named_defaults_.end()) return found->second;
    std::vector<std::string> names;
    for (const auto& [name, settings] : named_defaults_) names.push_back(name);
    const std::string suggestion = closest_name(line.back().text, names);
    diagnostics_.add_error(
        line.back().span,
        Message("no 'defaults' section named '{}' is defined above this line", line.back().text),
        suggestion.empty() ? "" : write_hint(suggestion));
    return {};
  }

  // ---- Directives within a section

  void parse_healthcheck_line(const ConfigLine& line) {
    HaproxyHealthCheck& check = config_.named_checks[healthcheck_section_name_];
    if (line[0].text == "type") {
      check.parse_option(line, 1);
    } else if (line[0].text == "http-check" || line[0].text == "tcp-check") {
      check.parse_rule(line);
    }
  }

  void parse_directive(const ConfigLine& line, HaproxyInheritableSettings& settings) {
    const std::string& keyword = line[0].text;
    const std::string value = line.size() > 1 ? line[1].text : "";
    if (keyword == "option" || keyword == "no") {
      parse_option(line, settings);
    } else if (keyword == "http-check" || keyword == "tcp-check") {
      pending_check_rules_.push_back(line);
    } else if (keyword == "timeout" || keyword == "contimeout" || keyword == "srvtimeout") {
      parse_timeout(line, settings);
    } else if (keyword == "retries") {
      settings.retries = value_parser_.parse_integer(line, 1, 0).value_or(settings.retries);
    } else if (keyword == "redispatch") {
      settings.redispatch_every_nth_retry = -1;
    } else if (keyword == "default-server") {
      settings.default_server.parse(line, 1, value_parser_, warnings_);
    } else if (keyword == "disabled" || keyword == "enabled") {
      settings.disabled = keyword == "disabled";
    } else if (keyword == "default_backend") {
      if (line.size() > 1 && !value_parser_.detect_template_placeholder(line[1]))
        settings.default_backend = line[1];
    } else if (parse_balancing_directive(line, value, settings) ||
               (section_type_ == SectionType::proxy && parse_routing_directive(line))) {
      return;
    } else if (!is_ignored_directive(keyword)) {
      warnings_.add(line[0].span, "skipped unrecognised keyword {}", keyword);
    }
  }

  /// Parses `mode` and the balancing, stickiness and retry directives. Returns false for others.
  bool parse_balancing_directive(const ConfigLine& line, const std::string& value,
                                 HaproxyInheritableSettings& settings) {
    const std::string& keyword = line[0].text;
    const auto has_token = [&](const char* text) {
      return std::any_of(line.begin(), line.end(),
                         [&](const ConfigToken& token) { return token.text == text; });
    };
    if (keyword == "mode") {
      settings.is_tcp_mode = value != "http";
    } else if (keyword == "balance") {
      settings.balance = value.substr(0, value.find('('));
    } else if (keyword == "hash-type") {
      settings.consistent_hash = value == "consistent";
    } else if (keyword == "cookie") {
      using Cookie = HaproxyInheritableSettings::CookieMode;
      settings.cookie = has_token("dynamic") ? Cookie::dynamic : Cookie::by_server;
    } else if (keyword == "appsession" || keyword == "persist") {
      settings.has_stick_rule = true;
    } else if (keyword == "stick") {
      settings.has_stick_rule = settings.has_stick_rule || value == "on" || value == "match";
    } else if (keyword == "retry-on") {
      settings.retries_on_bad_response =
          !has_token("none") && (line.size() > 2 || !has_token("conn-failure"));
    } else {
      return false;
    }
    return true;
  }

  void parse_timeout(const ConfigLine& line, HaproxyInheritableSettings& settings) {
    const bool is_one_word = line[0].text != "timeout";
    const std::size_t value_index = is_one_word ? 1 : 2;
    const std::string name = line[0].text == "contimeout"   ? "connect"
                             : line[0].text == "srvtimeout" ? "server"
                             : line.size() > 1              ? line[1].text
                                                            : "";
    if (name != "check" && name != "connect" && name != "server" && name != "tunnel") return;
    // Like HAProxy, reject a space between the number and the unit: "5 s".
    if (line.size() > value_index + 1 &&
        !value_parser_.detect_template_placeholder(line[value_index])) {
      const std::string joined = line[value_index].text + line[value_index + 1].text;
      diagnostics_.add_error({line[value_index].span.begin, line[value_index + 1].span.end},
                             Message("expected a time such as 3s, but found '{} {}'",
                                     line[value_index].text, line[value_index + 1].text),
                             write_hint(joined));
      return;
    }
    if (const auto time_s = value_parser_.parse_time_s(line, value_index, -1.0))
      settings.timeouts_s[name] = *time_s;
  }

  void parse_option(const ConfigLine& line, HaproxyInheritableSettings& settings) {
    const bool is_negated = line[0].text == "no";
    const std::size_t name_index = is_negated ? 2 : 1;
    const std::string option = line.size() > name_index ? line[name_index].text : "";
    if (option == "redispatch") {
      constexpr int kMinRedispatch = -1000;
      settings.redispatch_every_nth_retry =
          is_negated ? 0
          : line.size() > name_index + 1
              ? value_parser_.parse_integer(line, name_index + 1, kMinRedispatch).value_or(-1)
              : -1;
    } else if (option == "allbackups") {
      settings.uses_all_backups = !is_negated;
    } else if (HaproxyHealthCheck check = settings.check; check.parse_option(line, name_index)) {
      settings.check = is_negated ? HaproxyHealthCheck{} : std::move(check);
    }
  }

  /// Parses `bind`, `use_backend`, `acl` and the server directives. Returns false for others.
  bool parse_routing_directive(const ConfigLine& line) {
    HaproxyProxySection& section = config_.sections.back();
    const std::string& keyword = line[0].text;
    if (keyword == "bind") {
      if (line.size() > 1) parse_binds(line[1], section);
    } else if (keyword == "use_backend") {
      if (line.size() < 2) return true;
      const bool is_computed = line[1].text.contains("%[");
      if (!is_computed && value_parser_.detect_template_placeholder(line[1])) return true;
      HaproxyProxySection::BackendRule rule{line[1], {}};
      for (std::size_t i = 2; i < line.size(); ++i) rule.condition.push_back(line[i].text);
      section.backend_rules.push_back(std::move(rule));
    } else if (keyword == "acl") {
      if (line.size() < 3) return true;
      std::vector<std::string>& acl_tokens = section.acls[line[1].text];
      for (std::size_t i = 2; i < line.size(); ++i) acl_tokens.push_back(line[i].text);
    } else if (keyword == "server" || keyword == "server-template" || keyword == "dispatch") {
      for (HaproxyServer& server : parse_servers(line, section.settings.default_server,
                                                 value_parser_, diagnostics_, warnings_)) {
        section.servers.push_back(std::move(server));
      }
    } else {
      return false;
    }
    return true;
  }

  static void parse_binds(const ConfigToken& token, HaproxyProxySection& section) {
    for (std::size_t from = 0; from <= token.text.size();) {
      const std::size_t comma = std::min(token.text.find(',', from), token.text.size());
      section.binds.push_back(HaproxyAddress::parse(
          {token.text.substr(from, comma - from), token.span, token.unset_env_variable}));
      from = comma + 1;
    }
  }

  const SourceText& source_;
  Diagnostics& diagnostics_;
  GroupedWarnings& warnings_;
  HaproxyValueParser value_parser_;
  SectionType section_type_ = SectionType::other;
  std::string healthcheck_section_name_;
  /// `http-check` and `tcp-check` lines of this section.
  std::vector<ConfigLine> pending_check_rules_;
  HaproxyInheritableSettings defaults_;
  std::string defaults_name_;  ///< name of the latest `defaults` section; empty if unnamed
  std::map<std::string, HaproxyInheritableSettings> named_defaults_;
  HaproxyConfig config_;
};

}  // namespace

std::optional<double> HaproxyInheritableSettings::timeout_s(const std::string& name) const {
  const auto found = timeouts_s.find(name);
  if (found == timeouts_s.end() || !(found->second > 0)) return std::nullopt;
  return found->second;
}

HaproxyHealthCheck::CheckedSoftware HaproxyProxySection::guess_software() const {
  using CheckedSoftware = HaproxyHealthCheck::CheckedSoftware;
  if (const CheckedSoftware checked_product = settings.check.guess_software();
      checked_product != CheckedSoftware::unknown)
    return checked_product;
  static const std::map<std::string, CheckedSoftware> kByPort{{"1433", CheckedSoftware::sql_server},
                                                              {"3306", CheckedSoftware::mysql},
                                                              {"5432", CheckedSoftware::postgresql},
                                                              {"6379", CheckedSoftware::redis},
                                                              {"27017", CheckedSoftware::mongodb}};
  for (const HaproxyServer& server : servers) {
    if (const auto known = kByPort.find(server.address.port); known != kByPort.end())
      return known->second;
  }
  return CheckedSoftware::unknown;
}

/// `cookie` has no effect unless a server has a cookie value (observed with HAProxy 2.6).
bool HaproxyProxySection::has_sticky_sessions() const {
  using Cookie = HaproxyInheritableSettings::CookieMode;
  if (settings.has_stick_rule || settings.cookie == Cookie::dynamic) return true;
  return settings.cookie == Cookie::by_server &&
         std::any_of(servers.begin(), servers.end(),
                     [](const HaproxyServer& server) { return server.options.has_cookie; });
}

HaproxyConfig parse_haproxy(const SourceText& source, Diagnostics& diagnostics,
                            GroupedWarnings& warnings) {
  return HaproxyParser(source, diagnostics, warnings).parse();
}

bool is_haproxy_config(const std::string& text) {
  Diagnostics ignored;
  const SourceText source("", text);
  const std::vector<ConfigLine> lines = tokenize_haproxy(source, ignored);
  return std::any_of(lines.begin(), lines.end(), [](const ConfigLine& line) {
    const std::string& keyword = line[0].text;
    const char last = line.back().text.empty() ? ' ' : line.back().text.back();
    if (last == ';' || last == '{') return false;  // NGINX syntax, which has similar keywords
    return (line.size() > 1 &&
            (keyword == "frontend" || keyword == "backend" || keyword == "listen")) ||
           (line.size() == 1 && (keyword == "global" || keyword == "defaults"));
  });
}

}  // namespace nines
