// Heap tuning, to speed up the loading of large documents.
#pragma once

#include <cstddef>

namespace nines::cli {

/// Prepares the heap for many small allocations that total `bytes`, using huge pages (madvise(2))
/// where available. Small pages cost a quarter of a large document's load time. Affects only speed.
void reserve_heap(std::size_t bytes);

}  // namespace nines::cli
