// Says how to get from one design to another: in words, and as options of the command line.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "topologies/editing/changes/generator.hpp"
#include "topologies/editing/what_if.hpp"

namespace nines {

/// Returns steps such as "add web-4 in dc-2" and "give up dc-3".
std::vector<Message> describe_steps(const Topology& from, const Topology& to);
/// Says what was tried and why the result, `invalid`, is no design: "remove db-2: …".
Message describe_invalid_change(const ChangeSteps& steps, const LoadResult& invalid);
/// Returns the steps as one phrase.
Message join_steps(const std::vector<Message>& steps);
/// Returns "1,620 USD a year more", "nothing to buy" or "unpriced: lb-2".
Message describe_price(const ChangePrice& price, const std::string& currency);
/// Returns why each single point of failure is one, by the name of its component.
std::map<std::string, Message> structural_spofs(const Topology& topology);

/// Returns the YAML values, by key path, that turn `from` into `to`; `none` removes an entry. Paths
/// are as long as possible, so that different changes overlap as little as possible.
std::map<std::string, std::string> differing_values(const LoadResult& from, const LoadResult& to);
/// Returns the `--set` and `--without` that give `to`; nullopt if they cannot express the change.
std::optional<WhatIf> as_what_if(const LoadResult& from, const LoadResult& to);

}  // namespace nines
