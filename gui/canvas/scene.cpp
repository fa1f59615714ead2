// The diagram follows its document.
#include <algorithm>

#include "gui/canvas/canvas.hpp"
#include "gui/style/words.hpp"
#include "topologies/document/names.hpp"

namespace nines::gui {

CanvasScene::CanvasScene(Document& document, QObject* parent)
    : Diagram(Hues::shown, parent), document_(document) {
  connect(&document_, &Document::changed, this, &CanvasScene::document_changed);
  connect(&document_, &Document::opening, this, &Diagram::close_all);
  connect(this, &Diagram::drawn_anew, this, &CanvasScene::show_problems);
  document_changed();
}

/// A change of a figure or a comment leaves the drawing as it is.
void CanvasScene::document_changed() {
  const Topology& topology = document_.shown();
  std::string drawing;
  const auto add = [&](const std::string& word) { drawing += word + '\n'; };
  const auto add_number = [&](std::size_t number) { add(std::to_string(number)); };
  for (const TopologyComponent& c : topology.components) {
    add(c.name);
    add(c.kind == nullptr ? "" : c.kind->record.name);
    for (const std::size_t d : c.domains) add_number(d);
    for (const std::size_t end : c.between) add_number(end);
    for (const Clause& clause : c.needs) {
      for (const Ref ref : clause) add_number(2 * ref.index + (ref.group ? 1 : 0));
    }
    for (const std::size_t host : c.hosts) add_number(host);
    if (c.is(Part::domain) && c.settings) add_number(c.failures().size() + topology.faults.size());
    if (c.feeds) add_number(*c.feeds);
    if (c.fed_from) add_number(*c.fed_from);
  }
  for (const TopologyGroup& g : topology.groups) {
    add(g.name + "/" + utf8(note_on(g)));
    for (const Ref ref : g.members) add_number(2 * ref.index + (ref.group ? 1 : 0));
  }
  for (const TopologyService& s : topology.services) {
    add(s.name);
    add_number(s.from);
    for (const TopologyPath& path : s.paths) {
      add("path");
      for (const std::size_t g : path.groups()) add_number(g);
    }
  }
  for (const auto& [name, at] : document_.positions()) {
    const ComponentItem* item = component(text(name));
    const bool there = item != nullptr && item->pos() == QPointF(at.x, at.y);
    add(name + written(at) + (there ? "" : "moved"));
  }
  for (const Diagnostic& d : document_.loaded().problems()) {
    add_number(d.place.begin);
    add(d.message);
  }
  for (const std::size_t c : document_.loaded().never_reached) add_number(c);
  if (drawing == drawing_) return;
  drawing_ = std::move(drawing);
  draw(document_.drawn());
}

/// Each diagnostic at the components in whose entry it stands.
void CanvasScene::show_problems() {
  std::map<QString, QStringList> problems;
  for (const Diagnostic& diagnostic : document_.loaded().problems()) {
    const KeyPath path = path_at(document_.loaded().root, diagnostic.place.begin);
    if (path.size() > 1 && path[0] == "groups")
      mark(text(path[1]), {Mark::Look::warm, {}, told(diagnostic.message)});
    if (path.size() < 2 || path[0] != "components" || diagnostic.warning) continue;
    std::string malformed;
    const std::vector<std::string> names = expanded(path[1], malformed);
    const auto is_named = [&](const std::string& name) {
      return diagnostic.message.find("'" + name + "'") != std::string::npos;
    };
    for (const std::string& name : names) {
      if (is_named(name) || std::ranges::none_of(names, is_named))
        problems[text(name)] << told(diagnostic.message);
    }
  }
  for (const auto& [name, texts] : problems) {
    if (ComponentItem* const item = component(name)) item->set_problem(texts.join('\n'));
  }
}

}  // namespace nines::gui
