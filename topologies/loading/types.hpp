// Merges user-defined types and catalogue entries into the components that use them.
#pragma once

#include <map>
#include <set>

#include "topologies/document/parts.hpp"
#include "topologies/document/resolved.hpp"

namespace nines {

class ComponentTypeResolver {
 public:
  /// `types` is the `types` section of the document, or null if there is none.
  ComponentTypeResolver(const YamlValue* types, SchemaChecker& checker, Diagnostics& diagnostics);

  /// Returns a component merged with its type. Pass a null `kind` to use the `kind` key instead.
  ResolvedEntry resolve_component(const YamlValue& key, const YamlValue& value,
                                  const ComponentKind* kind);
  /// Validates the types that no component uses.
  void check_unused_types();
  /// Returns the catalogue entries used so far, each with the location of its first mention.
  const std::map<const PartsCatalogueEntry*, SourceSpan>& used_catalogue_entries() const {
    return used_catalogue_entries_;
  }

 private:
  /// Returns `type` merged with its `like` ancestors. An unknown or cyclic type counts as empty.
  YamlValue resolve_type(const LocatedName& type, std::vector<std::string> chain);
  /// Returns `map` merged over the catalogue entry that its `part` key names, if any.
  YamlValue merge_catalogue_part(const YamlValue& map);

  SchemaChecker& checker_;
  Diagnostics& diagnostics_;
  std::map<std::string, const MapEntry*> types_;
  std::set<std::string> used_types_;
  std::map<const PartsCatalogueEntry*, SourceSpan> used_catalogue_entries_;
};

/// Returns `type`, without its `like` key, merged over `base`.
YamlValue extend_type(const YamlValue& base, const YamlValue& type);

/// Returns `type` merged with its `like` ancestors in `types`, without the keys set to `none`. If
/// an ancestor is missing, its `like` key remains.
YamlValue flatten_type(const YamlValue& type, const YamlValue& types);

}  // namespace nines
