#include "studies/planning/review/topology_changes.hpp"

#include <algorithm>
#include <memory>
#include <set>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "engine/platform/terminal.hpp"
#include "topologies/editing/changes/differences.hpp"
#include "topologies/editing/operations/alternatives.hpp"
#include "topologies/editing/operations/element_entries.hpp"
#include "topologies/editing/operations/topology_edits.hpp"

namespace nines {
namespace {

constexpr std::size_t kMaxReviewedChanges = 40;

/// Returns the options that make the change or, if they cannot, its keys and values.
std::string edit_text(const LoadResult& file, const LoadResult& changed) {
  const std::optional<WhatIf> what_if = as_what_if(file, changed);
  if (!what_if) {
    return join(differing_values(file, changed), "; ", [](const auto& entry) {
      return fmt::format("`{}: {}`", entry.first, entry.second);
    });
  }
  std::vector<std::string> words;
  for (const std::string& text : what_if->assignments)
    words.push_back("--set " + platform::shell_quote(text));
  for (const std::string& name : what_if->removals)
    words.push_back("--without " + platform::shell_quote(name));
  return join(words, " ");
}

using StepsById = std::map<std::string, ChangeSteps>;

/// A change may have become impossible, and then saves nothing.
LoadResult with_changes_by_id(const ChangeGenerator& generator, const StepsById& steps,
                              const std::vector<std::string>& ids) {
  LoadResult design = generator.today();
  for (const std::string& id : ids) {
    if (LoadResult next = generator.apply(design, steps.at(id)); next.topology)
      design = std::move(next);
  }
  return design;
}

/// Sets the id, title, edit and price of `change`, which leads to `changed`.
void describe_change(const LoadResult& file, const Topology& today, const LoadResult& changed,
                     CandidateChange& change) {
  const ChangePrice price = price_difference(today, *changed.topology);
  change.title = join_steps(describe_steps(today, *changed.topology));
  change.id = change.title.english();
  change.edit = verbatim(edit_text(file, changed));
  change.price = describe_price(price, changed.topology->costs.currency);
  change.price_per_year = price.unpriced.empty() ? std::optional(price.per_year) : std::nullopt;
}

class TopologyChangeLister {
 public:
  explicit TopologyChangeLister(const LoadResult& file)
      : file_(file),
        generator_(std::make_shared<const ChangeGenerator>(file)),
        today_(*generator_->today().topology) {}

  ImportResult list() {
    seen_.insert(generator_->fingerprint(today_));
    for (const auto& [name, why] : structural_spofs(today_)) {
      if (is_full()) break;
      const Message reason("{} is a single point of failure: {}", strip_domain_prefix(name), why);
      add({{ChangeStep::Kind::share_hosts, name}}, name, reason);
      ChangeSteps fix;
      if (!stores_data_of_others(name)) fix = generator_->smallest_fix(generator_->today(), name);
      if (stores_data_of_others(name) || (fix.empty() && is_carrier_line(name)))
        fix = {{ChangeStep::Kind::duplicate, name}};
      fix.empty() ? result_.remaining_risks.push_back(reason) : add(fix, name, reason);
    }
    for (const Tier& tier : find_tiers(today_)) {
      for (const ChangeSteps& steps : generator_->changes_of(today_, tier)) {
        if (!steps.empty() && !weakens(steps.back()))
          add(steps, tier.name, reason_for(tier, steps.front()));
      }
    }
    if (is_full()) {
      result_.remaining_risks.push_back(
          {"only the first {} changes were tried", kMaxReviewedChanges});
    }
    result_.sources = {file_.source};
    result_.topology_yaml = generator_->today().source.text();
    result_.topology_folder = file_.data_files.directory;
    result_.topology_yaml_with = [generator = generator_,
                                  steps = steps_by_id_](const std::vector<std::string>& ids) {
      return with_changes_by_id(*generator, steps, ids).source.text();
    };
    result_.combine_changes = [file = file_, generator = generator_, steps = steps_by_id_,
                               all = result_.candidate_changes](const auto& ids) {
      CandidateChange change = *std::ranges::find(all, ids.front(), &CandidateChange::id);
      change.finding = Message("{}; likewise {} more", change.finding, ids.size() - 1);
      describe_change(file, *generator->today().topology,
                      with_changes_by_id(*generator, steps, ids), change);
      return change;
    };
    return result_;
  }

 private:
  bool is_full() const { return steps_by_id_.size() == kMaxReviewedChanges; }
  /// The copy of such a component mirrors it.
  bool stores_data_of_others(const std::string& name) const {
    const std::optional<ComponentOrGroupRef> ref = find_element(today_, name);
    return ref && !ref->is_group && group_containing(today_, ref->index) == nullptr &&
           std::ranges::contains(today_.components, ref, &TopologyComponent::storage);
  }
  /// A plan buys no second one unless the file offers it, but a review can state the condition.
  bool is_carrier_line(const std::string& name) const {
    const TopologyComponent* const line = find_component(today_, name);
    return line != nullptr && contains(std::array{"wan", "internet"}, line->kind->schema.name);
  }
  /// Such a change saves money or time at the expense of safety, which only a plan can weigh.
  static bool weakens(const ChangeStep& step) {
    return step.kind == ChangeStep::Kind::remove ||
           (step.kind == ChangeStep::Kind::set_mode && step.value == "asynchronous");
  }
  Message reason_for(const Tier& tier, const ChangeStep& step) const {
    switch (step.kind) {
      case ChangeStep::Kind::move:
        return {"{} fails together with {}", step.target,
                home_domain(today_, *find_component(today_, step.target))};
      case ChangeStep::Kind::set_type:
        return {"the file lists another type for {}", tier.name};
      case ChangeStep::Kind::set_mode:
        if (replication_modes(today_, *tier.group) == std::vector<std::string>{"synchronous"})
          return {"{} stops accepting writes when a replica fails", tier.name};
        return {"{} acknowledges a write before a replica has it", tier.name};
      case ChangeStep::Kind::add_witness:
        return {"{} has an even number of votes", tier.name};
      case ChangeStep::Kind::add_backup:
        return {"{} has no backup off site", tier.name};
      default:
        if (tier.members.size() == 1) return {"{} has no spare", tier.members.front()->name};
        return {"{} needs {} of its {} members", tier.name, tier.needed, tier.members.size()};
    }
  }
  std::vector<ConfigLocation> location_of(const std::string& name) const {
    const std::optional<YamlEntryLocation> entry = locate_entry(file_.root, name);
    if (!entry) return {};
    const std::vector<MapEntry>& entries = file_.root.find(entry->section)->entries;
    const auto found =
        std::ranges::find(entries, entry->key, [](const MapEntry& e) { return e.key.text; });
    return {{"", file_.source.path(), file_.source.position(found->key.span.begin).line}};
  }

  void add(const ChangeSteps& steps, const std::string& subject, const Message& reason) {
    if (is_full()) return;
    const LoadResult changed = generator_->apply(generator_->today(), steps);
    if (!changed.topology && !changed.errors.empty()) {
      result_.remaining_risks.push_back(
          {"not tried, because it is invalid: {}", describe_invalid_change(steps, changed)});
    }
    const ChangeStep::Kind kind = steps.front().kind;
    const bool keeps_parts = kind == ChangeStep::Kind::share_hosts;  // and so the fingerprint
    if (!changed.topology ||
        (!keeps_parts && !seen_.insert(generator_->fingerprint(*changed.topology)).second))
      return;
    CandidateChange change{.locations = location_of(subject),
                           .finding = reason,
                           .likeness = std::to_string(static_cast<int>(kind)),
                           .subject = subject};
    describe_change(file_, today_, changed, change);
    // The copies of two components may get the same name, and so the changes the same title.
    if (steps_by_id_.contains(change.id)) change.id += " for " + subject;
    if (!steps_by_id_.emplace(change.id, steps).second) return;
    // An in-sync set in place of synchronous replication gains availability, not safety.
    const auto is_synchronous = [&](const TopologyGroup& group) {
      return group.declared_name() == subject &&
             replication_modes(today_, group) == std::vector<std::string>{"synchronous"};
    };
    const bool makes_writes_wait =
        kind == ChangeStep::Kind::set_mode && std::ranges::none_of(today_.groups, is_synchronous);
    if (makes_writes_wait) change.not_counted = "each write waits for a replica";
    if (keeps_parts)
      change.rests_on = "the hosts form a cluster, and each can read the guests' disks";
    if (kind == ChangeStep::Kind::duplicate) {
      change.rests_on =
          is_carrier_line(subject)
              ? Message("the second line comes from another provider, by another route")
              : Message("the copy fails independently of the original");
    }
    change.protects_data = makes_writes_wait || kind == ChangeStep::Kind::add_backup;
    (change.protects_data ? result_.data_changes : result_.candidate_changes).push_back(change);
  }

  const LoadResult& file_;
  std::shared_ptr<const ChangeGenerator> generator_;
  const Topology& today_;
  ImportResult result_;
  StepsById steps_by_id_;
  std::set<std::string> seen_;  ///< fingerprints
};

}  // namespace

ImportResult changes_to_review(const LoadResult& file) { return TopologyChangeLister(file).list(); }

}  // namespace nines
