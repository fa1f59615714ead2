// The language of lessons: its keys, and the figures that a step can show.
#pragma once

#include <span>

#include "models/declarations/declaration.hpp"
#include "studies/lesson/lesson.hpp"

namespace nines {

const Record& lesson_record();
/// The key of a step that asks for the deed.
const char* key_of(Deed deed);

/// A figure that may stand in an explanation as {word}.
struct LessonFigure {
  enum class Unit : std::uint8_t { number, time, share, words };  ///< words judge no answer
  const char* word;
  Unit unit;
  std::vector<Deed> of;  ///< the deeds that show it
};
std::span<const LessonFigure> lesson_figures();
/// Null: there is none of that name.
const LessonFigure* lesson_figure(const std::string& word);

}  // namespace nines
