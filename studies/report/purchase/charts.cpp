// The drawings of the report, as SVG that is 284 units wide. Hatched is expected, full is paid.
#include <algorithm>
#include <array>
#include <cmath>

#include "engine/base/lists.hpp"
#include "studies/report/purchase/sections.hpp"

namespace nines::cli::sheet {
namespace {

constexpr double kWide = 284.0;
constexpr double kHalf = 146.0;  // from one design to the next
constexpr const char* kPick = "#0b5573";
constexpr const char* kOther = "#8b959d";
constexpr const char* kMiss = "#b4451c";
constexpr std::array kYearColours{"#c9d6dc", "#5f93a8", kMiss};

struct Point {
  double x = 0.0;
  double y = 0.0;
};
struct Box {
  Point at;
  double wide = 0.0;
  double high = 0.0;
  bool touches(const Box& b) const {
    return at.x < b.at.x + b.wide && b.at.x < at.x + wide && at.y < b.at.y + b.high &&
           b.at.y < at.y + high;
  }
};

std::string label(Point at, const std::string& html, const char* anchor = "start",
                  const char* kind = "") {
  return fmt::format(R"(<text x="{:.1f}" y="{:.1f}" text-anchor="{}" class="{}">{}</text>)", at.x,
                     at.y, anchor, kind, html);
}
std::string rectangle(const Box& box, const char* fill) {
  return fmt::format(R"(<rect x="{:.1f}" y="{:.1f}" width="{:.1f}" height="{:.1f}" fill="{}"/>)",
                     box.at.x, box.at.y, box.wide, box.high, fill);
}
std::string dot(Point at, double radius, const char* fill) {
  return fmt::format(R"(<circle cx="{:.1f}" cy="{:.1f}" r="{}" fill="{}"/>)", at.x, at.y, radius,
                     fill);
}
std::string drawing(const std::string& title, const std::string& note, double high,
                    const std::string& shapes) {
  return tag("figure",
             tag("figcaption", title + tag("small", note)) +
                 fmt::format(R"(<svg viewBox="0 0 {} {}" role="img" aria-label="{}">{}</svg>)",
                             kWide, high, title, shapes));
}

/// 1, 2 or 5 times a power of ten, at least so large.
double round_step(double least) {
  const double power = std::pow(10.0, std::floor(std::log10(least)));
  for (const double times : {1.0, 2.0, 5.0}) {
    if (times * power >= least) return times * power;
  }
  return 10.0 * power;
}

/// The lead and the runner-up, as far as their years are known.
std::vector<const Candidate*> two_designs(const Phrasing& p) {
  std::vector<const Candidate*> two;
  for (const Candidate* const design : {p.lead(), p.at(p.purchase.runner_up)}) {
    if (design == nullptr || design->years.empty()) break;
    two.push_back(design);
  }
  return two;
}

std::string name_above(const Phrasing& p, const Candidate& design, double x) {
  return p.is_single() ? ""
                       : label({x, 9}, safe(p.short_name(design)), "start",
                               &design == p.lead() ? "pick" : "");
}

/// Payments to the right, downtime upwards.
class Plane {
 public:
  static constexpr Box kArea{{40, 18}, 236, 150};

  Plane(const Phrasing& p, const std::vector<const Candidate*>& designs) : p_(p) {
    double least = HUGE_VAL;
    double most = 0.0;
    for (const Candidate* const d : designs) {
      least = std::min(least, d->costs.paid());
      most = std::max(most, d->costs.paid());
      top_s_ = std::max(top_s_, 1.15 * d->down_s.value);
    }
    if (p.purchase.allowance_s.value_or(0.0) > 0) top_s_ = 2 * p.purchase.allowance_s.value_or(0.0);
    const double spread = std::max({most - least, 0.05 * most, 4.0});
    step_ = round_step(1.2 * spread * (width_of(money(most)) + 12) / kArea.wide);
    left_ = std::max(0.0, least - 0.1 * spread);
    right_ = most + 0.1 * spread;
  }

  std::string axes() {
    const Wording& say = p_.say;
    const double bottom = y_of(0);
    std::string out;
    std::string over_lines;
    if (const std::optional<double> allowed_s = p_.purchase.allowance_s) {
      const double y = y_of(*allowed_s);
      const std::string words = say("allowed: {}", "허용: {}", p_.exact_time(*allowed_s));
      out += rectangle({kArea.at, kArea.wide, y - kArea.at.y}, "#f7e6de") +
             rectangle({{kArea.at.x, y - 0.6}, kArea.wide, 1.2}, kMiss);
      over_lines = label({kArea.at.x + kArea.wide - 3, y - 4}, words, "end", "miss");
      taken_.push_back({{kArea.at.x + kArea.wide - width_of(words), y - 14}, width_of(words), 15});
    }
    const double unit_s = top_s_ > 6 * 86400  ? 86400
                          : top_s_ > 3 * 3600 ? 3600
                          : top_s_ > 180      ? 60
                                              : 1;
    const double step_s = unit_s * round_step(top_s_ / unit_s / 4);
    for (int i = 0; i * step_s <= top_s_; ++i) {
      const double y = y_of(i * step_s);
      out +=
          rectangle({{kArea.at.x, y}, kArea.wide, i == 0 ? 0.9 : 0.4},
                    i == 0 ? "#1b2228" : "#cdd4d9") +
          label({kArea.at.x - 4, y + 3.5}, i == 0 ? "0" : p_.exact_time(i * step_s), "end", "soft");
    }
    for (auto i = std::llround(std::ceil(left_ / step_)); static_cast<double>(i) * step_ <= right_;
         ++i) {
      const double amount = static_cast<double>(i) * step_;
      out += rectangle({{x_of(amount), bottom}, 0.6, 4}, "#1b2228") +
             label({x_of(amount), bottom + 14}, money(amount), "middle", "soft");
    }
    return out + over_lines +
           label({kArea.at.x, 9}, say("Down in an average year", "연평균 중단"), "start", "soft") +
           label({kArea.at.x + kArea.wide, bottom + 27},
                 say("{} paid in {}", "{1} 동안 낼 돈({0})", safe(p_.purchase.currency),
                     p_.lifetime()),
                 "end", "soft");
  }

  /// A design above the plane is a triangle on its upper edge.
  std::string mark(const Candidate& design) {
    const Point at = point_of(design);
    const bool is_chosen = &design == p_.lead() && p_.is_decided();
    const char* const colour = is_chosen                           ? kPick
                               : design.fitness == Fitness::misses ? kMiss
                                                                   : kOther;
    taken_.push_back({{at.x - 3, at.y - 3}, 6, 6});
    if (design.down_s.value <= top_s_) return dot(at, is_chosen ? 5 : 3.4, colour);
    return fmt::format(R"(<path d="M{:.1f} {:.1f}l4.5 8h-9z" fill="{}"/>)", at.x, at.y - 4, colour);
  }

  /// Empty: there is no room at the point.
  std::string name(const Candidate& design) {
    const Point at = point_of(design);
    std::string words = safe(p_.short_name(design));
    if (design.down_s.value > top_s_) words += ": " + p_.time(design.down_s.value);
    const double wide = width_of(words);
    const double middle =
        std::clamp(at.x - wide / 2, kArea.at.x, std::max(kArea.at.x, kWide - wide));
    for (const Point corner :
         {Point{middle, at.y - 18}, Point{middle, at.y + 5}, Point{at.x + 7, at.y - 6},
          Point{at.x - 7 - wide, at.y - 6}, Point{middle, at.y + 17}}) {
      const Box box{corner, wide, 12};
      const bool inside = corner.x >= kArea.at.x && corner.x + wide <= kWide && corner.y >= 11 &&
                          corner.y + 12 <= y_of(0);
      if (!inside || std::ranges::any_of(taken_, [&](const Box& b) { return b.touches(box); }))
        continue;
      taken_.push_back(box);
      return label({corner.x + wide / 2, corner.y + 9.5}, words, "middle",
                   &design == p_.lead() ? "pick" : "");
    }
    return {};
  }

 private:
  static double width_of(const std::string& words) {
    return 6.2 * static_cast<double>(columns(words));
  }
  double x_of(double paid) const {
    return kArea.at.x + kArea.wide * (paid - left_) / (right_ - left_);
  }
  double y_of(double down_s) const {
    return kArea.at.y + kArea.high * (1 - std::min(1.0, down_s / top_s_));
  }
  Point point_of(const Candidate& d) const { return {x_of(d.costs.paid()), y_of(d.down_s.value)}; }

  const Phrasing& p_;
  double top_s_ = 1.0;
  double left_ = 0.0;
  double right_ = 1.0;
  double step_ = 1.0;
  std::vector<Box> taken_;
};

/// By largest remainder; a share below half a dot gets none.
std::array<int, 3> dots_of(const std::array<Estimate, 3>& shares) {
  std::array<int, 3> dots{};
  for (int given = 0; given < 100; ++given) {
    const auto owed = [&](std::size_t i) {
      return shares.at(i).value < 0.005 ? -HUGE_VAL : 100 * shares.at(i).value - dots.at(i);
    };
    std::size_t next = 0;
    for (std::size_t i = 1; i < dots.size(); ++i) next = owed(i) > owed(next) ? i : next;
    ++dots.at(next);
  }
  return dots;
}

std::string hundred_dots(const Phrasing& p, const YearOdds& odds, double x) {
  const Wording& say = p.say;
  const std::optional<double> allowed_s = p.purchase.allowance_s;
  const std::array shares{odds.calm, odds.within, odds.above};
  const std::array<int, 3> dots = dots_of(shares);
  const std::array words{say("up to {} down", "중단 {} 이하",
                             p.exact_time(std::min(kCalmYear_s, allowed_s.value_or(kCalmYear_s)))),
                         allowed_s ? say("up to {}", "중단 {} 이하", p.exact_time(*allowed_s))
                                   : say("longer", "그 이상"),
                         say("more than allowed", "허용치 초과")};
  std::string out;
  int drawn = 0;
  double y = 61;
  for (std::size_t kind = 0; kind < dots.size(); ++kind) {
    for (int i = 0; i < dots.at(kind); ++i, ++drawn) {
      const int row = drawn / 20;
      out += dot({x + 3 + 6.8 * (drawn % 20), 18 + 7.0 * row}, 2.8, kYearColours.at(kind));
    }
    if ((kind == 2 && !allowed_s) || (kind == 1 && allowed_s && *allowed_s <= kCalmYear_s))
      continue;
    const std::string none =
        fmt::format("&lt;{}", std::max(1.0, std::ceil(100 * shares.at(kind).high)));
    out += dot({x + 3, y - 3.5}, 2.8, kYearColours.at(kind)) +
           label({x + 28, y}, dots.at(kind) > 0 ? std::to_string(dots.at(kind)) : none, "end",
                 "bold") +
           label({x + 32, y}, words.at(kind));
    y += 12;
  }
  return out;
}

}  // namespace

std::string cost_against_downtime(const Phrasing& p) {
  std::vector<const Candidate*> designs;
  for (const Candidate& design : p.purchase.designs) {
    const bool is_shown =
        design.is_compared || (p.purchase.runs_compared == 0 && design.planned.on_front);
    if (design.has_figures() && (is_shown || &design == p.lead())) designs.push_back(&design);
  }
  if (designs.size() < 2) return {};
  std::ranges::stable_sort(designs, {}, [&](const Candidate* d) {
    return std::pair(d != p.lead(), std::fabs(d->costs.paid() - p.lead()->costs.paid()));
  });
  Plane plane(p, designs);
  std::string shapes = plane.axes();
  for (const Candidate* const design : designs)
    shapes += design == p.lead() ? "" : plane.mark(*design);
  shapes += plane.mark(*p.lead());  // on top
  for (const Candidate* const design : designs) shapes += plane.name(*design);
  const std::size_t all = p.purchase.designs.size();
  return drawing(p.say("What it costs, and how long it is down", "비용과 중단 시간"),
                 designs.size() < all
                     ? p.say("{} of {} designs", "{1}개 안 중 {0}개", designs.size(), all)
                     : "",
                 198, shapes);
}

std::string hundred_years(const Phrasing& p) {
  std::string shapes;
  double x = 0.0;
  for (const Candidate* const design : two_designs(p)) {
    const std::optional<YearOdds> odds = design->years.at(worst_year(p)).odds;
    if (!odds) break;
    shapes += name_above(p, *design, x) + hundred_dots(p, *odds, x);
    x += kHalf;
  }
  if (shapes.empty()) return {};
  const std::string title = p.purchase.years_differ
                                ? p.say("How year {} turns out, 100 times",
                                        "{}년 차를 100번 겪는다면", p.small(worst_year(p) + 1))
                                : p.say("How 100 years turn out", "100년을 겪는다면");
  return drawing(title, p.say("One dot is one possible year", "점 하나 = 1년"), 88, shapes);
}

std::string cost_by_year(const Phrasing& p) {
  constexpr double kGround = 108.0;
  const std::vector<const Candidate*> designs = two_designs(p);
  double most = 0.0;
  for (const Candidate* const design : designs) {
    for (const PurchaseYear& year : design->years) most = std::max(most, year.paid + year.lost);
  }
  if (!(most > 0) ||
      std::ranges::any_of(designs, [](const Candidate* d) { return d->years.size() < 2; }))
    return {};
  std::string shapes =
      R"svg(<defs><pattern id="expected" width="4" height="4" patternUnits="userSpaceOnUse" )svg"
      R"svg(patternTransform="rotate(45)"><rect width="4" height="4" fill="#f7e6de"/>)svg"
      R"svg(<rect width="1.4" height="4" fill="#b4451c"/></pattern></defs>)svg";
  double x = 0.0;
  for (const Candidate* const design : designs) {
    const std::vector<PurchaseYear>& years = design->years;
    const double each = 132.0 / static_cast<double>(years.size());
    const auto high = [&](double amount) { return 82.0 * std::max(0.0, amount) / most; };
    for (std::size_t y = 0; y < years.size(); ++y) {
      const double left = x + each * static_cast<double>(y);
      const double paid = high(years[y].paid);
      const double top = kGround - paid - high(years[y].lost);
      shapes += rectangle({{left, kGround - paid}, 0.78 * each, paid},
                          design == p.lead() ? kPick : kOther) +
                rectangle({{left, top}, 0.78 * each, high(years[y].lost)}, "url(#expected)");
      if (y > 0 && y + 1 < years.size()) continue;
      // An amount is wider than its bar, so it stands above the next bar, too.
      const PurchaseYear& next = years[y == 0 ? 1 : y - 1];
      const double above = std::min(top, kGround - high(next.paid + next.lost)) - 3;
      shapes += label({y == 0 ? left : left + 0.78 * each, above},
                      to_digits(years[y].paid + years[y].lost, 3), y == 0 ? "start" : "end") +
                label({left + 0.39 * each, kGround + 11}, std::to_string(y + 1), "middle", "soft");
    }
    shapes += name_above(p, *design, x) + rectangle({{x, kGround}, 132, 0.8}, "#1b2228");
    x += kHalf;
  }
  return drawing(p.say("Cost by year, {}", "연도별 비용({})", safe(p.purchase.currency)),
                 p.has_losses()
                     ? p.say("Full: to pay. Hatched: expected loss", "채움: 낼 돈. 빗금: 예상 손실")
                     : p.say("To buy, run and repair", "구매비, 운영비, 수리비"),
                 122, shapes);
}

std::string downtime_by_cause(const Phrasing& p) {
  const std::vector<Cause> causes = causes_of_lead(p);
  std::string shapes;
  double y = 0.0;
  double rest = 1.0;
  const auto add_bar = [&](const std::string& words, double share) {
    const double wide = 240 * share;
    shapes += label({0, y + 10}, safe(shortened(words, 48))) +
              rectangle({{0, y + 14}, wide, 8}, kOther) +
              label({wide + 4, y + 22}, safe(p.say.share(share)), "start", "bold");
    y += 27;
    rest -= share;
  };
  for (const Cause& cause : first_of(causes, 5)) {
    if (cause.share.value >= 0.005) add_bar(cause.words, cause.share.value);
  }
  if (!shapes.empty() && rest >= 0.05) add_bar(p.say("all other causes", "그 밖의 원인"), rest);
  if (shapes.empty()) return {};
  return drawing(p.say("Downtime by cause", "원인별 중단 시간"),
                 p.is_single() ? "" : capital(p.name(*p.lead())), y, shapes);
}

}  // namespace nines::cli::sheet
