// Generates the designs of a study (combinations of levels), and builds the topology of each.
#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "engine/base/hash.hpp"
#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "engine/random/random.hpp"
#include "studies/sweeps/definition/study.hpp"
#include "topologies/editing/removal.hpp"
#include "topologies/editing/what_if.hpp"
#include "topologies/language/names.hpp"

namespace nines {
namespace {

std::vector<DocumentChange> changes_of_design(const Study& study, const StudyDesign& design) {
  std::vector<DocumentChange> changes;
  for (std::size_t f = 0; f < study.factors.size(); ++f) {
    const auto& level = design.level_index_by_factor[f];
    if (!level) continue;
    for (const DocumentChange& change : study.factors[f].levels[*level].topology_changes)
      changes.push_back(change);
  }
  return changes;
}

const Diagnostic* find_cell_error(const Study& study, std::size_t design) {
  for (std::size_t f = 0; f < study.factors.size(); ++f) {
    const auto& level = study.designs[design].level_index_by_factor[f];
    if (level && study.factors[f].levels[*level].error)
      return &*study.factors[f].levels[*level].error;
  }
  return nullptr;
}

/// Returns the errors of an invalid design. Those of a table's row are located in the table.
std::string format_design_errors(const LoadedStudy& loaded, std::size_t design,
                                 const LoadResult& invalid) {
  const Study& study = *loaded.study;
  const std::size_t line = study.designs[design].table_line;
  if (line == 0 || invalid.errors.empty()) {
    return fmt::format("design {} ({}) is not a valid topology:\n{}", design + 1,
                       study.design_label(design),
                       format_diagnostics(invalid.errors, invalid.source));
  }
  const Diagnostic& error = invalid.errors.front();
  const std::string hint = error.hint.text.english();
  return fmt::format("{}:{}: design {} ({}) is invalid: {}\n{}", loaded.texts.table_path, line,
                     design + 1, study.design_label(design),
                     without_control_characters(error.message.english()),
                     hint.empty() ? "" : "hint: " + without_control_characters(hint) + "\n");
}

/// Returns the warnings of a table's row that are not among `known`, and adds them to it.
std::string format_new_warnings(const LoadedStudy& loaded, std::size_t design,
                                const LoadResult& valid, std::vector<Diagnostic>& known) {
  constexpr std::size_t kMaxWarningsShown = 5;
  const std::size_t line = loaded.study->designs[design].table_line;
  std::string out;
  for (const Diagnostic& warning : valid.warnings) {
    if (line == 0 || known.size() >= loaded.base_topology->warnings.size() + kMaxWarningsShown ||
        std::ranges::count(known, warning.message, &Diagnostic::message) > 0)
      continue;
    known.push_back(warning);
    out += fmt::format("{}:{}: warning: design {}: {}\n", loaded.texts.table_path, line, design + 1,
                       without_control_characters(warning.message.english()));
  }
  return out;
}

/// Returns the entries that `changes` remove, with ranges expanded to their new sizes.
std::vector<std::string> removed_names(const std::vector<DocumentChange>& changes) {
  std::vector<std::string> names;
  for (const DocumentChange& change : changes) {
    if (!removes_entry(change)) continue;
    std::string key = change.path.back();
    for (const DocumentChange& other : changes) {
      if (!other.rename_last_key_to.empty() && other.path == change.path)
        key = other.rename_last_key_to;
    }
    Message problem;
    for (const std::string& name : expand_name_range(key, problem)) {
      names.push_back(change.path.front() + "." + name);
    }
  }
  return names;
}

/// Removes unused components and other entries, so that they add no cost. If the design is
/// still invalid without them, returns it unchanged with its original errors.
LoadResult remove_unused_entries(LoadResult design) {
  const auto has_only_unused = [](const LoadResult& loaded) {
    return !loaded.topology && std::ranges::count(loaded.errors, DiagnosticKind::unused_entry,
                                                  &Diagnostic::kind) == std::ssize(loaded.errors);
  };
  if (!has_only_unused(design)) return design;
  LoadResult reduced = design;
  std::vector<std::string> removed;
  while (has_only_unused(reduced) && remove_unused_keys_and_entries(reduced, removed))
    reduced = load_topology(reduced.source, std::move(reduced.root), reduced.data_files);
  return reduced.topology ? std::move(reduced) : std::move(design);
}

LoadResult load_skipping_removal_changes(const LoadResult& base,
                                         std::vector<DocumentChange> changes) {
  std::erase_if(changes, removes_entry);
  if (changes.empty()) {
    LoadResult as_written = base;
    // `load_study` gave an invalid base the topology of a valid design; drop that substitute.
    if (!base.errors.empty()) as_written.topology.reset();
    return as_written;
  }
  YamlValue root = base.root;
  // Apply outer paths before the keys inside them, and renames last, since paths use the old names.
  std::ranges::stable_sort(changes, [](const DocumentChange& a, const DocumentChange& b) {
    return std::pair(!a.rename_last_key_to.empty(), a.path.size()) <
           std::pair(!b.rename_last_key_to.empty(), b.path.size());
  });
  apply_changes(changes, root);
  return load_topology(base.source, std::move(root), base.data_files);
}

LoadResult load_with_changes(const Study& study, const LoadResult& base,
                             const std::vector<DocumentChange>& changes) {
  LoadResult loaded = load_skipping_removal_changes(base, changes);
  const std::vector<std::string> removed = removed_names(changes);
  if (removed.empty() && !changes.empty()) loaded = remove_unused_entries(std::move(loaded));
  if (study.perturbation) loaded = apply_perturbation(std::move(loaded), *study.perturbation);
  return apply_what_if(std::move(loaded), {.assignments = {}, .removals = removed}).loaded;
}

/// True if the design becomes valid with all `count` factors at their largest level, or with one of
/// them at any other level.
bool is_valid_with_other_component_count(const Study& study, const LoadResult& base,
                                         std::size_t design) {
  const auto is_valid = [&](const std::vector<const FactorLevel*>& levels) {
    std::vector<DocumentChange> changes;
    for (const FactorLevel* level : levels) append(changes, level->topology_changes);
    return load_with_changes(study, base, changes).topology != nullptr;
  };
  std::vector<const FactorLevel*> design_levels;
  std::vector<const FactorLevel*> largest_levels;
  // Each factor that varies a component count, with its position in `design_levels`.
  std::vector<std::pair<std::size_t, const Factor*>> count_factors;
  for (std::size_t f = 0; f < study.factors.size(); ++f) {
    const auto& level_index = study.designs[design].level_index_by_factor[f];
    if (!level_index) continue;
    const std::vector<FactorLevel>& levels = study.factors[f].levels;
    const FactorLevel& level = levels[*level_index];
    const bool is_count = !level.topology_changes.empty() &&
                          !level.topology_changes.front().rename_last_key_to.empty();
    if (is_count) count_factors.emplace_back(design_levels.size(), &study.factors[f]);
    design_levels.push_back(&level);
    largest_levels.push_back(
        is_count ? &*std::ranges::max_element(levels, {}, &FactorLevel::numeric_value) : &level);
  }
  if (is_valid(largest_levels)) return true;
  for (const auto& [position, factor] : count_factors) {
    std::vector<const FactorLevel*> trial_levels = design_levels;
    for (const FactorLevel& level : factor->levels) {
      trial_levels[position] = &level;
      if (is_valid(trial_levels)) return true;
    }
  }
  return false;
}

}  // namespace

std::string Study::design_label(std::size_t design) const {
  std::string out;
  for (std::size_t f = 0; f < factors.size(); ++f) {
    const auto& level = designs[design].level_index_by_factor[f];
    if (!level) continue;
    out += fmt::format("{}{} = {}", out.empty() ? "" : ", ", factors[f].name,
                       factors[f].levels[*level].label);
  }
  return out.empty() ? "as it is" : out;
}

std::string Study::design_title(std::size_t design) const {
  std::vector<std::string> settings;
  for (std::size_t f = 0; f < factors.size(); ++f) {
    const auto& index = designs[design].level_index_by_factor[f];
    if (!index) continue;
    const FactorLevel& level = factors[f].levels[*index];
    settings.push_back(level.title.empty() ? factors[f].display_name() + " = " + level.label
                                           : level.title);
  }
  return settings.empty() ? design_label(design) : join(settings, ", ");
}

void add_one_at_a_time_designs(Study& study) {
  const std::size_t factor_count = study.factors.size();
  study.designs.push_back({std::vector<std::optional<std::size_t>>(factor_count)});
  for (std::size_t f = 0; f < factor_count; ++f) {
    for (std::size_t l = 0; l < study.factors[f].levels.size(); ++l) {
      study.designs.push_back({std::vector<std::optional<std::size_t>>(factor_count)});
      study.designs.back().level_index_by_factor[f] = l;
    }
  }
}

void add_full_factorial_designs(Study& study, std::size_t design_count) {
  std::vector<std::size_t> level_indices(study.factors.size(), 0);
  for (std::size_t d = 0; d < design_count; ++d) {
    study.designs.push_back({{level_indices.begin(), level_indices.end()}});
    for (std::size_t f = level_indices.size(); f-- > 0;) {
      if (++level_indices[f] < study.factors[f].levels.size()) break;
      level_indices[f] = 0;
    }
  }
}

void add_latin_hypercube_designs(Study& study, std::size_t design_count) {
  study.designs.resize(design_count);
  for (const Factor& factor : study.factors) {
    std::vector<std::size_t> permutation(design_count);
    for (std::size_t i = 0; i < design_count; ++i) permutation[i] = i;
    const std::uint64_t stream = stable_hash("latin hypercube/" + factor.name);
    for (std::size_t i = design_count; i-- > 1;) {
      const double u =
          draw_uniforms(study.campaign.seed, {stream, 0, static_cast<std::uint32_t>(i)}).first;
      std::swap(permutation[i],
                permutation[static_cast<std::size_t>(u * static_cast<double>(i + 1))]);
    }
    for (std::size_t d = 0; d < design_count; ++d) {
      study.designs[d].level_index_by_factor.emplace_back(permutation[d] * factor.levels.size() /
                                                          design_count);
    }
  }
}

LoadResult load_design_topology(const Study& study, const LoadResult& base, std::size_t design) {
  if (const Diagnostic* const error = find_cell_error(study, design))
    return {.source = base.source, .errors = {*error}};
  return load_design_topology(study, base, study.designs[design]);
}

LoadResult load_design_topology(const Study& study, const LoadResult& base,
                                const StudyDesign& design) {
  return load_with_changes(study, design.found_topology ? *design.found_topology : base,
                           changes_of_design(study, design));
}

std::optional<StudyDesign> with_base_failure_times(const Study& study, std::size_t design) {
  const auto is_failure_time = [](const DocumentChange& change) {
    constexpr std::array kKeys{"mttf", "mttr", "afr", "time_to_failure", "time_to_repair"};
    return contains(kKeys, change.path.back()) && parse_si_value(change.value.text) > 0.0;
  };
  const auto is_resize = [](const DocumentChange& change) {
    return !change.rename_last_key_to.empty();
  };
  StudyDesign origin = study.designs[design];
  for (std::size_t f = 0; f < study.factors.size(); ++f) {
    std::optional<std::size_t>& level = origin.level_index_by_factor[f];
    if (!level) continue;
    const std::vector<DocumentChange>& changes = study.factors[f].levels[*level].topology_changes;
    if (std::ranges::all_of(changes, is_failure_time)) {
      level.reset();
    } else if (!std::ranges::all_of(changes, is_resize)) {
      return std::nullopt;
    }
  }
  return origin;
}

LoadResult load_design_keeping_removed_entries(const Study& study, const LoadResult& base,
                                               std::size_t design) {
  const auto& found = study.designs[design].found_topology;
  return load_skipping_removal_changes(found ? *found : base,
                                       changes_of_design(study, study.designs[design]));
}

std::optional<Diagnostic> find_non_capacity_design_error(const Study& study, const LoadResult& base,
                                                         std::size_t design) {
  const std::vector<DocumentChange> changes = changes_of_design(study, study.designs[design]);
  const LoadResult loaded = load_with_changes(study, base, changes);
  if (loaded.topology || loaded.is_down_when_healthy) return std::nullopt;
  const auto error = std::ranges::find_if(
      loaded.errors, [](const Diagnostic& d) { return d.kind != DiagnosticKind::host_capacity; });
  if (error == loaded.errors.end()) return std::nullopt;
  const auto has_error = [&](const std::vector<DocumentChange>& others) {
    return std::ranges::count(load_with_changes(study, base, others).errors, error->message,
                              &Diagnostic::message) > 0;
  };
  // A per-member list of the wrong length is an input error, even if another member count fits it.
  if (error->kind != DiagnosticKind::list_length &&
      is_valid_with_other_component_count(study, base, design))
    return std::nullopt;
  Diagnostic diagnostic{study.factors.empty() ? SourceSpan{} : study.factors.front().span,
                        Message("design {} ({}) is not a valid topology: {}", design + 1,
                                study.design_label(design), error->message),
                        error->hint};
  std::size_t next = 0;
  for (std::size_t f = 0; f < study.factors.size(); ++f) {
    const auto& level = study.designs[design].level_index_by_factor[f];
    const Factor& factor = study.factors[f];
    for (std::size_t i = 0; level && i < factor.levels[*level].topology_changes.size();
         ++i, ++next) {
      std::vector<DocumentChange> others = changes;
      others.erase(others.begin() + static_cast<std::ptrdiff_t>(next));
      if (has_error(others)) continue;
      const DocumentChange& change = changes[next];
      const bool is_in_factor = change.rename_last_key_to.empty() &&
                                !(change.path.size() == 2 && change.path[0] == "types");
      diagnostic.span = is_in_factor ? change.value.span : factor.span;
      if (error->message.mentions(change.value.text) && !change.value.text.empty())
        return diagnostic;
    }
  }
  return diagnostic;
}

std::string validate_designs(LoadedStudy& loaded_study,
                             const std::function<void(std::size_t)>& progress,
                             std::size_t* invalid_count) {
  const Study& study = *loaded_study.study;
  LoadResult& base = *loaded_study.base_topology;
  constexpr std::size_t kMaxErrorsShown = 5;
  std::string out = format_diagnostics(
      loaded_study.table_warnings, {loaded_study.texts.table_path, loaded_study.texts.table_text});
  std::vector<Diagnostic> known_warnings = base.warnings;
  std::size_t invalid = 0;
  std::string currency = base.topology->costs.currency;
  for (std::size_t d = 0; d < study.designs.size(); ++d) {
    if (progress) progress(d);
    const LoadResult loaded = load_design_topology(study, base, d);
    base.data_files.contents.insert(loaded.data_files.contents.begin(),
                                    loaded.data_files.contents.end());
    if (loaded.topology && currency.empty()) currency = loaded.topology->costs.currency;
    if (loaded.topology && !loaded.topology->costs.currency.empty() &&
        loaded.topology->costs.currency != currency) {
      if (++invalid > kMaxErrorsShown) continue;
      out += fmt::format(
          "design {} ({}) has prices in {}, but other designs use {}; expected one currency\n",
          d + 1, study.design_label(d), loaded.topology->costs.currency, currency);
      continue;
    }
    if (loaded.topology) {
      out += format_new_warnings(loaded_study, d, loaded, known_warnings);
      const auto has_service = [&](const TopologyService& service) {
        return std::ranges::any_of(loaded.topology->services, [&](const TopologyService& other) {
          return other.name == service.name;
        });
      };
      const auto& services = base.topology->services;
      if (std::ranges::all_of(services, has_service)) continue;
    }
    if (++invalid > kMaxErrorsShown) continue;
    out += format_design_errors(loaded_study, d, loaded);
  }
  if (invalid > kMaxErrorsShown)
    out += fmt::format("invalid designs not shown: {}\n", invalid - kMaxErrorsShown);
  if (invalid_count != nullptr) *invalid_count = invalid;
  loaded_study.texts.data_files = base.data_files;
  return out;
}

}  // namespace nines
