// Words for parts that are alike: the members of a group, or parts named host-1, host-2 and so on.
#pragma once

#include <map>

#include "studies/report/summary/wording.hpp"
#include "topologies/document/topology.hpp"

namespace nines::cli {

class EqualParts {
 public:
  EqualParts(const Topology& topology, const Wording& say);

  bool is_part(const std::string& name) const { return kind_of_.contains(name); }
  /// Returns "web members", "host-*", or the name of a part that has no equal.
  std::string all_like(const std::string& name) const;
  /// Returns words for all sets like this one: "any 2 of the 4 host-* down together". Empty: the
  /// set names something that is not a part, or no part that has an equal.
  std::string words_of_any(const std::vector<std::string>& names) const;

 private:
  struct Kind {
    std::string name;  ///< of the group, or a pattern
    bool is_group = false;
    auto operator<=>(const Kind&) const = default;
  };
  std::string some_of(const Kind& kind, std::size_t count, const std::string& example) const;

  const Wording& say_;
  std::map<std::string, Kind> kind_of_;
  std::map<Kind, std::size_t> size_of_;
};

}  // namespace nines::cli
