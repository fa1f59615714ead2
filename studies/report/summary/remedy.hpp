// Remedies: what a user can do about a finding of the summary. The GUI shows each as a button.
#pragma once

#include <string>
#include <vector>

namespace nines::report {

struct Remedy {
  enum class Kind : unsigned char {
    set_slo,               ///< set an availability objective
    set_rto,               ///< set a recovery time objective
    set_rpo,               ///< set a recovery point objective
    set_write_rate,        ///< give the service `subject` a write rate
    enter_typical_values,  ///< write the typical values of `idealisations`
    set_placement,         ///< say how the group `subject` places its replicas
    show_spofs,            ///< show the single points of failure on the diagram
    run_longer,
    run_again,
  };
  Kind kind = Kind::run_again;
  std::string subject = {};
  std::vector<std::string> idealisations = {};  ///< their names
  bool operator==(const Remedy&) const = default;
};

}  // namespace nines::report
