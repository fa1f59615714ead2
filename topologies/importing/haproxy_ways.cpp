#include "topologies/importing/haproxy_ways.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "topologies/document/names.hpp"

namespace nines {
namespace {

std::string key_of(const HaproxyAddress& address) {
  return address.is_socket()
             ? address.host
             : fmt::format("{}:{}", address.is_any() ? "" : address.host, address.port);
}

bool serves(const HaproxyServer& server) { return server.serves(); }

/// "*-site" for "%[req.hdr(host)]-site".
std::string pattern_of(const std::string& computed) {
  std::string pattern;
  for (std::size_t at = 0; at < computed.size(); ++at) {
    if (computed.compare(at, 2, "%[") != 0) {
      pattern += computed[at];
      continue;
    }
    pattern += '*';
    // Arguments in parentheses may have brackets themselves.
    for (int open = 0; at < computed.size() && (open > 0 || computed[at] != ']'); ++at) {
      open += computed[at] == '(' ? 1 : computed[at] == ')' ? -1 : 0;
    }
  }
  return pattern;
}

}  // namespace

HaproxyWays::HaproxyWays(const std::vector<HaproxySection>& sections, Remarks& remarks)
    : sections_(sections), remarks_(remarks) {
  for (const HaproxySection& one : sections) {
    if (one.settings.disabled) continue;
    if (one.kind != HaproxySection::Kind::frontend) backends_.emplace(one.name.text, &one);
    for (const HaproxyAddress& bind : one.binds) listens_.emplace(key_of(bind), &one);
  }
  for (const HaproxySection& one : sections) {
    for (const HaproxyServer& server : one.servers) {
      const HaproxySection* const next = behind(server);
      if (next != nullptr && next != &one) behind_.insert(next);
    }
  }
}

const HaproxySection* HaproxyWays::behind(const HaproxyServer& server) const {
  const HaproxyAddress& address = server.address;
  if (!address.is_local() && !address.is_any()) return nullptr;
  if (address.port.empty() && !address.is_socket()) return nullptr;
  for (const std::string& key : {key_of(address), ":" + address.port}) {
    const auto found = listens_.find(key);
    if (found != listens_.end()) return found->second;
  }
  return nullptr;
}

const HaproxySection* HaproxyWays::pool_behind(const HaproxyServer& server) const {
  const HaproxySection* const next = behind(server);
  return next == nullptr ? nullptr : pool_of(*next, 0);
}

const HaproxySection* HaproxyWays::pool_of(const HaproxySection& one, int deep) const {
  constexpr int kMostSteps = 10;  // they may lead in a circle
  if (deep > kMostSteps) return nullptr;
  if (!one.uses.empty()) {
    if (one.uses.size() > 1 || !one.uses[0].condition.empty()) return nullptr;
    const HaproxySection* const to = backend(one.uses[0].backend.text);
    return to == nullptr ? nullptr : pool_of(*to, deep + 1);
  }
  if (std::count_if(one.servers.begin(), one.servers.end(), serves) == 0) return nullptr;
  const HaproxyServer& server = *std::find_if(one.servers.begin(), one.servers.end(), serves);
  const HaproxySection* const next = behind(server);
  const bool is_step =
      next != nullptr && std::count_if(one.servers.begin(), one.servers.end(), serves) == 1;
  return is_step ? pool_of(*next, deep + 1) : &one;
}

const HaproxySection* HaproxyWays::backend(const std::string& name) const {
  const auto found = backends_.find(name);
  return found == backends_.end() ? nullptr : found->second;
}

int HaproxyWays::enough(const HaproxySection& one) const {
  const auto found = enough_.find(&one);
  return found == enough_.end() ? 1 : found->second;
}

bool HaproxyWays::is_inner(const HaproxySection& one) const {
  return behind_.contains(&one) &&
         std::all_of(one.binds.begin(), one.binds.end(),
                     [](const HaproxyAddress& bind) { return bind.is_local(); });
}

std::vector<HaproxyWay> HaproxyWays::find() {
  std::vector<HaproxyWay> ways;
  for (const HaproxySection& one : sections_) {
    if (one.kind == HaproxySection::Kind::backend || one.settings.disabled || is_inner(one)) {
      continue;
    }
    Found found;
    follow(one, found);
    reached_.insert(found.seen.begin(), found.seen.end());
    reached_.insert(found.used.begin(), found.used.end());
    for (const HaproxySection* to : found.to) {
      HaproxyWay way{one.name.text, to, {}};
      if (found.to.size() > 1) way.name += "-" + to->name.text;
      // A backend that stands in may itself have one that stands in.
      std::vector<const HaproxySection*> open{to};
      for (std::size_t i = 0; i < open.size(); ++i) {
        for (const HaproxySection* next : found.stands_in[open[i]]) {
          if (std::find(open.begin(), open.end(), next) == open.end()) open.push_back(next);
        }
      }
      way.otherwise.assign(open.begin() + 1, open.end());
      const bool known = std::any_of(ways.begin(), ways.end(), [&](const HaproxyWay& other) {
        return other.to == way.to && other.otherwise == way.otherwise;
      });
      if (!known) ways.push_back(std::move(way));
    }
  }
  if (!ways.empty()) tell_unreached();
  return ways;
}

void HaproxyWays::tell_unreached() const {
  std::set<std::string> tracked;  // a backend may be there for its checks alone
  for (const HaproxySection& one : sections_) {
    for (const HaproxyServer& server : one.servers) {
      tracked.insert(server.options.tracks.substr(0, server.options.tracks.find('/')));
    }
  }
  for (const HaproxySection& one : sections_) {
    const bool is_left_out = !one.settings.disabled && !is_inner(one) && !reached_.contains(&one) &&
                             !tracked.contains(one.name.text) &&
                             std::any_of(one.servers.begin(), one.servers.end(), serves);
    if (!is_left_out) continue;
    remarks_.add(
        one.name.place,
        one.kind == HaproxySection::Kind::backend
            ? "no request reaches {}: left out"
            : "HAProxy sends all requests of {} to another backend: its servers are left out",
        one.name.text);
  }
}

void HaproxyWays::follow_backend(const HaproxySection& one, Found& found) {
  if (!found.seen.insert(&one).second) return;
  std::set<const HaproxySection*> pools;
  bool own = false;
  bool whole = true;  // each of them is a server, or stands for one pool
  const bool by_cookie = one.settings.cookie == HaproxySettings::Cookie::by_server;
  for (const HaproxyServer& server : one.servers) {
    if (!server.serves()) continue;
    const HaproxySection* const next = behind(server);
    if (next == nullptr || next == &one) {
      own = true;
    } else {
      pools.insert(pool_behind(server));
      // A backup with a cookie is no backup: whoever sets the cookie chooses it.
      const bool chosen = by_cookie && server.options.backup && server.options.has_cookie;
      whole = whole && pool_behind(server) != nullptr && !chosen;
    }
  }
  // Several sections behind one share its requests: they are its members.
  if (own || (whole && pools.size() > 1)) found.to.push_back(&one);
  for (const HaproxyServer& server : one.servers) {
    const HaproxySection* const next = behind(server);
    if (next == nullptr || next == &one || !server.serves()) continue;
    if (whole && (own || pools.size() > 1)) {
      found.used.insert(next);
      found.used.insert(pool_behind(server));
    } else {
      follow(*next, found);
    }
  }
}

void HaproxyWays::follow(const HaproxySection& one, Found& found) {
  if (!found.followed.insert(&one).second) return;
  const bool keeps_requests = one.uses.empty() || !one.uses.back().takes_all() ||
                              backend(one.uses.back().backend.text) == nullptr;
  if (keeps_requests) follow_backend(one, found);
  for (std::size_t i = 0; i < one.uses.size(); ++i) {
    const HaproxySection::Use& use = one.uses[i];
    if (use.backend.text.find("%[") != std::string::npos) {
      follow_computed(use, found);
      continue;
    }
    const HaproxySection* const to = backend(use.backend.text);
    if (to == nullptr) {
      std::vector<std::string> names;
      for (const auto& [name, section] : backends_) names.push_back(name);
      const std::string near = nearest(use.backend.text, names);
      remarks_.add(use.backend.place, "no backend is called {}", use.backend.text,
                   near.empty() ? "" : "write " + near);
      continue;
    }
    const std::optional<HaproxyLeft> left = haproxy_left(one, use);
    if (!left || !is_about_all(*left)) {
      follow_backend(*to, found);
    } else if (left->too_few) {
      stand_in(use, *left, found);
    } else {
      follow_backend(*to, found);
      // What comes by default stands in for it, and has nothing else to do if the rule takes all.
      const HaproxySection::Use& last = one.uses.back();
      if (i + 1 < one.uses.size() && last.condition.empty()) stand_in(last, *left, found);
      if (left->alone) return;
    }
  }
}

/// Of one server: as far as it is the only one.
bool HaproxyWays::is_about_all(const HaproxyLeft& left) const {
  if (left.server.empty()) return true;
  const HaproxySection* const of = backend(left.backend);
  return of != nullptr && std::count_if(of->servers.begin(), of->servers.end(), serves) == 1;
}

void HaproxyWays::follow_computed(const HaproxySection::Use& use, Found& found) {
  const std::string pattern = pattern_of(use.backend.text);
  remarks_.add(use.backend.place,
               "each request says to {} which backend it goes to: all that it may name are taken",
               use.backend.text);
  for (const HaproxySection& other : sections_) {
    if (other.kind == HaproxySection::Kind::backend && !other.settings.disabled &&
        matches(pattern, other.name.text)) {
      follow_backend(other, found);
    }
  }
}

void HaproxyWays::stand_in(const HaproxySection::Use& use, const HaproxyLeft& left, Found& found) {
  const HaproxySection* const to = backend(use.backend.text);
  const HaproxySection* const first = backend(left.backend);
  if (first == nullptr) {
    remarks_.add(use.backend.place, "no backend is called {}", left.backend);
    return;
  }
  if (to == nullptr || to == first) return;
  found.used.insert(to);
  // A page of excuses serves nobody.
  if (std::none_of(to->servers.begin(), to->servers.end(), serves)) return;
  const bool checked = std::any_of(first->servers.begin(), first->servers.end(), [](const auto& s) {
    return s.options.check || !s.options.tracks.empty();
  });
  if (checked) {
    found.stands_in[first].push_back(to);
    enough_[first] = std::max(enough(*first), left.enough);
    return;
  }
  remarks_.add(
      use.backend.place,
      fmt::format("'{}' is never used: no server of {{}} has 'check', so none is ever taken "
                  "for down",
                  use.backend.text),
      left.backend, "write check behind the servers of {}");
}

}  // namespace nines
