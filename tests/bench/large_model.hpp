// Generates the YAML of the large benchmark model.
#pragma once

#include <string>

#include <fmt/format.h>

namespace nines::bench {

/// Returns the YAML of 10,000 nodes in 500 racks, forming 1,000 8-out-of-10 groups with a service
/// each. The exact unavailability, averaged over the services, is 8.120311e-08.
inline std::string large_model_yaml() {
  std::string text =
      "nines: 1\ntypes:\n  part: {failures: {f: {mttf: 10000h, mttr: 8h}}}\n"
      "domains:\n  r-[0..499]: {failures: {f: {mttf: 50000h, mttr: 4h}}}\n"
      "components:\n  users: {kind: client}\n";
  for (int r = 0; r < 500; ++r) {
    text += fmt::format("  c-[{}..{}]: {{kind: node, type: part, domain: r-{}}}\n", 20 * r,
                        20 * r + 19, r);
  }
  text += "groups:\n";
  std::string services = "services:\n";
  for (int g = 0; g < 1000; ++g) {
    std::string members;
    for (int i = g; i < 10'000; i += 1000) members += fmt::format("{}c-{}", i == g ? "" : ", ", i);
    text += fmt::format("  g-{}: {{policy: active_active, members: [{}], need: 8}}\n", g, members);
    services += fmt::format("  s-{}: {{from: users, through: g-{}}}\n", g, g);
  }
  return text + services;
}

}  // namespace nines::bench
