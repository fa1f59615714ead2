#include "studies/report/format/key_labels.hpp"

#include <map>

#include "topologies/document/document.hpp"
#include "topologies/language/standard_spellings.hpp"

namespace nines::report {
namespace {

using LabelledKeys = std::map<std::string, const Parameter*, std::less<>>;

void add_labelled_keys(const MapSchema& schema, LabelledKeys& keys) {
  for (const Parameter& p : schema.parameters) {
    if (p.label != nullptr) keys.try_emplace(p.key, &p);
  }
  for (const Parameter& p : schema.parameters) {
    if (p.nested_schema) add_labelled_keys(*p.nested_schema, keys);
  }
}

}  // namespace

std::string key_label(const Localiser& i18n, const Parameter& key) {
  return key.label == nullptr ? key.key : i18n.in_context(key.label_context)(key.label);
}

std::string key_label(const Localiser& i18n, const std::string& key) {
  static const LabelledKeys labelled = [] {
    LabelledKeys keys;
    add_labelled_keys(document_schema(), keys);
    return keys;
  }();
  const std::string standard = standard_key_anywhere(key);
  const auto found = labelled.find(standard);
  return found == labelled.end() ? standard : key_label(i18n, *found->second);
}

}  // namespace nines::report
