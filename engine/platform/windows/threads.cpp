// Makes every std::thread compute alike. MinGW gives the x87 unit of the main thread a 64-bit
// mantissa, but Windows starts other threads with 53 bits. MinGW's exp, log and pow use that unit,
// so the last digits of a result would depend on its thread.
#include <memory>

namespace {

struct ThreadStart {
  void* (*function)(void*);
  void* argument;
};

void* run_with_extended_precision(void* start) {
  __asm__("fninit");
  const ThreadStart copy = *std::unique_ptr<ThreadStart>(static_cast<ThreadStart*>(start));
  return copy.function(copy.argument);
}

}  // namespace

// libgcc starts threads with __gthr_win32_create; see --wrap in ld(1).
// NOLINTBEGIN(*-reserved-identifier,readability-identifier-naming)
extern "C" int __real___gthr_win32_create(void* thread, void* (*function)(void*), void* argument);

extern "C" int __wrap___gthr_win32_create(void* thread, void* (*function)(void*), void* argument) {
  auto* const start = new ThreadStart{function, argument};
  const int error = __real___gthr_win32_create(thread, run_with_extended_precision, start);
  if (error != 0) delete start;
  return error;
}
// NOLINTEND(*-reserved-identifier,readability-identifier-naming)
