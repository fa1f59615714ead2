// The spec of a `when` key: the times at which an event starts.
#pragma once

#include "models/specs/field.hpp"

namespace nines {

struct ScheduleSpec : MapSpec {
  Field<double> every_s = key("every");
  Field<double> mean_s = key("mean");
  Field<double> at_s = key("at");
  Field<double> first_s = key("first");
  Field<double> phase_s = key("phase");
  Field<WeekdayRange> days = key("days");
  Field<TimeOfDayRange> hours = key("hours");
};

}  // namespace nines
