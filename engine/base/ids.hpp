// Typed indices into a model's tables, so that a TimerId cannot be passed as a VariableId.
//
// This folder holds small, independent utilities that every layer uses.
#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>
#include <type_traits>

namespace nines {

enum class DistributionId : std::uint32_t {};
enum class FailureModeId : std::uint32_t {};  ///< equal to the mode's EventSourceId
enum class ComponentId : std::uint32_t {};
enum class EventSourceId : std::uint32_t {};  ///< a failure mode, component restart or timer
enum class SignalId : std::uint32_t {};
enum class VariableId : std::uint32_t {};
enum class FluidId : std::uint32_t {};
enum class SignalFunctionId : std::uint32_t {};
enum class MeasureId : std::uint32_t {};
enum class ReactionId : std::uint32_t {};
enum class TimerId : std::uint32_t {};

template <class Id>
requires std::is_enum_v<Id>
constexpr std::size_t index(Id id) { return static_cast<std::size_t>(id); }

/// The null value of an id type, written `kNone<TimerId>`.
template <class Id>
requires std::is_enum_v<Id>
inline constexpr Id kNone{std::numeric_limits<std::uint32_t>::max()};

}  // namespace nines
