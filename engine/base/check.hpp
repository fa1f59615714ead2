// Assertions for programmer errors, which print their message and abort. CHECK is always enabled.
// DCHECK is for conditions that cost time; it runs only with the CMake option NINES_DCHECKS.
#pragma once

#include <cstdint>
#include <string>

#include <fmt/format.h>

namespace nines {

#ifdef NINES_DCHECKS
inline constexpr bool kDchecksEnabled = true;
#else
inline constexpr bool kDchecksEnabled = false;
#endif

/// Thins out a check that is too slow for every event, even in a test. It is due at the first 32
/// calls, then whenever their number has grown by 3 %; without DCHECKs, never.
class SlowCheckSchedule {
 public:
  bool is_due() {
    if (!kDchecksEnabled || ++call_count_ < next_check_) return false;
    next_check_ = call_count_ + 1 + call_count_ / 32;
    return true;
  }

 private:
  std::uint64_t call_count_ = 0;
  std::uint64_t next_check_ = 0;
};

[[noreturn]] void check_failed(const char* condition, const char* file, int line,
                               const std::string& message);

}  // namespace nines

/// Usage: CHECK(condition, "fmt format string {}", arguments...)
#define CHECK(condition, ...)                                                            \
  do {                                                                                   \
    if (!(condition)) [[unlikely]] {                                                     \
      ::nines::check_failed(#condition, __FILE__, __LINE__, ::fmt::format(__VA_ARGS__)); \
    }                                                                                    \
  } while (false)

/// Like CHECK. If it is disabled, its arguments are compiled but not evaluated.
#define DCHECK(condition, ...)                                   \
  do {                                                           \
    if (::nines::kDchecksEnabled) CHECK(condition, __VA_ARGS__); \
  } while (false)
