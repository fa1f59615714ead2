#include "engine/random/composed.hpp"

#include <algorithm>
#include <bit>
#include <cmath>

#include <fmt/format.h>

#include "engine/base/check.hpp"
#include "engine/base/hash.hpp"

namespace nines {
namespace {

/// What is asked of a law without a time or a part is answered by another one.
class Like : public Law {
 public:
  double cdf(double t_s) const override { return like_->cdf(t_s); }
  double complement(double t_s) const override { return like_->complement(t_s); }
  double quantile_of_complement(double q) const override {
    return like_->quantile_of_complement(q);
  }
  double tail_integral(double t_s) const override { return like_->tail_integral(t_s); }
  double residual(double age_s, double u) const override { return like_->residual(age_s, u); }
  double far_tail_s() const override { return like_->far_tail_s(); }
  bool has_density() const override { return false; }

 protected:
  explicit Like(LawPtr like) : like_(std::move(like)) {}
  const Law& like() const { return *like_; }

 private:
  LawPtr like_;
};

class ByHours final : public Like {
 public:
  ByHours(std::vector<HoursPart> parts, std::vector<std::uint8_t> of_minute)
      : Like(mixed(parts, of_minute)), parts_(std::move(parts)), of_minute_(std::move(of_minute)) {}

  double mean() const override { return like().mean(); }
  double cv() const override { return like().cv(); }
  double draw(double u) const override { return like().draw(u); }
  bool goes_by_the_clock() const override { return true; }
  double draw_at(double now_s, double u) const override { return at(now_s).draw_at(now_s, u); }
  TailDraw draw_for_tail(double now_s, std::uint64_t key, DrawFrom from) const override {
    return at(now_s).draw_for_tail(now_s, key, from);
  }
  std::string text() const override {
    std::string text = "hours(";
    for (const HoursPart& part : parts_) {
      text += (text.back() == '(' ? "" : " ") + part.hours + "=" + part.law->text();
    }
    return text + ")";
  }

 private:
  const Law& at(double now_s) const {
    const double minute =
        std::fmod(std::floor(now_s / 60.0), static_cast<double>(of_minute_.size()));
    return *parts_[of_minute_[static_cast<std::size_t>(minute)]].law;
  }
  static LawPtr mixed(const std::vector<HoursPart>& parts,
                      const std::vector<std::uint8_t>& of_minute) {
    std::vector<MixturePart> mix;
    for (std::size_t p = 0; p < parts.size(); ++p) {
      const auto minutes = std::count(of_minute.begin(), of_minute.end(), p);
      if (minutes == 0) continue;
      mix.push_back(
          {static_cast<double>(minutes) / static_cast<double>(of_minute.size()), parts[p].law});
    }
    return mix.size() == 1 ? mix.front().law : mixture(std::move(mix));
  }

  std::vector<HoursPart> parts_;
  std::vector<std::uint8_t> of_minute_;
};

/// Seen from a random moment it is uniform, but for the moments that count at once.
class UntilNext final : public Like {
 public:
  UntilNext(double every_s, double first_s, double lasts_s)
      : Like(from_anywhere(every_s, lasts_s)),
        every_s_(every_s),
        first_s_(first_s),
        lasts_s_(lasts_s) {}
  double mean() const override { return like().mean(); }
  double cv() const override { return like().cv(); }
  double draw(double u) const override { return like().draw(u); }
  double draw_at(double now_s, double /*u*/) const override {
    const double since_s = std::fmod(now_s - first_s_ + every_s_, every_s_);
    return since_s < lasts_s_ ? 0.0 : every_s_ - since_s;
  }
  TailDraw draw_for_tail(double now_s, std::uint64_t, DrawFrom) const override {
    return {draw_at(now_s, 0.5), 1.0};
  }
  bool goes_by_the_clock() const override { return true; }
  std::string text() const override {
    std::string text = fmt::format("inspection(every={}s", every_s_);
    if (first_s_ > 0) text += fmt::format(" first={}s", first_s_);
    if (lasts_s_ > 0) text += fmt::format(" lasts={}s", lasts_s_);
    return text + ")";
  }

 private:
  static LawPtr from_anywhere(double every_s, double lasts_s) {
    if (!(lasts_s > 0)) return uniform(0.0, every_s);
    const double at_once = lasts_s / every_s;
    return mixture(
        {{at_once, deterministic(0.0)}, {1.0 - at_once, uniform(0.0, every_s - lasts_s)}});
  }

  double every_s_;
  double first_s_;
  double lasts_s_;
};

/// Each part makes its own random number from the given one. The distribution of the sum is that of
/// many of its values.
class Sum final : public Like {
 public:
  explicit Sum(std::vector<LawPtr> parts) : Like(values_of(parts)), parts_(std::move(parts)) {}

  double mean() const override {
    double mean_s = 0.0;
    for (const LawPtr& part : parts_) mean_s += part->mean();
    return mean_s;
  }
  double cv() const override {
    double variance = 0.0;
    for (const LawPtr& part : parts_) variance += std::pow(part->cv() * part->mean(), 2);
    return mean() > 0 ? std::sqrt(variance) / mean() : 0.0;
  }
  double draw(double u) const override { return drawn(parts_, 0.0, u, false); }
  double draw_at(double now_s, double u) const override { return drawn(parts_, now_s, u, true); }
  bool goes_by_the_clock() const override {
    return std::any_of(parts_.begin(), parts_.end(),
                       [](const LawPtr& part) { return part->goes_by_the_clock(); });
  }
  /// The proposal takes one part, chosen evenly, from that part's own tail proposal.
  TailDraw draw_for_tail(double now_s, std::uint64_t key, DrawFrom from) const override {
    const std::size_t chosen = mix(key, parts_.size() + 1) % parts_.size();
    TailDraw sum{0.0, 0.0};
    for (std::size_t i = 0; i < parts_.size(); ++i) {
      const TailDraw part = parts_[i]->draw_for_tail(now_s + sum.value_s, mix(key, i + 1),
                                                     i == chosen ? from : DrawFrom::law);
      sum.value_s += part.value_s;
      sum.proposal_ratio += part.proposal_ratio / static_cast<double>(parts_.size());
    }
    return sum;
  }
  double far_tail_s() const override {
    double sum_s = 0.0;
    for (const LawPtr& part : parts_) sum_s += part->far_tail_s();
    return sum_s;
  }
  std::string text() const override {
    std::string text = "sum(";
    for (const LawPtr& part : parts_) text += (text.back() == '(' ? "" : " ") + part->text();
    return text + ")";
  }

 private:
  static double drawn(const std::vector<LawPtr>& parts, double now_s, double u, bool at) {
    double sum_s = 0.0;
    std::uint64_t own = std::bit_cast<std::uint64_t>(u);
    for (const LawPtr& part : parts) {
      own = mix(own, 1);
      const double unit = unit_of(own);
      sum_s += at ? part->draw_at(now_s + sum_s, unit) : part->draw(unit);
    }
    return sum_s;
  }
  static LawPtr values_of(const std::vector<LawPtr>& parts) {
    constexpr int kValues = 20'000;
    std::vector<double> values_s;
    for (int i = 0; i < kValues; ++i) {
      values_s.push_back(drawn(parts, 0.0, (i + 0.5) / kValues, false));
    }
    return empirical(std::move(values_s));
  }

  std::vector<LawPtr> parts_;
};

}  // namespace

LawPtr by_hours(std::vector<HoursPart> parts, std::vector<std::uint8_t> of_minute) {
  CHECK(!parts.empty() && parts.size() < 256 && !of_minute.empty(), "a law by hours without hours");
  return std::make_shared<ByHours>(std::move(parts), std::move(of_minute));
}

LawPtr until_next(double every_s, double first_s, double lasts_s) {
  CHECK(every_s > 0 && 0 <= first_s && first_s < every_s && 0 <= lasts_s && lasts_s < every_s,
        "a period of {} s from {} s, each moment of {} s", every_s, first_s, lasts_s);
  return std::make_shared<UntilNext>(every_s, first_s, lasts_s);
}

LawPtr sum_of(std::vector<LawPtr> parts) {
  CHECK(parts.size() > 1, "a sum of {} laws", parts.size());
  return std::make_shared<Sum>(std::move(parts));
}

}  // namespace nines
