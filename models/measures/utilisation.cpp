// Utilisation: the share of its capacity that each member uses, at the current load and at the load
// of the busiest hour.
#include <algorithm>
#include <map>
#include <optional>

#include "models/measures/highest_utilisation.hpp"
#include "models/measures/state_measures.hpp"

namespace nines {
namespace {

constexpr std::size_t kMaxListedMembers = 100;  // from this number on, only the maximum is reported
constexpr std::size_t kMaxCachedUtilisations = 10'000;

bool has_capacity(const CompiledComponent* member) {
  return member != nullptr && member->capacity_per_s;
}

class UtilisationProbe final : public StateMeasureProbe {
 public:
  enum class AssumedLoad : unsigned char { current, busiest_hour };
  UtilisationProbe(const Model& model, const std::vector<CompiledService>& services,
                   AssumedLoad assumed_load)
      : model_(model),
        services_(services),
        assumed_load_(assumed_load),
        highest_by_service_(services.size()) {
    for (std::size_t s = 0; s < services.size(); ++s) {
      if (services[s].parent_service_index || !applies_to(services[s])) continue;
      const auto count = std::ranges::count_if(services[s].path_component_by_vertex, has_capacity);
      if (static_cast<std::size_t>(count) < kMaxListedMembers) continue;
      highest_by_service_[s].emplace(services[s],
                                     assumed_load == AssumedLoad::current
                                         ? std::vector<std::vector<double>>()
                                         : services[s].serving_graph->peak_hour_load_factors);
    }
  }

  bool applies_to(const CompiledService& service) const override {
    if (!has_utilisation(service)) return false;
    // With autoscaling, the current group size does not predict the size in the busiest hour.
    const bool autoscales =
        std::any_of(service.group_usage_offsets.begin(), service.group_usage_offsets.end(),
                    [](const auto& usage) { return usage.first->autoscaling.has_value(); });
    if (assumed_load_ != AssumedLoad::current && autoscales) return false;
    return assumed_load_ != AssumedLoad::busiest_hour ||
           !service.serving_graph->peak_hour_load_factors.empty();
  }

  const ComponentValues& evaluate(std::size_t service_index, const StateView& state) override {
    const CompiledService& service = services_[service_index];
    const SignalFunction& evaluation = model_.signal_functions[index(service.metrics_source)];
    std::pair key{service_index,
                  pack_input_bits(evaluation, [&](SignalId input) { return state.value(input); })};
    if (std::optional<HighestUtilisation>& highest = highest_by_service_[service_index]) {
      result_buffer_.assign(1, {kWholeService, std::min(1.0, highest->evaluate(key.second))});
      return result_buffer_;
    }
    const auto it = cache_.find(key);
    if (it != cache_.end()) return it->second;
    if (cache_.size() == kMaxCachedUtilisations) cache_.clear();
    return cache_[key] = compute_utilisations(service, key.second);
  }

 private:
  ComponentValues compute_utilisations(const CompiledService& service,
                                       const std::vector<std::uint64_t>& input_bits) const {
    const ServingGraph& serving = *service.serving_graph;
    std::vector<double> used;
    if (assumed_load_ == AssumedLoad::current || serving.peak_hour_load_factors.empty())
      used = serving.utilisation_by_vertex(input_bits.data());
    for (std::size_t h = 0;
         assumed_load_ != AssumedLoad::current && h < serving.peak_hour_load_factors.size(); ++h) {
      const std::vector<double> in_hour =
          serving.utilisation_by_vertex(input_bits.data(), &serving.peak_hour_load_factors[h]);
      used.resize(in_hour.size(), -1.0);
      for (std::size_t v = 0; v < in_hour.size(); ++v) used[v] = std::max(used[v], in_hour[v]);
    }
    ComponentValues values{{kWholeService, -1.0}};
    for (std::size_t v = 0; v < used.size(); ++v) {
      const CompiledComponent* const member = service.path_component_by_vertex[v];
      if (used[v] < 0 || member == nullptr) continue;
      const double share = std::min(1.0, used[v]);
      values.front().second = std::max(values.front().second, share);
      values.emplace_back(static_cast<std::uint32_t>(member->id), share);
    }
    // Empty if no member has a capacity limit.
    return values.front().second < 0 ? ComponentValues{} : values;
  }

  const Model& model_;
  const std::vector<CompiledService>& services_;
  AssumedLoad assumed_load_;
  std::map<std::pair<std::size_t, std::vector<std::uint64_t>>, ComponentValues> cache_;
  /// By service; nullopt if its members are listed.
  std::vector<std::optional<HighestUtilisation>> highest_by_service_;
  ComponentValues result_buffer_;
};

StateMeasure make_utilisation_measure(const char* key, const char* label, const char* help,
                                      UtilisationProbe::AssumedLoad assumed_load) {
  return {{key, label, help, Measure::Kind::share},
          [assumed_load](const Model& model, const std::vector<CompiledService>& services) {
            return std::make_unique<UtilisationProbe>(model, services, assumed_load);
          }};
}

}  // namespace

bool has_utilisation(const CompiledService& service) {
  return service.has_workload &&
         std::ranges::any_of(service.path_component_by_vertex, has_capacity);
}

StateMeasure utilisation_measure() {
  return make_utilisation_measure("utilisation", "utilisation",
                                  "Capacity utilisation of the busiest member, and of each member.",
                                  UtilisationProbe::AssumedLoad::current);
}
StateMeasure busiest_hour_utilisation_measure() {
  return make_utilisation_measure("utilisation_in_busiest_hour", "utilisation in the busiest hour",
                                  "Capacity utilisation in the peak hour of the week.",
                                  UtilisationProbe::AssumedLoad::busiest_hour);
}

}  // namespace nines
