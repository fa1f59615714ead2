// Converts a haproxy.cfg to a topology.
#pragma once

#include "topologies/importing/import.hpp"

namespace nines {

ImportResult import_haproxy(SourceText source);

}  // namespace nines
