#include "studies/report/drawing.hpp"

#include <array>
#include <csignal>
#include <cstdio>
#include <filesystem>
#include <memory>
#include <utility>

#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <fmt/format.h>

#include "studies/report/report.hpp"

namespace nines::cli {

std::string figures_program() {
  namespace fs = std::filesystem;
  if (const char* given = std::getenv("NINES_FIGURES")) {
    if (::access(given, X_OK) == 0 && fs::is_regular_file(given)) return given;
    throw std::runtime_error(
        fmt::format("NINES_FIGURES is \"{}\", which is no program that can be started", given));
  }
  std::error_code error;
  const fs::path here = fs::read_symlink("/proc/self/exe", error).parent_path();
  for (const fs::path& at : {here / "nines-figures", here / "../gui/nines-figures"}) {
    if (::access(at.c_str(), X_OK) == 0) return at.string();
  }
  const char* path = std::getenv("PATH");
  std::string folders = path != nullptr ? path : "";
  for (std::size_t begin = 0; begin <= folders.size();) {
    const std::size_t end = std::min(folders.find(':', begin), folders.size());
    const fs::path at = fs::path(folders.substr(begin, end - begin)) / "nines-figures";
    if (::access(at.c_str(), X_OK) == 0) return at.string();
    begin = end + 1;
  }
  throw std::runtime_error(
      "the figures of a report are drawn by nines-figures, which comes with the front end and is "
      "not installed here\nhint: --no-figures writes the report without them; a store of a study "
      "can be taken to a machine that has it");
}

Drawing::Drawing(std::vector<std::string> arguments, const std::string& input) {
  // A file, and no pipe: nobody waits for the other to read.
  const std::unique_ptr<FILE, int (*)(FILE*)> file(
      input.empty() ? std::fopen("/dev/null", "r") : std::tmpfile(), std::fclose);
  std::array<int, 2> pipe_ends{};
  if (!file || std::fwrite(input.data(), 1, input.size(), file.get()) != input.size() ||
      std::fseek(file.get(), 0, SEEK_SET) != 0 || lseek(fileno(file.get()), 0, SEEK_SET) != 0 ||
      pipe(pipe_ends.data()) != 0) {
    throw std::runtime_error("nines-figures: no pipe or temporary file for it");
  }
  std::vector<char*> words{program_.data()};
  for (std::string& word : arguments) words.push_back(word.data());
  words.push_back(nullptr);
  posix_spawn_file_actions_t streams;
  posix_spawn_file_actions_init(&streams);
  posix_spawn_file_actions_adddup2(&streams, fileno(file.get()), STDIN_FILENO);
  posix_spawn_file_actions_adddup2(&streams, pipe_ends[1], STDOUT_FILENO);
  posix_spawn_file_actions_addclose(&streams, pipe_ends[0]);
  // If that fails, it has drawn nothing.
  if (posix_spawn(&child_, words[0], &streams, nullptr, words.data(), environ) != 0) child_ = -1;
  posix_spawn_file_actions_destroy(&streams);
  close(pipe_ends[1]);
  output_ = pipe_ends[0];
}

Drawing::~Drawing() {
  close(output_);
  if (child_ < 0) return;
  kill(child_, SIGKILL);
  waitpid(child_, nullptr, 0);
}

std::vector<ReportFigure> Drawing::figures() {
  std::string said;
  std::array<char, 65536> buffer{};
  while (true) {
    const ssize_t n = read(output_, buffer.data(), buffer.size());
    if (n < 0 && errno == EINTR) continue;
    if (n <= 0) break;
    said.append(buffer.data(), static_cast<std::size_t>(n));
  }
  int status = 0;
  if (child_ >= 0) waitpid(std::exchange(child_, -1), &status, 0);
  Json json;
  try {
    json = Json::parse(said);
  } catch (const std::runtime_error&) {
    // Whatever else it said: it has drawn nothing.
  }
  if (!WIFEXITED(status) || WEXITSTATUS(status) != 0 || !json.contains("version") ||
      !json.contains("figures")) {
    throw std::runtime_error(fmt::format(
        "{}: has drawn nothing\nhint: --no-figures writes the report without figures", program_));
  }
  if (json.at("version").text() != version()) {
    throw std::runtime_error(fmt::format("{}: is of version {}, this is {}", program_,
                                         json.at("version").text(), version()));
  }
  std::vector<ReportFigure> figures;
  for (const Json& f : json.at("figures").elements()) {
    figures.push_back({f.at("key").text(), f.at("of").text(), f.at("title").text(),
                       f.at("light").text(), f.at("dark").text()});
  }
  return figures;
}

}  // namespace nines::cli
