// Compiles a validated `Topology` into a `System`. Start reading at `TopologyCompiler::compile`.
#pragma once

#include <memory>

#include "topologies/document/topology.hpp"
#include "topologies/features/system.hpp"

namespace nines {

/// Whether each component except clients gets an extra failure mode, `kManualFaultMode`, which only
/// the caller triggers and repairs. The random streams of all other modes are unaffected.
/// Services then also get request rates wherever they can, so that their traffic can be shown.
enum class AddManualFaultMode : unsigned char { no, yes };
inline constexpr const char* kManualFaultMode = "by hand";

/// Compiles `topology`. Throws std::invalid_argument if two random streams have the same name.
std::unique_ptr<System> compile(const Topology& topology,
                                DistributionForm distribution_form = DistributionForm::as_written,
                                AddManualFaultMode manual_faults = AddManualFaultMode::no,
                                LargeNetworkThresholds network_thresholds = {});

}  // namespace nines
