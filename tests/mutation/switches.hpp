// Switches for mutation testing. NINES_MUTANTS lists the numbers of the enabled mutants, separated
// by spaces. If NINES_REACHED names a file, each enabled mutant that executes is logged there.
#pragma once

#include <fcntl.h>
#include <unistd.h>

#include <array>
#include <atomic>
#include <cstdio>
#include <cstdlib>

namespace mutants {

inline constexpr std::size_t kMaxMutants = 4096;

inline const char* const reached_log_path =
    std::getenv("NINES_REACHED");  // NOLINT(concurrency-mt-unsafe)
inline const std::array<bool, kMaxMutants> enabled = [] {
  std::array<bool, kMaxMutants> all{};
  char* rest = std::getenv("NINES_MUTANTS");  // NOLINT(concurrency-mt-unsafe)
  while (rest != nullptr && *rest != '\0') all.at(std::strtoul(rest, &rest, 10)) = true;
  return all;
}();

inline void log_reached(int number) {
  static std::array<std::atomic<bool>, kMaxMutants> noted;
  if (noted.at(static_cast<std::size_t>(number)).exchange(true)) return;
  std::array<char, 16> line{};
  const int size = std::snprintf(line.data(), line.size(), "%d\n", number);
  const int file = open(reached_log_path, O_WRONLY | O_APPEND | O_CREAT, 0644);
  // Ignore a failed write: a test may have limited the file size.
  [[maybe_unused]] const auto bytes = write(file, line.data(), static_cast<std::size_t>(size));
  close(file);
}

inline bool is_enabled(int number) {
  if (!enabled[static_cast<std::size_t>(number)]) return false;
  if (reached_log_path != nullptr) log_reached(number);
  return true;
}

}  // namespace mutants
