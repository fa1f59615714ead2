// What a purchase adds to the answer of `nines plan`: in the terminal, and as JSON.
#pragma once

#include "engine/base/json.hpp"
#include "studies/purchase/purchase.hpp"
#include "studies/report/text.hpp"

namespace nines::cli {

/// Costs of the chosen design over the lifetime and by year, break-evens, and the doubts that were
/// tried. Empty: no design is chosen.
std::string purchase_text(const Study& study, const Purchase& purchase, const Paint& paint);

/// Adds the same to the JSON of a plan, whose `designs` are there already.
void add_purchase(const Purchase& purchase, Json& plan);

}  // namespace nines::cli
