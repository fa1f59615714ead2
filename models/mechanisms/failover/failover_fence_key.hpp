// The component key `fenced_by`, which names the devices that can power a group member off.
#pragma once

#include "models/declarations/declaration.hpp"

namespace nines {

inline Parameter fenced_by_key() {
  return tagged_names_key("fenced_by", {NameKind::component, NameKind::group, NameKind::domain},
                          {"all", "spread"},
                          "Fence device (STONITH device) that powers this component off, in a "
                          "group with `fencing`. No "
                          "standby takes over while the device is down. Name a domain for a device "
                          "that shares its "
                          "power, such as IPMI. A list gives fencing levels, which are tried in "
                          "order. `{all: [a, b]}` "
                          "is a level that needs both devices. `{spread: ipmi-*}` gives each "
                          "component of a name range "
                          "its own device. Default: fencing always works.")
      .or_keyword("perfect");
}

}  // namespace nines
