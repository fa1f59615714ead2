// Which of the mistakes are made in this process: NINES_MISTAKES has their numbers, with a blank
// between two. With NINES_REACHED, a file, those that the process comes past are noted there.
#pragma once

#include <fcntl.h>
#include <unistd.h>

#include <array>
#include <atomic>
#include <cstdio>
#include <cstdlib>

namespace mistakes {

inline constexpr std::size_t kMost = 4096;

inline const char* const reached_name =
    std::getenv("NINES_REACHED");  // NOLINT(concurrency-mt-unsafe)
inline const std::array<bool, kMost> chosen = [] {
  std::array<bool, kMost> all{};
  char* rest = std::getenv("NINES_MISTAKES");  // NOLINT(concurrency-mt-unsafe)
  while (rest != nullptr && *rest != '\0') all.at(std::strtoul(rest, &rest, 10)) = true;
  return all;
}();

inline void note(int number) {
  static std::array<std::atomic<bool>, kMost> noted;
  if (noted.at(static_cast<std::size_t>(number)).exchange(true)) return;
  std::array<char, 16> line{};
  const int size = std::snprintf(line.data(), line.size(), "%d\n", number);
  const int file = open(reached_name, O_WRONLY | O_APPEND | O_CREAT, 0644);
  // A test may leave no room for it.
  [[maybe_unused]] const auto bytes = write(file, line.data(), static_cast<std::size_t>(size));
  close(file);
}

inline bool made(int number) {
  if (!chosen[static_cast<std::size_t>(number)]) return false;
  if (reached_name != nullptr) note(number);
  return true;
}

}  // namespace mistakes
