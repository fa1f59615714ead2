#include "studies/planning/orders/offering.hpp"

#include <algorithm>
#include <ranges>

#include <fmt/format.h>
#include <boost/algorithm/string/predicate.hpp>

#include "engine/base/lists.hpp"
#include "topologies/editing/changes/generator.hpp"
#include "topologies/editing/changes/sizing.hpp"

namespace nines {
namespace {

using PickKind = Offering::Pick::Kind;

/// Returns a copy of each offering for each alternative, which `pick` applies.
template <class Alternatives, class Apply>
std::vector<Offering> combined_with(const std::vector<Offering>& offerings,
                                    const Alternatives& alternatives, const Apply& pick) {
  std::vector<Offering> combined;
  for (const Offering& offering : offerings) {
    for (const auto& alternative : alternatives) {
      if (combined.size() <= kMaxOfferings) pick(combined.emplace_back(offering), alternative);
    }
  }
  return combined;
}

LoadResult sample_of(const LoadResult& file, const Offering& offering) {
  std::size_t least = 3;
  for (const auto& [group, scheme] : offering.schemes) {
    const bool has_level = offering.document.find({"groups", group, "level"}) != nullptr;
    least = std::max(least, (has_level ? 2 : 1) * scheme.width());
  }
  std::vector<std::string> quotes;
  for (const OpenRange& range : offering.ranges) quotes.push_back(range.quotes.front());
  return load_sample({file.source, offering.document.root(), file.data_files}, quotes, least);
}

std::size_t count_present(const Topology& sample, const TopologyGroup& group,
                          const std::vector<OpenRange>& ranges) {
  return static_cast<std::size_t>(
      std::ranges::count_if(group.component_members(), [&](std::size_t c) {
        return std::ranges::none_of(ranges, [&](const OpenRange& range) {
          return range.has_member(sample.components[c].name);
        });
      }));
}

/// Returns nothing if the group stays as it is written.
std::vector<ArrayScheme> allowed_schemes(const Topology& sample, const TopologyGroup& group,
                                         const Offering& offering) {
  const YamlValue* const keys = offering.document.find({"groups", group.name});
  if (keys == nullptr || !group.policy->is_disk_array) return {};
  std::vector<ArrayScheme> schemes = read_schemes(*keys);
  const auto is_owned = [&](std::size_t c) { return sample.components[c].is_owned(); };
  if (!schemes.empty() && std::ranges::any_of(group.component_members(), is_owned))
    schemes.resize(1);
  const ArrayScheme own = scheme_of_array(group);
  const std::size_t present = count_present(sample, group, offering.ranges);
  // A RAID that states no `set_size` is one set, and so has no width until it has disks.
  if (!schemes.empty() || group.pool_layout || keys->find("set_size") != nullptr ||
      own.parity == 0 || own.width() < group.members.size() || present == group.members.size())
    return schemes;
  if (group.spec.level && own.data == 1) return {{1, std::max<std::size_t>(present, 2) - 1}};
  if (present > own.parity) return {{present - own.parity, own.parity}};
  schemes = schemes_with_parity(group, own.parity);
  if (group.spec.level) schemes.erase(schemes.begin());  // copies are another level
  return schemes;
}

YamlValue& group_to_edit(EditableDocument& document, const std::string& name) {
  const auto key_of_entry = [](const MapEntry& entry) { return entry.key.text; };
  YamlValue& groups =
      std::ranges::find(document.root_to_edit().entries, "groups", key_of_entry)->value;
  return std::ranges::find(groups.entries, name, key_of_entry)->value;
}

std::vector<Offering> with_quotes_and_schemes(const LoadResult& file,
                                              const PurchaseOptions& options, Offering base) {
  base.ranges = find_open_ranges(base.document.root());
  std::map<std::string, std::vector<ArrayScheme>> schemes_by_group = options.schemes_by_group;
  if (const LoadResult sample =
          options.are_implied ? LoadResult{file.source} : sample_of(file, base);
      is_usable_sample(sample)) {
    for (const TopologyGroup& group : any_topology_of(sample).groups)
      schemes_by_group[group.name] = allowed_schemes(any_topology_of(sample), group, base);
  }
  std::vector offerings{base};
  for (std::size_t r = 0; r < base.ranges.size(); ++r) {
    offerings = combined_with(
        offerings, base.ranges[r].quotes, [&](Offering& offering, const std::string& quote) {
          offering.ranges[r].quotes = {quote};
          offering.picks.push_back({PickKind::quote, base.ranges[r].key(), quote});
        });
  }
  for (const auto& [group, schemes] : schemes_by_group) {
    if (schemes.empty()) continue;
    offerings = combined_with(offerings, schemes, [&](Offering& offering, ArrayScheme scheme) {
      write_scheme(group_to_edit(offering.document, group), scheme);
      offering.schemes[group] = scheme;
      offering.picks.push_back({PickKind::scheme, group,
                                scheme.data == 1
                                    ? fmt::format("{} copies", scheme.width())
                                    : fmt::format("{}+{}", scheme.data, scheme.parity)});
    });
  }
  return offerings;
}

/// `spread` restarts in each YAML entry, so the list is rotated to continue the round robin.
std::optional<YamlValue> domain_of_lot(const Topology& sample, const StockModel::Offer& offer,
                                       std::size_t position, std::size_t count) {
  if (offer.sample_at(position) == offer.samples.front()) return std::nullopt;
  const auto scalar = [](const std::string& text) {
    return YamlValue{YamlValue::Kind::scalar, text};
  };
  const auto domains_at = [&](std::size_t turn) {
    return sample.components[offer.sample_at(position + turn)].failure_domains;
  };
  YamlValue all{YamlValue::Kind::sequence};
  for (std::size_t d = 0; d < domains_at(0).size(); ++d) {
    std::vector<std::string> names;
    for (std::size_t turn = 0; turn < std::min(count, offer.samples.size()); ++turn)
      add_unique(names, sample.components[domains_at(turn).at(d)].declared_name());
    YamlValue& entry = all.items.emplace_back(scalar(names.front()));
    if (names.size() == 1) continue;
    entry = {YamlValue::Kind::map};
    YamlValue& places =
        entry.entries.emplace_back(scalar("spread"), YamlValue{YamlValue::Kind::sequence}).value;
    for (const std::string& name : names) places.items.push_back(scalar(name));
  }
  return all.items.size() == 1 ? all.items.front() : all;
}

/// The disks of one lot take turns over its hosts.
void add_lots_in_free_bays(const StockModel& model, const std::vector<std::size_t>& hosts,
                           std::optional<int> month, std::vector<Lot>& lots) {
  const std::size_t lots_before = lots.size();
  for (const auto round : hosts | std::views::chunk_by(std::less())) {
    std::vector<std::string> names;
    for (const std::size_t host : round) names.push_back(model.name_of_host(host));
    const bool continues_last = lots.size() > lots_before &&
                                lots.back().count % lots.back().hosts.size() == 0 &&
                                boost::starts_with(lots.back().hosts, names);
    if (!continues_last) lots.push_back({0, month, names});
    lots.back().count += names.size();
  }
}

std::vector<Lot> lots_of_range(const StockModel& model, std::size_t range, const Orders& orders) {
  const StockModel::Offer& offer = model.offers()[range];
  const auto takes_disks = [&](const StockModel::Offer& disk) {
    return std::ranges::any_of(
        disk.hosts, [&](std::size_t host) { return model.sample_members().contains(host); });
  };
  // `added` also keeps the disks that were there out of the new hosts.
  const bool marks_first_order =
      std::ranges::any_of(model.sample().components, &TopologyComponent::is_owned) ||
      (!model.present().hosts.empty() && std::ranges::any_of(model.offers(), takes_disks));
  std::vector<Lot> lots;
  std::size_t position = 0;
  for (const Delivery& delivery : orders.deliveries) {
    const Delivery::Units& units = delivery.units[range];
    const std::optional<int> month =
        marks_first_order || delivery.month > 0 ? std::optional(delivery.month) : std::nullopt;
    if (const std::size_t count = units.count - units.older_hosts.size(); count > 0) {
      lots.push_back({count,
                      month,
                      {},
                      offer.is_disk_in_host()
                          ? std::nullopt
                          : domain_of_lot(model.sample(), offer, position, count)});
    }
    add_lots_in_free_bays(model, units.older_hosts, month, lots);
    position += units.count;
  }
  // Disks that take turns over all their hosts can stay as they are written.
  if (lots.size() == 1 && !lots.front().month && lots.front().hosts.size() == offer.hosts.size())
    lots.front().hosts.clear();
  return lots;
}

}  // namespace

std::vector<Offering> list_offerings(const LoadResult& file, const PurchaseOptions& options) {
  if (!options.errors.empty() || (options.are_implied && options.choices.empty() &&
                                  find_open_ranges(options.document.root()).empty()))
    return {};
  std::vector<Offering> bases{{options.document}};
  for (const PurchaseChoice& choice : options.choices) {
    bases = combined_with(bases, choice.options,
                          [&](Offering& offering, const PurchaseChoice::Option& option) {
                            apply_option(option, offering.document);
                            offering.picks.push_back({PickKind::option, choice.name, option.name});
                          });
  }
  std::vector<Offering> offerings;
  for (Offering& base : bases) {
    if (offerings.size() <= kMaxOfferings) {
      offerings.append_range(with_quotes_and_schemes(file, options, std::move(base)) |
                             std::views::as_rvalue);
    }
  }
  return offerings;
}

void load_offering(const LoadResult& file, const PurchaseOptions& options, Offering& offering) {
  offering.model.reset();
  offering.sample = std::make_shared<const LoadResult>(sample_of(file, offering));
  if (!is_usable_sample(*offering.sample)) return;
  offering.model = std::make_shared<const StockModel>(any_topology_of(*offering.sample),
                                                      offering.ranges, options.default_bays);
  offering.limits = {};
  for (const OpenRange& range : offering.ranges) {
    const auto found = options.minimum_by_range.find(range.key());
    const PurchaseOptions::Minimum minimum =
        found == options.minimum_by_range.end() ? PurchaseOptions::Minimum() : found->second;
    offering.limits.least_first.push_back(minimum.count);
    offering.limits.disks_per_host.push_back(minimum.per_host);
    offering.limits.idle.push_back(0);
    offering.limits.least_each.push_back(0);
  }
}

LoadResult write_orders(const LoadResult& file, const Offering& offering, const Orders& orders) {
  const StockModel& model = *offering.model;
  EditableDocument document = offering.document;
  for (const TopologyGroup& group : model.sample().groups) {
    const auto scheme = offering.schemes.find(group.name);
    if (scheme == offering.schemes.end()) continue;
    std::size_t disks = count_present(model.sample(), group, offering.ranges);
    for (const Delivery& delivery : orders.deliveries) {
      for (const auto& [offer, units] : std::views::zip(model.offers(), delivery.units))
        disks += contains(group.component_members(), offer.samples.front()) ? units.count : 0;
    }
    write_scheme(group_to_edit(document, group.name), scheme->second,
                 disks == scheme->second.width());
  }
  for (std::size_t r = 0; r < offering.ranges.size(); ++r) {
    close_range(document.root_to_edit(), offering.ranges[r], offering.ranges[r].quotes.front(),
                lots_of_range(model, r, orders));
  }
  const std::optional<std::string> text = document.text();
  return load_topology(file.source.path(),
                       text ? *text : document.text_of_fragment(document.root()), file.data_files);
}

}  // namespace nines
