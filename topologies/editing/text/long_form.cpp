#include "topologies/editing/text/long_form.hpp"

#include <utility>

#include "topologies/editing/text/splice.hpp"
#include "topologies/loading/short_forms.hpp"

namespace nines {

EditableYamlText in_long_form(std::string text) {
  EditableYamlText edit(std::move(text));
  if (YamlValue expanded = edit.root(); expand_short_forms(expanded)) splice(edit, expanded);
  return edit;
}

}  // namespace nines
