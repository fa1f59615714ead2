#include "topologies/importing/haproxy.hpp"

#include <algorithm>
#include <optional>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "topologies/importing/haproxy_machines.hpp"
#include "topologies/importing/haproxy_pool.hpp"
#include "topologies/language/spelled.hpp"

namespace nines {
namespace {

using Passes = HaproxyCheck::Passes;

/// How a cluster finds its next primary, which no haproxy.cfg says.
struct Election {
  const char* name;
  const char* replication;
  const char* detection;
  double promotion_s;
};
// As in the library: postgresql-patroni and redis-sentinel say where the figures come from. MongoDB
// 8.0, "Replica set configuration": heartbeats each 2 s, and an election after 10 s.
constexpr Election kPatroni{"Patroni", "{lag: 100ms}",
                            "{heartbeat: {interval: 10s, misses: 3, process_ends: 5min}}", 2.0};
constexpr Election kSentinel{"Sentinel", "{lag: 10ms}",
                             "{heartbeat: {interval: 1s, misses: 31, process_ends: 30s}}", 1.2};
constexpr Election kMongo{"MongoDB", "{lag: 100ms}", "{heartbeat: {interval: 2s, misses: 5}}", 2.0};

const Election& election_of(const HaproxyChecks& checks) {
  using Product = HaproxyCheck::Product;
  const Product checked = checks.check->product();
  const Product product = checked != Product::unknown ? checked : checks.section->product();
  return product == Product::redis ? kSentinel : product == Product::mongodb ? kMongo : kPatroni;
}

/// Databases that copy each write to all members: nothing is lost when another one takes over.
/// Their checks ask `clustercheck`, by its answer or on its port 9200 (Percona XtraDB Cluster,
/// "Load balancing with HAProxy"; OpenStack High Availability Guide), or a name says it.
bool copies_each_write(const HaproxySection& one, const HaproxyPool& pool) {
  std::string names = one.name.text;
  for (const HaproxyServer& server : one.servers) {
    const HaproxyChecks checks = pool.checks_of(server);
    if (checks.check->product() == HaproxyCheck::Product::galera) return true;
    if (checks.options->check_port == "9200" || checks.check->port == "9200") return true;
    names += " " + server.name.text;
  }
  std::transform(names.begin(), names.end(), names.begin(), [](unsigned char c) {
    return static_cast<char>(c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c);
  });
  return std::ranges::any_of(
      std::initializer_list<const char*>{"galera", "pxc", "xtradb", "wsrep"},
      [&](const char* word) { return names.find(word) != std::string::npos; });
}

class Importer {
 public:
  explicit Importer(Source source) : source_(std::move(source)) {}

  Imported import() {
    file_ = read_haproxy(source_, diagnostics_, remarks_);
    if (file_.mark) {
      Diagnostics only;
      only.add(*file_.mark, fmt::format("this is a template that is not filled in: '{}'",
                                        source_.at(*file_.mark)));
      return {source_, {}, only.sorted()};
    }
    if (all_warnings()) build();
    remarks_.tell(diagnostics_);
    Imported imported{source_, {}, diagnostics_.sorted()};
    if (all_warnings()) {
      imported.topology = draft_.text();
    } else if (!is_empty_) {
      std::erase_if(imported.diagnostics, [](const Diagnostic& d) { return d.warning; });
    }
    return imported;
  }

 private:
  bool all_warnings() const {
    const std::vector<Diagnostic> all = diagnostics_.sorted();
    return std::ranges::all_of(all, &Diagnostic::warning);
  }

  void build() {
    ways_.emplace(file_.sections, remarks_);
    std::vector<HaproxyWay> ways = ways_->find();
    if (ways.empty()) {
      is_empty_ = true;
      diagnostics_.add({0, 0},
                       "no server gets any request: there is nothing to import; expected a "
                       "'frontend' or 'listen' with servers");
      return;
    }
    machines_.emplace(file_.sections, *ways_, draft_, remarks_);
    const std::string balancer = draft_.free_name("haproxy");
    draft_.components.push_back({balancer, DraftType::balancer, machines_->own()});
    for (HaproxyWay& way : ways) {
      add_group(*way.to);
      keep_apart(way);
      for (const HaproxySection* other : way.otherwise) add_group(*other);
    }
    const std::string edge = draft_.free_name("edge");
    draft_.groups.insert(draft_.groups.begin(), {edge, "active_active", {balancer}, {}, ""});
    std::vector<std::string> names;
    for (const HaproxyWay& way : ways) {
      const std::string behind = way.otherwise.empty() ? group_of(*way.to) : with_others(way);
      if (behind.empty()) continue;
      names.push_back(behind);
      draft_.add_service(way.name, fmt::format("[{}, {}]", edge, behind),
                         takes_writes(*way.to) ? "{reads: 100/s, writes: 10/s}" : "{reads: 100/s}");
    }
    draft_.title = names.size() > 3 ? fmt::format("{} services behind one HAProxy", names.size())
                                    : fmt::format("{} behind one HAProxy", fmt::join(names, ", "));
    draft_.comment =
        "# From a haproxy.cfg. It tells who serves and how soon a failure is noticed. How often "
        "parts\n"
        "# fail, how long repairs take and how many requests come are ordinary values: put "
        "yours.\n";
  }

  /// A group counts each component once: a stand-in with a machine of those before it is left out.
  void keep_apart(HaproxyWay& way) {
    std::set<std::string> before;
    const auto shares = [&](const HaproxySection* one) {
      std::set<std::string> own;
      for (const HaproxyServer& server : one->servers) {
        if (server.serves() && ways_->behind(server) == nullptr)
          own.insert(machines_->key_of(server));
      }
      if (std::ranges::any_of(own, [&](const auto& key) { return before.contains(key); })) {
        remarks_.add(one->name.place,
                     "{} has a machine of the backend that it stands in for: left out",
                     one->name.text);
        return true;
      }
      before.merge(own);
      return false;
    };
    shares(way.to);
    std::erase_if(way.otherwise, shares);
  }

  /// A group of a backend and those that stand in for it while it has too few servers.
  std::string with_others(const HaproxyWay& way) {
    DraftGroup group;
    group.members.push_back(group_of(*way.to));
    for (const HaproxySection* other : way.otherwise) group.members.push_back(group_of(*other));
    std::erase(group.members, "");
    if (group.members.size() < 2) return group_of(*way.to);
    const std::vector<std::string> others(group.members.begin() + 1, group.members.end());
    group.name = draft_.free_name(fmt::format("{}-or-{}", group.members[0], group.members[1]));
    group.policy = "active_active";
    group.keys = {{"backup", fmt::format("[{}]", fmt::join(others, ", "))},
                  {"detection", pool_of(*way.to).detection_of_last(way.to->servers.front())}};
    draft_.groups.push_back(std::move(group));
    return draft_.groups.back().name;
  }

  HaproxyPool pool_of(const HaproxySection& one) {
    return {file_, one, [this](const std::string& name) { return ways_->backend(name); }, remarks_};
  }

  bool takes_writes(const HaproxySection& one) {
    const Passes passes = pool_of(one).passes(one.servers.front());
    return passes != Passes::replicas &&
           (is_database(one) || (passes == Passes::primary && one.settings.tcp));
  }

  // ---- Groups

  /// Servers that get requests, backups last. One that is another section of this file stands for
  /// the group behind that, or for its only member.
  std::vector<HaproxyMember> members_of(const HaproxySection& one) {
    std::vector<HaproxyMember> members;
    for (const HaproxyServer& server : one.servers) {
      if (!server.serves()) {
        remarks_.add(server.name.place, "no request goes to {}: left out", server.name.text);
        continue;
      }
      const HaproxySection* const next = ways_->behind(server);
      const HaproxySection* const behind = ways_->pool_behind(server);
      if (next == nullptr || next == &one) {
        members.push_back({&server, machines_->component_of(one, server)});
      } else if (behind != nullptr && behind != &one) {
        const std::string name = member_behind(*behind);
        if (!name.empty()) members.push_back({&server, name});
      }
    }
    std::stable_partition(members.begin(), members.end(), [](const HaproxyMember& member) {
      return !member.server->options.backup;
    });
    return members;
  }

  /// Empty: they lead in a circle.
  std::string member_behind(const HaproxySection& one) {
    const auto serves = [](const HaproxyServer& server) { return server.serves(); };
    if (std::ranges::count_if(one.servers, serves) == 1) {
      return machines_->component_of(one, *std::ranges::find_if(one.servers, serves));
    }
    add_group(one);
    return group_of(one);
  }

  /// Empty: it has none, or not yet.
  std::string group_of(const HaproxySection& one) const {
    const auto found = group_of_.find(&one);
    return found == group_of_.end() ? "" : found->second;
  }

  /// Each once; two entries of one machine are one member.
  std::vector<std::string> names_of(const std::vector<HaproxyMember>& members) {
    std::vector<std::string> names;
    for (const HaproxyMember& member : members) {
      if (std::ranges::find(names, member.name) == names.end()) {
        names.push_back(member.name);
      } else {
        remarks_.add(member.server->name.place,
                     "the section has the machine of {} already: taken for one member",
                     member.server->name.text);
      }
    }
    return names;
  }

  /// Who serves: all, the primary of a database, the active one of a service, or the first one,
  /// which nobody tells what a backup has written meanwhile.
  enum class Kind : unsigned char { shares, leads, stands_by, hands_over };

  static Kind kind_of(const HaproxySection& one, const HaproxyPool& pool,
                      const std::vector<HaproxyMember>& members, std::size_t size) {
    if (size < 2) return Kind::shares;
    const Passes passes = pool.passes(*members.front().server);
    const bool is_data = is_database(one);
    if (passes == Passes::primary) {
      return is_data || one.settings.tcp ? Kind::leads : Kind::stands_by;
    }
    if (passes == Passes::active) return is_data ? Kind::leads : Kind::stands_by;
    const auto active = std::ranges::count_if(
        members, [](const auto& member) { return !member.server->options.backup; });
    return is_data && active < 2 && !copies_each_write(one, pool) ? Kind::hands_over : Kind::shares;
  }

  static bool overlap(const std::vector<std::string>& some,
                      const std::vector<std::string>& others) {
    return std::ranges::any_of(some, [&](const std::string& name) {
      return std::ranges::find(others, name) != others.end();
    });
  }

  void add_group(const HaproxySection& one) {
    if (!group_of_.emplace(&one, "").second) return;
    const std::vector<HaproxyMember> members = members_of(one);
    if (members.empty()) {
      group_of_.erase(&one);
      return;
    }
    DraftGroup group;
    group.members = names_of(members);
    const HaproxyPool pool = pool_of(one);
    Kind kind = kind_of(one, pool, members, group.members.size());
    if (kind != Kind::shares) {
      // A component has one role. Several backends may find the same one of a cluster.
      for (const DraftGroup& other : draft_.groups) {
        const bool has_roles =
            other.policy == "primary_replica" || other.policy == "active_standby";
        if (!has_roles || !overlap(group.members, other.members)) continue;
        if (group.members == other.members ||
            (kind != Kind::hands_over &&
             std::is_permutation(group.members.begin(), group.members.end(), other.members.begin(),
                                 other.members.end()))) {
          group_of_[&one] = other.name;
          return;
        }
        kind = Kind::shares;
      }
    }
    group.name = group_name(one);
    group_of_[&one] = group.name;
    const HaproxyChecks checks = pool.checks_of(*members.front().server);
    if (kind == Kind::leads) lead(one, checks, group);
    if (kind == Kind::stands_by) stand_by(one, checks, group);
    if (kind == Kind::hands_over) hand_to_backup(one, pool, members, group);
    if (kind == Kind::shares) share(one, pool, members, group);
    if (group.members.size() > 1) pool.tell_of_sessions(members);
    draft_.groups.push_back(std::move(group));
  }

  /// A member may be called like its group is in the file.
  std::string group_name(const HaproxySection& one) const {
    const bool taken = std::ranges::any_of(
        draft_.components, [&](const auto& it) { return it.name == one.name.text; });
    return draft_.free_name(taken ? one.name.text + "-servers" : one.name.text);
  }

  /// The cluster elects by itself; HAProxy only follows.
  void lead(const HaproxySection& one, const HaproxyChecks& checks, DraftGroup& group) {
    const Election& by = election_of(checks);
    group.comment = fmt::format(
        "only the primary passes the check: defaults of {} elect the next one", by.name);
    group.policy = "primary_replica";
    group.keys = {{"replication", by.replication},
                  {"detection", by.detection},
                  {"takeover", written_duration(by.promotion_s + checks.options->rise *
                                                                     checks.options->interval_s)}};
    remarks_.add(
        one.name.place,
        "the checks of {} find the primary of a cluster: how that is elected is not in this file",
        one.name.text);
  }

  /// Vault, HDFS, YARN and HBase have one that is active.
  void stand_by(const HaproxySection& one, const HaproxyChecks& checks, DraftGroup& group) {
    // Hadoop 3.4, `ha.zookeeper.session-timeout.ms`: 10 s.
    group.comment = "only the active one passes the check: after 10 s, a default, another one is";
    group.policy = "active_standby";
    group.keys = {
        {"detection", "{delay: {down: 10s}}"},
        {"takeover", written_duration(checks.options->rise * checks.options->interval_s)}};
    remarks_.add(one.name.place,
                 "the checks of {} find the one member that is active: how that is chosen is not "
                 "in this file",
                 one.name.text);
  }

  /// If nobody copies them back, the first one never gets the writes that a backup takes.
  void hand_to_backup(const HaproxySection& one, const HaproxyPool& pool,
                      const std::vector<HaproxyMember>& members, DraftGroup& group) {
    group.policy = "primary_replica";
    group.keys = {{"replication", "{lag: 100ms}"},
                  {"promotion", "none"},
                  {"failback", "automatic"},
                  {"detection", pool.detection(members)}};
    DraftGroup other = group;
    other.policy = "active_active";
    other.keys = pool.keys(members, group.members);
    remarks_.add(one.name.place,
                 "does the first server of {} get what a backup has written meanwhile? Here it is "
                 "lost",
                 one.name.text, fmt::format("write {} in the topology", other.line()));
  }

  void share(const HaproxySection& one, const HaproxyPool& pool,
             const std::vector<HaproxyMember>& members, DraftGroup& group) {
    group.policy = "active_active";
    if (group.members.size() < 2) return;  // nothing to choose from
    std::set<std::string> active;
    for (const HaproxyMember& member : members) {
      if (!member.server->options.backup) active.insert(member.name);
    }
    const auto asked = static_cast<std::size_t>(ways_->enough(one));
    const std::size_t need = std::min(asked, active.size());
    if (need > 1) group.keys.emplace_back("need", std::to_string(need));
    if (asked > std::max<std::size_t>(1, need)) {
      remarks_.add(one.name.place,
                   "a rule asks for more servers than {} has: taken for all of them",
                   one.name.text);
    }
    for (auto& key : pool.keys(members, group.members)) group.keys.push_back(std::move(key));
    if (pool.passes(*members.front().server) == Passes::replicas) {
      remarks_.add(one.name.place,
                   "only replicas pass the checks of {}: here the primary serves, too",
                   one.name.text);
    }
  }

  Source source_;
  Diagnostics diagnostics_;
  Remarks remarks_;
  HaproxyFile file_;
  std::optional<HaproxyWays> ways_;
  std::optional<HaproxyMachines> machines_;
  std::map<const HaproxySection*, std::string> group_of_;
  Draft draft_;
  bool is_empty_ = false;  ///< warnings may say why
};

}  // namespace

Imported import_haproxy(Source source) { return Importer(std::move(source)).import(); }

}  // namespace nines
