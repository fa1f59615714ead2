// "Vary this…": asks for a range of one value of the design, and makes a sweep of it.
#pragma once

#include <functional>
#include <vector>

#include <QMenu>

#include "studies/sweeps/definition/factor.hpp"
#include "studies/sweeps/definition/study.hpp"

namespace nines::gui {

struct VariedValue {
  QString name;
  std::vector<KeyPath> paths;      ///< all get the same value
  QString text;                    ///< as written
  std::string counted_group = {};  ///< if set, its number of members is varied, and not `paths`
  std::optional<LevelRange> range = {};  ///< nullopt: one is suggested
};

/// Adds the entry if the value is a number, a quantity or a distribution.
void add_vary_action(QMenu& menu, const VariedValue& value,
                     const std::function<void(const VariedValue&)>& on_chosen);

/// Lists the sizes of the groups and the inputs of `design`, which must be valid.
void ask_for_input_to_vary(QWidget& anchor, const LoadResult& design,
                           const std::function<void(const VariedValue&)>& on_chosen);

/// Opens the dialog, which stays open until the range gives a valid study or is cancelled.
void ask_for_sweep(QWidget& parent, const LoadResult& design, const VariedValue& value,
                   const std::function<void(LoadedStudy, LevelRange)>& on_accepted);

}  // namespace nines::gui
