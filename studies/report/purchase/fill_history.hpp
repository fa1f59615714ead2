// How full the hosts, the storage and the servers of a plan are in each month.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "studies/report/page/page.hpp"
#include "topologies/features/replication/supply.hpp"

namespace nines::report {

class FillHistory {
 public:
  FillHistory(const Localiser& i18n, const Topology& topology);

  /// Has a column for the first month, the last one before each delivery, and the end.
  Table table() const;
  /// Returns those of the fullest resources that grow.
  std::vector<Chart> charts(std::size_t max_resources = 2) const;
  /// Returns "54 guests and 9 TB now; 157 guests and 25 TB in 5 years", or nothing.
  std::string demand_text() const;
  /// Says when what is owned breaks a rule; nothing if it never does, or if nothing is owned.
  std::string why_now_text() const;
  /// Names a group whose smallest servers limit it, or nothing.
  std::string uneven_load_text() const;

 private:
  /// Shares by month.
  struct Curves {
    Supply supply;  ///< of the complete system
    std::string name;
    std::vector<double> after_loss = {};
    std::vector<double> all_working = {};
    std::vector<double> fullest_disk = {};    ///< of a pool, after the loss
    std::vector<double> without_orders = {};  ///< after the loss; empty if nothing is owned
    int first_miss_without_orders = 0;
  };
  std::string loss_text() const;
  std::optional<double> limit_near_fullest_disk(const Curves& curves) const;

  Localiser i18n_;
  const Topology& topology_;
  std::vector<int> deliveries_;  ///< after month 0
  std::vector<Curves> curves_;   ///< the fullest first
};

}  // namespace nines::report
