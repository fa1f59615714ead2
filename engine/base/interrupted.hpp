// The exception that aborts long-running work on request, such as Ctrl-C.
#pragma once

#include <atomic>
#include <stdexcept>

namespace nines {

class Interrupted : public std::runtime_error {
 public:
  Interrupted() : std::runtime_error("interrupted") {}
};

/// Throws `Interrupted` if the flag is set. `interrupted` may be null.
inline void throw_if_interrupted(const std::atomic<bool>* interrupted) {
  if (interrupted != nullptr && *interrupted) throw Interrupted();
}

}  // namespace nines
