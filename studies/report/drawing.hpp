// The figures of a report: the program nines-figures, which comes with the front end, draws them.
#pragma once

#include <string>
#include <vector>

namespace nines::cli {

struct ReportFigure {
  std::string key;  ///< "convergence"
  std::string of;   ///< the design; empty: the whole study
  std::string title;
  std::string light;  ///< SVG
  std::string dark;
};

/// The program that draws figures: beside this one, where the build or the installation has put it,
/// or on the path. Throws std::runtime_error, with what to do, if there is none.
std::string figures_program();

/// The program at work, while this one goes on.
class Drawing {
 public:
  /// `input`: for its standard input. Throws std::runtime_error if it cannot be started.
  explicit Drawing(std::vector<std::string> arguments, const std::string& input = {});
  ~Drawing();
  Drawing(const Drawing&) = delete;
  Drawing& operator=(const Drawing&) = delete;

  /// Waits for it. Throws std::runtime_error if it has failed.
  std::vector<ReportFigure> figures();

 private:
  std::string program_ = figures_program();
  int child_ = -1;
  int output_ = -1;
};

}  // namespace nines::cli
