#include "topologies/importing/haproxy_file.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "topologies/importing/haproxy_keywords.hpp"
#include "topologies/importing/templates.hpp"

namespace nines {
namespace {

class Reader {
 public:
  Reader(const Source& source, Diagnostics& diagnostics, Remarks& remarks)
      : source_(source),
        diagnostics_(diagnostics),
        remarks_(remarks),
        values_(diagnostics, remarks) {}

  HaproxyFile read() {
    for (const ConfigLine& line : haproxy_lines(source_, diagnostics_)) {
      if (file_.mark = mark_in(source_.text(), line); file_.mark) return std::move(file_);
      if (begin_section(line)) continue;
      if (in_ == In::check) {
        read_check_section(line);
      } else if (in_ != In::other && is_allowed_here(line)) {
        read_keyword(line, in_ == In::defaults ? defaults_ : file_.sections.back().settings);
      }
    }
    end_section();
    file_.mark = values_.mark();
    for (HaproxySection& section : file_.sections) {
      // What is used by default comes last, wherever it stands.
      const ConfigWord& last = section.settings.default_backend;
      if (!last.text.empty() && section.kind != HaproxySection::Kind::backend) {
        section.uses.push_back({last, {}});
      }
      drop_unreached_rules(section);
    }
    return std::move(file_);
  }

 private:
  enum class In : unsigned char { other, defaults, proxy, check };

  bool begin_section(const ConfigLine& line) {
    const std::string& word = line[0].text;
    const bool frontend = word == "frontend";
    const bool is_proxy = frontend || word == "backend" || word == "listen";
    if (!is_proxy && !is_other_section(word) && word != "healthcheck" && word != "defaults") {
      return false;
    }
    end_section();
    if (is_other_section(word)) {
      in_ = In::other;
      return true;
    }
    if (word == "healthcheck") {  // of HAProxy 3.4
      in_ = In::check;
      check_name_ = line.size() > 1 ? line[1].text : "";
      return true;
    }
    if (word == "defaults") {
      in_ = In::defaults;
      keep_named();
      defaults_ = settings_from(line).value_or(HaproxySettings{});
      named_ = line.size() > 1 && line[1].text != "from" ? line[1].text : "";
      return true;
    }
    in_ = In::proxy;
    keep_named();
    HaproxySection section;
    section.kind = frontend            ? HaproxySection::Kind::frontend
                   : word == "backend" ? HaproxySection::Kind::backend
                                       : HaproxySection::Kind::listen;
    section.name = line.size() > 1 ? line[1] : line[0];
    values_.is_mark(section.name);
    section.settings = settings_from(line).value_or(defaults_);
    if (line.size() > 2 && line[2].text != "from") read_binds(line[2], section);
    file_.sections.push_back(std::move(section));
    return true;
  }

  /// Applies the rules of checks, which may stand before their option, and drops what needs HTTP.
  void end_section() {
    if (in_ != In::defaults && in_ != In::proxy) return;
    HaproxyCheck& check = (in_ == In::defaults ? defaults_ : file_.sections.back().settings).check;
    for (const ConfigLine& rule : std::exchange(rules_, {})) {
      if (check.applies(rule)) {
        check.take_rule(rule);
        continue;
      }
      const char* const option = rule[0].text == "http-check" ? "httpchk" : "tcp-check";
      remarks_.add(
          rule[0].place,
          fmt::format("HAProxy ignores the '{}' rules of {{}} without 'option {}': left out",
                      rule[0].text, option),
          in_ == In::proxy ? file_.sections.back().name.text : "defaults",
          fmt::format("write option {} in {{}}", option));
    }
    if (in_ == In::proxy) drop_what_needs_http(file_.sections.back());
  }

  /// The first rule that matches decides (Configuration Manual 2.6, `use_backend`).
  void drop_unreached_rules(HaproxySection& section) {
    const auto last = std::ranges::find_if(section.uses, &HaproxySection::Use::takes_all);
    if (last == section.uses.end()) return;
    for (auto use = last + 1; use != section.uses.end(); ++use) {
      if (use->backend.text == last->backend.text) continue;
      remarks_.add(use->backend.place,
                   "the rule for {} follows a 'use_backend' without a condition: left out",
                   use->backend.text);
    }
    section.uses.erase(last + 1, section.uses.end());
  }

  /// HAProxy 2.6 warns of both, and goes on without them.
  void drop_what_needs_http(HaproxySection& section) {
    HaproxySettings& settings = section.settings;
    if (!settings.tcp || section.servers.empty()) return;
    const auto warn = [&](const char* what) {
      remarks_.add(section.name.place,
                   fmt::format("HAProxy ignores {} of {{}}, which is in TCP mode: left out", what),
                   section.name.text, "write mode http in {}");
    };
    if (settings.cookie != HaproxySettings::Cookie::none) {
      settings.cookie = HaproxySettings::Cookie::none;
      warn("the 'cookie'");
    }
    if (settings.balance == "uri" || settings.balance == "url_param" || settings.balance == "hdr") {
      settings.balance = "roundrobin";
      warn("the 'balance' by URL or header");
    }
  }

  /// Warns of a keyword that HAProxy ignores or refuses in this kind of section.
  bool is_allowed_here(const ConfigLine& line) {
    const std::size_t at = line[0].text == "no" && line.size() > 1 ? 1 : 0;
    std::string keyword = line[at].text;
    if ((keyword == "option" || keyword == "timeout") && line.size() > at + 1) {
      keyword += " " + line[at + 1].text;
    }
    const AllowedSections allowed = sections_of_keyword(keyword);
    using Kind = HaproxySection::Kind;
    const bool is_allowed = in_ == In::defaults ? allowed.defaults
                            : file_.sections.back().kind == Kind::frontend
                                ? allowed.frontend
                                : file_.sections.back().kind != Kind::backend || allowed.backend;
    if (is_allowed) return true;
    const char* const where = in_ == In::defaults ? "defaults"
                              : allowed.backend   ? "frontend"
                                                  : "backend";
    remarks_.add(line[0].place,
                 fmt::format("HAProxy does not use {{}} in a '{}' section: left out", where),
                 keyword,
                 fmt::format("move {{}} to a '{}' or 'listen' section",
                             allowed.backend ? "backend" : "frontend"));
    return false;
  }

  void keep_named() {
    if (!named_.empty()) by_name_[named_] = defaults_;
  }

  /// `… from NAME`: settings of a named `defaults`.
  std::optional<HaproxySettings> settings_from(const ConfigLine& line) {
    if (line.size() < 3 || line[line.size() - 2].text != "from") return {};
    const auto found = by_name_.find(line.back().text);
    if (found != by_name_.end()) return found->second;
    std::vector<std::string> names;
    for (const auto& [name, settings] : by_name_) names.push_back(name);
    const std::string near = nearest(line.back().text, names);
    diagnostics_.add(line.back().place,
                     fmt::format("no 'defaults' above is called '{}'", line.back().text),
                     near.empty() ? "" : "write " + near);
    return {};
  }

  // ---- Keywords of a section

  void read_check_section(const ConfigLine& line) {
    HaproxyCheck& check = file_.checks[check_name_];
    if (line[0].text == "type") {
      check.take_option(line, 1);
    } else if (line[0].text == "http-check" || line[0].text == "tcp-check") {
      check.take_rule(line);
    }
  }

  void read_keyword(const ConfigLine& line, HaproxySettings& settings) {
    const std::string& word = line[0].text;
    const std::string value = line.size() > 1 ? line[1].text : "";
    if (word == "option" || word == "no") {
      read_option(line, settings);
    } else if (word == "http-check" || word == "tcp-check") {
      rules_.push_back(line);
    } else if (word == "timeout" || word == "contimeout" || word == "srvtimeout") {
      read_timeout(line, settings);
    } else if (word == "retries") {
      settings.retries = values_.number(line, 1, 0).value_or(settings.retries);
    } else if (word == "redispatch") {
      settings.redispatch = -1;
    } else if (word == "default-server") {
      settings.server.read(line, 1, values_, remarks_);
    } else if (word == "disabled" || word == "enabled") {
      settings.disabled = word == "disabled";
    } else if (word == "default_backend") {
      if (line.size() > 1 && !values_.is_mark(line[1])) settings.default_backend = line[1];
    } else if (read_sharing(line, value, settings) || (in_ == In::proxy && read_traffic(line))) {
      return;
    } else if (!is_harmless_keyword(word)) {
      remarks_.add(line[0].place, "not known, and left out: {}", word);
    }
  }

  /// How requests are shared out, and which are tried again.
  bool read_sharing(const ConfigLine& line, const std::string& value, HaproxySettings& settings) {
    const std::string& word = line[0].text;
    const auto has = [&](const char* what) {
      return std::any_of(line.begin(), line.end(),
                         [&](const ConfigWord& one) { return one.text == what; });
    };
    if (word == "mode") {
      settings.tcp = value != "http";
    } else if (word == "balance") {
      settings.balance = value.substr(0, value.find('('));
    } else if (word == "hash-type") {
      settings.consistent = value == "consistent";
    } else if (word == "cookie") {
      using Cookie = HaproxySettings::Cookie;
      settings.cookie = has("dynamic") ? Cookie::dynamic : Cookie::by_server;
    } else if (word == "appsession" || word == "persist") {
      settings.sticks = true;
    } else if (word == "stick") {
      settings.sticks = settings.sticks || value == "on" || value == "match";
    } else if (word == "retry-on") {
      settings.retries_answers = !has("none") && (line.size() > 2 || !has("conn-failure"));
    } else {
      return false;
    }
    return true;
  }

  void read_timeout(const ConfigLine& line, HaproxySettings& settings) {
    const bool old = line[0].text != "timeout";
    const std::size_t at = old ? 1 : 2;
    const std::string which = line[0].text == "contimeout"   ? "connect"
                              : line[0].text == "srvtimeout" ? "server"
                              : line.size() > 1              ? line[1].text
                                                             : "";
    if (which != "check" && which != "connect" && which != "server" && which != "tunnel") return;
    if (line.size() > at + 1 && !values_.is_mark(line[at])) {  // "5 s": HAProxy refuses it, too
      const std::string both = line[at].text + line[at + 1].text;
      diagnostics_.add({line[at].place.begin, line[at + 1].place.end},
                       fmt::format("expected a time such as 3s, but there is '{} {}'",
                                   line[at].text, line[at + 1].text),
                       "write " + both);
      return;
    }
    if (const auto time_s = values_.time_s(line, at, -1.0)) settings.timeouts_s[which] = *time_s;
  }

  void read_option(const ConfigLine& line, HaproxySettings& settings) {
    const bool off = line[0].text == "no";
    const std::size_t at = off ? 2 : 1;
    const std::string option = line.size() > at ? line[at].text : "";
    if (option == "redispatch") {
      constexpr int kLeast = -1000;
      settings.redispatch = off ? 0
                            : line.size() > at + 1
                                ? values_.number(line, at + 1, kLeast).value_or(-1)
                                : -1;
    } else if (option == "allbackups") {
      settings.all_backups = !off;
    } else if (HaproxyCheck check = settings.check; check.take_option(line, at)) {
      settings.check = off ? HaproxyCheck{} : std::move(check);
    }
  }

  /// Where requests come from and go to.
  bool read_traffic(const ConfigLine& line) {
    HaproxySection& section = file_.sections.back();
    const std::string& word = line[0].text;
    if (word == "bind") {
      if (line.size() > 1) read_binds(line[1], section);
    } else if (word == "use_backend") {
      if (line.size() < 2) return true;
      const bool computed = line[1].text.find("%[") != std::string::npos;
      if (!computed && values_.is_mark(line[1])) return true;
      HaproxySection::Use use{line[1], {}};
      for (std::size_t i = 2; i < line.size(); ++i) use.condition.push_back(line[i].text);
      section.uses.push_back(std::move(use));
    } else if (word == "acl") {
      if (line.size() < 3) return true;
      std::vector<std::string>& test = section.acls[line[1].text];
      for (std::size_t i = 2; i < line.size(); ++i) test.push_back(line[i].text);
    } else if (word == "server" || word == "server-template" || word == "dispatch") {
      for (HaproxyServer& server :
           haproxy_servers(line, section.settings.server, values_, diagnostics_, remarks_)) {
        section.servers.push_back(std::move(server));
      }
    } else {
      return false;
    }
    return true;
  }

  static void read_binds(const ConfigWord& word, HaproxySection& section) {
    for (std::size_t from = 0; from <= word.text.size();) {
      const std::size_t comma = std::min(word.text.find(',', from), word.text.size());
      section.binds.push_back(
          HaproxyAddress::of({word.text.substr(from, comma - from), word.place, word.variable}));
      from = comma + 1;
    }
  }

  const Source& source_;
  Diagnostics& diagnostics_;
  Remarks& remarks_;
  HaproxyValues values_;
  In in_ = In::other;
  std::string check_name_;
  std::vector<ConfigLine> rules_;  ///< `http-check` and `tcp-check` of the current section
  HaproxySettings defaults_;
  std::string named_;  ///< the last `defaults`, if it has a name
  std::map<std::string, HaproxySettings> by_name_;
  HaproxyFile file_;
};

}  // namespace

std::optional<double> HaproxySettings::timeout_s(const std::string& which) const {
  const auto found = timeouts_s.find(which);
  if (found == timeouts_s.end() || !(found->second > 0)) return std::nullopt;
  return found->second;
}

HaproxyCheck::Product HaproxySection::product() const {
  using Product = HaproxyCheck::Product;
  if (const Product checked = settings.check.product(); checked != Product::unknown) return checked;
  static const std::map<std::string, Product> kByPort{{"1433", Product::sql_server},
                                                      {"3306", Product::mysql},
                                                      {"5432", Product::postgresql},
                                                      {"6379", Product::redis},
                                                      {"27017", Product::mongodb}};
  for (const HaproxyServer& server : servers) {
    if (const auto at = kByPort.find(server.address.port); at != kByPort.end()) return at->second;
  }
  return Product::unknown;
}

/// A cookie that no server has a value for holds nobody (tried with HAProxy 2.6).
bool HaproxySection::has_sticky_sessions() const {
  using Cookie = HaproxySettings::Cookie;
  if (settings.sticks || settings.cookie == Cookie::dynamic) return true;
  return settings.cookie == Cookie::by_server &&
         std::any_of(servers.begin(), servers.end(),
                     [](const HaproxyServer& server) { return server.options.has_cookie; });
}

HaproxyFile read_haproxy(const Source& source, Diagnostics& diagnostics, Remarks& remarks) {
  return Reader(source, diagnostics, remarks).read();
}

bool is_haproxy(const std::string& text) {
  Diagnostics ignored;
  const Source source("", text);
  const std::vector<ConfigLine> lines = haproxy_lines(source, ignored);
  return std::any_of(lines.begin(), lines.end(), [](const ConfigLine& line) {
    const std::string& word = line[0].text;
    const char last = line.back().text.empty() ? ' ' : line.back().text.back();
    if (last == ';' || last == '{') return false;  // NGINX and others have such words, too
    return (line.size() > 1 && (word == "frontend" || word == "backend" || word == "listen")) ||
           (line.size() == 1 && (word == "global" || word == "defaults"));
  });
}

}  // namespace nines
