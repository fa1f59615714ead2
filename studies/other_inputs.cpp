#include "studies/other_inputs.hpp"

#include <cmath>

#include "studies/effort.hpp"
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

Campaign share_of(Campaign campaign, const Outcome& outcome, double share) {
  const auto in_blocks = [&](std::uint64_t runs) {
    return kRunsPerBlock *
           static_cast<std::uint64_t>(std::ceil(share * static_cast<double>(runs) / kRunsPerBlock));
  };
  campaign.runs = in_blocks(outcome.summary.runs);
  campaign.runs_with_copies = outcome.copies ? in_blocks(outcome.copies->runs) : 0;
  campaign.sampling = Sampling::fixed;
  campaign.precision.reset();
  campaign.time_limit_s.reset();
  campaign.questions.each_run = false;
  return campaign;
}

Outcome run_share(const Prepared& topology, const Campaign& campaign,
                  const std::function<void(const Progress&)>& progress) {
  Outcome outcome = run_campaign(topology.system(), campaign, progress);
  if (campaign.runs_with_copies > 0 && outcome.stopped_by == StoppedBy::runs) {
    run_with_copies(topology.system(), campaign, &topology, outcome, progress);
  }
  return outcome;
}

double effort_s(const System& system, const Outcome& outcome) {
  // Runs with copies count their effort as events, in microseconds.
  return effort_s(system, outcome.summary) +
         (outcome.copies ? 1e-6 * static_cast<double>(outcome.copies->events) : 0.0);
}

}  // namespace nines
