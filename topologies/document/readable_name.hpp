// The names that reports show for components and groups: the `title`, or else the name in the file.
// A title is the user's text, so escape it for HTML or SVG.
#pragma once

#include <string>

#include "topologies/document/topology.hpp"

namespace nines {

/// Returns the title of a component, link, stream or domain, or of its type, or else its name. The
/// components of a name range or type share one title, which suits a parts list.
std::string readable_name(const TopologyComponent& component);
/// Returns the title of a group, or else its name. The shards of a group share one title.
std::string readable_name(const TopologyGroup& group);

/// Returns a readable name that identifies the component or group that results call `name`
/// ("web-2", "domain:rack-a"). A shared title is followed by the name: "Web server (web-2)".
/// Returns `name` itself if the topology has nothing of that name.
std::string readable_name(const Topology& topology, const std::string& name);

}  // namespace nines
