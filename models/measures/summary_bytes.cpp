#include "models/measures/summary_bytes.hpp"

#include <algorithm>
#include <cmath>
#include <type_traits>

#include "engine/base/bytes.hpp"
#include "engine/base/check.hpp"
#include "models/serving/serving.hpp"

namespace nines {
namespace {

struct SummaryWriter {
  ByteWriter& out;
  std::vector<double>* numbers = nullptr;  ///< if set, it takes the doubles in place of `out`
  void operator()(const std::uint64_t& value) const { out.write_varint(value); }
  void operator()(const std::uint32_t& value) const { out.write_varint(value); }
  void operator()(const double& value) const {
    numbers != nullptr ? numbers->push_back(value) : out.write_double(value);
  }
  void unstored(const QuantileSketch&) const {}
  void maximum(double value) const { (*this)(value); }
  void operator()(const std::string& text) const { out.write_string(text); }
  void operator()(const BivariateRunSums& sums) const {
    out.write_varint(sums.runs_added);
    if (sums.runs_added == 0) return;
    for (const double item : {sums.x, sums.y, sums.xx, sums.yy, sums.xy, sums.max_x}) (*this)(item);
  }
  void operator()(const QuantileSketch& sketch) const {
    out.write_varint(sketch.zero_count());
    const QuantileSketch::Bins bins = sketch.bins();
    out.write_varint(bins.size());
    if (sketch.count() == 0) return;
    (*this)(sketch.max_value());
    std::int64_t previous = 0;  // bin numbers are delta-coded, with the sign in the lowest bit
    for (const auto& [number, bin] : bins) {
      const std::int64_t delta = number - previous;
      out.write_varint(delta >= 0 ? static_cast<std::uint64_t>(delta) << 1U
                                  : (static_cast<std::uint64_t>(-delta) << 1U) | 1U);
      previous = number;
      out.write_varint(bin.count << 1U | (bin.sole_value > 0 ? 1U : 0U));
      if (bin.sole_value > 0) out.write_float(bin.sole_value);
    }
  }
  void operator()(const DurationsWithCensoring& times) const {
    std::uint64_t group_mask = 0;  // one bit for each non-empty batch of runs
    for (std::size_t g = 0; g < times.run_groups().size(); ++g) {
      const DurationsWithCensoring::RunGroup& pair = times.run_groups()[g];
      if (pair.complete.count() + pair.censored.count() > 0) group_mask |= std::uint64_t{1} << g;
    }
    out.write_varint(group_mask);
    for (std::size_t g = 0; g < times.run_groups().size(); ++g) {
      if ((group_mask >> g & 1U) == 0) continue;
      (*this)(times.run_groups()[g].complete);
      (*this)(times.run_groups()[g].censored);
    }
  }
  template <class T>
  void operator()(const std::vector<T>& list) const {
    out.write_varint(list.size());
    for (const T& item : list) (*this)(item);
  }
  template <std::size_t kSize, class T>
  void operator()(const std::array<T, kSize>& list) const {
    for (const T& item : list) (*this)(item);
  }
  template <class Key, class Value>
  void operator()(const std::map<Key, Value>& map) const {
    out.write_varint(map.size());
    for (const auto& [key, value] : map) {
      (*this)(key);
      (*this)(value);
    }
  }
  template <class T>
  void operator()(const T& record) const {
    T::visit_fields(*this, record);
  }
};

struct SummaryReader {
  ByteReader& in;
  void operator()(std::uint64_t& value) const { value = in.read_varint(); }
  void operator()(std::uint32_t& value) const {
    value = static_cast<std::uint32_t>(in.read_varint());
  }
  void operator()(double& value) const { value = in.read_double(); }
  void unstored(QuantileSketch&) const {}
  void maximum(double& value) const { value = in.read_double(); }
  void operator()(std::string& text) const { text = in.read_string(); }
  void operator()(BivariateRunSums& sums) const {
    sums.runs_added = in.read_varint();
    if (sums.runs_added == 0) return;
    for (double* item : {&sums.x, &sums.y, &sums.xx, &sums.yy, &sums.xy, &sums.max_x}) {
      *item = in.read_double();
    }
  }
  void operator()(QuantileSketch& sketch) const {
    const std::uint64_t zeros = in.read_varint();
    const std::size_t size = in.read_item_count();
    if (zeros == 0 && size == 0) return;
    const double largest = in.read_double();
    QuantileSketch::Bins bins;
    std::int64_t number = 0;
    for (std::size_t i = 0; i < size; ++i) {
      const std::uint64_t delta = in.read_varint();
      number += (delta & 1U) != 0 ? -static_cast<std::int64_t>(delta >> 1U)
                                  : static_cast<std::int64_t>(delta >> 1U);
      const std::uint64_t count_and_flag = in.read_varint();
      const bool has_sole_value = (count_and_flag & 1U) != 0;
      const QuantileSketch::Bin bin{count_and_flag >> 1U, has_sole_value ? in.read_float() : 0.0F};
      bins.emplace_back(static_cast<std::int32_t>(number), bin);
    }
    sketch = QuantileSketch(bins, zeros, largest);
  }
  void operator()(DurationsWithCensoring& times) const {
    const std::uint64_t group_mask = in.read_varint();
    if (group_mask == 0) return;
    std::vector<DurationsWithCensoring::RunGroup> groups(DurationsWithCensoring::kRunGroupCount);
    for (std::size_t g = 0; g < groups.size(); ++g) {
      if ((group_mask >> g & 1U) == 0) continue;
      (*this)(groups[g].complete);
      (*this)(groups[g].censored);
    }
    times = DurationsWithCensoring(std::move(groups));
  }
  template <class T>
  void operator()(std::vector<T>& list) const {
    list.resize(in.read_item_count());
    for (T& item : list) (*this)(item);
  }
  template <std::size_t kSize, class T>
  void operator()(std::array<T, kSize>& list) const {
    for (T& item : list) (*this)(item);
  }
  template <class Key, class Value>
  void operator()(std::map<Key, Value>& map) const {
    const std::size_t size = in.read_item_count();
    for (std::size_t i = 0; i < size; ++i) {
      Key key{};
      (*this)(key);
      (*this)(map.emplace_hint(map.end(), std::move(key), Value{})->second);
    }
  }
  template <class T>
  void operator()(T& record) const {
    T::visit_fields(*this, record);
  }
};

struct SummaryMerger {
  void unstored(QuantileSketch& into, const QuantileSketch& from) const { into.merge(from); }
  void maximum(double& into, double from) const { into = std::max(into, from); }
  template <class T>
  void operator()(T& into, const T& from) const {
    if constexpr (std::is_arithmetic_v<T>) {
      into += from;
    } else if constexpr (requires { typename T::mapped_type; }) {
      for (const auto& [key, value] : from) (*this)(into[key], value);
    } else if constexpr (requires { from[0]; }) {
      if constexpr (requires { into.resize(0); }) into.resize(std::max(into.size(), from.size()));
      for (std::size_t i = 0; i < from.size(); ++i) (*this)(into[i], from[i]);
    } else if constexpr (requires { into.merge(from); }) {
      into.merge(from);
    } else {
      T::visit_fields(*this, into, from);
    }
  }
};

}  // namespace

void RunsSummary::copy_equal_services() {
  for (std::size_t i = 0; i < representatives.size(); ++i) {
    if (representatives[i] != i) services[i] = service(i);
  }
  representatives.clear();
}

void RunsSummary::merge(const RunsSummary& other) {
  if (runs == 0) representatives = other.representatives;
  if (representatives != other.representatives) copy_equal_services();
  visit_fields(SummaryMerger{}, *this, other);
  for (std::size_t i = 0; representatives.empty() && i < other.representatives.size(); ++i) {
    if (other.representatives[i] != i) SummaryMerger{}(services[i], other.service(i));
  }
  outcomes.insert(outcomes.end(), other.outcomes.begin(), other.outcomes.end());
}

std::string serialize_summary(const RunsSummary& summary) {
  CHECK(summary.representatives.empty(), "a summary without the totals of equal services");
  ByteWriter bytes;
  bytes.write_varint(kSummaryFormatVersion);
  SummaryWriter{bytes}(summary);
  return bytes.take_bytes();
}

RunsSummary deserialize_summary(std::string_view bytes) {
  ByteReader in(bytes);
  if (in.read_varint() != kSummaryFormatVersion) ByteReader::throw_corrupt();
  RunsSummary summary;
  SummaryReader{in}(summary);
  in.expect_end();
  return summary;
}

bool are_equal_but_for_rounding(const RunsSummary& a, const RunsSummary& b) {
  constexpr double kMaxRelativeError = 1e-10;
  const auto split = [](const RunsSummary& summary) {
    ByteWriter bytes;
    std::vector<double> numbers;
    SummaryWriter{bytes, &numbers}(summary);
    return std::pair(bytes.take_bytes(), std::move(numbers));
  };
  const auto [bytes_a, numbers_a] = split(a);
  const auto [bytes_b, numbers_b] = split(b);
  return bytes_a == bytes_b && std::ranges::equal(numbers_a, numbers_b, [](double x, double y) {
           return x == y ||
                  std::fabs(x - y) <= kMaxRelativeError * std::min(std::fabs(x), std::fabs(y));
         });
}

std::string ResponseDistributionEncoder::encode_unseen_distributions(
    const RunsSummary& summary, const std::vector<CompiledService>& services) {
  ByteWriter bytes;
  std::uint64_t count = 0;
  for (std::size_t s = 0; s < summary.services.size(); ++s) {
    for (const auto& [id, weights] : summary.services[s].requests_by_response_distribution) {
      if (!encoded_distribution_ids_.emplace(s, id).second) continue;
      ++count;
      bytes.write_varint(s);
      SummaryWriter{bytes}(services[s].response_time_registry->distribution(id).to_vector());
    }
  }
  return count == 0 ? std::string() : bytes.take_bytes();
}

void decode_response_distributions(std::string_view bytes,
                                   const std::vector<CompiledService>& services) {
  ByteReader in(bytes);
  while (!in.at_end()) {
    const std::uint64_t s = in.read_varint();
    if (s >= services.size() || !services[s].response_time_registry) ByteReader::throw_corrupt();
    std::vector<double> content;
    SummaryReader{in}(content);
    services[s].response_time_registry->intern(ResponseTimeDistribution::from_vector(content));
  }
}

}  // namespace nines
