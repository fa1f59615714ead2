#include "topologies/importing/terraform/zones.hpp"

#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>

#include "engine/base/lists.hpp"

namespace nines::terraform {
namespace {

constexpr std::size_t kMaxZoneNameLength = 32;
/// An ALB and a DB subnet group both require two zones, so most deployments have at least two.
constexpr std::size_t kDefaultZoneCount = 2;
/// Most regions have three zones, so further subnets are likely to share them.
constexpr std::size_t kUsualZonesInRegion = 3;

bool is_zone_name(std::string_view text) {
  const std::size_t prefix_length = region_prefix(text).size();
  return prefix_length > 0 && text.size() > prefix_length && text.size() <= kMaxZoneNameLength &&
         text.back() >= 'a' &&
         text.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") == std::string_view::npos;
}

/// Returns the `region` of the default AWS provider, if it is a constant or a variable.
std::string_view provider_region(const Json& document) {
  const auto found = values_at(document, "configuration.provider_config.aws.expressions.region");
  if (found.empty()) return {};
  const Json::array_t& references = elements_of(member_of(*found.front(), "references"));
  if (references.size() != 1 || !text_of(references.front()).starts_with("var."))
    return region_prefix(text_of(member_of(*found.front(), "constant_value")));
  const Json& variable =
      member_of(member_of(document, "variables"), text_of(references.front()).substr(4));
  return region_prefix(text_of(member_of(variable, "value")));
}

}  // namespace

std::string_view region_prefix(std::string_view text) {
  const std::size_t digit = text.find_first_not_of("abcdefghijklmnopqrstuvwxyz-");
  if (digit >= kMaxZoneNameLength || text.find('-') < 2 || text.find('-') > 4) return {};
  const bool is_region = text[digit] >= '1' && text[digit] <= '9' && text.find('-') + 1 < digit &&
                         text[digit - 1] == '-';
  return is_region ? text.substr(0, digit + 1) : std::string_view();
}

std::vector<std::string> stated_zones(const Resource& resource, std::string_view path) {
  const Resource before = resource.before();
  const auto is_kept = [&](const char* subnets) {
    return !resource.has(subnets) || resource.texts(subnets) == before.texts(subnets);
  };
  const bool stays_in_place = resource.is_unknown(path) && is_kept("subnet_id") &&
                              is_kept("vpc_zone_identifier") && is_kept("subnets");
  std::set<std::string> zones;
  for (const std::string& text : (stays_in_place ? before : resource).texts(path)) {
    if (is_zone_name(text)) zones.insert(text);
  }
  return {zones.begin(), zones.end()};
}

ZoneFinder::ZoneFinder(const Json& document, const ResourceList& resources, int zone_count)
    : zone_count_(static_cast<std::size_t>(std::max(zone_count, 0))),
      region_(provider_region(document)) {
  std::set<std::string> zones;
  for (const Resource& resource : resources.all()) {
    const bool lists_zones = resource.type == "aws_autoscaling_group" || resource.type == "aws_elb";
    for (const std::string& zone :
         stated_zones(resource, lists_zones ? "availability_zones" : "availability_zone"))
      zones.insert(zone);
  }
  all_zones_.assign(zones.begin(), zones.end());
  std::map<std::string, std::vector<std::string>> by_region;
  for (const std::string& zone : zones) by_region[std::string(region_prefix(zone))].push_back(zone);
  for (const auto& [region, its_zones] : by_region) {
    if (its_zones.size() <= region_zones_.size()) continue;
    region_ = region;
    region_zones_ = its_zones;
  }
  if (region_.empty()) region_ = "region";
}

std::size_t ZoneFinder::max_assumed_zones() const {
  return zone_count_ > 0 ? zone_count_ : std::max(kUsualZonesInRegion, region_zones_.size());
}

Placement ZoneFinder::place_in_subnets(const Links& subnets,
                                       const std::vector<std::string>& stated) const {
  std::set<std::string> zones;
  std::size_t unknown_count = subnets.outside_ids.size();
  for (const Resource* subnet : subnets.resources) {
    const std::vector<std::string> zone = stated_zones(*subnet);
    zones.insert(zone.begin(), zone.end());
    if (zone.empty()) ++unknown_count;
  }
  // After a change of subnets, a plan may still state the old zones, so the subnets count first.
  const bool has_subnets = !zones.empty() || unknown_count > 0;
  const std::size_t most = has_subnets ? zones.size() + unknown_count : stated.size();
  for (const std::string& zone : stated) {
    if (zones.size() < most) zones.insert(zone);
  }
  std::size_t wanted = zone_count_ > 0 ? zone_count_ : kDefaultZoneCount;
  if (most > 0) wanted = stated.empty() ? std::min(most, max_assumed_zones()) : 0;
  const bool is_assumed = subnets.is_guess || (stated.empty() && (most == 0 || unknown_count > 0));
  for (std::size_t i = 0; zones.size() < wanted; ++i) zones.insert(assumed_zone(i));
  return {.zones = {zones.begin(), zones.end()},
          .other_zone = zone_other_than(*zones.begin()),
          .is_assumed = is_assumed};
}

std::string ZoneFinder::assumed_zone(std::size_t index) const {
  index %= max_assumed_zones();
  return index < region_zones_.size() ? region_zones_[index] : fmt::format("zone-{}", index + 1);
}

std::string ZoneFinder::zone_other_than(const std::string& zone) const {
  const std::string_view region = region_prefix(zone);
  for (const std::string& other : region.empty() ? region_zones_ : all_zones_) {
    if (other != zone && other.starts_with(region)) return other;
  }
  if (region.empty()) return zone == "zone-1" ? "zone-2" : "zone-1";
  return fmt::format("{}{}", region, zone.back() == 'a' ? 'b' : 'a');
}

}  // namespace nines::terraform
