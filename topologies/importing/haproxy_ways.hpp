// Which backends the users of a HAProxy reach, and which stand in for others.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "topologies/importing/haproxy_file.hpp"
#include "topologies/importing/haproxy_left.hpp"

namespace nines {

/// Requests that reach a backend, and who gets them once it has too few servers left, in this
/// order.
struct HaproxyWay {
  std::string name;
  const HaproxySection* to = nullptr;
  std::vector<const HaproxySection*> otherwise;
};

class HaproxyWays {
 public:
  HaproxyWays(const std::vector<HaproxySection>& sections, Remarks& remarks);

  std::vector<HaproxyWay> find();
  /// The section of the same process that listens where a server is; null: none.
  const HaproxySection* behind(const HaproxyServer& server) const;
  /// The section whose servers do all that reaches such a section; null: there is not just one.
  const HaproxySection* pool_behind(const HaproxyServer& server) const;
  /// Null: there is none of that name.
  const HaproxySection* backend(const std::string& name) const;
  /// How many servers a backend must have left for its requests to reach it.
  int enough(const HaproxySection& one) const;

 private:
  /// What one frontend leads to.
  struct Found {
    std::set<const HaproxySection*> followed;  ///< their rules were applied
    std::set<const HaproxySection*> seen;      ///< requests go there
    std::set<const HaproxySection*> used;      ///< in place of another, or as a part of it
    std::vector<const HaproxySection*> to;
    std::map<const HaproxySection*, std::vector<const HaproxySection*>> stands_in;
  };
  /// Follows requests that arrive at the address of a section.
  void follow(const HaproxySection& one, Found& found);
  /// Follows requests to the servers of a section. The rules of a `listen` do not apply to them.
  void follow_backend(const HaproxySection& one, Found& found);
  /// All that a rule with "%[…]" may name.
  void follow_computed(const HaproxySection::Use& use, Found& found);
  void stand_in(const HaproxySection::Use& use, const HaproxyLeft& left, Found& found);
  const HaproxySection* pool_of(const HaproxySection& one, int deep) const;
  bool is_about_all(const HaproxyLeft& left) const;
  /// Only other sections send requests there.
  bool is_inner(const HaproxySection& one) const;
  void tell_unreached() const;

  const std::vector<HaproxySection>& sections_;
  Remarks& remarks_;
  std::map<std::string, const HaproxySection*> listens_;  ///< by address
  std::map<std::string, const HaproxySection*> backends_;
  std::set<const HaproxySection*> behind_;   ///< to which some server leads
  std::set<const HaproxySection*> reached_;  ///< by some request
  std::map<const HaproxySection*, int> enough_;
};

}  // namespace nines
