#include "models/declarations/settings.hpp"

#include "engine/base/check.hpp"

namespace nines {
namespace {

template <class T>
const T& get(const Settings& settings, const std::string& key) {
  const T* value = std::get_if<T>(&settings.at(key).value);
  CHECK(value != nullptr, "setting '{}' has another type", key);
  return *value;
}

template <class T>
const std::vector<T>& list(const Settings& settings, const std::string& key) {
  static const std::vector<T> none;
  return settings.has(key) ? get<std::vector<T>>(settings, key) : none;
}

}  // namespace

const Setting& Settings::at(const std::string& key) const {
  const auto it = values.find(key);
  if (it != values.end()) return it->second;
  CHECK(has_refused(key) && refused.at(key).is_default, "no setting '{}'", key);
  return refused.at(key);
}

bool Settings::has_refused(const std::string& key) const { return refused.contains(key); }

bool Settings::given(const std::string& key) const { return has(key) && !at(key).is_default; }

void Settings::each(const std::function<void(const std::string&, const Setting&)>& visit) const {
  for (const auto& [key, setting] : values) {
    if (const auto* record = std::get_if<Settings>(&setting.value)) record->each(visit);
    if (const auto* table = std::get_if<std::vector<Entry>>(&setting.value)) {
      for (const Entry& entry : *table) entry.settings.each(visit);
    }
    visit(key, setting);
  }
}

double Settings::number(const std::string& key) const { return get<double>(*this, key); }
double Settings::number_or(const std::string& key, double otherwise) const {
  return has(key) ? number(key) : otherwise;
}
const std::vector<double>& Settings::numbers(const std::string& key) const {
  return get<std::vector<double>>(*this, key);
}
const LawPtr& Settings::law(const std::string& key) const { return get<LawPtr>(*this, key); }
const std::string& Settings::crew(const std::string& key) const {
  static const std::string none;
  return has(key) ? at(key).crew.name : none;
}
const std::string& Settings::text(const std::string& key) const {
  return get<std::string>(*this, key);
}
const NamedAt& Settings::name(const std::string& key) const {
  return get<std::vector<NamedAt>>(*this, key).front();
}
const std::vector<NamedAt>& Settings::names(const std::string& key) const {
  return list<NamedAt>(*this, key);
}
const std::vector<Bundle>& Settings::bundles(const std::string& key) const {
  return list<Bundle>(*this, key);
}
bool Settings::truth(const std::string& key) const { return has(key) && get<bool>(*this, key); }
const std::vector<Entry>& Settings::table(const std::string& key) const {
  return list<Entry>(*this, key);
}
const std::string& Settings::chosen(const std::string& key) const {
  const Settings& choice = record(key);
  CHECK(choice.values.size() == 1, "setting '{}' is no choice", key);
  return choice.values.begin()->first;
}
const Settings& Settings::record(const std::string& key) const { return get<Settings>(*this, key); }

}  // namespace nines
