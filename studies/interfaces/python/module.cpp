// The compiled core of the Python package: load, change, simulate and solve a topology. The numbers
// are identical to those of the command line. nines/__init__.py describes the package.
#include <algorithm>
#include <atomic>
#include <future>
#include <stdexcept>

#include <fmt/format.h>
#include <pybind11/numpy.h>
#include <pybind11/pybind11.h>
#include <pybind11/stl.h>
#include <pybind11/stl/filesystem.h>

#include "engine/base/lists.hpp"
#include "studies/report/format/markup.hpp"
#include "studies/report/format/output_file.hpp"
#include "studies/report/format/output_options.hpp"
#include "studies/report/format/text.hpp"
#include "studies/report/summary/assumed.hpp"
#include "studies/simulation/estimate/measures.hpp"
#include "studies/simulation/estimate/named_estimates.hpp"
#include "studies/simulation/estimate/period.hpp"
#include "studies/simulation/exact/exact.hpp"
#include "studies/simulation/run/simulate.hpp"
#include "studies/simulation/run/solved_design.hpp"
#include "studies/simulation/version/version.hpp"
#include "studies/sweeps/definition/factor.hpp"
#include "studies/sweeps/definition/plain_numbers.hpp"
#include "studies/sweeps/store/store.hpp"
#include "studies/sweeps/study_identity.hpp"
#include "topologies/document/write.hpp"
#include "topologies/editing/operations/editable_document.hpp"
#include "topologies/language/quantity.hpp"
#include "topologies/loading/load.hpp"
#include "topologies/structure/structural_analysis.hpp"

namespace py = pybind11;

namespace nines::python {
namespace {

/// Runs `work` in another thread while this one watches for Ctrl-C and shows `describe_progress()`.
/// After Ctrl-C, raises `nines.Interrupted` with what `work` returned, if it has a Python type.
template <class Work>
auto run_interruptibly(const Work& work, const std::function<std::string()>& describe_progress) {
  const py::module_ support = py::module_::import("nines._progress");
  const py::object status = support.attr("StatusLine")();
  std::atomic<bool> interrupted = false;
  auto result = std::async(std::launch::async, [&] { return work(interrupted); });
  const auto has_ended = [&] {
    const py::gil_scoped_release release_gil;
    return result.wait_for(std::chrono::milliseconds(50)) == std::future_status::ready;
  };
  try {
    while (!has_ended()) {
      if (PyErr_CheckSignals() != 0) throw py::error_already_set();
      status.attr("show")(describe_progress());
    }
  } catch (const py::error_already_set& error) {
    interrupted = true;
    while (!has_ended()) {
    }
    status.attr("clear")();
    if constexpr (requires { result.get().runs; }) {
      if (error.matches(PyExc_KeyboardInterrupt)) support.attr("raise_interrupted")(result.get());
    }
    throw;
  }
  status.attr("clear")();
  return result.get();
}

/// Reads a plain number in SI units, or a text with a unit.
double to_si_value(const py::object& value, Dimension dimension, const char* name) {
  if (!py::isinstance<py::str>(value)) return value.cast<double>();
  const auto text = value.cast<std::string>();
  const ParseResult<double> parsed = parse_quantity(text, dimension);
  if (parsed.value) return *parsed.value;
  throw std::invalid_argument(
      fmt::format("{} is \"{}\"; expected a number in SI units, or {} such as \"{}\"", name, text,
                  describe_dimension(dimension), example_values(dimension).front()));
}

/// Converts a Python value to the equivalent YAML value.
YamlValue to_yaml(const py::handle& value) {
  YamlValue node;
  if (py::isinstance<py::dict>(value)) {
    node.kind = YamlValue::Kind::map;
    for (const auto& [key, inner] : value.cast<py::dict>()) {
      node.entries.push_back({to_yaml(key), to_yaml(inner)});
    }
  } else if (py::isinstance<py::list>(value) || py::isinstance<py::tuple>(value)) {
    node.kind = YamlValue::Kind::sequence;
    for (const py::handle& item : value) node.items.push_back(to_yaml(item));
  } else if (py::hasattr(value, "total_seconds")) {
    node = {YamlValue::Kind::scalar,
            fmt::format("{}s", value.attr("total_seconds")().cast<double>())};
  } else if (!value.is_none()) {
    node.kind = YamlValue::Kind::scalar;
    const bool is_text = py::isinstance<py::str>(value);
    node.text = py::str(value);
    if (!is_text && (node.text == "True" || node.text == "False"))
      node.text = node.text == "True" ? "true" : "false";
    if (!is_text && node.text.ends_with(".0")) node.text.resize(node.text.size() - 2);
  }
  return node;
}

/// A loop over one value may go far from the topology's own, so only a thousandfold is refused.
void check_scale_of_si_numbers(const std::vector<double>& numbers, const DocumentPath& path,
                               const LoadResult& topology) {
  const std::optional<ScaleMismatch> mismatch = find_scale_mismatch(numbers, path, topology);
  if (!mismatch) return;
  const std::string text =
      fmt::format("{}: {}\nhint: write its unit, as in \"{}\" or \"{}\"", join(path.keys, "."),
                  mismatch->message.english(), mismatch->in_likely_unit, mismatch->in_si_unit);
  if (mismatch->ratio > 1000) throw std::invalid_argument(text);
  if (PyErr_WarnEx(PyExc_UserWarning, text.c_str(), 1) != 0) throw py::error_already_set();
}

/// Gives the plain numbers in `value`, which is at `path` in `root`, the SI unit of their keys.
void add_si_units(const py::handle& value, const KeyPath& path, const LoadResult& original,
                  YamlValue& root) {
  for (const auto& [key, inner] :
       py::isinstance<py::dict>(value) ? value.cast<py::dict>() : py::dict()) {
    KeyPath inner_path = path;
    inner_path.push_back(py::str(key));
    add_si_units(inner, inner_path, original, root);
  }
  if (PyNumber_Check(value.ptr()) == 0) return;
  const std::string number = to_yaml(value).text;
  for (const DocumentPath& found : find_document_paths(root, join(path, ".")).paths) {
    const std::string text = with_unit(number, kSiUnit, found.parameter);
    if (text == number) continue;
    check_scale_of_si_numbers({*parse_number(number).value}, found, original);
    apply_changes({{found.keys, {YamlValue::Kind::scalar, text}, {}}}, root);
  }
}

struct PyResults {
  std::uint64_t runs = 0;
  std::vector<NamedEstimate> estimates;
  std::vector<std::string> service_names;
  std::vector<ServiceRunTotals> per_run_outcomes;
  std::map<std::string, std::string> verdicts;
  std::map<std::string, std::string> reasons;
  std::string assumed;

  py::dict estimates_for(const std::string& subject) const {
    py::dict result;
    for (const NamedEstimate& named : estimates) {
      if (named.service_or_group == subject) result[py::str(named.measure)] = named.estimate;
    }
    if (!result.empty()) return result;
    throw py::key_error(fmt::format("there is no service or group named '{}'", subject));
  }

  /// Returns all estimates as a dict of columns, for pandas.DataFrame.
  py::dict estimates_as_columns() const {
    py::dict table;
    for (const auto& [column, example] : to_dataframe_row({}).cells) {
      py::list cells;
      for (const NamedEstimate& named : estimates) {
        const Json cell = to_dataframe_row(named).to_json().at(column);
        cells.append(cell.is_string() ? py::cast(cell.get<std::string>())
                                      : py::cast(cell.get<double>()));
      }
      table[py::str(column)] = example.is_string() ? py::object(cells) : py::array(cells);
    }
    return table;
  }

  std::string html() const {
    std::string rows;
    for (const auto& [subject, measure, e] : estimates) {
      if (measure.contains(':') && !measure.starts_with(kSamplingWarningKey)) continue;
      rows += fmt::format(
          "<tr><td>{}</td><td>{}</td><td>{:.8g}</td><td>{:.8g}</td><td>{:.8g}</td></tr>",
          report::escape_html(subject), report::escape_html(measure), e.value, e.low, e.high);
    }
    return fmt::format(
        "<p>{}</p><table><tr><th>subject</th><th>measure</th><th>value</th><th>low</th><th>high</"
        "th></tr>{}</table>",
        report::escape_html(summary()), rows);
  }
  std::string summary() const {
    std::string text = fmt::format("{} runs", runs);
    for (const auto& [objective, verdict] : verdicts)
      text += fmt::format("; {}: {}", objective, verdict);
    return assumed.empty() ? text : text + "; assumed: " + assumed;
  }

  py::tuple pickled() const {
    py::list rows;
    for (const auto& [subject, measure, e] : estimates)
      rows.append(py::make_tuple(subject, measure, e.value, e.low, e.high));
    py::list outcomes;
    for (const ServiceRunTotals& o : per_run_outcomes) {
      outcomes.append(py::make_tuple(o.run_index, o.service_index, o.downtime_s, o.outage_count,
                                     o.longest_outage_s, o.failed_requests));
    }
    return py::make_tuple(runs, rows, service_names, outcomes, verdicts, reasons, assumed);
  }
  static PyResults unpickled(const py::tuple& state) {
    const auto read = [](const py::handle& tuple, auto&... fields) {
      std::tie(fields...) = tuple.cast<std::tuple<std::remove_reference_t<decltype(fields)>...>>();
    };
    PyResults results;
    py::list rows;
    py::list outcomes;
    read(state, results.runs, rows, results.service_names, outcomes, results.verdicts,
         results.reasons, results.assumed);
    for (const py::handle& row : rows) {
      auto& [subject, measure, e] = results.estimates.emplace_back();
      read(row, subject, measure, e.value, e.low, e.high);
    }
    for (const py::handle& row : outcomes) {
      ServiceRunTotals& o = results.per_run_outcomes.emplace_back();
      read(row, o.run_index, o.service_index, o.downtime_s, o.outage_count, o.longest_outage_s,
           o.failed_requests);
    }
    return results;
  }

  /// Returns the outcomes of a service as a dict of arrays, with one entry per run, in run order.
  py::dict outcomes_as_columns(const std::string& service) const {
    const auto service_index = std::ranges::find(service_names, service) - service_names.begin();
    std::vector<ServiceRunTotals> service_outcomes;
    std::ranges::copy_if(
        per_run_outcomes, std::back_inserter(service_outcomes),
        [&](const ServiceRunTotals& outcome) { return outcome.service_index == service_index; });
    if (service_outcomes.empty()) {
      throw py::key_error(fmt::format(
          "no per-run outcomes for '{}'; pass the name of a service, and use run(…, outcomes=True)",
          service));
    }
    std::ranges::sort(service_outcomes, {}, &ServiceRunTotals::run_index);
    const auto column = [&](auto ServiceRunTotals::*field) {
      using Value = std::remove_reference_t<decltype(service_outcomes.front().*field)>;
      py::array_t<Value> values(static_cast<py::ssize_t>(service_outcomes.size()));
      std::transform(service_outcomes.begin(), service_outcomes.end(), values.mutable_data(),
                     [&](const ServiceRunTotals& outcome) { return outcome.*field; });
      return values;
    };
    py::dict table;
    table["run"] = column(&ServiceRunTotals::run_index);
    table["downtime_s"] = column(&ServiceRunTotals::downtime_s);
    table["outages"] = column(&ServiceRunTotals::outage_count);
    table["longest_outage_s"] = column(&ServiceRunTotals::longest_outage_s);
    table["failed_requests"] = column(&ServiceRunTotals::failed_requests);
    return table;
  }
};

class PyTopology {
 public:
  /// `changes` are the arguments of each `with_changes` since the text was read.
  explicit PyTopology(LoadResult loaded, py::tuple changes = py::tuple())
      : loaded_(std::move(loaded)), changes_(std::move(changes)) {
    if (!loaded_.topology)
      throw std::invalid_argument(format_diagnostics(loaded_.errors_or_warnings(), loaded_.source));
  }

  const LazilyCompiledTopology& topology() const { return *loaded_.topology; }
  std::string warnings() const {
    return format_diagnostics(loaded_.errors_or_warnings(), loaded_.source);
  }

  std::string text() const {
    if (changes_.empty()) return loaded_.source.text();
    std::string text = join(loaded_.root.entries, "", [](const MapEntry& entry) {
      return fmt::format(
          "{}: {}\n", entry.key.text,
          entry.value.kind == YamlValue::Kind::null ? "" : to_flow_yaml(entry.value));
    });
    // Changing one member splits its name range. If that text is read again, `spread` restarts in
    // each piece, and members move to other domains. The expanded text names every domain.
    const LoadResult reread = load_topology(loaded_.source.path(), text, loaded_.data_files);
    if (reread.topology && reread.topology->input_hash == topology().input_hash) return text;
    return to_expanded_yaml_text(topology(), loaded_.data_files);
  }
  py::dict data_files() const {
    py::dict files;
    for (const auto& [name, content] : loaded_.data_files.contents)
      files[py::str(name)] = py::bytes(*content);
    return files;
  }
  std::vector<std::string> service_names() const {
    std::vector<std::string> names;
    for (const TopologyService& service : topology().services) names.push_back(service.name);
    return names;
  }
  std::string summary() const {
    return fmt::format("{}: {}; services: {}",
                       topology().title.empty() ? topology().name : topology().title,
                       report::format_count(topology().components.size(), "component"),
                       join(service_names(), ", "));
  }

  /// Includes the data files, since the process that unpickles it may be on another machine.
  py::tuple pickled() const {
    return py::make_tuple(loaded_.source.path(), loaded_.source.text(),
                          loaded_.data_files.directory, data_files(), changes_);
  }
  static PyTopology unpickled(const py::tuple& state) {
    ReferencedDataFiles files(state[2].cast<std::string>());
    for (auto& [name, content] : state[3].cast<std::map<std::string, std::string>>())
      files.contents[name] = std::make_shared<const std::string>(std::move(content));
    PyTopology topology(load_topology(state[0].cast<std::string>(), state[1].cast<std::string>(),
                                      std::move(files)));
    for (const py::handle& values : state[4])
      topology = topology.with_changes(values.cast<py::dict>());
    return topology;
  }

  PyTopology with_changes(const py::dict& values) const {
    YamlValue root = loaded_.root;
    for (const auto& [key, value] : values) {
      const auto text = key.cast<std::string>();
      const auto [paths, error, is_outside_range] = find_document_paths(root, text);
      if (paths.empty()) {
        throw Error<std::invalid_argument>(error.message, error.hint.text);
      }
      for (const DocumentPath& path : paths) {
        apply_changes({{path.keys, to_yaml(value), {}}}, root);
        add_si_units(value, path.keys, loaded_, root);
      }
    }
    const py::object copy = py::module_::import("copy").attr("deepcopy")(values);
    return PyTopology(load_topology(loaded_.source, std::move(root), loaded_.data_files),
                      changes_ + py::make_tuple(copy));
  }

  void check_plain_numbers(const std::string& path, const std::vector<double>& numbers) const {
    for (const DocumentPath& found : find_document_paths(loaded_.root, path).paths)
      check_scale_of_si_numbers(numbers, found, loaded_);
  }

  PyResults run(std::optional<std::uint64_t> runs, const py::object& horizon, std::uint64_t seed,
                const py::object& confidence, unsigned threads, bool steady_state, bool outcomes,
                const py::object& precision, const std::string& precision_of) const {
    Campaign campaign = default_campaign(topology());
    if (!precision.is_none()) {
      campaign.precision = to_si_value(precision, Dimension::fraction, "precision");
      campaign.precision_measure = resolve_measure_key(precision_of);
      if (!(*campaign.precision > 0 && *campaign.precision < 1))
        throw std::invalid_argument("precision must be between 0 and 1, such as 0.05 for ±5 %");
      if (campaign.precision_measure.empty())
        throw std::invalid_argument(fmt::format("there is no measure '{}'", precision_of));
    } else if (precision_of != campaign.precision_measure) {
      throw std::invalid_argument("precision_of has no effect without precision");
    }
    choose_effort(campaign, runs);
    if (outcomes) campaign.effort = Effort::fixed_runs;
    if (steady_state) use_steady_state(campaign);
    if (!horizon.is_none())
      campaign.horizon_s = to_si_value(horizon, Dimension::duration, "horizon");
    campaign.seed = seed;
    campaign.confidence = to_si_value(confidence, Dimension::fraction, "confidence");
    campaign.threads = threads;
    campaign.checks_assumptions = true;
    campaign.measure_options.record_each_run = outcomes;
    if (outcomes && !runs && campaign.precision) {
      throw std::invalid_argument("outcomes=True needs a number of runs, such as runs=10000");
    }
    std::atomic<std::uint64_t> runs_done = 0;
    const OnProgress count_runs = [&](const Progress& p, const auto&) {
      runs_done = p.runs_done + p.rare_event_runs.value_or(0);
    };
    return run_interruptibly(
        [&](const std::atomic<bool>& interrupted) {
          campaign.interrupted = &interrupted;
          CampaignResult result = simulate(topology(), campaign, count_runs);
          PyResults results;
          results.runs = result.outcome.summary.runs;
          results.estimates = flatten_assessment(result.estimates);
          for (const CompiledService& service : topology().system().services) {
            results.service_names.push_back(service.name);
          }
          for (const NamedVerdict& named : verdicts_of(result.estimates)) {
            results.verdicts[named.key] = key_of(named.verdict());
            if (named.verdict() != Verdict::met) results.reasons[named.key] = key_of(named.reason);
          }
          results.assumed =
              report::assumed_text(report::Localiser(report::Language::english), result.estimates);
          results.per_run_outcomes = std::move(result.outcome.summary.outcomes);
          return results;
        },
        [&] { return report::format_count(runs_done, "run"); });
  }

  py::dict solve(bool memoryless) const {
    const DistributionForm form =
        memoryless ? DistributionForm::memoryless : DistributionForm::as_written;
    const std::vector<NamedEstimate> figures = run_interruptibly(
        [&](const std::atomic<bool>& interrupted) {
          return solve_steady_state(topology(), form, interrupted);
        },
        [] { return "solving"; });
    py::dict result;
    for (const auto& [subject, measure, e] : figures)
      result.attr("setdefault")(subject, py::dict())[py::str(measure)] = e.value;
    for (const CompiledGroup& group : topology().system(form).groups) {
      if (group.has_measures()) result.attr("setdefault")(group.name, py::dict());
    }
    return result;
  }

  /// Returns the minimal cut sets of a service, each with its probability or None.
  py::list cut_sets(const std::string& service, std::size_t max_order) const {
    std::size_t service_index = 0;
    while (!service.empty() && service_index < topology().services.size() &&
           topology().services[service_index].name != service) {
      ++service_index;
    }
    if (service_index == topology().services.size()) {
      throw py::key_error(fmt::format("there is no service named '{}'", service));
    }
    const StructuralAnalysis structure = run_interruptibly(
        [&](const std::atomic<bool>&) {
          StructuralAnalysisOptions options;
          options.max_cut_order = max_order;
          return analyse_structure_with_spofs(topology(), service_index, options,
                                              simulate_single_failures(topology())[service_index]);
        },
        [] { return "finding cut sets"; });
    py::list sets;
    for (std::size_t i = 0; i < structure.cut_sets.sets.size(); ++i) {
      py::list names;
      for (const std::uint32_t element : structure.cut_sets.sets[i]) {
        names.append(structure.basic_events[element].name);
      }
      const bool has_probabilities = structure.why_no_probabilities.empty();
      sets.append(py::make_tuple(py::tuple(names), has_probabilities
                                                       ? py::cast(structure.cut_probability[i])
                                                       : py::object(py::none())));
    }
    return sets;
  }

 private:
  LoadResult loaded_;
  py::tuple changes_;
};

void define_results(const py::module_& m) {
  py::class_<Estimate>(m, "Estimate", "A value with its confidence interval.")
      .def_readonly("value", &Estimate::value)
      .def_readonly("low", &Estimate::low)
      .def_readonly("high", &Estimate::high)
      .def(py::pickle([](const Estimate& e) { return std::tuple(e.value, e.low, e.high); },
                      [](const std::tuple<double, double, double>& state) {
                        return std::apply([](auto... x) { return Estimate{x...}; }, state);
                      }))
      .def("__float__", [](const Estimate& e) { return e.value; })
      .def("__repr__", [](const Estimate& e) {
        return fmt::format("{:.6g} ({:.6g} … {:.6g})", e.value, e.low, e.high);
      });

  py::class_<PyResults>(m, "Results", "The results of a simulation.")
      .def(py::pickle([](const PyResults& r) { return r.pickled(); }, &PyResults::unpickled))
      .def("__repr__", [](const PyResults& r) { return "<Results of " + r.summary() + ">"; })
      .def("_repr_html_", &PyResults::html)
      .def_readonly("runs", &PyResults::runs, "The number of plain Monte Carlo runs.")
      .def_readonly("verdicts", &PyResults::verdicts,
                    "The verdict on each objective and rule: 'met', 'missed' or 'not_shown'.")
      .def_readonly("reasons", &PyResults::reasons,
                    "The reason for each verdict other than 'met', as in the JSON.")
      .def_readonly("assumed", &PyResults::assumed,
                    "The omitted keys that change a figure or a verdict, in words; else empty.")
      .def("__getitem__", &PyResults::estimates_for, py::arg("subject"),
           "Returns the estimates for a service or group, as a dict keyed by measure.")
      .def("table", &PyResults::estimates_as_columns,
           "Returns all estimates as a dict of columns, for pandas.DataFrame.")
      .def("outcomes", &PyResults::outcomes_as_columns, py::arg("service"),
           "Returns a service's downtime, outages and failed requests in each run, as arrays. "
           "Requires run(…, outcomes=True).");
}

/// Writes the files of a job, or none if one of them must not be replaced.
void write_job_files(const std::map<std::filesystem::path, py::bytes>& contents, bool force) {
  using namespace report;
  std::vector<std::pair<OutputFile, std::string>> files;
  try {
    for (const auto& [path, content] : contents) {
      std::filesystem::create_directories(path.parent_path());
      const OutputKind kind = path.extension() == ".yaml" ? kInputOfJob : kDataOfJob;
      files.emplace_back(OutputFile(path, kind, force ? Overwrite::forced : Overwrite::own_output),
                         content);
    }
  } catch (const UsageError& error) {
    const Message message = message_of(error).replacing("--force", Message("force=True"));
    PyErr_SetString(PyExc_FileExistsError, message.english().c_str());
    throw py::error_already_set();
  }
  for (auto& [file, content] : files) file.write(std::move(content));
}

/// True if each design in the store is that of the study, with the same runs.
bool store_holds_study(const std::filesystem::path& store, const std::string& path_or_name) {
  const py::gil_scoped_release release_gil;
  const LoadedStudy asked = load_study_file(
      std::filesystem::exists(path_or_name) ? path_or_name : study_library_path(path_or_name));
  const StudySourceTexts stored = Store::open(store, Store::Access::read).study_source_texts();
  return asked.study && change_since(stored, asked) == StudyChange::none;
}

}  // namespace
}  // namespace nines::python

PYBIND11_MODULE(_core, m) {
  using namespace nines;
  using namespace nines::python;
  m.attr("version") = version();
  m.def("si_value", &parse_si_value, py::arg("text"));
  m.def("write_job_files", &write_job_files);
  m.def("store_holds_study", &store_holds_study);

  define_results(m);
  py::class_<PyTopology>(m, "Topology", "A topology that is ready to be simulated.")
      .def("run", &PyTopology::run, py::arg("runs") = py::none(), py::arg("horizon") = py::none(),
           py::arg("seed") = 1, py::arg("confidence") = 0.95, py::arg("threads") = 0,
           py::arg("steady_state") = false, py::arg("outcomes") = false,
           py::arg("precision") = py::none(), py::arg("precision_of") = "unavailability",
           "Does what `nines run` does with these options. Without `runs`, it chooses their number "
           "and samples rare events, until a precision such as 0.05 is reached if one is given.")
      .def("_check_plain_numbers", &PyTopology::check_plain_numbers)
      .def(py::pickle([](const PyTopology& t) { return t.pickled(); }, &PyTopology::unpickled))
      .def("__repr__", [](const PyTopology& t) { return "<Topology " + t.summary() + ">"; })
      .def("_repr_html_",
           [](const PyTopology& t) {
             return fmt::format("<details><summary>{}</summary><pre>{}</pre></details>",
                                report::escape_html(t.summary()), report::escape_html(t.text()));
           })
      .def_property_readonly(
          "name", [](const PyTopology& t) { return t.topology().name; },
          "The file's name, without its extension.")
      .def_property_readonly(
          "title", [](const PyTopology& t) { return t.topology().title; },
          "The title; empty if there is none.")
      .def_property_readonly("text", &PyTopology::text, "The topology as YAML, with its changes.")
      .def_property_readonly("_data_files", &PyTopology::data_files)
      .def_property_readonly("warnings", &PyTopology::warnings, "What `nines validate` warns of.")
      .def_property_readonly("services", &PyTopology::service_names, "The names of the services.")
      .def("change", &PyTopology::with_changes, py::arg("values"),
           "Returns a copy of the topology with values overridden by path: "
           "{'groups.web.min_healthy': 3}. A plain number is in SI units.")
      .def("solve", &PyTopology::solve, py::arg("memoryless") = false,
           "Returns the exact steady-state results of the Markov chain, like `nines solve`.")
      .def("cuts", &PyTopology::cut_sets, py::arg("service") = "", py::arg("order") = 3,
           "Returns the minimal cut sets of a service up to size `order`, each with its "
           "probability (None if unknown).");

  m.def(
      "load",
      [](const std::filesystem::path& path) {
        return PyTopology(load_topology_file(resolve_topology_path(path.string())));
      },
      py::arg("path_or_name"), "Loads a topology from a file, or a bundled example by name.");
  m.def(
      "read",
      [](const std::string& text, const std::string& name) {
        return PyTopology(load_topology(name, text, {}));
      },
      py::arg("text"), py::arg("name") = "topology", "Loads a topology from a YAML string.");
}
