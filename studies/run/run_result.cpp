#include "studies/run/run_result.hpp"

#include <type_traits>

#include "engine/base/bytes.hpp"
#include "models/measures/summary_bytes.hpp"

namespace nines {
namespace {

/// Writes the fields that charts read, or reads them: one list for both ways.
template <class Bytes>
class Charted {
 public:
  explicit Charted(Bytes& bytes) : bytes_(bytes) {}

  template <class... Values>
  void operator()(Values&... values) {
    (pass(values), ...);
  }

 private:
  static constexpr bool kWrites = std::is_same_v<Bytes, ByteWriter>;

  void pass(double& value) {
    if constexpr (kWrites) {
      bytes_.number(value);
    } else {
      value = bytes_.number();
    }
  }
  void pass(std::string& text) {
    if constexpr (kWrites) {
      bytes_.text(text);
    } else {
      text = bytes_.text();
    }
  }
  /// Returns the count that was written or read.
  std::size_t count(std::size_t written) {
    if constexpr (kWrites) {
      bytes_.count(written);
    } else {
      written = bytes_.size();
    }
    return written;
  }
  void pass(bool& truth) { truth = count(truth ? 1 : 0) != 0; }
  template <class T>
  void pass(std::vector<T>& list) {
    list.resize(count(list.size()));
    for (T& item : list) pass(item);
  }
  template <class T>
  void pass(std::optional<T>& value) {
    if (count(value ? 1 : 0) != 0) pass(value ? *value : value.emplace());
  }
  void pass(Estimate& e) { (*this)(e.value, e.low, e.high); }
  void pass(Quantiles& q) { (*this)(q.p50, q.p95); }
  void pass(BlameShare& blame) { (*this)(blame.names, blame.share); }
  void pass(ConvergencePoint& point) { (*this)(point.runs, point.availability); }
  void pass(LossEstimates& losses) { (*this)(losses.counted, losses.lost_writes_per_year); }
  void pass(GroupEstimates& group) { (*this)(group.name, group.losses); }
  void pass(ServiceEstimates& s) {
    (*this)(s.none_seen, s.downtime_quantiles_s, s.outages_per_year, s.outage_length_quantiles_s,
            s.by_cause, s.by_origin, s.by_work, s.name);
  }
  void pass(RunResult& r) {
    Campaign& campaign = r.campaign;
    (*this)(campaign.horizon_s, campaign.confidence, campaign.questions.availability_objective,
            campaign.questions.rto_s);
    (*this)(r.estimates.per.run, r.estimates.per.run_y, r.estimates.services, r.estimates.groups,
            r.groups, r.convergence);
  }

  Bytes& bytes_;
};

}  // namespace

std::string charted_bytes(const RunResult& result) {
  const RunsSummary& seen = result.outcome.summary;
  RunResult first{
      result.topology, result.campaign, {}, {}, result.groups, {result.convergence.front()}};
  first.estimates.per = result.estimates.per;
  first.estimates.services = {result.estimates.services.front()};
  first.estimates.groups = result.estimates.groups;
  const ServiceObjectives objectives =
      result.campaign.questions.of(first.estimates.services[0].name);
  first.campaign.questions.availability_objective = objectives.availability;
  first.campaign.questions.rto_s = objectives.rto_s;
  RunsSummary summary;
  summary.runs = seen.runs;
  summary.services = {seen.services.front()};
  for (const GroupSummary& group : seen.groups)
    summary.groups.emplace_back().loss_writes = group.loss_writes;
  ByteWriter bytes;
  Charted<ByteWriter>{bytes}(first);
  bytes.text(to_bytes(summary));
  return bytes.take();
}

RunResult from_charted_bytes(std::string_view bytes) {
  ByteReader from(bytes);
  RunResult result;
  Charted<ByteReader>{from}(result);
  result.outcome.summary = from_bytes(from.text());
  from.end();
  return result;
}

}  // namespace nines
