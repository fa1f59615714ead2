// Utilisation: the share of its capacity that each member uses, at the current load and at the load
// of the busiest hour.
#include <algorithm>
#include <map>

#include "engine/run/evaluation_cache.hpp"
#include "models/measures/state_measures.hpp"

namespace nines {
namespace {

constexpr std::size_t kMaxListedMembers = 100;  // above this, only the maximum is reported
constexpr std::size_t kMaxCachedPatterns = 10'000;

class UtilisationProbe final : public StateProbe {
 public:
  enum class LoadBasis : unsigned char { current, busiest_hour };
  UtilisationProbe(const Model& model, const std::vector<CompiledService>& services,
                   LoadBasis basis)
      : model_(model), services_(services), basis_(basis) {}

  bool applies_to(const CompiledService& service) const override {
    if (!service.has_load) return false;
    // With autoscaling, the current members say nothing about another hour.
    const bool autoscales =
        std::any_of(service.group_usages.begin(), service.group_usages.end(),
                    [](const auto& usage) { return usage.first->autoscaling.has_value(); });
    if (basis_ != LoadBasis::current && autoscales) return false;
    return basis_ != LoadBasis::busiest_hour || !service.serving->peak_loads.empty();
  }

  const ComponentValues& evaluate(std::size_t service_index, const StateView& state) override {
    const CompiledService& service = services_[service_index];
    const Evaluation& evaluation = model_.evaluations[index(service.evaluation)];
    std::pair key{service_index,
                  input_pattern(evaluation, [&](SignalId input) { return state.value(input); })};
    const auto it = cache_.find(key);
    if (it != cache_.end()) return it->second;
    if (cache_.size() == kMaxCachedPatterns) cache_.clear();
    return cache_[key] = compute(service, key.second);
  }

 private:
  ComponentValues compute(const CompiledService& service,
                          const std::vector<std::uint64_t>& pattern) const {
    const ServingGraph& serving = *service.serving;
    std::vector<double> used;
    if (basis_ == LoadBasis::current || serving.peak_loads.empty())
      used = serving.utilisation(pattern.data());
    for (std::size_t h = 0; basis_ != LoadBasis::current && h < serving.peak_loads.size(); ++h) {
      const std::vector<double> in_hour =
          serving.utilisation(pattern.data(), &serving.peak_loads[h]);
      used.resize(in_hour.size(), -1.0);
      for (std::size_t v = 0; v < in_hour.size(); ++v) used[v] = std::max(used[v], in_hour[v]);
    }
    ComponentValues values{{kWholeService, -1.0}};
    for (std::size_t v = 0; v < used.size(); ++v) {
      const CompiledComponent* const member = service.vertices[v];
      if (used[v] < 0 || member == nullptr) continue;
      const double share = std::min(1.0, used[v]);
      values.front().second = std::max(values.front().second, share);
      values.emplace_back(static_cast<std::uint32_t>(member->id), share);
    }
    if (values.size() > kMaxListedMembers) values.resize(1);
    // Empty if no member has a capacity limit.
    return values.front().second < 0 ? ComponentValues{} : values;
  }

  const Model& model_;
  const std::vector<CompiledService>& services_;
  LoadBasis basis_;
  std::map<std::pair<std::size_t, std::vector<std::uint64_t>>, ComponentValues> cache_;
};

StateMeasure make_utilisation_measure(const char* key, const char* help,
                                      UtilisationProbe::LoadBasis basis) {
  return {{key, help, Measure::Kind::share},
          [basis](const Model& model, const std::vector<CompiledService>& services) {
            return std::make_unique<UtilisationProbe>(model, services, basis);
          }};
}

}  // namespace

StateMeasure utilisation() {
  return make_utilisation_measure(
      "utilisation", "Share of its capacity that the busiest member uses, and each of them.",
      UtilisationProbe::LoadBasis::current);
}
StateMeasure utilisation_in_busiest_hour() {
  return make_utilisation_measure("utilisation_in_busiest_hour",
                                  "The same in the hour of the week with the highest load.",
                                  UtilisationProbe::LoadBasis::busiest_hour);
}

}  // namespace nines
