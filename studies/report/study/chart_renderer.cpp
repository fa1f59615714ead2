#include "studies/report/study/chart_renderer.hpp"

#include <cstdlib>
#include <filesystem>

#include <unistd.h>

#include <fmt/format.h>

#include "engine/base/subprocess.hpp"
#include "studies/simulation/version/version.hpp"

namespace nines::report {

namespace {

std::string find_chart_program() {
  namespace fs = std::filesystem;
  if (const char* env_path = std::getenv("NINES_FIGURES")) {
    if (::access(env_path, X_OK) == 0 && fs::is_regular_file(env_path)) return env_path;
    throw std::runtime_error(
        fmt::format("NINES_FIGURES is \"{}\", which is not an executable file", env_path));
  }
  std::error_code error;
  const fs::path executable_dir = fs::read_symlink("/proc/self/exe", error).parent_path();
  for (const fs::path& candidate :
       {executable_dir / "nines-figures", executable_dir / "../gui/nines-figures"}) {
    if (::access(candidate.c_str(), X_OK) == 0) return candidate.string();
  }
  if (const auto path = find_program_on_path("nines-figures")) return *path;
  throw std::runtime_error(
      "the charts in a report need nines-figures, which comes with the GUI and is not "
      "installed\nhint: add --no-figures to write the report without charts, or copy the study's "
      "result store to a machine that has nines-figures");
}

}  // namespace

std::vector<ReportChart> run_chart_program(const std::string& store_path) {
  const std::string program = find_chart_program();
  const std::string output = read_program_output(program, store_path).value_or("");
  Json json;
  try {
    json = Json::parse(output);
  } catch (const std::runtime_error&) {
    // Invalid JSON leaves `json` empty, which the next check reports.
  }
  if (!json.contains("version") || !json.contains("figures")) {
    throw std::runtime_error(fmt::format(
        "{}: failed to draw the charts\nhint: add --no-figures to write the report without charts",
        program));
  }
  if (json.at("version").get<std::string>() != version()) {
    throw std::runtime_error(fmt::format("{}: is version {}, but nines is version {}", program,
                                         json.at("version").get<std::string>(), version()));
  }
  std::vector<ReportChart> charts;
  for (const Json& f : json.at("figures")) {
    charts.push_back({f.at("key").get<std::string>(), f.at("of").get<std::string>(),
                      f.at("title").get<std::string>(), f.at("light").get<std::string>(),
                      f.at("dark").get<std::string>()});
  }
  return charts;
}

}  // namespace nines::report
