#include "studies/interfaces/cli/heap.hpp"

#include <algorithm>
#include <cstdlib>
#include <memory>

#if defined(__GLIBC__)
#include <malloc.h>
#include <sys/mman.h>
#include <unistd.h>
#endif

namespace nines::cli {

void reserve_heap(std::size_t bytes) {
#if defined(__GLIBC__)
  constexpr std::size_t kHugePageBytes = std::size_t{2} << 20;
  if (bytes < 4 * kHugePageBytes) return;
  // M_TOP_PAD makes the next allocation that does not fit grow the heap by `bytes`. Setting it also
  // turns off glibc's dynamic mmap and trim thresholds, so set both to the largest values that
  // glibc would have raised them to (mallopt(3), M_MMAP_THRESHOLD).
  const auto mmap_threshold = static_cast<int>(std::size_t{32} << 20);
  mallopt(M_MMAP_THRESHOLD, mmap_threshold);
  mallopt(M_TRIM_THRESHOLD, 2 * mmap_threshold);
  mallopt(M_TOP_PAD, static_cast<int>(std::min<std::size_t>(bytes, 2'000'000'000)));
  char* const old_heap_end = static_cast<char*>(sbrk(0));
  // Grow the heap now. Without `volatile`, the compiler would remove the malloc and the free.
  void* volatile allocation = std::malloc(mmap_threshold / 2);
  std::free(allocation);
  void* start = old_heap_end;
  auto length = static_cast<std::size_t>(static_cast<char*>(sbrk(0)) - old_heap_end);
  if (std::align(kHugePageBytes, 1, start, length) != nullptr)
    madvise(start, length, MADV_HUGEPAGE);
#endif
}

}  // namespace nines::cli
