// A result as a page, in the order in which a room asks: how good, good enough, why, how bad.
#pragma once

#include "gui/results/blocks.hpp"

namespace nines::gui {

/// The sentence, the figure and the objectives; then the blocks; then all lines of the summary.
void compose_result(Poster& poster, const Answer& answer);
/// The same up to the causes, for the last row.
void compose_for_a_room(Poster& poster, const Answer& answer);

/// The nines, with no more digits than their range fixes while the runs go on.
QString figure_of(const Answer& answer);

}  // namespace nines::gui
