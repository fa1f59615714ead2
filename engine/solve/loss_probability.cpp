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

/// What the passes over a diagram and over its modules have in common.
struct LossPassContext {
  const std::vector<double>& down_probability;
  const LossProbabilityOptions& options;
  std::int64_t outage_loss = 0;
  double min_probability = 0.0;     ///< smaller entries of a distribution are dropped
  double pruned_probability = 0.0;  ///< upper bound on all that was dropped
  /// By element, summed over the variants of a module.
  struct Importance {
    bool is_read = false;
    double if_up = 0.0;
    double birnbaum = 0.0;
    double cancelled = 0.0;  ///< the size of the terms of which `birnbaum` is a difference
  };
  std::vector<Importance> importance = std::vector<Importance>(down_probability.size());
};

class LossDistributionPasses {
 public:
  enum class Purpose : std::uint8_t { outage_probability, whole_distribution };

  /// Makes the forward pass.
  LossDistributionPasses(const LossDiagram& diagram, LossPassContext& context, Purpose purpose)
      : levels_(diagram.levels), context_(context), outage_loss_(context.outage_loss) {
    for (const LossDiagram::Level& level : levels_) {
      std::vector<std::vector<Outcome>>& by_variant = module_outcomes_.emplace_back();
      for (const LossDiagram& variant : level.module_variants) {
        by_variant.push_back(
            LossDistributionPasses(variant, context, Purpose::whole_distribution).outcomes());
      }
    }
    least_harmful_loss_.assign(levels_.size(), 0);
    if (purpose == Purpose::outage_probability) find_least_harmful_losses();
    for (std::size_t i = 0; i < levels_.size(); ++i) {
      advance(i, final_);
      context.pruned_probability +=
          context.min_probability * static_cast<double>(final_.values.size());
    }
  }

  double unavailability() const { return final_.rows.empty() ? 0.0 : final_.rows[0].exceeded; }

  /// Makes the backward pass, given P(outage) for each final loss. Adds to `context.importance`.
  void add_importance(LossTable final_outage_probability) {
    outage_probability_ = std::move(final_outage_probability);
    go_back_through(0, levels_.size(), start());
  }

 private:
  using Row = LossTable::Row;
  struct Outcome {
    std::uint32_t loss = 0;
    double probability = 0.0;
  };

  static LossTable start() { return {{{.end = 1}}, {1.0}}; }
  double down_probability_at(std::size_t level) const {
    const std::uint32_t element = levels_[level].element;
    return element == LossDiagram::kNoElement ? 0.0 : context_.down_probability[element];
  }

  /// Returns the distribution of a module's loss. The last entry is the loss above the tolerance.
  std::vector<Outcome> outcomes() const {
    std::vector<Outcome> all;
    const Row& row = final_.rows[0];
    for (std::int64_t x = row.begin; x < row.end; ++x)
      all.push_back({static_cast<std::uint32_t>(x), final_.at(row, x)});
    all.push_back({static_cast<std::uint32_t>(outage_loss_), row.exceeded});
    return all;
  }

  /// Calls `visit(edge, probability)` for each way to leave a node of level `i`.
  template <class Visit>
  void for_each_transition(std::size_t i, std::uint32_t node, const Visit& visit) const {
    const LossDiagram::Level& level = levels_[i];
    if (!level.module_variants.empty()) {
      for (const Outcome outcome : module_outcomes_[i][level.variant_by_node[node]]) {
        if (outcome.loss < outage_loss_ || outcome.probability > 0.0)
          visit(LossDiagram::Edge{node, outcome.loss}, outcome.probability);
      }
      return;
    }
    const double q = down_probability_at(i);
    for (const bool is_up : {false, true}) {
      for (const LossDiagram::Edge edge : level.edges(node, is_up))
        visit(edge, is_up ? 1.0 - q : q);
    }
  }

  static std::int64_t greatest_loss(const LossDiagram::Level& level) {
    std::int64_t greatest = 0;
    for (const LossDiagram::Edge edge : level.all_edges)
      greatest = std::max<std::int64_t>(greatest, edge.loss);
    for (const LossDiagram& variant : level.module_variants) {
      std::int64_t sum = 0;
      for (const LossDiagram::Level& inner : variant.levels) sum += greatest_loss(inner);
      greatest = std::max(greatest, sum);
    }
    return greatest;
  }

  void find_least_harmful_losses() {
    std::int64_t loss = outage_loss_;
    for (std::size_t i = levels_.size(); i-- > 0 && loss > 0; loss -= greatest_loss(levels_[i]))
      least_harmful_loss_[i] = loss;
  }

  /// Turns the joint distribution of node and loss at level `i` into that at the next level.
  void advance(std::size_t i, LossTable& table) {
    throw_if_interrupted(context_.options.interrupted);
    LossTable& next = scratch_;
    next.rows.assign(levels_[i].child_count, {.begin = outage_loss_});
    for (std::uint32_t node = 0; node < table.rows.size(); ++node) {
      const Row& from = table.rows[node];
      for_each_transition(i, node, [&](LossDiagram::Edge edge, double) {
        const std::int64_t begin = std::max(from.begin + edge.loss, least_harmful_loss_[i]);
        const std::int64_t end = std::min(from.end + edge.loss, outage_loss_);
        if (begin >= end) return;
        Row& to = next.rows[edge.child];
        to.begin = std::min(to.begin, begin);
        to.end = std::max(to.end, end);
      });
    }
    next.allocate();
    for (std::uint32_t node = 0; node < table.rows.size(); ++node) {
      for_each_transition(i, node, [&](LossDiagram::Edge edge, double probability) {
        add_shifted(table, table.rows[node], edge, probability, next);
      });
    }
    const double min_probability = context_.min_probability;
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
  void go_back_through(std::size_t begin, std::size_t end, LossTable table) {
    if (end - begin == 1) return go_back(begin, table);
    constexpr std::size_t kMaxKeptTables = 48;
    const std::size_t stride = (end - begin + kMaxKeptTables - 1) / kMaxKeptTables;
    std::vector<LossTable> kept{table};
    for (std::size_t first = begin; first + stride < end; first += stride) {
      for (std::size_t i = first; i < first + stride; ++i) advance(i, table);
      kept.push_back(table);
    }
    for (; !kept.empty(); kept.pop_back()) {
      const std::size_t first = begin + (kept.size() - 1) * stride;
      go_back_through(first, std::min(first + stride, end), std::move(kept.back()));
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

  /// Moves `outage_probability_` back to level `i`, and adds the importance of its elements.
  void go_back(std::size_t i, const LossTable& distribution) {
    LossTable& earlier = scratch_;
    earlier.rows = distribution.rows;
    earlier.allocate();
    if (levels_[i].module_variants.empty()) {
      go_back_over_element(i, distribution, earlier);
    } else {
      go_back_over_module(i, distribution, earlier);
      if (context_.options.progress) {
        context_.options.progress(1.0 -
                                  static_cast<double>(i) / static_cast<double>(levels_.size()));
      }
    }
    for (double& p : earlier.values) p = p < kSmallestLossProbability ? 0.0 : p;
    std::swap(outage_probability_, earlier);
  }

  void go_back_over_element(std::size_t i, const LossTable& distribution, LossTable& earlier) {
    const double q = down_probability_at(i);
    LossPassContext::Importance unused;
    LossPassContext::Importance& importance = levels_[i].element == LossDiagram::kNoElement
                                                  ? unused
                                                  : context_.importance[levels_[i].element];
    importance.is_read = true;
    for (std::size_t node = 0; node < earlier.rows.size(); ++node) {
      const Row& row = distribution.rows[node];
      outage_probability_after(levels_[i].edges(node, false), row, after_down_);
      outage_probability_after(levels_[i].edges(node, true), row, after_up_);
      double if_up = row.exceeded * after_up_.back();
      double difference = row.exceeded * (after_down_.back() - after_up_.back());
      for (std::int64_t x = row.begin; x < row.end; ++x) {
        const double up = after_up_[static_cast<std::size_t>(x - row.begin)];
        const double down = after_down_[static_cast<std::size_t>(x - row.begin)];
        if_up += distribution.at(row, x) * up;
        difference += distribution.at(row, x) * (down - up);
        earlier.at(earlier.rows[node], x) = q * down + (1.0 - q) * up;
      }
      earlier.rows[node].exceeded = q * after_down_.back() + (1.0 - q) * after_up_.back();
      importance.if_up += if_up;
      importance.birnbaum += difference;
      if (difference != 0.0) importance.cancelled += if_up;
    }
  }

  void go_back_over_module(std::size_t i, const LossTable& distribution, LossTable& earlier) {
    const LossDiagram::Level& level = levels_[i];
    // By variant and outcome: P(the variant applies, and this outcome leads to an outage).
    std::vector<std::vector<double>> outage_given;
    for (const std::vector<Outcome>& outcomes : module_outcomes_[i])
      outage_given.emplace_back(outcomes.size(), 0.0);
    double already_down = 0.0;
    for (std::uint32_t node = 0; node < earlier.rows.size(); ++node) {
      const Row& row = distribution.rows[node];
      earlier.rows[node].exceeded = outage_probability_.rows[node].exceeded;
      already_down += row.exceeded * earlier.rows[node].exceeded;
      const std::vector<Outcome>& outcomes = module_outcomes_[i][level.variant_by_node[node]];
      for (std::size_t k = 0; k < outcomes.size() && row.begin < row.end; ++k) {
        const LossDiagram::Edge edge{node, outcomes[k].loss};
        outage_probability_after({&edge, 1}, row, after_up_);
        double sum = 0.0;
        for (std::int64_t x = row.begin; x < row.end; ++x) {
          const double after = after_up_[static_cast<std::size_t>(x - row.begin)];
          sum += distribution.at(row, x) * after;
          earlier.at(earlier.rows[node], x) += outcomes[k].probability * after;
        }
        outage_given[level.variant_by_node[node]][k] += sum;
      }
    }
    for (std::size_t v = 0; v < level.module_variants.size(); ++v) {
      LossDistributionPasses passes(level.module_variants[v], context_,
                                    Purpose::whole_distribution);
      Row row = passes.final_.rows[0];
      row.origin = -row.begin;
      row.exceeded = outage_given[v].back();
      passes.add_importance({{row}, std::move(outage_given[v])});
    }
    for (const LossDiagram::Level& inner : level.module_variants.front().levels) {
      if (inner.element != LossDiagram::kNoElement)
        context_.importance[inner.element].if_up += already_down;
    }
  }

  const std::vector<LossDiagram::Level>& levels_;
  LossPassContext& context_;
  std::int64_t outage_loss_;
  std::vector<std::vector<std::vector<Outcome>>> module_outcomes_;  ///< by level, then variant
  /// By level: a smaller loss after it stays within the tolerance, whatever fails later.
  std::vector<std::int64_t> least_harmful_loss_;
  LossTable final_ = start();
  LossTable outage_probability_;
  LossTable scratch_;
  std::vector<double> after_down_;
  std::vector<double> after_up_;
};

void copy_importance(const LossPassContext& context, double pruned_probability,
                     LossProbability& result) {
  for (std::size_t e = 0; e < context.importance.size(); ++e) {
    const LossPassContext::Importance& importance = context.importance[e];
    const double q = context.down_probability[e];
    const double pruning_error =
        q > 0.0 && q < 1.0 ? pruned_probability / std::min(q, 1.0 - q) : 0.0;
    const bool is_significant =
        importance.birnbaum > std::max(1e-12 * importance.cancelled, 100.0 * pruning_error);
    result.birnbaum.push_back(is_significant ? importance.birnbaum : 0.0);
    result.if_up.push_back(importance.is_read ? importance.if_up : result.low);
  }
}

/// Returns the fraction of the result below which a state is negligible. Importance is conditional
/// on an element's state, so the fraction shrinks with the least probable such state.
double negligible_fraction(const std::vector<double>& down_probability) {
  double least = 1e-4;
  for (const double q : down_probability) least = std::min({least, q, 1.0 - q});
  return 1e-20 * least;
}

}  // namespace

LossProbability compute_loss_probability(const LossProgram& program,
                                         const std::vector<double>& down_probability,
                                         const LossProbabilityOptions& options) {
  constexpr double kMaxValuesWithoutPruning = 2e6;
  const double fraction = negligible_fraction(down_probability);
  const double floor = fraction > 0.0 ? kSmallestLossProbability : 0.0;
  // Each attempt assumes a magnitude of the result. If that was too high, the next assumes less.
  double magnitude = options.known_lower_bound > 0.0 ? options.known_lower_bound : 1e-12;
  for (;;) {
    const double min_probability = std::max(floor, fraction * magnitude);
    const LossDiagram diagram = build_probable_loss_diagram(
        program, down_probability, min_probability, options.max_nodes, options.interrupted);
    const bool is_small =
        static_cast<double>(diagram.node_count) * program.tolerated_loss < kMaxValuesWithoutPruning;
    // There are many more entries of distributions than nodes, so they get a lower threshold.
    LossPassContext context{down_probability, options, std::int64_t{program.tolerated_loss} + 1,
                            is_small ? floor : std::max(floor, 1e-4 * min_probability),
                            diagram.pruned_probability};
    LossDistributionPasses passes(diagram, context,
                                  LossDistributionPasses::Purpose::outage_probability);
    const double pruned_probability = context.pruned_probability;
    LossProbability result{.low = passes.unavailability(), .node_count = diagram.node_count};
    result.high = std::max(result.low, std::min(1.0, result.low + pruned_probability));
    if (diagram.exceeded_max_nodes && result.high != result.low) return result;
    if (min_probability == floor || result.high == result.low) {
      result.high = result.low;
      passes.add_importance({{{.exceeded = 1.0}}, {}});
      copy_importance(context, pruned_probability, result);
      return result;
    }
    magnitude = result.low > 0.0 ? std::min(result.low, 1e-4 * magnitude) : std::pow(magnitude, 3);
  }
}

}  // namespace nines
