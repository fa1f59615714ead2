#include "studies/uncertainty/other_inputs.hpp"

#include <cmath>

#include "studies/estimate/effort.hpp"
#include "studies/estimate/estimates.hpp"
#include "studies/rare_events/combine.hpp"
#include "studies/run/run_campaign.hpp"
#include "topologies/document/write.hpp"

namespace nines {
namespace {

void replace_inputs(Node& node, const std::map<std::uint32_t, std::string>& texts) {
  if (node.kind == Node::Kind::scalar) {
    const auto at = texts.find(node.place.begin);
    if (at != texts.end()) node.text = at->second;
  }
  for (Node& item : node.items) replace_inputs(item, texts);
  for (MapEntry& entry : node.entries) replace_inputs(entry.value, texts);
}

}  // namespace

Loaded with_inputs(const Loaded& loaded, const std::map<std::uint32_t, std::string>& texts) {
  // The values of parts stand in no document until it is written out.
  Node root =
      loaded.topology->resolved->parts.empty() ? loaded.root : written_out(*loaded.topology);
  replace_inputs(root, texts);
  return load_topology(loaded.source, std::move(root), loaded.files);
}

Campaign share_of(const System& system, Campaign campaign, const Outcome& outcome, double share) {
  const auto share_of_blocks = [&](double blocks) {
    return static_cast<std::uint64_t>(std::ceil(share * blocks));
  };
  const bool has_rare_harm = uses_branches(estimate(system, campaign, outcome, Detail::means));
  campaign.runs =
      kRunsPerBlock * share_of_blocks(static_cast<double>(outcome.summary.runs) / kRunsPerBlock);
  campaign.branch_blocks =
      has_rare_harm ? share_of_blocks(static_cast<double>(outcome.branch_blocks)) : 0;
  campaign.sampling = Sampling::fixed;
  campaign.precision.reset();
  campaign.time_limit_s.reset();
  campaign.questions.each_run = false;
  return campaign;
}

Outcome run_share(const Prepared& topology, const Campaign& campaign,
                  const std::function<void(const Progress&)>& progress) {
  Outcome outcome = run_campaign(topology.system(), campaign, progress);
  if (campaign.branch_blocks > 0 && outcome.stopped_by == StoppedBy::runs) {
    add_branches(topology.system(), campaign, &topology, outcome, progress);
  }
  return outcome;
}

double effort_s(const System& system, const Outcome& outcome) {
  // Branches count their effort as events, in microseconds.
  return effort_s(system, outcome.summary) +
         (outcome.branches ? 1e-6 * static_cast<double>(outcome.branches->events) : 0.0);
}

}  // namespace nines
