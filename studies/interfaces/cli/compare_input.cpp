#include "studies/interfaces/cli/compare_input.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "engine/platform/files.hpp"
#include "studies/interfaces/cli/options.hpp"
#include "studies/report/format/output.hpp"
#include "studies/sweeps/design_cache.hpp"
#include "topologies/importing/input_format.hpp"

namespace nines::cli {
namespace {

struct ComparedSide {
  std::string file;
  LoadedInput input;
  std::string name = {};  ///< empty: named after its topology or its file
};

bool is_terraform_plan(const ImportResult& imported) {
  const std::string& text = imported.sources.front().text();
  return imported.has_before_and_after ||
         (detect_format(text) == InputFormat::terraform && text.contains("\"planned_values\""));
}

/// Prints the errors of an import. Warnings wait until all sides are known.
LoadedInput load_imported_side(ImportResult imported, const InputOptions& options) {
  if (imported.topology_yaml.empty()) report::print_stderr("{}", format_diagnostics(imported));
  return load_import_printing_errors(std::move(imported), options);
}

struct UnloadedSide {
  std::string file;
  TopologyOrImport read;
  std::string name = {};
};

/// Returns each `--without` that names something in this side, if it is an import.
std::vector<std::string> matching_removals(const UnloadedSide& side, const WhatIf& what_if) {
  const auto* const imported = std::get_if<ImportResult>(&side.read);
  if (imported == nullptr || imported->topology_yaml.empty() || what_if.removals.empty()) return {};
  const LoadResult loaded = load_imported_topology(*imported);
  std::vector<std::string> names;
  for (const std::string& name : what_if.removals) {
    if (contains(imported->removed_dependencies, name) ||
        !apply_what_if(loaded, {{}, {name}}).has_invalid_option)
      names.push_back(name);
  }
  return names;
}

/// Applies `--set` and `--without` to every side. Among imports, a `--without` need match only one,
/// so that it can name a dependency that the change adds or removes.
std::vector<ComparedSide> load_all_sides(std::vector<UnloadedSide> unloaded,
                                         const InputOptions& options) {
  std::vector<std::vector<std::string>> matching;
  std::vector<std::string> matching_any;
  for (const UnloadedSide& side : unloaded) {
    matching.push_back(matching_removals(side, options.what_if));
    append(matching_any, matching.back());
  }
  std::vector<ComparedSide> sides;
  for (std::size_t i = 0; i < unloaded.size(); ++i) {
    UnloadedSide& side = unloaded[i];
    if (auto* const topology = std::get_if<LoadResult>(&side.read)) {
      sides.push_back(
          {side.file, {apply_what_if_printing_errors(std::move(*topology), options.what_if)}});
      continue;
    }
    InputOptions own{{side.file}, options.import, options.what_if};
    std::erase_if(own.what_if.removals, [&](const std::string& name) {
      return contains(matching_any, name) && !contains(matching[i], name);
    });
    sides.push_back({side.file,
                     load_imported_side(std::get<ImportResult>(std::move(side.read)), own),
                     side.name});
  }
  return sides;
}

std::vector<ComparedSide> load_several_arguments(const InputOptions& options) {
  if (std::ranges::count(options.files, "-") > 1)
    throw report::UsageError("compare: standard input can be read only once");
  std::vector<UnloadedSide> sides;
  sides.reserve(options.files.size());
  ImportOptions import = options.import;
  for (const std::string& file : options.files) {
    sides.push_back({file, read_input({{file}, import, options.what_if})});
    if (const auto* const baseline = std::get_if<ImportResult>(&sides.front().read))
      import.earlier_addresses = baseline->address_variables;
  }
  if (sides.size() == 2 && std::ranges::all_of(options.files, platform::is_pipe_path)) {
    sides[0].name = "before";
    sides[1].name = "after";
  }
  return load_all_sides(std::move(sides), options);
}

std::vector<ComparedSide> load_sides_of_plan(ImportResult after, const InputOptions& options) {
  const std::string& file = options.files.front();
  std::vector<UnloadedSide> sides;
  if (after.has_before_and_after) {
    ImportOptions import = import_options_of(options);
    import.plan_side = PlanSide::before;
    sides.push_back({file, import_configuration(after.sources, import), "before"});
  }
  sides.push_back({file, std::move(after), "after"});
  return load_all_sides(std::move(sides), options);
}

/// Loads the only argument without and with `--set` and `--without`.
std::vector<ComparedSide> load_without_and_with_changes(TopologyOrImport read,
                                                        const InputOptions& options) {
  if (options.what_if.empty()) {
    throw report::UsageError(
        "compare: expected two or more topologies, or one with --set or --without");
  }
  const std::string& file = options.files.front();
  std::vector<ComparedSide> sides;
  if (auto* const changed = std::get_if<ImportResult>(&read)) {
    ImportResult original = import_configuration(changed->sources, options.import);
    sides.push_back({file, load_imported_side(std::move(original), {{file}, options.import})});
    sides.push_back({"changed", load_imported_side(std::move(*changed), options)});
    return sides;
  }
  sides.push_back(
      {file, {apply_what_if_printing_errors(std::get<LoadResult>(std::move(read)), {})}});
  if (sides[0].input.loaded.topology) {
    sides.push_back(
        {"changed", {apply_what_if_printing_errors(sides[0].input.loaded, options.what_if)}});
  }
  return sides;
}

std::vector<ComparedSide> load_single_argument(const InputOptions& options) {
  TopologyOrImport read = read_input(options);
  auto* const imported = std::get_if<ImportResult>(&read);
  if (imported != nullptr && imported->topology_yaml.empty())
    return {{options.files.front(), load_imported_side(std::move(*imported), options)}};
  if (imported != nullptr && is_terraform_plan(*imported))
    return load_sides_of_plan(std::move(*imported), options);
  return load_without_and_with_changes(std::move(read), options);
}

/// Returns the name of the topology, or its file name if another topology has the same name. A file
/// that is listed again gets a suffix such as " (2)".
std::string design_name(const std::vector<ComparedSide>& sides, std::size_t i) {
  if (!sides[i].name.empty()) return sides[i].name;
  const auto topology_name = [](const ComparedSide& side) {
    return side.input.loaded.topology->name;
  };
  const bool is_unique = std::ranges::count(sides, topology_name(sides[i]), topology_name) == 1;
  const auto earlier_uses =
      std::ranges::count(first_n(sides, i), sides[i].file, &ComparedSide::file);
  const std::string name = is_unique ? topology_name(sides[i]) : sides[i].file;
  return earlier_uses > 0 ? fmt::format("{} ({})", name, earlier_uses + 1) : name;
}

std::string reason_for_invalid_side(const LoadedInput& input) {
  if (!input.imported || !input.imported->topology_yaml.empty())
    return summarise_errors(input.loaded).english();
  const std::vector<ImportDiagnostic>& diagnostics = input.imported->diagnostics;
  const auto error = std::ranges::find(diagnostics, false, &Diagnostic::is_warning);
  return error == diagnostics.end() ? "it cannot be imported" : error->message.english();
}

report::DesignOrigin origin_of(const std::vector<ComparedSide>& sides, std::size_t i) {
  const LoadedInput& baseline = sides.front().input;
  const LoadedInput& design = sides[i].input;
  report::DesignOrigin origin{design_name(sides, i)};
  if (design.imported) origin.summary = design.imported->summary;
  if (i > 0 && baseline.imported && design.imported) {
    origin.difference = report::compare_configurations(
        *baseline.imported, *baseline.loaded.topology, *design.imported, *design.loaded.topology);
  }
  if (design.imported) origin.accepted_findings = design.imported->accepted_findings;
  if (origin.difference) origin.findings = find_data_findings(*baseline.imported, *design.imported);
  return origin;
}

/// Adds the new volumes of `design` to the baseline, so that their downtime is no regression.
LazilyCompiledTopologyPtr baseline_with_volumes_of(const LoadedInput& baseline,
                                                   const LoadedInput& design,
                                                   const InputOptions& options) {
  if (!baseline.imported || !design.imported) return baseline.loaded.topology;
  ImportOptions import = import_options_of(options);
  for (const auto& [name, kind] : design.imported->workloads_with_volumes) {
    if (!baseline.imported->workloads_with_volumes.contains(name)) import.new_volumes[name] = kind;
  }
  if (import.new_volumes.empty()) return baseline.loaded.topology;
  const ImportResult imported = import_configuration(baseline.imported->sources, import);
  WhatIf what_if = options.what_if;
  std::erase_if(what_if.removals,
                [&](const auto& name) { return contains(imported.removed_dependencies, name); });
  const LoadResult loaded = apply_what_if(load_imported_topology(imported), what_if).loaded;
  return loaded.topology ? loaded.topology : baseline.loaded.topology;
}

/// Prints each warning once, at its place in the last design that has it. If nothing is simulated,
/// prints only the warnings that the baseline does not have.
void print_import_warnings(std::vector<ComparedSide>& sides, bool only_new) {
  std::set<std::string> known;
  const auto remember = [&](const ImportResult& imported) {
    for (const Diagnostic& warning : imported.diagnostics) known.insert(warning.message.english());
  };
  if (const auto& baseline = sides.front().input.imported; baseline && only_new)
    remember(*baseline);
  for (auto side = sides.rbegin(); side != sides.rend(); ++side) {
    std::optional<ImportResult>& imported = side->input.imported;
    if (!imported) continue;
    std::erase_if(imported->diagnostics, [&](const Diagnostic& warning) {
      return known.contains(warning.message.english());
    });
    remember(*imported);
    report::print_stderr("{}", format_diagnostics(*imported));
  }
}

}  // namespace

LoadedDesigns load_designs(const InputOptions& options) {
  std::vector<ComparedSide> sides =
      options.files.size() == 1 ? load_single_argument(options) : load_several_arguments(options);
  LoadedDesigns loaded;
  const ImportResult* first_import = nullptr;
  for (std::size_t i = 0; i < sides.size(); ++i) {
    const auto& [file, input, name] = sides[i];
    loaded.has_import = loaded.has_import || input.imported;
    if (!input.loaded.topology) {
      loaded.invalid_designs.push_back(
          {i, name.empty() ? file : name, reason_for_invalid_side(input)});
    } else if (first_import == nullptr && input.imported) {
      first_import = &*input.imported;
    }
  }
  if (first_import != nullptr || !loaded.has_import)
    check_import_options(options.import, first_import);
  loaded.is_first_plan = sides.size() == 1 && first_import != nullptr;
  std::erase_if(sides, [](const ComparedSide& side) { return !side.input.loaded.topology; });
  if (sides.empty()) return loaded;
  for (std::size_t i = 0; i < sides.size(); ++i) {
    const LazilyCompiledTopologyPtr& topology = sides[i].input.loaded.topology;
    loaded.files.push_back(sides[i].file);
    loaded.topologies.push_back(topology);
    loaded.origins.push_back(origin_of(sides, i));
    loaded.designs.push_back({loaded.origins.back().name, &topology->system(), topology.get(),
                              sides[i].input.imported.has_value()});
    loaded.fair_baselines.push_back(
        baseline_with_volumes_of(sides[0].input, sides[i].input, options));
  }
  if (auto& difference = loaded.origins.back().difference;
      difference && options.files.size() == 1 && sides.back().name.empty()) {
    // The options are the only difference, and what they remove is removed on purpose.
    *difference = {.has_same_topology = difference->has_same_topology,
                   .options_text = what_if_arguments_text(options.what_if).substr(1)};
  }
  print_import_warnings(sides, sides.size() > 1 && report::have_same_topology(loaded.origins));
  return loaded;
}

}  // namespace nines::cli
