#include "studies/sweeps/design_description.hpp"

#include "engine/base/check.hpp"
#include "engine/base/field_codec.hpp"
#include "topologies/document/write.hpp"
#include "topologies/loading/load.hpp"

namespace nines {

template <class Codec>
void visit_fields(Codec& codec, ServiceObjectives& goals) {
  codec(goals.availability, goals.min_served_share, goals.rto_s);
}
template <class Codec>
void visit_fields(Codec& codec, WeeklyWindow& window) {
  codec(window.hours, window.days);
}

namespace {

/// What the fields of a `CompiledDesign` hold only through pointers.
struct DesignTexts {
  std::string name;
  std::string topology;
  std::map<std::string, std::string> data_files;
  std::vector<std::uint8_t> selected_experiments;
  bool has_service_hours = false;
  std::optional<WeeklyWindow> included_hours, maintenance_hours;
  std::string similar_design;
};

/// Lists the fields once, for writing and for reading.
template <class Codec>
void transfer_design(Codec& codec, DesignTexts& texts, CompiledDesign& design) {
  codec(texts.name, texts.topology, texts.data_files, texts.selected_experiments,
        texts.has_service_hours, texts.included_hours, texts.maintenance_hours,
        texts.similar_design);
  Campaign& campaign = design.campaign;
  codec(campaign.effort, campaign.horizon_s, campaign.judges_each_year, campaign.seed,
        campaign.steady_state, campaign.confidence, campaign.distribution_form, campaign.precision);
  MeasureOptions& measures = campaign.measure_options;
  codec(measures.point_availability_times_s, measures.until_first_outage, measures.only_totals);
  Objectives& goals = measures.objectives;
  codec(goals.defaults, goals.overrides, goals.rpo_writes, goals.rpo_s, goals.window_s,
        goals.covers.only, goals.covers.except, goals.durability, goals.required_share_for_slos,
        goals.required_share_for_others);
  WarmUp& warm_up = design.warm_up;
  codec(warm_up.starts_in_equilibrium, warm_up.length_s, warm_up.cycle_s, warm_up.ends_on_monday,
        warm_up.transient_end_found);
  codec(design.layout.planned_runs, design.layout.runs_per_block, design.event_trials,
        design.solved_form);
}

DesignTexts texts_of(const CompiledDesign& design) {
  const Topology& topology = *design.topology;
  DesignTexts texts;
  texts.name = topology.name;
  texts.topology = to_expanded_yaml_text(topology);
  for (const auto& [name, content] : topology.resolved_document->data_files)
    texts.data_files[name] = *content;
  for (const TopologyExperiment& experiment : topology.chaos_experiments)
    texts.selected_experiments.push_back(experiment.is_selected ? 1 : 0);
  if (const auto& hours = design.campaign.measure_options.objectives.service_hours) {
    texts.has_service_hours = true;
    texts.included_hours = hours->included();
    texts.maintenance_hours = hours->maintenance();
  }
  if (design.similar_design) texts.similar_design = describe_design(*design.similar_design);
  return texts;
}

LazilyCompiledTopologyPtr topology_from(const DesignTexts& texts) {
  ReferencedDataFiles files;
  for (const auto& [name, content] : texts.data_files)
    files.contents[name] = std::make_shared<const std::string>(content);
  Topology topology = reload_expanded_topology(texts.topology, std::move(files));
  topology.name = texts.name;
  for (std::size_t e = 0; e < topology.chaos_experiments.size(); ++e)
    topology.chaos_experiments[e].is_selected = texts.selected_experiments.at(e) != 0;
  return std::make_shared<const LazilyCompiledTopology>(std::move(topology), ComputeHash::no);
}

}  // namespace

std::string describe_design(const CompiledDesign& design) {
  CHECK(design.topology && !design.campaign.measure_options.record_each_run,
        "only this process can simulate the design");
  const auto describe = [&] {
    DesignTexts texts = texts_of(design);
    CompiledDesign fields = design;
    if (fields.campaign.effort != Effort::sweep) fields.campaign.precision.reset();
    FieldWriter writer;
    transfer_design(writer, texts, fields);
    return writer.take_bytes();
  };
  return design.description.get(describe).value();
}

DesignPtr design_from_description(std::string_view description) {
  auto design = std::make_shared<CompiledDesign>();
  DesignTexts texts;
  FieldReader reader(description);
  transfer_design(reader, texts, *design);
  reader.expect_end();
  design->topology = topology_from(texts);
  design->system = {design->topology,
                    &design->topology->system(design->campaign.distribution_form)};
  if (texts.has_service_hours) {
    design->campaign.measure_options.objectives.service_hours =
        std::make_shared<const ServiceHours>(texts.included_hours, texts.maintenance_hours);
  }
  if (!texts.similar_design.empty())
    design->similar_design = design_from_description(texts.similar_design);
  return design;
}

}  // namespace nines
