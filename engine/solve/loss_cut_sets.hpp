// Lists the minimal cut sets of a `LossProgram`.
#pragma once

#include <atomic>
#include <cstddef>
#include <optional>
#include <vector>

#include "engine/solve/loss_diagram.hpp"
#include "engine/solve/minimal_sets.hpp"

namespace nines {

/// Returns the minimal cut sets of at most `max_order` elements, sorted by size and then
/// lexicographically. Stops at `max_sets`, smaller sets first, but lists all sets of one element.
/// Returns nullopt if that takes more than about `max_nodes` nodes. Throws `Interrupted`.
///
/// The sets are collected in a zero-suppressed decision diagram, so common parts are found once
/// (Rauzy, "New algorithms for fault trees analysis", Reliab. Eng. Syst. Saf. 40, 1993).
std::optional<std::vector<ElementSet>> find_loss_cut_sets(const LossProgram& program,
                                                          std::size_t max_order,
                                                          std::size_t max_sets,
                                                          std::size_t max_nodes,
                                                          const std::atomic<bool>* interrupted);

}  // namespace nines
