#include "topologies/loading/load.hpp"

#include <algorithm>
#include <filesystem>
#include <functional>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "engine/base/text.hpp"
#include "topologies/document/parts.hpp"
#include "topologies/language/reader.hpp"
#include "topologies/loading/warnings.hpp"
#include "topologies/reading/loader.hpp"
#include "topologies/reading/resolve.hpp"
#include "topologies/structure/success.hpp"

namespace nines {
namespace {

/// Whoever draws a topology goes from groups to their members: in a draft they may be in one
/// another in a circle.
void cut_circles(Topology& topology) {
  enum class Mark : unsigned char { unseen, open, done };
  std::vector<Mark> marks(topology.groups.size(), Mark::unseen);
  const std::function<void(std::size_t)> visit = [&](std::size_t g) {
    marks[g] = Mark::open;
    std::erase_if(topology.groups[g].members, [&](const Ref& member) {
      return member.group && marks[member.index] == Mark::open;
    });
    for (const Ref& member : topology.groups[g].members) {
      if (member.group && marks[member.index] == Mark::unseen) visit(member.index);
    }
    marks[g] = Mark::done;
  };
  for (std::size_t g = 0; g < topology.groups.size(); ++g) {
    if (marks[g] == Mark::unseen) visit(g);
  }
}

/// Whoever serves first in a group with roles, if no path leads through them though one leads
/// through those that stand by: why; empty: there is no such group.
std::string first_out_of_reach(const Topology& topology, const TopologyService& service,
                               const Success& success, const System& system) {
  for (const TopologyPath& path : service.paths) {
    for (std::size_t i = 0; i < path.steps.size(); ++i) {
      for (const std::size_t g : path.steps[i].groups) {
        const CompiledGroup& group = system.groups[g];
        const std::vector<Ref>& members = topology.groups[g].members;
        if (group.roles.places == 0 || std::ranges::any_of(members, &Ref::group)) continue;
        Ups up(topology.components.size(), 1);
        std::vector<std::string> first;
        for (std::size_t m = 0; m < group.members.size(); ++m) {
          const CellId active = group.members[m].active;
          const bool serves =
              active == kNone<CellId> || system.model->cells[index(active)].initial != 0;
          if (serves) first.push_back(group.members[m].name());
          if (!serves) up[members[m].index] = 0;
        }
        if (success.need_of(g) > first.size() || success.stands(up)) continue;
        const bool one = first.size() == 1;
        return fmt::format(
            "'{}' {} first in '{}' and {} not reached from {}{}, over links and forwarders",
            fmt::join(first, "' and '"), one ? "serves" : "serve", group.name, one ? "is" : "are",
            i == 0 ? "the client" : "the group before it",
            i + 1 == path.steps.size() ? "" : ", or does not reach the group behind it");
      }
    }
  }
  return {};
}

/// Why a service is down with everything up.
std::string why_down(const Topology& topology, const TopologyService& service,
                     const Success& success, const System& system) {
  if (!success.stands(Ups(topology.components.size(), 1))) {
    return "some group is not reached from the one before it, over links and forwarders";
  }
  std::string first = first_out_of_reach(topology, service, success, system);
  if (!first.empty()) return first;
  return service.has_workload()
             ? "its groups have too little capacity for its workload"
             : "who serves first in some group is not reached from the one before it, over links "
               "and forwarders";
}

/// A service that is down with everything up has no path, or too little capacity. Returns the
/// system, if it takes that to find out.
const System* check_that_all_can_be_available(const Prepared& topology, Diagnostics& diagnostics) {
  const auto may_be_down = [](const TopologyService& service) {
    return service.settings.number("serves_at_least") > 0;
  };
  if (!topology.networked() && std::ranges::none_of(topology.services, may_be_down)) return {};
  const System* const system = &topology.system();
  std::size_t compiled = 0;
  for (const TopologyService& service : topology.services) {
    while (system->services[compiled].part_of) ++compiled;
    const SignalId available = system->services[compiled++].available;
    if (system->model->initial.signal[index(available)] != 0) continue;
    const Success success(topology, static_cast<std::size_t>(&service - topology.services.data()));
    const bool has_way = success.stands(Ups(topology.components.size(), 1));
    if (has_way && service.settings.number("serves_at_least") > 0 &&
        !service.settings.table("profile").empty()) {
      continue;  // too small for this hour's load; at others it may do
    }
    diagnostics.add(service.place,
                    fmt::format("service '{}' is down even with everything up: {}", service.name,
                                why_down(topology, service, success, *system)));
  }
  return system;
}

/// What concerns a value of a part is told where the document names the part.
std::vector<Diagnostic> in_document(std::vector<Diagnostic> all, const Resolved& resolved) {
  for (Diagnostic& one : all) {
    if (!is_in_catalogue(one.place)) continue;
    const auto behind = resolved.parts.upper_bound(one.place.begin);
    one.place = behind == resolved.parts.begin() ? Place{} : std::prev(behind)->second;
  }
  std::ranges::stable_sort(all, {}, [](const Diagnostic& one) { return one.place.begin; });
  return all;
}

Loaded loaded_from(Source source, Node node, NamedFiles files, Diagnostics diagnostics,
                   Hashed hashed) {
  Loaded loaded{std::move(source), std::move(node), std::move(files)};
  const Node& root = loaded.root;
  if (diagnostics.empty() && root.kind != Node::Kind::map) {
    diagnostics.add(root.place,
                    root.kind == Node::Kind::null
                        ? "the file is empty; expected a topology"
                        : fmt::format("the file is {}; expected a topology", root.described()),
                    "begin with 'nines: 1' and see `nines schema`");
  }
  const bool is_for_class =
      root.find("nines-lesson") != nullptr || root.find("nines-homework") != nullptr;
  if (is_for_class) {
    diagnostics.add(root.entries.front().key.place,
                    "the file is a lesson or homework; expected a topology",
                    "nines-gui plays a lesson, and `nines lesson check` marks homework");
  }
  if (root.kind != Node::Kind::map || is_for_class) {
    loaded.diagnostics = diagnostics.sorted();
    return loaded;
  }
  Topology topology = Loader(resolve(root, diagnostics, loaded.files), diagnostics).load();
  topology.name = std::filesystem::path(loaded.source.path()).stem().string();
  if (!diagnostics.empty()) {
    cut_circles(topology);
    loaded.diagnostics = in_document(diagnostics.sorted(), *topology.resolved);
    loaded.draft = std::move(topology);
    return loaded;
  }
  auto prepared = std::make_shared<const Prepared>(std::move(topology), hashed);
  const System* const system = check_that_all_can_be_available(*prepared, diagnostics);
  loaded.diagnostics = diagnostics.sorted();
  loaded.never_stands = !diagnostics.empty();
  if (loaded.never_stands) {
    loaded.draft = static_cast<const Topology&>(*prepared);
    return loaded;
  }
  loaded.warnings =
      in_document(warnings_about(*prepared, loaded.root, system), *prepared->resolved);
  if (system != nullptr) loaded.never_reached = copies_never_reached(*prepared, *system);
  loaded.topology = std::move(prepared);
  return loaded;
}

}  // namespace

Loaded load_topology(std::string path, std::string text, NamedFiles files, Hashed hashed) {
  if (text.starts_with("\xEF\xBB\xBF")) text.erase(0, 3);
  const Source source(std::move(path), std::move(text));
  Diagnostics diagnostics;
  Node root = read_document(source, diagnostics);
  return loaded_from(source, std::move(root), std::move(files), std::move(diagnostics), hashed);
}

Loaded load_topology(Source source, Node root, NamedFiles files) {
  return loaded_from(std::move(source), std::move(root), std::move(files), {}, Hashed::yes);
}

Loaded load_topology_file(const std::string& path, Hashed hashed) {
  TextFile file = read_text_file(path, kMostBytes);
  if (file.bytes > kMostBytes) {
    const auto why =
        fmt::format("the file has {} bytes; at most {} are read", file.bytes, kMostBytes);
    return {.source = Source(path, ""), .diagnostics = {{{0, 0}, why, {}}}};
  }
  const std::string directory = std::filesystem::path(path).parent_path().string();
  return load_topology(path, std::move(file.text), directory.empty() ? "." : directory, hashed);
}

}  // namespace nines
