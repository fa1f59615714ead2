// Mends: a change of the document that takes a problem away, and brings no other.
#pragma once

#include <optional>

#include "topologies/loading/load.hpp"

namespace nines {

struct Mend {
  enum class Kind : unsigned char {
    write,     ///< `what` is written: "need: 3"
    link,      ///< the parts without links get some
    single,    ///< a group without a second member takes over no more
    take_out,  ///< the key or entry `what` goes
  };
  Kind kind = Kind::write;
  std::string what;
  std::string text;  ///< the whole document afterwards
};

/// Tries the changes that may help, and reads the document after each. None: only the user can say
/// what was meant.
std::optional<Mend> mend_of(const Loaded& loaded, const Diagnostic& problem);

}  // namespace nines
