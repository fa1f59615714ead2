#include "studies/estimate/blame.hpp"

#include <algorithm>

#include "models/mechanisms/queueing_crew.hpp"

namespace nines {
namespace {

constexpr std::size_t kMostBlamed = 50;
constexpr std::size_t kMostMinor = 10'000;

/// Returns the largest parts of a whole. `describe` gives the names and origin of a key. Smaller
/// parts go to `minor`, if there is one.
template <class Key, class Describe>
std::vector<BlameShare> blame(const std::map<Key, PairSums>& parts, const PairSums& whole,
                              std::uint64_t runs_with, double confidence, Describe describe,
                              std::vector<BlameShare>* minor = nullptr) {
  std::vector<const std::pair<const Key, PairSums>*> sorted;
  for (const auto& part : parts) sorted.push_back(&part);
  std::ranges::stable_sort(sorted, std::greater<>(),
                           [](const auto* part) { return part->second.x; });
  sorted.resize(std::min(sorted.size(), kMostBlamed + (minor != nullptr ? kMostMinor : 0)));
  std::vector<BlameShare> shares;
  for (const auto* const part : sorted) {
    BlameShare one = describe(part->first);
    const bool is_listed = shares.size() < kMostBlamed;
    const double share = part->second.x / whole.x;
    one.share = is_listed ? part_of(part->second, whole.x, whole.xx, runs_with, confidence)
                          : Estimate{share, share, share};
    (is_listed ? shares : *minor).push_back(std::move(one));
  }
  std::ranges::stable_sort(shares, std::greater<>(),
                           [](const BlameShare& s) { return s.share.value; });
  return shares;
}

/// Blocks of earlier releases tell causes alone. Added up, these leave out that several may strike
/// in one run, so that the interval is a little too narrow.
std::map<std::uint32_t, PairSums> down_by_origin(const Model& model,
                                                 const ServiceSummary& service) {
  std::map<std::uint32_t, PairSums> by_origin;
  double told = 0.0;
  if (const auto found = service.figures.find(kDownByOrigin); found != service.figures.end()) {
    by_origin = found->second;
  }
  for (const auto& [origin, sums] : by_origin) told += sums.x;
  if (told >= (1.0 - 1e-9) * service.down.x) return by_origin;
  by_origin.clear();
  for (const auto& [slot, sums] : service.by_cause) {
    by_origin[model.origin_of(SlotId(slot))].merge(sums);
  }
  return by_origin;
}

int place_of(const std::string& work) {
  int state = static_cast<int>(WorkState::unnoticed);
  while (name_of(WorkState(state)) != work) ++state;
  return state;
}

}  // namespace

void add_blame(const System& system, const CompiledService& compiled, const ServiceSummary& service,
               double confidence, ServiceEstimates& out) {
  const Model& model = *system.model;
  const auto cause_of = [&](std::uint32_t slot) {
    const auto id = SlotId(slot);
    return BlameShare{{id == kNone<SlotId> ? "before the start" : model.slot_name(id)},
                      {},
                      model.origins[model.origin_of(id)]};
  };
  const std::uint64_t with = service.runs_with_downtime;
  out.by_cause =
      blame(service.by_cause, service.down, with, confidence, cause_of, &out.minor.by_cause);
  out.by_origin = blame(down_by_origin(model, service), service.down, with, confidence,
                        [&](std::uint32_t origin) {
                          return BlameShare{{model.origins[origin]}, {}};
                        });
  if (const auto waits = service.figures.find(kDownByWork); waits != service.figures.end()) {
    out.by_work = blame(waits->second, service.down, with, confidence, [](std::uint32_t state) {
      return BlameShare{{std::string(name_of(WorkState(state)))}, {}};
    });
    // As they follow one another.
    std::ranges::sort(out.by_work, [](const BlameShare& a, const BlameShare& b) {
      return place_of(a.names.front()) < place_of(b.names.front());
    });
  }
  const auto set_of = [&](const CutSet& set) {
    return BlameShare{cut_names(model, compiled, set), {}};
  };
  out.by_set = blame(service.by_set, service.down, with, confidence, set_of, &out.minor.by_set);
  if (const auto failed = service.figures.find(kFailedByCause); failed != service.figures.end()) {
    out.failed_by_cause = blame(failed->second, service.unserved, service.unserved.added,
                                confidence, cause_of, &out.minor.failed_by_cause);
  }
}

}  // namespace nines
