// The designs of a study: which combinations of levels there are, and the topology of each.
#include <algorithm>

#include <fmt/format.h>

#include "engine/base/hash.hpp"
#include "engine/base/lists.hpp"
#include "engine/random/random.hpp"
#include "studies/study/study.hpp"
#include "topologies/document/document.hpp"
#include "topologies/document/names.hpp"
#include "topologies/loading/what_if.hpp"
#include "topologies/loading/without.hpp"

namespace nines {
namespace {

std::vector<Change> changes_of_design(const Study& study, std::size_t design) {
  std::vector<Change> changes;
  for (std::size_t f = 0; f < study.factors.size(); ++f) {
    const auto& level = study.designs[design].levels[f];
    if (!level) continue;
    for (const Change& change : study.factors[f].levels[*level].changes) changes.push_back(change);
  }
  return changes;
}

/// `components.lte: none`.
bool takes_part_away(const Change& change) {
  const Node& value = change.value;
  if (value.kind != Node::Kind::scalar || value.quoted || value.text != "none") return false;
  if (change.path.size() != 2 || change.path.front() == "types") return false;
  const Parameter* const section = find_parameter(document_record(), change.path.front());
  return section != nullptr && section->type == Type::table;
}

/// The parts that changes take away, by their names after all other changes.
std::vector<std::string> parts_taken_away(const std::vector<Change>& changes) {
  std::vector<std::string> names;
  for (const Change& change : changes) {
    if (!takes_part_away(change)) continue;
    std::string key = change.path.back();
    for (const Change& other : changes) {
      if (!other.renamed.empty() && other.path == change.path) key = other.renamed;
    }
    std::string problem;
    for (const std::string& name : expanded(key, problem)) {
      names.push_back(change.path.front() + "." + name);
    }
  }
  return names;
}

/// What a choice leaves without any use is not bought. A design that does not work without it
/// either stays as it is, with its own errors.
Loaded without_unused(Loaded design) {
  const auto has_only_unused = [](const Loaded& loaded) {
    return !loaded.topology && std::ranges::all_of(loaded.diagnostics, &Diagnostic::unused);
  };
  if (!has_only_unused(design)) return design;
  Loaded less = design;
  std::vector<std::string> gone;
  while (has_only_unused(less) && drop_idle(less, gone))
    less = load_topology(less.source, std::move(less.root), less.files);
  return less.topology ? std::move(less) : std::move(design);
}

Loaded with_all_parts(const Loaded& base, std::vector<Change> changes) {
  std::erase_if(changes, takes_part_away);
  if (changes.empty()) {
    Loaded as_written = base;
    // Where that does not work, another design has taken its place: see load_study.
    if (!base.diagnostics.empty()) as_written.topology.reset();
    return as_written;
  }
  Node root = base.root;
  // Whole parts before keys within them; names last, since paths say the old ones.
  std::ranges::stable_sort(changes, [](const Change& a, const Change& b) {
    return std::pair(!a.renamed.empty(), a.path.size()) <
           std::pair(!b.renamed.empty(), b.path.size());
  });
  make_changes(changes, root);
  return load_topology(base.source, std::move(root), base.files);
}

Loaded with_changes(const Study& study, const Loaded& base, const std::vector<Change>& changes) {
  Loaded loaded = with_all_parts(base, changes);
  const std::vector<std::string> gone = parts_taken_away(changes);
  if (gone.empty() && !changes.empty()) loaded = without_unused(std::move(loaded));
  if (study.shift) loaded = shifted(std::move(loaded), *study.shift);
  return changed(std::move(loaded), {.set = {}, .without = gone}).loaded;
}

/// Whether a design is valid with other levels of its `count` factors: with the largest of all, or
/// with any level of one.
bool is_valid_at_another_count(const Study& study, const Loaded& base, std::size_t design) {
  const auto is_valid = [&](const std::vector<const Level*>& levels) {
    std::vector<Change> changes;
    for (const Level* level : levels) append(changes, level->changes);
    return with_changes(study, base, changes).topology != nullptr;
  };
  std::vector<const Level*> own;
  std::vector<const Level*> largest;
  std::vector<std::pair<std::size_t, const Factor*>> counts;  // with their positions in `own`
  for (std::size_t f = 0; f < study.factors.size(); ++f) {
    const auto& number = study.designs[design].levels[f];
    if (!number) continue;
    const std::vector<Level>& levels = study.factors[f].levels;
    const Level& level = levels[*number];
    const bool is_count = !level.changes.empty() && !level.changes.front().renamed.empty();
    if (is_count) counts.emplace_back(own.size(), &study.factors[f]);
    own.push_back(&level);
    largest.push_back(is_count ? &*std::ranges::max_element(levels, {}, &Level::number) : &level);
  }
  if (is_valid(largest)) return true;
  for (const auto& [position, factor] : counts) {
    std::vector<const Level*> other = own;
    for (const Level& level : factor->levels) {
      other[position] = &level;
      if (is_valid(other)) return true;
    }
  }
  return false;
}

}  // namespace

std::string Study::label(std::size_t design) const {
  std::string out;
  for (std::size_t f = 0; f < factors.size(); ++f) {
    const auto& level = designs[design].levels[f];
    if (!level) continue;
    out += fmt::format("{}{} = {}", out.empty() ? "" : ", ", factors[f].name,
                       factors[f].levels[*level].label);
  }
  return out.empty() ? "as it is" : out;
}

void add_one_at_a_time(Study& study) {
  const std::size_t factors = study.factors.size();
  study.designs.push_back({std::vector<std::optional<std::size_t>>(factors)});
  for (std::size_t f = 0; f < factors; ++f) {
    for (std::size_t l = 0; l < study.factors[f].levels.size(); ++l) {
      study.designs.push_back({std::vector<std::optional<std::size_t>>(factors)});
      study.designs.back().levels[f] = l;
    }
  }
}

void add_all_combinations(Study& study, std::size_t designs) {
  std::vector<std::size_t> at(study.factors.size(), 0);
  for (std::size_t d = 0; d < designs; ++d) {
    study.designs.push_back({{at.begin(), at.end()}});
    for (std::size_t f = at.size(); f-- > 0;) {
      if (++at[f] < study.factors[f].levels.size()) break;
      at[f] = 0;
    }
  }
}

void add_latin_hypercube(Study& study, std::size_t designs) {
  study.designs.resize(designs);
  for (const Factor& factor : study.factors) {
    std::vector<std::size_t> order(designs);
    for (std::size_t i = 0; i < designs; ++i) order[i] = i;
    const std::uint64_t stream = stable_hash("latin hypercube/" + factor.name);
    for (std::size_t i = designs; i-- > 1;) {
      const double u =
          draw_units(study.campaign.seed, {stream, 0, static_cast<std::uint32_t>(i)}).first;
      std::swap(order[i], order[static_cast<std::size_t>(u * static_cast<double>(i + 1))]);
    }
    for (std::size_t d = 0; d < designs; ++d) {
      study.designs[d].levels.emplace_back(order[d] * factor.levels.size() / designs);
    }
  }
}

Loaded design_document(const Study& study, const Loaded& base, std::size_t design) {
  return with_changes(study, base, changes_of_design(study, design));
}

Loaded design_with_all_parts(const Study& study, const Loaded& base, std::size_t design) {
  return with_all_parts(base, changes_of_design(study, design));
}

std::optional<Diagnostic> mistake_in_design(const Study& study, const Loaded& base,
                                            std::size_t design) {
  const std::vector<Change> changes = changes_of_design(study, design);
  const Loaded loaded = with_changes(study, base, changes);
  if (loaded.topology || loaded.never_stands) return std::nullopt;
  const auto error = std::ranges::find(loaded.diagnostics, false, &Diagnostic::too_small);
  if (error == loaded.diagnostics.end()) return std::nullopt;
  const auto has_error = [&](const std::vector<Change>& others) {
    return std::ranges::count(with_changes(study, base, others).diagnostics, error->message,
                              &Diagnostic::message) > 0;
  };
  // A list with one number for each member does not fit a count that varies: that is no shortage.
  const bool is_of_a_list = error->message.find(" number") != std::string::npos;
  if (!is_of_a_list && is_valid_at_another_count(study, base, design)) return std::nullopt;
  Diagnostic mistake{study.factors.empty() ? Place{} : study.factors.front().place,
                     fmt::format("design {} ({}) is no valid topology: {}", design + 1,
                                 study.label(design), error->message),
                     error->hint};
  std::size_t next = 0;
  for (std::size_t f = 0; f < study.factors.size(); ++f) {
    const auto& level = study.designs[design].levels[f];
    const Factor& factor = study.factors[f];
    for (std::size_t i = 0; level && i < factor.levels[*level].changes.size(); ++i, ++next) {
      std::vector<Change> others = changes;
      others.erase(others.begin() + static_cast<std::ptrdiff_t>(next));
      if (has_error(others)) continue;
      const Change& change = changes[next];
      const bool is_in_factor =
          change.renamed.empty() && !(change.path.size() == 2 && change.path[0] == "types");
      mistake.place = is_in_factor ? change.value.place : factor.place;
      if (error->message.find(change.value.text) != std::string::npos && !change.value.text.empty())
        return mistake;
    }
  }
  return mistake;
}

std::string invalid_designs(LoadedStudy& all, const std::function<void(std::size_t)>& progress,
                            std::size_t* number) {
  const Study& study = *all.study;
  Loaded& base = *all.base;
  constexpr std::size_t kMostShown = 5;
  std::string out;
  std::size_t wrong = 0;
  std::string currency = base.topology->costs.currency;
  for (std::size_t d = 0; d < study.designs.size(); ++d) {
    if (progress) progress(d);
    const Loaded loaded = design_document(study, base, d);
    base.files.contents.insert(loaded.files.contents.begin(), loaded.files.contents.end());
    if (loaded.topology && currency.empty()) currency = loaded.topology->costs.currency;
    if (loaded.topology && !loaded.topology->costs.currency.empty() &&
        loaded.topology->costs.currency != currency) {
      if (++wrong > kMostShown) continue;
      out += fmt::format("design {} ({}) has prices in {}, others in {}; expected one currency\n",
                         d + 1, study.label(d), loaded.topology->costs.currency, currency);
      continue;
    }
    if (loaded.topology) {
      const auto has = [&](const TopologyService& service) {
        return std::ranges::any_of(loaded.topology->services, [&](const TopologyService& other) {
          return other.name == service.name;
        });
      };
      const auto& services = base.topology->services;
      if (std::ranges::all_of(services, has)) continue;
    }
    if (++wrong > kMostShown) continue;
    out += fmt::format("design {} ({}) is no valid topology:\n", d + 1, study.label(d));
    out += render(loaded.diagnostics, loaded.source);
  }
  if (wrong > kMostShown) out += fmt::format("and {} designs more\n", wrong - kMostShown);
  if (number != nullptr) *number = wrong;
  all.texts.files = base.files;
  return out;
}

}  // namespace nines
