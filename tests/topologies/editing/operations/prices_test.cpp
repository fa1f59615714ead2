// Tests how typed prices are read, and where they are written into a design.
#include "topologies/editing/operations/prices.hpp"

#include <gtest/gtest.h>

#include "engine/base/lists.hpp"
#include "topologies/editing/operations/topology_edits.hpp"
#include "topologies/loading/load.hpp"

namespace nines::test::prices_test {
namespace {

constexpr const char* kShop = R"(nines: 1
title: 100 USD shop
types:
  server: {failures: {hardware: {mttf: 1y, mttr: 1d}}, cost: {buy: 1000 USD}}  # shared
  database: {like: server, cost: {buy: 9000 USD, run: 0.4 USD/h}}
domains:
  rack: {cost: {buy: 500 USD}}
components:
  users: {kind: client}
  web-[1..3]: {kind: node, type: server, domain: rack}
  cache: {kind: node, type: server}
  db-1: {kind: node, type: database}
  db-2: {kind: node, type: database}
groups:
  web: {policy: active_active, members: web-*, depends_on: cache}
  db: {policy: active_standby, members: [db-1, db-2]}
services:
  shop: {from: users, through: [web, db], downtime_cost: 2000 USD/h (1000 USD/h..3000 USD/h)}
)";

std::string purchase_prices(const EditableDocument& edit) {
  const LoadResult loaded = load_topology("shop.yaml", edit.text().value(), {});
  if (!loaded.topology) return loaded.errors.front().message.english();
  return join(std::vector<std::string>{"web-1", "web-2", "cache", "db-1", "domain:rack"}, "|",
              [&](const std::string& name) { return price_of(*loaded.topology, name, "buy"); });
}

TEST(Prices, TypedAmountsGetTheCurrencyAndPeriodOfTheirField) {
  for (const char* typed : {"4000", "4,000", " 4 000 ", "4k", "$4000", "4000 USD"})
    EXPECT_EQ(parse_price(typed, "USD", ""), "4000 USD") << typed;
  EXPECT_EQ(parse_price("5,000,000", "KRW", "month"), "5000000 KRW/month");
  EXPECT_EQ(parse_price("0.4/h", "EUR", "month"), "0.4 EUR/h");
  EXPECT_EQ(parse_price("90 (60..120)", "EUR", ""), "90 EUR (60 EUR..120 EUR)");
  for (const char* typed : {"", "much", "-5", "4000 EUR", "4/h", "1, buy: 2", "4 apples"})
    EXPECT_EQ(parse_price(typed, "USD", ""), std::nullopt) << typed;
  EXPECT_EQ(format_price_for_editing("5000000 KRW/month", "month"), "5,000,000");
  EXPECT_EQ(format_price_for_editing("1200.5 USD/y", "month"), "1,200.5/y");
  EXPECT_EQ(format_price_for_editing("400 USD", ""), "400");
}

TEST(Prices, ATypeIsEditedOnlyIfNoOtherComponentUsesItsPrice) {
  EditableDocument edit(kShop);
  ASSERT_TRUE(set_price(edit, {"db-1", "db-2"}, "buy", "8000 USD"));
  EXPECT_EQ(edit.find({"types", "database", "cost", "buy"})->text, "8000 USD");
  ASSERT_TRUE(set_price(edit, {"web-1", "web-2", "web-3"}, "buy", "2000 USD"));
  EXPECT_EQ(purchase_prices(edit), "2000 USD|2000 USD|1000 USD|8000 USD|500 USD");
  ASSERT_TRUE(set_price(edit, {"web-2"}, "buy", "3000 USD"));
  EXPECT_EQ(purchase_prices(edit), "2000 USD|3000 USD|1000 USD|8000 USD|500 USD");
  EXPECT_NE(edit.text().value().find("# shared"), std::string::npos);
}

TEST(Prices, AnEmptyValueRemovesOwnAndInheritedPrices) {
  EditableDocument edit(kShop);
  ASSERT_TRUE(set_price(edit, {"cache", "domain:rack"}, "buy", ""));
  EXPECT_EQ(purchase_prices(edit), "1000 USD|1000 USD||9000 USD|");
}

TEST(Prices, RemovingAPurchasePriceRemovesTheKeysThatDependOnIt) {
  EditableDocument edit(kShop);
  ASSERT_TRUE(edit.set({"types", "server", "cost", "lifetime"}, "4y"));
  ASSERT_TRUE(set_price(edit, {"cache", "domain:rack"}, "salvage", "100 USD"));
  ASSERT_TRUE(set_price(edit, {"cache"}, "owned", "1"));
  ASSERT_TRUE(set_price(edit, {"cache", "domain:rack"}, "buy", ""));
  EXPECT_EQ(purchase_prices(edit), "1000 USD|1000 USD||9000 USD|");
  EXPECT_EQ(price_of(parse_topology(edit), "web-1", "lifetime"), "4y");
}

TEST(Prices, ChangingTheCurrencyRelabelsAllPricesAndNothingElse) {
  EditableDocument edit(kShop);
  ASSERT_TRUE(set_currency(edit, "KRW"));
  EXPECT_EQ(purchase_prices(edit), "1000 KRW|1000 KRW|1000 KRW|9000 KRW|500 KRW");
  EXPECT_EQ(edit.text().value().rfind("USD"), edit.text().value().find("USD shop"));
}

}  // namespace
}  // namespace nines::test::prices_test
