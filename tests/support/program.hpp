// Test helpers that run the `nines` program and capture its output, exit code and time to stop.
#pragma once

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <string>
#include <utility>

#include <sys/wait.h>
#include <unistd.h>

#include <gtest/gtest.h>

#include "tests/support/files.hpp"
#include "tests/support/paths.hpp"

namespace nines::test {

struct CommandResult {
  int exit_code = -1;
  std::string stdout_text;
  std::string stderr_text;
};

inline CommandResult run_nines_cli(const std::string& arguments) {
  static int call_count = 0;
  const std::filesystem::path base =
      std::filesystem::path(testing::TempDir()) /
      ("nines-cli-" + std::to_string(getpid()) + "-" + std::to_string(++call_count));
  const std::string out = base.string() + ".out", err = base.string() + ".err";
  const int status = std::system(
      (nines_executable_path() + " " + arguments + " >" + out + " 2>" + err + " </dev/null")
          .c_str());
  CommandResult result{WIFEXITED(status) ? WEXITSTATUS(status) : -1, file_contents(out),
                       file_contents(err)};
  std::filesystem::remove(out);
  std::filesystem::remove(err);
  return result;
}

inline std::filesystem::path write_temp_file(const std::string& name, const std::string& text) {
  std::filesystem::path path =
      std::filesystem::path(testing::TempDir()) / (std::to_string(getpid()) + "-" + name);
  std::ofstream(path) << text;
  return path;
}

/// Runs nines for `delay_s` of CPU time, then the shell `kill_commands` ($p: its pid). Returns
/// {seconds to exit, exit code}. On a busy machine, the seconds count only nines' share of a core.
inline std::pair<double, int> measure_exit_after_signal(
    const std::string& arguments, const std::string& kill_commands,
    const std::string& stdout_path = "/dev/null", double delay_s = 0.5) {
  // Fields 14 and 15 are the user and system time, in hundredths of a second: proc(5).
  const std::string wait_for_cpu_time =
      "while read -ra stat </proc/$p/stat && ((stat[13] + stat[14] < " +
      std::to_string(static_cast<int>(100 * delay_s)) + ")); do sleep 0.05; done; ";
  const std::string script = "a=$(date +%s%3N); " + nines_executable_path() + " " + arguments +
                             " >" + stdout_path + " 2>/dev/null & p=$!; " + wait_for_cpu_time +
                             "b=$(date +%s%3N); " + kill_commands +
                             " wait $p; c=$?; e=$(date +%s%3N); echo $((b - a)) $((e - b)) $c";
  std::FILE* pipe = popen(("bash -c '" + script + "'").c_str(), "r");
  int before_signal_ms = 0;
  int after_signal_ms = 0;
  int exit_code = -1;
  EXPECT_EQ(std::fscanf(pipe, "%d %d %d", &before_signal_ms, &after_signal_ms, &exit_code), 3);
  pclose(pipe);
  const double core_share = std::min(1.0, 1e3 * delay_s / before_signal_ms);
  return {1e-3 * after_signal_ms * core_share, exit_code};
}

}  // namespace nines::test
