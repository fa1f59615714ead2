// The specs of faults that are injected on a schedule: scripted faults and chaos experiments.
#pragma once

#include <string>

#include "models/specs/failure_spec.hpp"
#include "models/specs/schedule_spec.hpp"

namespace nines {

struct FaultSpec : MapSpec {
  NamesField of = key("of");
  MapField<ScheduleSpec> when = key("when");
  Field<std::string> mode = key("mode");
  KeywordField<FailureEffectKind> effect = key("effect");
  TimeField duration = key("for");
};

struct ExperimentSpec : MapSpec {
  NamesField of = key("of");
  MapField<ScheduleSpec> when = key("when");
  Field<CountOrShare> victims = key("victims");
  TimeField duration = key("for");
  KeywordField<FailureEffectKind> effect = key("effect");
  Field<double> serves = key("serves");
};

}  // namespace nines
