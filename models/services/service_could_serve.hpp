// Compiles the signals that tell whether a member could serve on a route if it were made active.
#pragma once

#include <optional>

#include "models/services/service.hpp"
#include "models/serving/large/service_attachment.hpp"
#include "models/serving/large/service_parts.hpp"
#include "models/serving/large/serving_hub.hpp"
#include "models/serving/service_graph_builder.hpp"

namespace nines {

/// Appends to `signals[group]` one or more lists with a signal per member. A member could serve if
/// any of its signals is true. The functions behind them read only the inputs of one of the parts.
void compile_could_serve(const ServingGraphBuilder& builder, PartKind part_kind,
                         const ClientAttachment& attachment, const std::optional<HubGraph>& hub,
                         ModelBuilder& model, CouldServeSignals& signals);

}  // namespace nines
