// `nines_generate COUNT` prints seeded topologies, each after a line "--- # NAME". A thousand of
// them use every key and every keyword of the language. Standard error lists those not used.
#include <array>
#include <cstdio>
#include <cstdlib>
#include <map>

#include "tests/models/generated/topology_generator.hpp"
#include "tests/studies/recorded_topologies.hpp"
#include "topologies/document/library.hpp"
#include "topologies/language/reader.hpp"

namespace nines::test {
namespace {

constexpr std::array kDistributions{
    "exponential(mean=9h)",
    "weibull(shape=0.7 mean=9h)",
    "lognormal(median=4h p95=24h)",
    "gamma(mean=9h cv=0.5)",
    "erlang(k=3 mean=9h)",
    "deterministic(9h)",
    "uniform(1h 9h)",
    "triangular(1h 2h 9h)",
    "shifted(1h exponential(mean=9h))",
    "hyperexponential(90%=5min 10%=90h)",
    "mixture(90%=9h 10%=lognormal(mean=6h cv=1))",
    "sum(alert(for=5min) 9h)",
    "hours(mon-fri@08:00-18:00=1h else=9h)",
    "inspection(every=3d)",
    "sum(on_call(answers=5min misses=20% after=30min levels=2 else=8h) 1h)",
    "empirical(2h 5h 30h)",
    "never"};

/// The keys and keywords that no topology has used so far.
class UnusedItems {
 public:
  UnusedItems() {
    add(document_schema(), {});
    for (const Policy& policy : all_policies())
      add(policy.schema, {{}, "", policy.schema.name + "."});
    all_ = items_;
  }

  using Items = std::map<std::string, LanguageItem>;
  const Items& items() const { return items_; }
  const Items& all() const { return all_; }

  void remove_those_in(const YamlValue& map, const MapSchema& schema) {
    if (const Parameter* const choice = find_parameter(schema, map.text))
      items_.erase(identity_of(*choice));
    for (const YamlValue& item : map.items) remove_those_in(item, schema);
    for (const auto& [key, value] : map.entries) {
      const Parameter* const p = find_parameter(schema, key.text);
      if (p == nullptr) continue;
      items_.erase(identity_of(*p));
      items_.erase(identity_of(*p) + value.text);
      if (!p->nested_schema) continue;
      if (p->type != ValueType::table) {
        remove_those_in(value, *p->nested_schema);
        continue;
      }
      for (const auto& [name, entry] : value.entries) {
        remove_those_in(entry, *p->nested_schema);
        remove_those_in(entry, schema_for_entry(entry, *p->nested_schema));
      }
    }
  }

 private:
  void add(const MapSchema& schema, const LanguageItem& parent) {
    for (const Parameter& p : schema.parameters) {
      if (!p.unimplemented_feature.empty() || contains(parent.path, identity_of(p))) continue;
      LanguageItem item{parent.path, "", parent.label + p.key};
      item.path.push_back(identity_of(p));
      items_.try_emplace(identity_of(p), item);
      std::vector<std::string> values;
      if (p.type == ValueType::keyword) values = p.allowed_keywords;
      if (p.type == ValueType::boolean) values = {"true", "false"};
      if (!p.ideal_keyword.empty()) values.push_back(p.ideal_keyword);
      for (const std::string& value : values) {
        items_.try_emplace(identity_of(p) + value,
                           LanguageItem{item.path, value, item.label + "=" + value});
      }
      if (p.nested_schema) add(*p.nested_schema, {item.path, "", item.label + "."});
    }
  }

  Items items_, all_;
};

YamlValue parse_document(const std::string& text) {
  Diagnostics ignored;
  YamlValue document = parse_yaml(SourceText("", text), ignored);
  use_standard_spellings(document, document_schema());
  return document;
}

/// Every third topology starts as a hand-written one, whose keys only work together.
GeneratedTopology starting_topology(std::uint64_t seed) {
  static const std::vector<std::string> written = [] {
    std::vector<std::string> texts = regression_topology_yamls(
        {"tests/snapshots/written.yaml", "tests/models/generated/rare_keys.yaml"});
    for (const std::string& name : library_topology_names())
      texts.push_back(read_library_entry(name).text);
    return texts;
  }();
  if (seed % 3 == 2) {
    GeneratedTopology generated(seed, parse_document(written[seed / 3 % written.size()]));
    if (!generated.text().empty()) return generated;
  }
  return {seed, all_policies()[seed % all_policies().size()], 24};
}

void print_topology(std::uint64_t seed, UnusedItems& unused) {
  GeneratedTopology generated = starting_topology(seed);
  std::mt19937_64 random(seed);
  const auto add_some = [&](const UnusedItems::Items& items, int attempts, int count) {
    for (; attempts > 0 && count > 0 && !items.empty(); --attempts) {
      const auto at = static_cast<std::ptrdiff_t>(random() % items.size());
      count -= generated.try_to_use(std::next(items.begin(), at)->second) ? 1 : 0;
    }
  };
  add_some(unused.all(), 20, 3);
  const char* const distribution = kDistributions.at(seed % kDistributions.size());
  for (int i = 0; i < 200 && !generated.try_to_use_distribution(distribution);) ++i;
  add_some(unused.items(), 150, 3);
  unused.remove_those_in(parse_document(generated.text()), document_schema());
  std::printf("--- # %llu\n%s", static_cast<unsigned long long>(seed), generated.text().c_str());
}

}  // namespace
}  // namespace nines::test

int main(int argc, char** argv) {
  nines::test::UnusedItems unused;
  const std::uint64_t count = argc > 1 ? std::strtoull(argv[1], nullptr, 10) : 1000;
  for (std::uint64_t seed = 0; seed < count; ++seed) nines::test::print_topology(seed, unused);
  std::fprintf(stderr, "%zu of %zu keys and keywords are not used\n", unused.items().size(),
               unused.all().size());
  for (const auto& [identity, item] : unused.items())
    std::fprintf(stderr, "%s\n", item.label.c_str());
}
