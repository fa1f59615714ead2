#include "topologies/layout/columns.hpp"

#include <map>

#include "engine/base/lists.hpp"
#include "topologies/layout/rows.hpp"

namespace nines {
namespace {

constexpr std::size_t kMostUnfolded = 4;  // columns that are alike
constexpr std::size_t kTop = SIZE_MAX;

class ColumnFinder {
 public:
  ColumnFinder(const Topology& topology, bool folds, const std::set<std::string>& open)
      : all_(topology.components), folds_(folds), open_(open) {
    plan_.slot_of.resize(all_.size());
    for (std::size_t c = 0; c < all_.size(); ++c) {
      const std::size_t in = all_[c].domains.empty() ? kTop : all_[c].domains.front();
      if (all_[c].is(Part::domain)) domains_in_[in].push_back(c);
      if (all_[c].in_graph()) parts_in_[in].push_back(c);
    }
  }

  ColumnPlan plan() {
    add_columns(domains_in_[kTop], 0);
    return std::move(plan_);
  }

 private:
  void add_parts_below(std::size_t domain, std::vector<std::size_t>& parts) {
    append(parts, parts_in_[domain]);
    for (const std::size_t inner : domains_in_[domain]) add_parts_below(inner, parts);
  }

  void add_slot(const std::vector<std::size_t>& parts) {
    if (parts.empty()) return;
    for (const std::size_t part : parts) plan_.slot_of[part] = plan_.slots;
    ++plan_.slots;
  }

  void add_without_parts(std::size_t domain) {
    plan_.without_parts.push_back(domain);
    for (const std::size_t inner : domains_in_[domain]) add_without_parts(inner);
  }

  void add_columns(const std::vector<std::size_t>& domains, std::size_t depth) {
    std::map<std::string, std::vector<std::size_t>> alike;
    std::vector<std::size_t> filled;
    for (const std::size_t domain : domains) {
      std::vector<std::size_t> parts;
      add_parts_below(domain, parts);
      if (parts.empty()) {
        add_without_parts(domain);
        continue;
      }
      filled.push_back(domain);
      alike[stem_of(all_[domain].name)].push_back(domain);
    }
    for (const std::size_t domain : filled) {
      const std::string key = stem_of(all_[domain].name) + "*";
      const std::vector<std::size_t>& its = alike[stem_of(all_[domain].name)];
      const bool many = folds_ && its.size() > kMostUnfolded;
      const bool folded = many && !open_.contains(key);
      if (folded && domain != its.front()) continue;
      const std::size_t number = plan_.columns.size();
      plan_.columns.push_back(
          {folded ? its : std::vector{domain}, many ? key : "", depth, plan_.slots, 0});
      std::vector<std::size_t> parts;
      for (const std::size_t one : first_of(its, folded ? its.size() : 0))
        add_parts_below(one, parts);
      add_slot(folded ? parts : parts_in_[domain]);
      if (!folded) add_columns(domains_in_[domain], depth + 1);
      plan_.columns[number].end_slot = plan_.slots;
    }
  }

  const std::vector<TopologyComponent>& all_;
  bool folds_;
  const std::set<std::string>& open_;
  std::map<std::size_t, std::vector<std::size_t>> domains_in_;
  std::map<std::size_t, std::vector<std::size_t>> parts_in_;
  ColumnPlan plan_;
};

}  // namespace

ColumnPlan columns_of(const Topology& topology, bool folds, const std::set<std::string>& open) {
  return ColumnFinder(topology, folds, open).plan();
}

}  // namespace nines
