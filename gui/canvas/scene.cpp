// `CanvasScene`: keeps the diagram in sync with the document.
#include <algorithm>
#include <set>

#include "gui/canvas/canvas.hpp"
#include "gui/document/problem_text.hpp"
#include "gui/style/formatting.hpp"
#include "topologies/features/services/parts_in_use.hpp"
#include "topologies/language/names.hpp"

namespace nines::gui {

CanvasScene::CanvasScene(Document& document, QObject* parent)
    : Diagram(GroupColorMode::distinct, parent), document_(document) {
  network_place_ = NetworkPlace::beside_table;
  connect(&document_, &Document::changed, this, &CanvasScene::on_document_changed);
  connect(&document_, &Document::about_to_open, this, &Diagram::collapse_all);
  connect(this, &Diagram::rebuilt, this, &CanvasScene::mark_problems);
  on_document_changed();
}

/// Redraws only if the diagram would differ; editing a failure rate or a comment usually does not.
void CanvasScene::on_document_changed() {
  const Topology& topology = document_.displayed_topology();
  std::string signature;
  const auto add_token = [&](const std::string& token) { signature += token + '\n'; };
  const auto add_number = [&](std::size_t number) { add_token(std::to_string(number)); };
  const auto add_references = [&](const std::vector<ComponentOrGroupRef>& references) {
    for (const ComponentOrGroupRef ref : references)
      add_number(2 * ref.index + (ref.is_group ? 1 : 0));
  };
  const auto add_settings = [&](const Settings& settings) {
    settings.for_each_key([&](const std::string& key, const Setting& setting) {
      add_token(key + "=" + setting.source_text);
    });
  };
  for (const TopologyComponent& c : topology.components) {
    add_token(c.name);
    if (c.spec->runs_on) add_settings(c.source->map(c.spec->runs_on.key_name));
    if (c.has_network_role(NetworkRole::stream) && c.source) add_settings(*c.source);
    add_token(c.kind == nullptr ? "" : c.kind->schema.name);
    for (const std::size_t d : c.failure_domains) add_number(d);
    for (const std::size_t end : c.link_end_components) add_number(end);
    for (const AnyOfDependency& clause : c.dependencies) add_references(clause);
    for (const std::size_t host : c.candidate_hosts) add_number(host);
    if (c.has_network_role(NetworkRole::domain) && c.source)
      add_number(c.failure_modes().size() + topology.scripted_faults.size());
    if (c.replication_target) add_number(*c.replication_target);
    if (c.replication_source) add_number(*c.replication_source);
  }
  for (const TopologyGroup& g : topology.groups) {
    add_token(g.name + "/" + to_utf8(describe_redundancy(g)));
    if (!g.shard || g.shard->index == 0) add_settings(*g.source);
    add_references(g.members);
  }
  // The initial size of an autoscaled group depends on the load.
  if (!topology.autoscaled_components().empty()) add_token(topology.input_hash);
  for (const TopologyService& s : topology.services) {
    add_token(s.name);
    add_number(s.client_component);
    for (const AnyOfDependency& clause : s.dependencies) add_references(clause);
    for (const RequestPath& path : s.paths) {
      add_token("path");
      for (const std::size_t g : path.groups()) add_number(g);
    }
  }
  for (const auto& [name, position] : document_.component_positions()) {
    const ComponentItem* item = find_component_item(to_qstring(name));
    const bool is_in_place = item != nullptr && item->pos() == QPointF(position.x, position.y);
    add_token(name + format_position(position) + (is_in_place ? "" : "moved"));
  }
  for (const Diagnostic& d : document_.load_result().errors_or_warnings()) {
    add_number(d.span.begin);
    add_token(d.message.english());
  }
  for (const std::size_t c : document_.load_result().unreachable_replicas) add_number(c);
  if (signature == drawn_content_signature_) return;
  drawn_content_signature_ = std::move(signature);
  set_content(document_.diagram_content());
}

/// Attaches each diagnostic to the group or components whose YAML entry contains it.
void CanvasScene::mark_problems() {
  std::map<QString, QStringList> problems;
  std::set<std::string> without_effect;  // a warning names only the first of a name range
  if (!document_.load_result().warnings.empty()) {
    for (const std::size_t c : find_parts_without_effect(topology()))
      without_effect.insert(topology().components[c].name);
  }
  for (const Diagnostic& diagnostic : document_.load_result().errors_or_warnings()) {
    const KeyPath path = key_path_at(document_.load_result().root, diagnostic.span.begin);
    const QString message = problem_message(document_.load_result(), diagnostic);
    if (path.size() > 1 && path[0] == "groups") {
      set_status_mark(to_qstring(path[1]), {StatusMark::Style::warning, {}, message});
    }
    const bool is_unused = diagnostic.kind == DiagnosticKind::unused_entry;
    if (path.size() < 2 || path[0] != "components" || (diagnostic.is_warning && !is_unused))
      continue;
    Message range_error;
    const std::vector<std::string> names = expand_name_range(path[1], range_error);
    const auto is_named = [&](const std::string& name) {
      return diagnostic.is_warning ? without_effect.contains(name)
                                   : diagnostic.message.mentions(name);
    };
    for (const std::string& name : names) {
      if (is_named(name) || std::ranges::none_of(names, is_named))
        problems[to_qstring(name)] << message;
    }
  }
  for (const auto& [name, messages] : problems) {
    if (ComponentItem* const item = find_component_item(name))
      item->set_diagnostic_text(messages.join('\n'));
  }
}

}  // namespace nines::gui
