#include "gui/forms/form.hpp"

#include <QCoreApplication>

#include "gui/style/words.hpp"
#include "models/catalogue/catalogue.hpp"
#include "topologies/document/document.hpp"
#include "topologies/document/parts.hpp"
#include "topologies/language/check.hpp"

namespace nines::gui {
namespace {

/// Shares a static record, which nobody deletes.
std::shared_ptr<const Record> kept(const Record& record) {
  return {std::shared_ptr<const Record>(), &record};
}

QString noun_of(const char* noun) { return QCoreApplication::translate("Form", noun); }

std::shared_ptr<const Record> component_form(const Topology& topology, const Kind* kind,
                                             const QStringList& names) {
  Record own{"component", "", {}};
  for (const char* key : {"kind", "type", "part"}) {
    own.parameters.push_back(*find_parameter(component_record(), key));
  }
  if (kind != nullptr) {
    for (const Parameter& p : kind->record.parameters) own.parameters.push_back(p);
  }
  for (const TopologyComponent& other : topology.components) {
    if (names.size() < 2 || other.kind == nullptr || !names.contains(text(other.name))) continue;
    std::erase_if(own.parameters, [&](const Parameter& p) {
      return p.key != "kind" && !is_merged(p.key) &&
             find_parameter(other.kind->record, p.key) == nullptr;
    });
  }
  return std::make_shared<const Record>(std::move(own));
}

}  // namespace

Form form_of(const Topology& topology, const std::string& section, const QStringList& names) {
  const std::string name = utf8(names.front());
  Form form;
  if (section == "groups") {
    form.record = kept(group_record());
    form.noun = noun_of(QT_TRANSLATE_NOOP("Form", "group"));
    for (const TopologyGroup& g : topology.groups) {
      if (g.name != name && !(g.shard && g.shard->name == name)) continue;
      form.settings = &g.settings;
      if (g.policy == nullptr) break;
      form.record = kept(g.policy->record);
      form.noun = text(g.policy->record.name);
      break;
    }
  } else if (section == "services") {
    form.record = kept(service_record());
    form.noun = noun_of(QT_TRANSLATE_NOOP("Form", "service"));
    for (const TopologyService& s : topology.services) {
      if (s.name == name) form.settings = &s.settings;
    }
  } else {
    form.record = find_parameter(document_record(), section)->record;
    if (section == "crews") form.noun = noun_of(QT_TRANSLATE_NOOP("Form", "crew"));
    for (const TopologyCrew& c : topology.crews) {
      if (section == "crews" && c.name == name) form.settings = &c.settings;
    }
    for (const TopologyComponent& c : topology.components) {
      const bool is_it = section == "domains"
                             ? c.name == "domain:" + name || (c.is(Part::domain) && c.name == name)
                             : c.name == name;
      if (section == "crews" || !is_it) continue;
      form.settings = c.settings.get();
      if (section == "components") form.record = component_form(topology, c.kind, names);
      form.noun = c.kind == nullptr ? QString() : text(c.kind->record.name);
      break;
    }
  }
  return form;
}

bool nests(const Parameter& key) {
  return key.type == Type::record || key.type == Type::table || key.type == Type::choice ||
         key.type == Type::list;
}

QStringList names_for(const Parameter& key, const Document& document, const QStringList& things) {
  const Topology& topology = document.shown();
  const auto fits = [&](const char* kind) { return key.refers_to.find(kind) != std::string::npos; };
  const auto is_meant = [&](const TopologyComponent& c) {
    if (c.is(Part::link)) return fits("link");
    if (c.is(Part::stream)) return false;
    if (c.is(Part::client)) return fits("client") || key.key == "between";
    // "domain:rack-a" stands for all components in it.
    return fits("component") ? !c.is(Part::domain) || !key.single || fits("domain")
                             : c.is(Part::domain) && fits("domain");
  };
  QStringList names;
  for (const TopologyComponent& c : topology.components) {
    const bool as_one = key.refers_to == "domain" || (key.key == "of" && c.is(Part::domain));
    if (is_meant(c)) names << (as_one ? plain_name(c.name) : text(c.name));
  }
  for (const TopologyGroup& g : topology.groups) {
    if (fits("group")) names << text(g.whole_name());
    if (key.refers_to != "member" || !things.contains(text(g.whole_name()))) continue;
    for (const Ref member : g.all_members()) {
      names << text(member.group ? topology.groups[member.index].name
                                 : topology.components[member.index].name);
    }
  }
  for (const TopologyService& s : topology.services) {
    if (fits("service")) names << text(s.name);
  }
  for (const TopologyCrew& c : topology.crews) {
    if (fits("crew")) names << text(c.name);
  }
  if (const Node* const types = document.loaded().root.find("types"); types && fits("type")) {
    for (const MapEntry& type : types->entries) names << text(type.key.text);
  }
  for (const CataloguePart& part : catalogue_parts()) {
    if (key.refers_to == "part") names << text(part.name);
  }
  names.removeDuplicates();
  const QString prefix = key.refers_to == "domain" ? "domain:" : "";
  names.removeIf([&](const QString& name) { return things.contains(prefix + name); });
  return names;
}

}  // namespace nines::gui
