// The blocks of a result. Each is written at a place of a poster, and returns its lower end.
#pragma once

#include <QCoreApplication>

#include "gui/results/answer.hpp"
#include "gui/style/poster.hpp"

namespace nines::gui {

struct Results {
  Q_DECLARE_TR_FUNCTIONS(Results)
};

/// Upper left corner and width.
struct Column {
  double x = 0.0;
  double y = 0.0;
  double width = 0.0;
};

/// "Bad releases"; the name of a part stays as it is.
QString capitalised(const std::string& words, const Topology& topology);

double add_causes(Poster& poster, Column at, const Answer& answer,
                  const std::vector<cli::Cause>& causes);
double add_odds(Poster& poster, Column at, const Answer& answer);
/// False: the plain runs have seen too few outages to tell their lengths.
bool has_lengths(const Answer& answer);
double add_lengths(Poster& poster, Column at, const Answer& answer);

}  // namespace nines::gui
