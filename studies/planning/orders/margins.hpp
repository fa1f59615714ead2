// Margins: what the other quotes cost, and how far each price, growth rate and demand can move
// before the order changes. They are arithmetic, so priced losses are not in them.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "studies/planning/orders/order_ladder.hpp"

namespace nines {

struct OrderMargins {
  /// The cheapest plan with one other quote, scheme or option.
  struct Rival {
    std::string name;
    double extra_cost = 0.0;  ///< over the lifetime
  };
  /// The highest price, to three digits, at which a quote is the cheapest.
  struct Price {
    std::string quote;
    bool is_chosen = false;
    double highest = 0.0;
  };
  /// The values between which the first order stays; empty if no value that was tried changes it.
  struct Demand {
    KeyPath path;
    std::string written;
    std::string lowest = {};
    std::string highest = {};
    std::string lasts_a_year = {};  ///< the highest growth with which it does, if others follow it
    bool is_growth() const { return path.back() == "growth"; }
  };

  /// The cheapest plan with one quote, scheme or option, of those that cost at least the chosen.
  struct Alternative {
    Offering::Pick pick;
    bool is_chosen = false;
    double extra_cost = 0.0;
    std::shared_ptr<const LoadResult> design = {};  ///< null if there is no such plan
  };

  std::vector<Alternative> alternatives = {};  ///< in the order of the file
  std::vector<Rival> rivals = {};
  std::optional<double> extra_cost_at_once = {};  ///< if there are several orders
  std::vector<Price> prices = {};
  std::vector<Demand> demands = {};
  std::vector<Message> decided_by = {};  ///< why a single order cannot have fewer
};

OrderMargins find_margins(OrderLadder& ladder, std::size_t position, const Workers& workers);

}  // namespace nines
