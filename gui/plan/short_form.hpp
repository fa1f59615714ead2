// The two sections that only the short Plan form has: the demand, and the quotes with what is
// owned. Their fields are derived from the design, and edit each value where the file states it.
#pragma once

#include <string>
#include <vector>

#include "gui/plan/plan_section.hpp"

namespace nines::gui {

/// A value of the design that has a field of its own.
struct DesignValue {
  QString label;
  KeyPath path;
  std::string default_unit = {};  ///< for a bare number
};

class ShortFormSection : public PlanSection {
  Q_OBJECT
 public:
  using PlanSection::PlanSection;

 protected:
  PlanField::Spec make_value_spec(const DesignValue& value);
};

class DemandSection final : public ShortFormSection {
  Q_OBJECT
 public:
  using ShortFormSection::ShortFormSection;

 protected:
  QStringList row_keys() override;
  void add_rows() override;

 private:
  std::vector<DesignValue> list_values() const;
};

class QuoteSection final : public ShortFormSection {
  Q_OBJECT
 public:
  using ShortFormSection::ShortFormSection;

 protected:
  QStringList row_keys() override;
  void add_rows() override;

 private:
  /// A type, or an entry without one.
  struct Quote {
    KeyPath path;
    std::vector<KeyPath> entries = {};  ///< those that use it; none for a model that is on offer
  };
  std::vector<Quote> list_quotes() const;
  bool is_placeholder(const Quote& quote) const;
  void add_price_field(const Quote& quote, const std::string& key, int row, int column);
  void add_owned_field(const Quote& quote, int row);
  void add_size_fields(const Quote& quote);
};

}  // namespace nines::gui
