// Starts a simulation through the settings of the Results page, as a user does.
#pragma once

#include <cstdint>

#include <QLineEdit>
#include <QSpinBox>

#include "gui/results/results_page.hpp"

namespace nines::gui::test {

inline void start_runs(ResultsPage& page, std::uint64_t runs, const QString& horizon = "1y") {
  page.findChild<QSpinBox*>("runs")->setValue(static_cast<int>(runs));
  page.findChild<QLineEdit*>("horizon")->setText(horizon);
  page.start_simulation();
}

}  // namespace nines::gui::test
