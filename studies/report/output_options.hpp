// The format that the user has asked for, and the error for a request that cannot be met.
#pragma once

#include <stdexcept>

namespace nines::cli {

/// An invalid option or argument. The program exits with code 2.
class UsageError : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

enum class ColorChoice : unsigned char { automatic, always, never };

struct Look {
  ColorChoice color = ColorChoice::automatic;
  bool json = false;
  bool csv = false;
  bool table = false;  ///< CSV for notebooks, with the same columns everywhere
  bool quiet = false;
};

inline bool is_text(const Look& look) { return !look.json && !look.csv && !look.table; }

}  // namespace nines::cli
