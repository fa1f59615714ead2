#include "studies/sweeps/study_identity.hpp"

#include <algorithm>
#include <utility>

namespace nines {
namespace {

/// Ignores a file that only one study has: it belongs to designs that the other study lacks.
bool have_same_data_files(const StudySourceTexts& a, const StudySourceTexts& b) {
  return std::ranges::all_of(a.data_files.contents, [&](const auto& file) {
    const auto other = b.data_files.contents.find(file.first);
    return other == b.data_files.contents.end() || *other->second == *file.second;
  });
}

bool have_same_topology(const LoadedStudy& a, const LoadedStudy& b) {
  // An invalid base topology has the hash of its first valid design, so its text decides too.
  return a.base_topology->topology->input_hash == b.base_topology->topology->input_hash ||
         (a.texts.topology_text == b.texts.topology_text && have_same_data_files(a.texts, b.texts));
}

bool have_same_runs(const Study& a, const Study& b) {
  return a.campaign.seed == b.campaign.seed && a.campaign.horizon_s == b.campaign.horizon_s &&
         a.campaign.steady_state == b.campaign.steady_state &&
         a.event_selection == b.event_selection && a.solved_form == b.solved_form;
}

bool have_same_presentation(const Study& a, const Study& b) {
  for (std::size_t d = 0; d < a.designs.size(); ++d) {
    if (a.design_label(d) != b.design_label(d) || a.design_title(d) != b.design_title(d))
      return false;
  }
  return a.title == b.title && a.reported_measures == b.reported_measures;
}

}  // namespace

std::vector<std::string> design_keys(const LoadedStudy& loaded) {
  std::vector<std::string> keys;
  for (std::size_t d = 0; d < loaded.study->designs.size(); ++d) {
    const LoadResult design = load_design_topology(*loaded.study, *loaded.base_topology, d);
    keys.push_back(design.topology ? design.topology->input_hash
                                   : "invalid: " + loaded.study->design_label(d));
  }
  return keys;
}

bool have_compatible_blocks(const LoadedStudy& a, const LoadedStudy& b) {
  return have_same_topology(a, b) && have_same_data_files(a.texts, b.texts) &&
         have_same_runs(*a.study, *b.study);
}

bool have_same_stopping_rule(const Campaign& a, const Campaign& b) {
  return a.runs == b.runs && a.precision == b.precision &&
         a.precision_measure == b.precision_measure && a.effort == b.effort &&
         a.confidence == b.confidence;
}

StudyChange change_since(StudySourceTexts stored, const LoadedStudy& current) {
  const StudySourceTexts& texts = current.texts;
  if (stored.study_text == texts.study_text && stored.topology_text == texts.topology_text &&
      stored.catalogue_text == texts.catalogue_text && stored.table_text == texts.table_text &&
      have_same_data_files(stored, texts))
    return StudyChange::none;
  stored.rare_event_sampling_disabled = texts.rare_event_sampling_disabled;
  const LoadedStudy before = load_study_as_stored(std::move(stored));
  const LoadedStudy after = load_study(texts);
  if (!before.study || !after.study) return StudyChange::simulation;
  if (!have_same_topology(before, after)) return StudyChange::topology;
  const Study& a = *before.study;
  const Study& b = *after.study;
  if (!have_same_runs(a, b) || !have_same_stopping_rule(a.campaign, b.campaign) ||
      a.plan_settings != b.plan_settings || a.designs.size() != b.designs.size() ||
      design_keys(before) != design_keys(after))
    return StudyChange::simulation;
  return have_same_presentation(a, b) ? StudyChange::none : StudyChange::presentation;
}

}  // namespace nines
