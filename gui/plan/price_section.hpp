// The Plan form's prices: what each part costs, and what downtime and lost data cost.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "gui/plan/plan_section.hpp"
#include "topologies/editing/operations/prices.hpp"

namespace nines::gui {

class PriceSection final : public PlanSection {
  Q_OBJECT
 public:
  using PlanSection::PlanSection;

  void reset() override;
  /// Returns the first purchase price; null if the design has nothing that can have a price.
  PlanField* first_price_field() const;

 Q_SIGNALS:
  void currency_chosen(const std::string& currency);

 protected:
  QStringList row_keys() override;
  void add_rows() override;

 private:
  void add_currency_and_horizon_row();
  void add_item_rows(const PricedItem& item);
  void add_price_fields(const PricedItem& item, int row);
  void add_loss_rows();
  void add_write_rate_row(const TopologyService& service);
  QString item_label(const PricedItem& item) const;
  /// Returns the value of `key` in the `cost` of all the item's components; "" if they differ.
  std::string common_price(const PricedItem& item, const std::string& key) const;
  bool has_different_prices(const PricedItem& item) const;
  QString write_price(const PricedItem& item, const std::string& key, const std::string& value);

  std::vector<PricedItem> items_;
  std::set<std::string> expanded_groups_;  ///< groups whose members are priced one by one
};

/// True if some group of the design stores writes, and so may lose them.
bool may_lose_writes(const Topology& topology);
bool has_write_rate(const Topology& topology);

}  // namespace nines::gui
