// What a design lacks, the gravest first, and the change that adds it.
#pragma once

#include "gui/editing/changes.hpp"

namespace nines {

enum class NextStep : unsigned char {
  none,
  both,  ///< the drawing is empty
  client,
  part,
  group,
  service,
  failures,
  // The design can be run without these.
  power,
  objective,
};

NextStep next_step(const Topology& shown);
/// Whether a design lacks a section that it cannot be run without.
inline bool is_unfinished(NextStep step) {
  return step != NextStep::none && step <= NextStep::failures;
}

bool take_step(DocumentEdit& edit, NextStep step);

}  // namespace nines
