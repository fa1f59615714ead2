// Phrasing: the figures and names of a purchase as its report says them. All texts are HTML.
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "studies/purchase/purchase.hpp"
#include "studies/report/summary/wording.hpp"

namespace nines::cli::sheet {

inline constexpr const char* kInServiceHours = "availability_in_service_hours";

/// A text of a user as HTML.
std::string safe(const std::string& text);
/// With a capital letter first.
std::string capital(std::string text);
/// Whether an estimate is too wide to be told as one figure.
inline bool is_wide(const Estimate& e) { return e.high - std::max(0.0, e.low) > 0.6 * e.value; }
/// No line breaks within.
std::string tied(const std::string& text);
/// "<b>text</b>"; `kind` is its class.
std::string tag(const char* name, const std::string& inner, const std::string& kind = "");
/// To so many significant digits, thousands parted.
std::string to_digits(double value, int digits);

class Phrasing {
 public:
  Phrasing(const Purchase& of, Language in) : purchase(of), language(in), say(in) {}

  const Purchase& purchase;
  Language language;
  Wording say;

  /// Null: no design has figures.
  const Candidate* lead() const { return at(purchase.lead); }
  const Candidate* at(std::optional<std::size_t> number) const {
    return number ? &purchase.designs[*number] : nullptr;
  }
  double years() const { return purchase.lifetime_s / kYear_s; }
  bool is_single() const { return purchase.designs.size() == 1; }
  bool is_decided() const { return purchase.sure && purchase.chosen.has_value(); }
  /// Whether the objective of availability holds in some hours only.
  bool has_service_hours() const {
    return std::ranges::count(purchase.asked.bounds, kInServiceHours, &Bound::measure) > 0;
  }
  /// Whether downtime, failed requests or lost data have a price.
  bool has_losses() const;
  /// "downtime", "downtime and lost data": the losses that have a price.
  std::string losses() const;

  // No figure is sharper than its interval: "6 min", "about 2 min", "3 min to 8 min".
  std::string money(double amount) const;  ///< three digits
  std::string money(const Estimate& amount) const;
  std::string price(double amount) const;  ///< exact
  std::string time(double seconds) const;
  std::string time(const Estimate& seconds) const;
  std::string exact_time(double seconds) const { return tied(say.time(seconds)); }
  /// Of 100: "19", "fewer than 1".
  std::string odds(const Estimate& share) const;
  /// "five", "12".
  std::string small(std::size_t number) const;
  /// "ten years".
  std::string length(double seconds) const;
  std::string lifetime() const { return length(purchase.lifetime_s); }
  /// "99.9 %"; empty: there is no objective of availability.
  std::string target() const;
  /// "outages a year".
  std::string measure(const std::string& key) const;
  /// "at least 99.95 %".
  std::string limit(const JudgedObjective& objective) const;
  /// A value of the measure of an objective.
  std::string amount(const std::string& key, double value, double half) const;

  /// "29 hosts", "generator 22 kW, second line LTE", "second line LTE alone".
  std::string name(const Candidate& design) const;
  /// The same; where there are many factors, only what differs from the lead: "the same with 1
  /// balancer".
  std::string rival(const Candidate& design) const;
  /// For drawings, as plain text: "22 kW + LTE".
  std::string short_name(const Candidate& design) const;
  /// Whether all options of the design are `none`.
  bool is_nothing(const Candidate& design) const;
  /// "mains outage: time between failures".
  std::string name(const Assumption& assumption) const;
  /// The choice of a trial, or that there is none.
  std::string choice(const DoubtTrial& trial) const;

 private:
  /// Of a design with three factors or more, the options that the lead does not have; else none.
  std::vector<DesignOption> differences(const Candidate& design) const;
  /// As plain text: "29 hosts", "generator 22 kW".
  std::string words(const DesignOption& option) const;
  template <class Format>
  std::string within(const Estimate& e, Format format, Format rougher) const;
  std::string with_currency(const std::string& digits) const;
};

}  // namespace nines::cli::sheet
