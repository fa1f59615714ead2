#include "studies/run/run_result.hpp"

#include <type_traits>

#include "engine/base/bytes.hpp"
#include "models/measures/summary_bytes.hpp"

namespace nines {
namespace {

/// Writes or reads the fields that charts need. One list of fields serves both directions.
template <class ByteStream>
class ChartDataCodec {
 public:
  explicit ChartDataCodec(ByteStream& bytes) : bytes_(bytes) {}

  template <class... Values>
  void operator()(Values&... values) {
    (transfer(values), ...);
  }

 private:
  static constexpr bool kIsWriter = std::is_same_v<ByteStream, ByteWriter>;

  void transfer(double& value) {
    if constexpr (kIsWriter) {
      bytes_.write_double(value);
    } else {
      value = bytes_.read_double();
    }
  }
  void transfer(std::string& text) {
    if constexpr (kIsWriter) {
      bytes_.write_string(text);
    } else {
      text = bytes_.read_string();
    }
  }
  /// Writes `size` or reads a count, and returns the value that was transferred.
  std::size_t transfer_count(std::size_t size) {
    if constexpr (kIsWriter) {
      bytes_.write_varint(size);
    } else {
      size = bytes_.read_item_count();
    }
    return size;
  }
  void transfer(bool& flag) { flag = transfer_count(flag ? 1 : 0) != 0; }
  template <class T>
  void transfer(std::vector<T>& list) {
    list.resize(transfer_count(list.size()));
    for (T& item : list) transfer(item);
  }
  template <class T>
  void transfer(std::optional<T>& value) {
    if (transfer_count(value ? 1 : 0) != 0) transfer(value ? *value : value.emplace());
  }
  void transfer(Estimate& e) { (*this)(e.value, e.low, e.high); }
  void transfer(Quantiles& q) { (*this)(q.p50, q.p95); }
  void transfer(CauseShare& cause) { (*this)(cause.names, cause.share); }
  void transfer(ConvergencePoint& point) { (*this)(point.runs, point.availability); }
  void transfer(LossEstimates& losses) {
    (*this)(losses.has_write_rate, losses.lost_writes_per_year);
  }
  void transfer(GroupEstimates& group) { (*this)(group.name, group.losses); }
  void transfer(ServiceEstimates& s) {
    (*this)(s.no_downtime_seen, s.downtime_quantiles_s, s.outages_per_year,
            s.outage_duration_quantiles_s, s.downtime_by_cause, s.downtime_by_category,
            s.downtime_by_crew_phase, s.name);
  }
  void transfer(CampaignResult& r) {
    Campaign& campaign = r.campaign;
    (*this)(campaign.horizon_s, campaign.confidence,
            campaign.measure_options.availability_objective, campaign.measure_options.rto_s);
    (*this)(r.estimates.rate_basis.is_per_run, r.estimates.rate_basis.run_length_years,
            r.estimates.services, r.estimates.groups, r.group_names, r.convergence);
  }

  ByteStream& bytes_;
};

}  // namespace

std::string serialize_chart_data(const CampaignResult& result) {
  const RunsSummary& full_summary = result.outcome.summary;
  CampaignResult chart_data{
      result.topology_name,        result.campaign, {}, {}, result.group_names,
      {result.convergence.front()}};
  chart_data.estimates.rate_basis = result.estimates.rate_basis;
  chart_data.estimates.services = {result.estimates.services.front()};
  chart_data.estimates.groups = result.estimates.groups;
  const ServiceObjectives objectives =
      result.campaign.measure_options.objectives_for(chart_data.estimates.services[0].name);
  chart_data.campaign.measure_options.availability_objective = objectives.availability;
  chart_data.campaign.measure_options.rto_s = objectives.rto_s;
  RunsSummary summary;
  summary.runs = full_summary.runs;
  summary.services = {full_summary.services.front()};
  for (const GroupSummary& group : full_summary.groups)
    summary.groups.emplace_back().writes_per_loss = group.writes_per_loss;
  ByteWriter bytes;
  ChartDataCodec<ByteWriter>{bytes}(chart_data);
  bytes.write_string(serialize_summary(summary));
  return bytes.take_bytes();
}

CampaignResult deserialize_chart_data(std::string_view bytes) {
  ByteReader reader(bytes);
  CampaignResult result;
  ChartDataCodec<ByteReader>{reader}(result);
  result.outcome.summary = deserialize_summary(reader.read_string());
  reader.expect_end();
  return result;
}

}  // namespace nines
