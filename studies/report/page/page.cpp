#include "studies/report/page/page.hpp"

#include <algorithm>

#include "engine/base/check.hpp"

namespace nines::report {
namespace {

void drop_empty_columns(Table& table) {
  for (Table::Row& row : table.rows) {
    CHECK(row.cells.size() <= table.columns.size(), "a row has more cells than its table");
    row.cells.resize(table.columns.size());
  }
  for (auto c = std::ssize(table.columns) - 1; c >= 0; --c) {
    const auto is_empty = [c](const Table::Row& row) { return row.cells.begin()[c].empty(); };
    if (!std::ranges::all_of(table.rows, is_empty)) continue;
    table.columns.erase(table.columns.begin() + c);
    for (Table::Row& row : table.rows) row.cells.erase(row.cells.begin() + c);
  }
}

struct IsEmptyBlock {
  bool operator()(const auto& block) const { return block.empty(); }
  bool operator()(const Figures& block) const { return block.figures.empty(); }
  bool operator()(const Table& block) const { return block.columns.empty(); }
  bool operator()(const BulletList& block) const { return block.items.empty(); }
  bool operator()(const Listing& block) const { return block.text.empty(); }
  bool operator()(const Picture& block) const { return block.svg.empty(); }
  bool operator()(const Section& block) const { return block.blocks.empty(); }
};

}  // namespace

Section& Section::add(Block block) {
  if (auto* const table = std::get_if<Table>(&block)) drop_empty_columns(*table);
  if (auto* const lines = std::get_if<LabelledLines>(&block)) {
    std::erase_if(*lines,
                  [](const auto& line) { return line.text.empty() && line.actions.empty(); });
  }
  if (!std::visit(IsEmptyBlock(), block)) blocks.push_back(std::move(block));
  return *this;
}

}  // namespace nines::report
