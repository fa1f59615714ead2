// nines in Python: load a topology, change it, run and solve it, with outcomes as NumPy sees them.
// The figures are those of the command line, digit for digit.
#include <algorithm>
#include <atomic>
#include <future>
#include <stdexcept>

#include <fmt/format.h>
#include <pybind11/numpy.h>
#include <pybind11/pybind11.h>
#include <pybind11/stl.h>

#include "studies/estimate/figures.hpp"
#include "studies/estimate/measures.hpp"
#include "studies/exact/exact.hpp"
#include "studies/run/simulate.hpp"
#include "studies/study/factor.hpp"
#include "topologies/compiling/symmetry.hpp"
#include "topologies/language/quantity.hpp"
#include "topologies/loading/load.hpp"
#include "topologies/structure/structure.hpp"

namespace py = pybind11;

namespace nines::python {
namespace {

/// Works in another thread while this one listens for Ctrl-C.
template <class Work>
auto interruptible(const Work& work) {
  std::atomic<bool> interrupted = false;
  const py::gil_scoped_release others_may_run;
  auto result = std::async(std::launch::async, [&] { return work(interrupted); });
  bool asked = false;
  while (result.wait_for(std::chrono::milliseconds(50)) != std::future_status::ready) {
    const py::gil_scoped_acquire python;
    if (!asked && PyErr_CheckSignals() != 0) asked = interrupted = true;
  }
  if (!asked) return result.get();
  try {
    result.get();
  } catch (const Interrupted&) {  // as asked
  }
  const py::gil_scoped_acquire python;
  throw py::error_already_set();
}

double seconds(const py::object& time, const char* name) {
  if (!py::isinstance<py::str>(time)) return time.cast<double>();
  const auto text = time.cast<std::string>();
  const Parsed<double> parsed = parse_quantity(text, Dimension::duration);
  if (parsed.value) return *parsed.value;
  throw std::invalid_argument(
      fmt::format("{} is \"{}\"; expected seconds, or a duration such as \"1y\"", name, text));
}

/// A value of Python's as it would stand in the document.
Node node_of(const py::handle& value) {
  Node node;
  if (py::isinstance<py::dict>(value)) {
    node.kind = Node::Kind::map;
    for (const auto& [key, inner] : value.cast<py::dict>()) {
      node.entries.push_back({node_of(key), node_of(inner)});
    }
  } else if (py::isinstance<py::list>(value) || py::isinstance<py::tuple>(value)) {
    node.kind = Node::Kind::sequence;
    for (const py::handle& item : value) node.items.push_back(node_of(item));
  } else if (!value.is_none()) {
    node.kind = Node::Kind::scalar;
    node.text = py::isinstance<py::bool_>(value) ? (value.cast<bool>() ? "true" : "false")
                                                 : std::string(py::str(value));
  }
  return node;
}

struct PyResults {
  std::uint64_t runs = 0;
  std::vector<Figure> figures;
  std::vector<std::string> services;
  std::vector<RunOutcome> outcomes;

  py::dict of(const std::string& subject) const {
    py::dict all;
    for (const Figure& figure : figures) {
      if (figure.subject == subject) all[py::str(figure.measure)] = figure.estimate;
    }
    if (!all.empty()) return all;
    throw py::key_error(fmt::format("no service or group is called '{}'", subject));
  }

  /// Columns, as pandas.DataFrame takes them.
  py::dict table() const {
    py::dict table;
    for (const auto& [column, example] : table_row_of({}).cells) {
      py::list cells;
      for (const Figure& figure : figures) {
        const Json cell = table_row_of(figure).json().at(column);
        cells.append(cell.is_text() ? py::cast(cell.text()) : py::cast(cell.number()));
      }
      table[py::str(column)] = example.is_text() ? py::object(cells) : py::array(cells);
    }
    return table;
  }

  /// By run, from 0.
  py::dict outcomes_of(const std::string& service) const {
    const auto number = std::ranges::find(services, service) - services.begin();
    std::vector<RunOutcome> own;
    std::ranges::copy_if(outcomes, std::back_inserter(own),
                         [&](const RunOutcome& each) { return each.service == number; });
    if (own.empty()) {
      throw py::key_error(fmt::format(
          "there are no outcomes of '{}'; run(…, outcomes=True) keeps those of services", service));
    }
    std::ranges::sort(own, {}, &RunOutcome::run);
    const auto column = [&](auto RunOutcome::*what) {
      using Value = std::remove_reference_t<decltype(own.front().*what)>;
      py::array_t<Value> values(static_cast<py::ssize_t>(own.size()));
      std::transform(own.begin(), own.end(), values.mutable_data(),
                     [&](const RunOutcome& each) { return each.*what; });
      return values;
    };
    py::dict table;
    table["run"] = column(&RunOutcome::run);
    table["downtime_s"] = column(&RunOutcome::downtime_s);
    table["outages"] = column(&RunOutcome::outages);
    table["longest_outage_s"] = column(&RunOutcome::longest_s);
    table["failed_requests"] = column(&RunOutcome::failed_requests);
    return table;
  }
};

class PyTopology {
 public:
  explicit PyTopology(Loaded loaded) : loaded_(std::move(loaded)) {
    if (!loaded_.topology) throw std::invalid_argument(render(loaded_.problems(), loaded_.source));
  }

  const Prepared& topology() const { return *loaded_.topology; }
  std::string warnings() const { return render(loaded_.problems(), loaded_.source); }

  PyTopology change(const py::dict& values) const {
    Node root = loaded_.root;
    for (const auto& [key, value] : values) {
      const auto text = key.cast<std::string>();
      const auto [paths, problem] = find_paths(root, text);
      if (paths.empty()) {
        throw std::invalid_argument(problem.message +
                                    (problem.hint.empty() ? "" : "\nhint: " + problem.hint));
      }
      for (const DocumentPath& path : paths) make_changes({{path.keys, node_of(value), {}}}, root);
    }
    return PyTopology(load_topology(loaded_.source, std::move(root), loaded_.files));
  }

  PyResults run(std::optional<std::uint64_t> runs, const py::object& horizon, std::uint64_t seed,
                double confidence, unsigned threads, bool steady_state, bool outcomes) const {
    Campaign campaign = campaign_for(topology());
    campaign.sampling = runs ? Sampling::fixed : Sampling::as_needed;
    campaign.runs = runs.value_or(campaign.runs);
    campaign.horizon_s = seconds(horizon, "horizon");
    campaign.seed = seed;
    campaign.confidence = confidence;
    campaign.threads = threads;
    campaign.steady_state = steady_state;
    campaign.questions.each_run = outcomes;
    if (outcomes && !runs) {
      throw std::invalid_argument("outcomes=True needs a number of runs, such as runs=10000");
    }
    return interruptible([&](const std::atomic<bool>& interrupted) {
      campaign.interrupted = &interrupted;
      RunResult result = simulate(topology(), campaign);
      PyResults results;
      results.runs = result.outcome.summary.runs;
      results.figures = figures_of(result.estimates);
      for (const CompiledService& service : topology().system().services) {
        results.services.push_back(service.name);
      }
      results.outcomes = std::move(result.outcome.summary.outcomes);
      return results;
    });
  }

  py::dict solve(bool memoryless) const {
    const Exact exact = interruptible([&](const std::atomic<bool>& interrupted) {
      const System& system = topology().system(memoryless ? Laws::memoryless : Laws::as_written);
      for (const LawPtr& law : system.model->laws) {
        if (!law->goes_by_the_clock() && !system.scripted) continue;
        throw std::invalid_argument(
            "not applicable: something goes by the clock; use run, or memoryless=True");
      }
      ExactQuestion question;
      question.interrupted = &interrupted;
      question.interchangeable = interchangeable(topology(), system);
      question.apart_if_small = true;
      return nines::solve(system, question);
    });
    py::dict all;
    const auto add = [&](const auto& measures, const auto& part) {
      py::dict figures;
      for (const auto& measure : measures) {
        if (measure.exactly == nullptr) continue;
        const Exactly value = measure.exactly(part);
        if (value && *value) figures[py::str(std::string(measure.key))] = **value;
      }
      for (const FigureEstimate& figure : part.figures) {
        figures[py::str(std::string(figure.measure->key))] = figure.estimate.value;
      }
      all[py::str(part.name)] = figures;
    };
    for (const ExactService& service : exact.services) add(service_measures(), service);
    for (const ExactGroup& group : exact.groups) add(group_measures(), group);
    return all;
  }

  /// Minimal sets whose failure takes a service down, each with its probability or None.
  py::list cuts(const std::string& service, std::size_t order) const {
    std::size_t number = 0;
    while (!service.empty() && number < topology().services.size() &&
           topology().services[number].name != service) {
      ++number;
    }
    if (number == topology().services.size()) {
      throw py::key_error(fmt::format("no service is called '{}'", service));
    }
    const Structure structure = interruptible([&](const std::atomic<bool>&) {
      StructureQuestion question;
      question.order = order;
      return structure_of(topology(), number, question,
                          simulate_single_failures(topology())[number]);
    });
    py::list all;
    for (std::size_t i = 0; i < structure.cuts.sets.size(); ++i) {
      py::list names;
      for (const std::uint32_t element : structure.cuts.sets[i]) {
        names.append(structure.elements[element].name);
      }
      const bool known = structure.no_probability.empty();
      all.append(py::make_tuple(py::tuple(names), known ? py::cast(structure.cut_probability[i])
                                                        : py::object(py::none())));
    }
    return all;
  }

 private:
  Loaded loaded_;
};

}  // namespace
}  // namespace nines::python

PYBIND11_MODULE(nines, m) {
  using namespace nines;
  using namespace nines::python;
  m.doc() = "Simulates highly available topologies: how many nines, and what takes them down.";

  py::class_<Estimate>(m, "Estimate", "A value with its confidence interval.")
      .def_readonly("value", &Estimate::value)
      .def_readonly("low", &Estimate::low)
      .def_readonly("high", &Estimate::high)
      .def("__float__", [](const Estimate& e) { return e.value; })
      .def("__repr__", [](const Estimate& e) {
        return fmt::format("{:.6g} ({:.6g} … {:.6g})", e.value, e.low, e.high);
      });

  py::class_<PyResults>(m, "Results", "The figures of a simulation.")
      .def_readonly("runs", &PyResults::runs)
      .def("__getitem__", &PyResults::of, py::arg("subject"),
           "The figures of a service or a group, by measure.")
      .def("table", &PyResults::table, "All figures as columns, for pandas.DataFrame.")
      .def("outcomes", &PyResults::outcomes_of, py::arg("service"),
           "What each run has been, as arrays; with run(…, outcomes=True).");

  py::class_<PyTopology>(m, "Topology", "A topology that is ready to be simulated.")
      .def_property_readonly("title", [](const PyTopology& t) { return t.topology().title; })
      .def_property_readonly("warnings", &PyTopology::warnings)
      .def_property_readonly("services",
                             [](const PyTopology& t) {
                               std::vector<std::string> names;
                               for (const auto& s : t.topology().services) names.push_back(s.name);
                               return names;
                             })
      .def("change", &PyTopology::change, py::arg("values"),
           "Another topology with these values, by path: {'groups.web.need': 3}.")
      .def("run", &PyTopology::run, py::arg("runs") = 10'000, py::arg("horizon") = "1y",
           py::arg("seed") = 1, py::arg("confidence") = 0.95, py::arg("threads") = 0,
           py::arg("steady_state") = false, py::arg("outcomes") = false,
           "Simulates so many runs, as `nines run --runs N` does. With runs=None it simulates as "
           "`nines run` does by default, with rare-event sampling.")
      .def("solve", &PyTopology::solve, py::arg("memoryless") = false,
           "The exact figures of the long run, as `nines solve` finds them.")
      .def("cuts", &PyTopology::cuts, py::arg("service") = "", py::arg("order") = 3,
           "Minimal sets of components that take a service down, each with its probability.");

  m.def(
      "load",
      [](const std::string& name) { return PyTopology(load_topology_file(topology_path(name))); },
      py::arg("path_or_name"), "Reads a file, or a topology of the library.");
  m.def(
      "read",
      [](const std::string& text, const std::string& name) {
        return PyTopology(load_topology(name, text, {}));
      },
      py::arg("text"), py::arg("name") = "topology", "Reads the text of a topology.");
}
