#include "engine/solve/loss_probability.hpp"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <span>
#include <utility>

#include "engine/base/interrupted.hpp"

namespace nines {
namespace {

/// Smaller probabilities count as 0: their products would be subnormal, and slow.
constexpr double kSmallestLossProbability = 1e-300;

/// For each node of a level, one number for each loss so far.
struct LossTable {
  struct Row {
    std::int64_t begin = 0;  ///< the numbers of losses outside [begin, end) are 0
    std::int64_t end = 0;
    std::int64_t origin = 0;  ///< the number for loss x is `values[origin + x]`
    double exceeded = 0.0;    ///< the number for all losses above the tolerance
  };
  std::vector<Row> rows;
  std::vector<double> values;

  double& at(const Row& row, std::int64_t loss) {
    return values[static_cast<std::size_t>(row.origin + loss)];
  }
  const double& at(const Row& row, std::int64_t loss) const {
    return values[static_cast<std::size_t>(row.origin + loss)];
  }
  /// Sets all numbers to 0, for the ranges that the rows have.
  void allocate() {
    std::int64_t size = 0;
    for (Row& row : rows) {
      row.end = std::max(row.begin, row.end);
      row.origin = size - row.begin;
      size += row.end - row.begin;
    }
    values.assign(static_cast<std::size_t>(size), 0.0);
  }
};

class LossDistributionPasses {
 public:
  LossDistributionPasses(const LossDiagram& diagram, std::uint32_t tolerated_loss,
                         const std::vector<double>& down_probability, double min_probability,
                         const LossProbabilityOptions& options)
      : levels_(diagram.levels),
        outage_loss_(std::int64_t{tolerated_loss} + 1),
        down_probability_(down_probability),
        min_probability_(min_probability),
        options_(options),
        least_harmful_loss_(levels_.size(), outage_loss_),
        pruned_probability_(diagram.pruned_probability) {
    for (std::size_t i = levels_.size(); i-- > 1;) {
      std::uint32_t most = 0;
      for (const LossDiagram::Edge edge : levels_[i].all_edges) most = std::max(most, edge.loss);
      least_harmful_loss_[i - 1] = std::max<std::int64_t>(0, least_harmful_loss_[i] - most);
    }
  }

  double unavailability() {
    LossTable table = start();
    for (std::size_t i = 0; i < levels_.size(); ++i) {
      advance(i, table);
      pruned_probability_ += min_probability_ * static_cast<double>(table.values.size());
    }
    return table.rows.empty() ? 0.0 : table.rows[0].exceeded;
  }
  /// Returns an upper bound on what `unavailability` has dropped.
  double pruned_probability() const { return pruned_probability_; }

  /// Call `unavailability` first.
  void compute_importance(LossProbability& result) {
    result.birnbaum.assign(down_probability_.size(), 0.0);
    result.if_up.assign(down_probability_.size(), result.low);
    outage_probability_ = {{{.exceeded = 1.0}}, {}};
    go_back_through(0, levels_.size(), start(), result);
  }

 private:
  using Row = LossTable::Row;

  static LossTable start() { return {{{.end = 1}}, {1.0}}; }
  double down_probability_at(std::size_t level) const {
    return level == 0 ? 0.0 : down_probability_[levels_[level].element];
  }

  /// Turns the joint distribution of node and loss at level `i` into that at the next level.
  void advance(std::size_t i, LossTable& table) {
    throw_if_interrupted(options_.interrupted);
    const LossDiagram::Level& level = levels_[i];
    LossTable& next = scratch_;
    next.rows.assign(level.child_count, {.begin = outage_loss_});
    for (std::size_t node = 0; node < table.rows.size(); ++node) {
      const Row& from = table.rows[node];
      for (std::size_t e = level.edge_offsets[2 * node]; e < level.edge_offsets[2 * node + 2];
           ++e) {
        const LossDiagram::Edge edge = level.all_edges[e];
        const std::int64_t begin = std::max(from.begin + edge.loss, least_harmful_loss_[i]);
        const std::int64_t end = std::min(from.end + edge.loss, outage_loss_);
        if (begin >= end) continue;
        Row& to = next.rows[edge.child];
        to.begin = std::min(to.begin, begin);
        to.end = std::max(to.end, end);
      }
    }
    next.allocate();
    const double q = down_probability_at(i);
    for (std::size_t node = 0; node < table.rows.size(); ++node) {
      for (const bool is_up : {false, true}) {
        for (const LossDiagram::Edge edge : level.edges(node, is_up))
          add_shifted(table, table.rows[node], edge, is_up ? 1.0 - q : q, next);
      }
    }
    const double min_probability = min_probability_;
    for (double& p : next.values) p = p < min_probability ? 0.0 : p;
    for (Row& row : next.rows) {
      while (row.begin < row.end && next.at(row, row.begin) < min_probability) ++row.begin;
      while (row.begin < row.end && next.at(row, row.end - 1) < min_probability) --row.end;
    }
    std::swap(table, next);
  }

  void add_shifted(const LossTable& table, const Row& from, LossDiagram::Edge edge, double weight,
                   LossTable& next) const {
    Row& to = next.rows[edge.child];
    const std::int64_t end = std::min(from.end, to.end - edge.loss);
    for (std::int64_t x = std::max(from.begin, to.begin - edge.loss); x < end; ++x)
      next.at(to, x + edge.loss) += weight * table.at(from, x);
    double exceeded = from.exceeded;
    for (std::int64_t x = std::max(from.begin, outage_loss_ - edge.loss); x < from.end; ++x)
      exceeded += table.at(from, x);
    to.exceeded += weight * exceeded;
  }

  /// Calls `go_back` for the levels from `end` - 1 down to `begin`. The distributions of all levels
  /// would not fit in memory, so a few are kept and those between them are computed again.
  void go_back_through(std::size_t begin, std::size_t end, LossTable table,
                       LossProbability& result) {
    if (end - begin == 1) return go_back(begin, table, result);
    constexpr std::size_t kMaxKeptTables = 48;
    const std::size_t stride = (end - begin + kMaxKeptTables - 1) / kMaxKeptTables;
    std::vector<LossTable> kept{table};
    for (std::size_t first = begin; first + stride < end; first += stride) {
      for (std::size_t i = first; i < first + stride; ++i) advance(i, table);
      kept.push_back(table);
    }
    for (; !kept.empty(); kept.pop_back()) {
      const std::size_t first = begin + (kept.size() - 1) * stride;
      go_back_through(first, std::min(first + stride, end), std::move(kept.back()), result);
    }
  }

  /// Sets `out` to P(outage) after following one of `edges`, for each loss of `row` and then for a
  /// loss above the tolerance.
  void outage_probability_after(std::span<const LossDiagram::Edge> edges, const Row& row,
                                std::vector<double>& out) const {
    out.assign(static_cast<std::size_t>(row.end - row.begin) + 1, 0.0);
    const auto out_at = [&, begin = row.begin](std::int64_t x) -> double& {
      return out[static_cast<std::size_t>(x - begin)];
    };
    for (const LossDiagram::Edge edge : edges) {
      const Row to = outage_probability_.rows[edge.child];
      const std::int64_t end = std::min(row.end, to.end - edge.loss);
      for (std::int64_t x = std::max(row.begin, to.begin - edge.loss); x < end; ++x)
        out_at(x) += outage_probability_.at(to, x + edge.loss);
      for (std::int64_t x = std::max(row.begin, outage_loss_ - edge.loss); x < row.end; ++x)
        out_at(x) += to.exceeded;
      out.back() += to.exceeded;
    }
  }

  /// Moves `outage_probability_` back to level `i`, and computes the importance of its element.
  void go_back(std::size_t i, const LossTable& distribution, LossProbability& result) {
    if (i == 0) return;
    const double q = down_probability_at(i);
    LossTable& earlier = scratch_;
    earlier.rows = distribution.rows;
    earlier.allocate();
    double if_up = 0.0;
    double birnbaum = 0.0;
    double cancelled = 0.0;  // the size of the terms of which `birnbaum` is a difference
    for (std::size_t node = 0; node < earlier.rows.size(); ++node) {
      const Row& row = distribution.rows[node];
      outage_probability_after(levels_[i].edges(node, false), row, after_down_);
      outage_probability_after(levels_[i].edges(node, true), row, after_up_);
      double node_if_up = row.exceeded * after_up_.back();
      double difference = row.exceeded * (after_down_.back() - after_up_.back());
      for (std::int64_t x = row.begin; x < row.end; ++x) {
        const double up = after_up_[static_cast<std::size_t>(x - row.begin)];
        const double down = after_down_[static_cast<std::size_t>(x - row.begin)];
        node_if_up += distribution.at(row, x) * up;
        difference += distribution.at(row, x) * (down - up);
        const double p = q * down + (1.0 - q) * up;
        earlier.at(earlier.rows[node], x) = p < kSmallestLossProbability ? 0.0 : p;
      }
      earlier.rows[node].exceeded = q * after_down_.back() + (1.0 - q) * after_up_.back();
      if_up += node_if_up;
      birnbaum += difference;
      if (difference != 0.0) cancelled += node_if_up;
    }
    std::swap(outage_probability_, earlier);
    const double pruning_error =
        q > 0.0 && q < 1.0 ? pruned_probability_ / std::min(q, 1.0 - q) : 0.0;
    const bool is_significant = birnbaum > 1e-12 * cancelled && birnbaum > 100.0 * pruning_error;
    result.if_up[levels_[i].element] = if_up;
    result.birnbaum[levels_[i].element] = is_significant ? birnbaum : 0.0;
    if (options_.progress)
      options_.progress(1.0 - static_cast<double>(i) / static_cast<double>(levels_.size()));
  }

  const std::vector<LossDiagram::Level>& levels_;
  std::int64_t outage_loss_;
  const std::vector<double>& down_probability_;
  double min_probability_;
  const LossProbabilityOptions& options_;
  /// By level: a smaller loss after it stays within the tolerance, whatever fails later.
  std::vector<std::int64_t> least_harmful_loss_;
  double pruned_probability_;
  LossTable outage_probability_;
  LossTable scratch_;
  std::vector<double> after_down_;
  std::vector<double> after_up_;
};

/// Returns the fraction of the result below which a state is negligible. Importance is conditional
/// on an element's state, so the fraction shrinks with the least probable such state.
double negligible_fraction(const std::vector<double>& down_probability) {
  double least = 1e-4;
  for (const double q : down_probability) least = std::min({least, q, 1.0 - q});
  return 1e-24 * least;
}

}  // namespace

LossProbability compute_loss_probability(const LossProgram& program,
                                         const std::vector<double>& down_probability,
                                         const LossProbabilityOptions& options) {
  constexpr double kMaxValuesWithoutPruning = 2e7;
  const double fraction = negligible_fraction(down_probability);
  const double floor = fraction > 0.0 ? kSmallestLossProbability : 0.0;
  // Each attempt assumes a magnitude of the result. The next one assumes less, if that was too
  // much.
  double magnitude = options.known_lower_bound > 0.0 ? options.known_lower_bound : 1e-12;
  for (;;) {
    const double min_probability = std::max(floor, fraction * magnitude);
    const LossDiagram diagram = build_probable_loss_diagram(
        program, down_probability, min_probability, options.max_nodes, options.interrupted);
    const bool is_small =
        static_cast<double>(diagram.node_count) * program.tolerated_loss < kMaxValuesWithoutPruning;
    LossDistributionPasses passes(diagram, program.tolerated_loss, down_probability,
                                  is_small ? floor : min_probability, options);
    LossProbability result{.low = passes.unavailability(), .node_count = diagram.node_count};
    result.high = std::min(1.0, result.low + passes.pruned_probability());
    if (diagram.exceeded_max_nodes && result.high != result.low) return result;
    if (diagram.exceeded_max_nodes || min_probability == floor ||
        passes.pruned_probability() <= 1e-18 * result.low) {
      result.high = result.low;
      passes.compute_importance(result);
      return result;
    }
    magnitude = result.low > 0.0 ? std::min(result.low, 1e-4 * magnitude) : std::pow(magnitude, 3);
  }
}

}  // namespace nines
