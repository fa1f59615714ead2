#include "models/declarations/declaration.hpp"

namespace nines {

const Parameter* find_parameter(const Record& record, const std::string& key) {
  for (const Parameter& parameter : record.parameters) {
    if (parameter.key == key) return &parameter;
  }
  return nullptr;
}

Parameter Parameter::by_default(std::string text, std::string source) && {
  default_text = std::move(text);
  default_source = std::move(source);
  return std::move(*this);
}

Parameter Parameter::above_zero() && {
  low_open = true;
  return std::move(*this);
}

Parameter Parameter::needed() && {
  required = true;
  return std::move(*this);
}

Parameter Parameter::for_crews() && {
  by_people = true;
  return std::move(*this);
}

Parameter Parameter::touching() && {
  is_touch = true;
  return std::move(*this);
}

Parameter Parameter::older_form_of(std::string other) && {
  today = std::move(other);
  return std::move(*this);
}

Parameter Parameter::one() && {
  single = true;
  return std::move(*this);
}

Parameter later_key(std::string key, std::string why) {
  Parameter p = parameter(std::move(key), Type::text, "Not supported yet.");
  p.later = std::move(why);
  return p;
}

Parameter parameter(std::string key, Type type, std::string help) {
  Parameter p;
  p.key = std::move(key);
  p.type = type;
  p.help = std::move(help);
  return p;
}

Parameter quantity(std::string key, Dimension dimension, std::string help) {
  Parameter p = parameter(std::move(key), Type::quantity, std::move(help));
  p.dimension = dimension;
  if (dimension == Dimension::fraction) p.high = 1.0;
  return p;
}

Parameter count(std::string key, double high, std::string default_text, std::string default_source,
                std::string help) {
  Parameter p = parameter(std::move(key), Type::count, std::move(help));
  p.low = 1;
  p.high = high;
  return std::move(p).by_default(std::move(default_text), std::move(default_source));
}

Parameter language_version(std::string key, std::string help) {
  Parameter p = parameter(std::move(key), Type::count, std::move(help)).needed();
  p.low = p.high = 1;
  return p;
}

Parameter law_of_time(std::string key, std::string help) {
  return parameter(std::move(key), Type::law, std::move(help));
}

Parameter how_many(std::string key, std::string help) {
  return parameter(std::move(key), Type::how_many, std::move(help));
}

Parameter selection(std::string key, std::string help) {
  return names(std::move(key), "component, link, domain or group", std::move(help)).needed();
}

Parameter who(std::string key, std::string help) {
  return names(std::move(key), "crew", std::move(help)).one().needed();
}

Parameter word(std::string key, std::vector<std::string> words, std::string help) {
  Parameter p = parameter(std::move(key), Type::word, std::move(help));
  p.words = std::move(words);
  return p;
}

Parameter truth(std::string key, std::string help) {
  return parameter(std::move(key), Type::truth, std::move(help));
}

Parameter numbers(std::string key, std::string help) {
  return parameter(std::move(key), Type::numbers, std::move(help));
}

Parameter names(std::string key, std::string refers_to, std::string help) {
  Parameter p = parameter(std::move(key), Type::names, std::move(help));
  p.refers_to = std::move(refers_to);
  return p;
}

Parameter bundles(std::string key, std::string refers_to, std::vector<std::string> words,
                  std::string help) {
  Parameter p = names(std::move(key), std::move(refers_to), std::move(help));
  p.type = Type::bundles;
  p.words = std::move(words);
  return p;
}

Parameter table(std::string key, std::shared_ptr<const Record> record, std::string help) {
  Parameter p = parameter(std::move(key), Type::table, std::move(help));
  p.record = std::move(record);
  return p;
}

Parameter record_of(std::string key, std::shared_ptr<const Record> record, std::string help) {
  Parameter p = table(std::move(key), std::move(record), std::move(help));
  p.type = Type::record;
  return p;
}

Parameter record_of(std::string key, std::vector<Parameter> parameters, std::string help) {
  auto record = std::make_shared<Record>(Record{key, help, std::move(parameters)});
  return record_of(std::move(key), std::move(record), std::move(help));
}

Parameter choice_of(std::string key, std::string name, std::vector<Parameter> choices,
                    std::string help) {
  auto record = std::make_shared<Record>();
  record->name = std::move(name);
  record->help = help;
  record->exactly_one_of.emplace_back();
  for (const Parameter& choice : choices) record->exactly_one_of[0].push_back(choice.key);
  record->parameters = std::move(choices);
  Parameter p = record_of(std::move(key), std::move(record), std::move(help));
  p.type = Type::choice;
  return p;
}

Parameter list_of(std::string key, std::shared_ptr<const Record> record, std::string help) {
  Parameter p = record_of(std::move(key), std::move(record), std::move(help));
  p.type = Type::list;
  return p;
}

}  // namespace nines
