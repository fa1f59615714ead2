// Accounts: the figures of a purchase that are arithmetic on estimates.
#pragma once

#include "studies/purchase/purchase.hpp"

namespace nines {

/// The service of the purchase among the estimates of a design.
const ServiceEstimates& service_of(const Purchase& purchase, const Estimates& estimates);

/// Sets downtime, costs and fitness of a design from its estimates.
void account_for(const Purchase& purchase, Candidate& design);

/// Sets the differences from the lead of the designs that are not compared, all break-evens, the
/// runner-up, and the years where they are alike.
void weigh_against_lead(Purchase& purchase);

/// Whether the downtime of a design is surely beyond the allowance and its tolerance.
bool is_beyond_allowance(const Purchase& purchase, const Candidate& design);

}  // namespace nines
