#include "studies/report/study/chart_renderer.hpp"

#include <array>
#include <cerrno>
#include <cstdlib>
#include <filesystem>

#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <fmt/format.h>

#include "studies/version/version.hpp"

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
  const char* path = std::getenv("PATH");
  std::string folders = path != nullptr ? path : "";
  for (std::size_t begin = 0; begin <= folders.size();) {
    const std::size_t end = std::min(folders.find(':', begin), folders.size());
    const fs::path candidate = fs::path(folders.substr(begin, end - begin)) / "nines-figures";
    if (::access(candidate.c_str(), X_OK) == 0) return candidate.string();
    begin = end + 1;
  }
  throw std::runtime_error(
      "the charts in a report need nines-figures, which comes with the GUI and is not "
      "installed\nhint: add --no-figures to write the report without charts, or copy the study's "
      "result store to a machine that has nines-figures");
}

/// Runs `program` with one argument. Returns its output, or "" unless it exits with 0.
std::string read_program_output(std::string program, std::string argument) {
  std::array<int, 2> pipe_ends{};
  if (pipe(pipe_ends.data()) != 0)
    throw std::runtime_error("cannot start nines-figures: failed to create a pipe");
  const std::array<char*, 3> argv{program.data(), argument.data(), nullptr};
  posix_spawn_file_actions_t file_actions;
  posix_spawn_file_actions_init(&file_actions);
  posix_spawn_file_actions_adddup2(&file_actions, pipe_ends[1], STDOUT_FILENO);
  posix_spawn_file_actions_addclose(&file_actions, pipe_ends[0]);
  pid_t child = -1;
  const bool has_started =
      posix_spawn(&child, argv[0], &file_actions, nullptr, argv.data(), environ) == 0;
  posix_spawn_file_actions_destroy(&file_actions);
  close(pipe_ends[1]);
  std::string output;
  std::array<char, 65536> buffer{};
  while (true) {
    const ssize_t n = read(pipe_ends[0], buffer.data(), buffer.size());
    if (n < 0 && errno == EINTR) continue;
    if (n <= 0) break;
    output.append(buffer.data(), static_cast<std::size_t>(n));
  }
  close(pipe_ends[0]);
  int status = 0;
  if (has_started) waitpid(child, &status, 0);
  return WIFEXITED(status) && WEXITSTATUS(status) == 0 ? output : "";
}

}  // namespace

std::vector<ReportChart> run_chart_program(const std::string& store_path) {
  const std::string program = find_chart_program();
  const std::string output = read_program_output(program, store_path);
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
  if (json.at("version").as_string() != version()) {
    throw std::runtime_error(fmt::format("{}: is version {}, but nines is version {}", program,
                                         json.at("version").as_string(), version()));
  }
  std::vector<ReportChart> charts;
  for (const Json& f : json.at("figures").elements()) {
    charts.push_back({f.at("key").as_string(), f.at("of").as_string(), f.at("title").as_string(),
                      f.at("light").as_string(), f.at("dark").as_string()});
  }
  return charts;
}

}  // namespace nines::report
