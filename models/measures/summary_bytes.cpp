#include "models/measures/summary_bytes.hpp"

#include <algorithm>
#include <type_traits>

#include "engine/base/bytes.hpp"
#include "models/compiled/serving.hpp"

namespace nines {
namespace {

/// Throws where this release does not know it.
void check_layout(std::uint64_t layout) {
  if (layout < 1 || layout > kSummaryLayout) ByteReader::fail();
}

struct Writer {
  ByteWriter& to;
  std::uint64_t layout = kSummaryLayout;  ///< read by the `fields` of each record
  void operator()(const std::uint64_t& value) const { to.count(value); }
  void operator()(const std::uint32_t& value) const { to.count(value); }
  void operator()(const double& value) const { to.number(value); }
  void largest(double value) const { to.number(value); }
  void operator()(const std::string& text) const { to.text(text); }
  void operator()(const PairSums& sums) const {
    to.count(sums.added);
    if (sums.added == 0) return;
    for (const double each : {sums.x, sums.y, sums.xx, sums.yy, sums.xy, sums.largest_x}) {
      to.number(each);
    }
  }
  void operator()(const Sketch& sketch) const {
    to.count(sketch.zeros());
    const Sketch::Bins bins = sketch.bins();
    to.count(bins.size());
    if (sketch.count() == 0) return;
    to.number(sketch.largest());
    std::int64_t last = 0;  // bins as steps from one to the next; the first may be negative
    for (const auto& [number, bin] : bins) {
      const std::int64_t step = number - last;
      to.count(step >= 0 ? static_cast<std::uint64_t>(step) << 1U
                         : (static_cast<std::uint64_t>(-step) << 1U) | 1U);
      last = number;
      to.count(bin.count << 1U | (bin.only > 0 ? 1U : 0U));
      if (bin.only > 0) to.small_number(bin.only);
    }
  }
  void operator()(const Spans& spans) const {
    std::uint64_t some = 0;  // groups of runs that have any
    for (std::size_t g = 0; g < spans.groups().size(); ++g) {
      const Spans::Pair& pair = spans.groups()[g];
      if (pair.whole.count() + pair.cut.count() > 0) some |= std::uint64_t{1} << g;
    }
    to.count(some);
    for (std::size_t g = 0; g < spans.groups().size(); ++g) {
      if ((some >> g & 1U) == 0) continue;
      (*this)(spans.groups()[g].whole);
      (*this)(spans.groups()[g].cut);
    }
  }
  template <class T>
  void operator()(const std::vector<T>& list) const {
    to.count(list.size());
    for (const T& each : list) (*this)(each);
  }
  template <std::size_t kSize, class T>
  void operator()(const std::array<T, kSize>& list) const {
    for (const T& each : list) (*this)(each);
  }
  template <class Key, class Value>
  void operator()(const std::map<Key, Value>& map) const {
    to.count(map.size());
    for (const auto& [key, value] : map) {
      (*this)(key);
      (*this)(value);
    }
  }
  template <class T>
  void operator()(const T& record) const {
    T::fields(*this, record);
  }
};

struct Reader {
  ByteReader& from;
  std::uint64_t layout = kSummaryLayout;
  void operator()(std::uint64_t& value) const { value = from.count(); }
  void operator()(std::uint32_t& value) const { value = static_cast<std::uint32_t>(from.count()); }
  void operator()(double& value) const { value = from.number(); }
  void largest(double& value) const { value = from.number(); }
  void operator()(std::string& text) const { text = from.text(); }
  void operator()(PairSums& sums) const {
    sums.added = from.count();
    if (sums.added == 0) return;
    for (double* each : {&sums.x, &sums.y, &sums.xx, &sums.yy, &sums.xy, &sums.largest_x}) {
      *each = from.number();
    }
  }
  void operator()(Sketch& sketch) const {
    const std::uint64_t zeros = from.count();
    const std::size_t size = from.size();
    if (zeros == 0 && size == 0) return;
    const double largest = from.number();
    Sketch::Bins bins;
    std::int64_t number = 0;
    for (std::size_t i = 0; i < size; ++i) {
      const std::uint64_t step = from.count();
      number += (step & 1U) != 0 ? -static_cast<std::int64_t>(step >> 1U)
                                 : static_cast<std::int64_t>(step >> 1U);
      Sketch::Bin bin{from.count(), 0.0F};
      if (layout > 1) {
        const bool has_value = (bin.count & 1U) != 0;
        bin.count >>= 1U;
        if (has_value) bin.only = from.small_number();
      }
      bins.emplace_back(static_cast<std::int32_t>(number), bin);
    }
    sketch = Sketch(bins, zeros, largest);
  }
  void operator()(Spans& spans) const {
    const std::uint64_t some = from.count();
    if (some == 0) return;
    std::vector<Spans::Pair> groups(Spans::kGroups);
    for (std::size_t g = 0; g < groups.size(); ++g) {
      if ((some >> g & 1U) == 0) continue;
      (*this)(groups[g].whole);
      (*this)(groups[g].cut);
    }
    spans = Spans(std::move(groups));
  }
  template <class T>
  void operator()(std::vector<T>& list) const {
    list.resize(from.size());
    for (T& each : list) (*this)(each);
  }
  template <std::size_t kSize, class T>
  void operator()(std::array<T, kSize>& list) const {
    for (T& each : list) (*this)(each);
  }
  template <class Key, class Value>
  void operator()(std::map<Key, Value>& map) const {
    const std::size_t size = from.size();
    for (std::size_t i = 0; i < size; ++i) {
      Key key{};
      (*this)(key);
      (*this)(map.emplace_hint(map.end(), std::move(key), Value{})->second);
    }
  }
  template <class T>
  void operator()(T& record) const {
    T::fields(*this, record);
  }
};

struct Merger {
  std::uint64_t layout = kSummaryLayout;
  void largest(double& into, double from) const { into = std::max(into, from); }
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
      T::fields(*this, into, from);
    }
  }
};

}  // namespace

void RunsSummary::merge(const RunsSummary& other) {
  fields(Merger{}, *this, other);
  outcomes.insert(outcomes.end(), other.outcomes.begin(), other.outcomes.end());
}

std::string to_bytes(const RunsSummary& summary) {
  ByteWriter bytes;
  bytes.count(kSummaryLayout);
  Writer{bytes}(summary);
  return bytes.take();
}

RunsSummary from_bytes(std::string_view bytes) {
  ByteReader from(bytes);
  const std::uint64_t layout = from.count();
  check_layout(layout);
  RunsSummary summary;
  Reader{from, layout}(summary);
  from.end();
  return summary;
}

std::string LawsInUse::fresh(const RunsSummary& summary,
                             const std::vector<CompiledService>& services) {
  ByteWriter bytes;
  std::uint64_t count = 0;
  for (std::size_t s = 0; s < summary.services.size(); ++s) {
    for (const auto& [number, weights] : summary.services[s].response_laws) {
      if (!known_.emplace(s, number).second) continue;
      ++count;
      bytes.count(s);
      Writer{bytes}(services[s].book->law(number).content());
    }
  }
  return count == 0 ? std::string() : bytes.take();
}

void add_laws(std::string_view bytes, const std::vector<CompiledService>& services) {
  ByteReader from(bytes);
  while (!from.at_end()) {
    const std::uint64_t s = from.count();
    if (s >= services.size() || !services[s].book) ByteReader::fail();
    std::vector<double> content;
    Reader{from}(content);
    services[s].book->number_of(ResponseLaw::of(content));
  }
}

}  // namespace nines
