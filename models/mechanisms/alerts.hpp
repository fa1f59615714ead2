// Alerts: what monitoring watches, when it fires, and whom it tells.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "engine/contract/builder.hpp"
#include "models/declarations/declaration.hpp"

namespace nines {

/// The keys of an entry of `alerts`.
std::shared_ptr<const Record> alert_record();

/// Time from the first evaluation at which the rule of an alert holds until the alert fires.
double holds_for_s(const Settings& alert);
/// Whether there are times at which no sample counts: the rule does not hold then.
bool leaves_gaps(const Settings& alert);

/// What one alert looks at, as compiled.
struct Watched {
  std::string name;
  SignalId well = kNone<SignalId>;  ///< it is down while this is false; none: a number is watched
  SignalId up = kNone<SignalId>;    ///< of a component: it has not failed itself
  std::vector<ModeId> mute;         ///< failures in which a sample waits for its time-out
  /// While one is false it is away on purpose, and alerts about it are silenced.
  std::vector<SignalId> expected;
  /// Of an evaluation: the alert holds while `is_bad` says so of its numbers.
  EvaluationId evaluation = kNone<EvaluationId>;
  std::function<bool(const Reading&)> is_bad;
  CellId lacks = kNone<CellId>;  ///< of a copy: it is bad while this is not 0

  /// Whether what the alert watches for is the case.
  bool bad(const Reading& r) const;
};

struct CompiledAlert {
  /// Of one thing that is watched.
  struct Target {
    SignalId told{};   ///< somebody acts on a notice about it
    SignalId quiet{};  ///< what the alert watches for is not the case
  };
  std::vector<Target> targets;
  CellId alarm = kNone<CellId>;  ///< not 0: a notice without a cause
};
CompiledAlert compile_alert(const std::string& name, const Settings& alert,
                            std::vector<Watched> watched, const std::vector<SignalId>& needs,
                            ModelBuilder& model);

}  // namespace nines
