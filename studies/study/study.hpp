// Study: which designs are made from one topology, what is asked of them, and for how long.
#pragma once

#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <vector>

#include "studies/estimate/campaign.hpp"
#include "studies/study/factor.hpp"
#include "studies/study/shift.hpp"
#include "topologies/language/diagnostic.hpp"
#include "topologies/loading/load.hpp"
#include "topologies/loading/trimmed.hpp"

namespace nines {

enum class Sweep : unsigned char { full, one_at_a_time, latin_hypercube };

/// A measure that must not be larger than so much; or no less.
struct Bound {
  std::string measure;  ///< "unavailability"
  double limit = 0.0;
  double tolerance = 0.0;  ///< how much more or less of the measure makes no difference
  bool at_least = false;
  std::string service = {};     ///< of one among `own`
  std::vector<Bound> own = {};  ///< of services that have another limit

  const Bound& of(const std::string& name) const {
    const auto at = std::ranges::find(own, name, &Bound::service);
    return at == own.end() ? *this : *at;
  }
  /// Only services with limits of their own are bound.
  bool is_for_some() const { return !own.empty() && limit == (at_least ? 0.0 : 1.0); }
};

/// What `nines plan` asks.
struct PlanQuestion {
  std::vector<Bound> bounds;  ///< each on every service that has the measure
  double confidence = 0.95;   ///< of the whole answer
  /// Least probability that a lifetime of the purchase has no violation of the RTO or the RPO.
  double lifetimes_without_violation = 0.9;
  double tolerance = 0.05;          ///< as a share of a bound
  double cost_tolerance = 0.0;      ///< designs whose yearly costs differ less are equally cheap
  std::string cost_tolerance_text;  ///< as it is written, with its currency
  std::uint64_t runs_at_most = 0;   ///< of a design
  std::optional<double> horizon_s;  ///< if the study says how long; else see `PlanHorizon`
};

/// One combination of levels. `levels` has one for each factor; none: as the topology has it.
struct StudyDesign {
  std::vector<std::optional<std::size_t>> levels;
};

struct Study {
  std::string name;  ///< of the file, without directory and ending
  std::string title;
  std::vector<Factor> factors;
  Sweep sweep = Sweep::full;
  std::vector<StudyDesign> designs;
  std::vector<std::string> measures;  ///< those to tell; empty: all
  Campaign campaign;                  ///< of each design
  Trim trim;                          ///< what of each design is simulated
  PlanQuestion plan;
  std::optional<Shift> shift;  ///< of all designs, where a plan tries a doubt

  /// "web servers = 4, mode = synchronous"; "as it is" where nothing is changed.
  std::string label(std::size_t design) const;
};

/// Everything that a study is made from, as texts: what a store keeps, and what ranks are told.
struct StudyTexts {
  std::string path;  ///< of the study
  std::string text;
  std::string topology_path;
  std::string topology_text;
  std::string catalogue_path;  ///< of the parts; empty: there is none
  std::string catalogue_text;
  NamedFiles files;            ///< that the topology and its designs name
  bool ends_in_doubt = false;  ///< see Campaign; of stores from before it went on
  bool plain = false;  ///< no rare-event sampling: by --plain, or of stores from before it existed
  /// False for stores of earlier releases, whose exports must stay as they were.
  bool warnings_widen_differences = true;
  /// The seed of a plan, whose runs are not those of a study. None: the texts are of a study.
  std::optional<std::uint64_t> plan_seed;
};
/// Its texts, by their keys in a store.
inline constexpr std::array<std::pair<const char*, std::string StudyTexts::*>, 6> kStudyTexts{
    {{"study_path", &StudyTexts::path},
     {"study", &StudyTexts::text},
     {"topology_path", &StudyTexts::topology_path},
     {"topology", &StudyTexts::topology_text},
     {"catalogue_path", &StudyTexts::catalogue_path},
     {"catalogue", &StudyTexts::catalogue_text}}};

struct LoadedStudy {
  StudyTexts texts;
  Source source{"", ""};
  std::optional<Source> catalogue = {};
  std::optional<Loaded> base = {};                     ///< the topology that is varied
  std::optional<Study> study = {};                     ///< absent if there is anything wrong
  std::vector<Diagnostic> diagnostics = {};            ///< in the study
  std::vector<Diagnostic> catalogue_diagnostics = {};  ///< in the catalogue
};

inline constexpr std::size_t kMostDesigns = 100'000;
inline constexpr std::uint64_t kMostRunsOfDesign = kMostRuns;

/// Reads a study and the files that it names. Throws std::runtime_error, with the path and the
/// system's words, if one cannot be read.
LoadedStudy load_study_file(const std::string& path);
/// The same from texts. What is wrong is in the diagnostics; of designs only what the study says is
/// looked at: see `design_document`. `base`: the topology, where it is loaded already.
LoadedStudy load_study(StudyTexts texts, std::optional<Loaded> base = {});
/// All that is wrong with a study, its catalogue or its topology, for people.
std::string render(const LoadedStudy& loaded);

// Designs by the sweep that a study asks for.
void add_one_at_a_time(Study& study);
void add_all_combinations(Study& study, std::size_t designs);
/// McKay, Beckman, Conover, "A comparison of three methods for selecting values of input
/// variables", Technometrics 21 (1979): each factor's levels in an order of its own.
void add_latin_hypercube(Study& study, std::size_t designs);

/// The topology of a design. Its diagnostics are places in the base topology's text.
Loaded design_document(const Study& study, const Loaded& base, std::size_t design);
/// The same before parts are taken away and an input is shifted: types and ranges are as written.
Loaded design_with_all_parts(const Study& study, const Loaded& base, std::size_t design);

/// Returns the error, at its place in the study, that makes a design invalid. None: the design is
/// valid, or only has too little capacity, too little room or too few components.
std::optional<Diagnostic> mistake_in_design(const Study& study, const Loaded& base,
                                            std::size_t design);

/// What is wrong with the designs, each named with the levels that make it; nothing: all are valid.
/// Files that only designs name are then in the texts, too. `progress` is told how many have been
/// looked at, and `number` how many are wrong.
std::string invalid_designs(LoadedStudy& loaded,
                            const std::function<void(std::size_t)>& progress = {},
                            std::size_t* number = nullptr);

/// Where the studies that come with nines are: their names, and the path of one; empty if none is
/// called so.
std::vector<std::string> study_library_names();
std::string study_library_path(const std::string& name);

/// The declaration of a study file, and its JSON Schema.
const Record& study_record();
std::string study_schema();

}  // namespace nines
