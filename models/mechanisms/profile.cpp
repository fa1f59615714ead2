#include "models/mechanisms/profile.hpp"

#include <algorithm>
#include <array>
#include <memory>
#include <numeric>

#include <fmt/format.h>

namespace nines {
namespace {

constexpr int kDay = 24 * 60;  // minutes
constexpr std::array<const char*, 7> kDayNames{"mon", "tue", "wed", "thu", "fri", "sat", "sun"};

/// Minutes of "08:30"; -1 if it is no time of day.
int minutes(const std::string& text) {
  const auto digit = [&](std::size_t i) { return text[i] >= '0' && text[i] <= '9'; };
  if (text.size() != 5 || text[2] != ':' || !digit(0) || !digit(1) || !digit(3) || !digit(4)) {
    return -1;
  }
  const int at = std::stoi(text.substr(0, 2)) * 60 + std::stoi(text.substr(3, 2));
  return at <= kDay && text[3] < '6' ? at : -1;
}

int day(const std::string& text) {
  const auto at = std::find(kDayNames.begin(), kDayNames.end(), text);
  return at == kDayNames.end() ? -1 : static_cast<int>(at - kDayNames.begin());
}

/// Goes through the week, and begins it again.
class Calendar final : public Reaction {
 public:
  struct Step {
    LawId length;
    int level;
  };
  Calendar(std::vector<Step> week, CellId step, CellId level, TimerId timer)
      : week_(std::move(week)), step_(step), level_(level), timer_(timer) {}

  void wake(Context& context, Wake why) const override {
    if (why.by == Wake::By::timer) {
      const int next = (context.cell(step_) + 1) % static_cast<int>(week_.size());
      context.set(step_, next);
      context.set(level_, week_[static_cast<std::size_t>(next)].level);
    }
    context.start(timer_, week_[static_cast<std::size_t>(context.cell(step_))].length);
  }

  void declare(RandomSources& sources) const override {
    for (const Step& step : week_) sources.add_duration("load profile", step.length);
  }

 private:
  std::vector<Step> week_;
  CellId step_;
  CellId level_;
  TimerId timer_;
};

}  // namespace

std::shared_ptr<const Record> profile_record() {
  const Parameter hours =
      parameter("hours", Type::hours,
                "Hours of each day. Hours past midnight belong to the day on which they begin.")
          .by_default("00:00-24:00", "the whole day");
  const Parameter days =
      parameter("days", Type::days,
                "Days of the week to which the entry applies. A run starts on a Monday at 00:00.")
          .by_default("mon-sun", "every day");
  Parameter load = quantity("load", Dimension::fraction,
                            "Load in these hours, as a percentage of the workload. Hours without "
                            "an entry have 100 %.")
                       .needed();
  load.high = 1000.0;
  return std::make_shared<Record>(Record{
      "load profile", "The load in some hours; in all others it is 100 %.", {hours, days, load}});
}

std::optional<Hours> parse_hours(const std::string& text) {
  if (text.size() != 11 || text[5] != '-') return std::nullopt;
  const Hours hours{minutes(text.substr(0, 5)), minutes(text.substr(6))};
  if (hours.from < 0 || hours.to < 0 || hours.from == hours.to || hours.from == kDay) {
    return std::nullopt;
  }
  return hours;
}

std::optional<Days> parse_days(const std::string& text) {
  const std::size_t dash = text.find('-');
  const int from = day(text.substr(0, dash));
  const int to = dash == std::string::npos ? from : day(text.substr(dash + 1));
  if (from < 0 || to < 0) return std::nullopt;
  return Days{from, to};
}

bool is_whole(const std::vector<Entry>& profile) {
  return std::all_of(profile.begin(), profile.end(), [](const Entry& entry) {
    return entry.settings.has("hours") && entry.settings.has("days") && entry.settings.has("load");
  });
}

void each_minute(Hours hours, Days days, const std::function<void(std::size_t)>& each) {
  const int length = hours.to > hours.from ? hours.to - hours.from : hours.to + kDay - hours.from;
  for (int d = days.from;; d = (d + 1) % 7) {
    for (int m = 0; m < length; ++m) {
      each(static_cast<std::size_t>(d * kDay + hours.from + m) % kMinutesOfWeek);
    }
    if (d == days.to) return;
  }
}

Profile profile_of(const std::vector<Entry>& entries, std::optional<ProfileClash>& clash,
                   const char* key, double otherwise) {
  constexpr std::size_t kNobody = static_cast<std::size_t>(-1);
  std::vector<std::size_t> of_minute(kMinutesOfWeek, kNobody);
  for (std::size_t e = 0; e < entries.size(); ++e) {
    const Hours hours = parse_hours(entries[e].settings.text("hours")).value();
    const Days days = parse_days(entries[e].settings.text("days")).value();
    each_minute(hours, days, [&](std::size_t at) {
      std::size_t& here = of_minute[at];
      if (here != kNobody && !clash) {
        const std::size_t of_day = at % static_cast<std::size_t>(kDay);
        clash = {here, e,
                 fmt::format("{} {:02}:{:02}", kDayNames[at / static_cast<std::size_t>(kDay)],
                             of_day / 60, of_day % 60)};
      }
      here = e;
    });
  }
  Profile profile;
  const auto level_of = [&](double load) {
    const auto at = std::find(profile.levels.begin(), profile.levels.end(), load);
    if (at != profile.levels.end()) return static_cast<int>(at - profile.levels.begin());
    profile.levels.push_back(load);
    return static_cast<int>(profile.levels.size()) - 1;
  };
  for (const std::size_t e : of_minute) {
    const int level = level_of(e == kNobody ? otherwise : entries[e].settings.number(key));
    if (profile.week.empty() || profile.week.back().level != level) {
      profile.week.push_back({0.0, level});
    }
    profile.week.back().length_s += 60.0;
  }
  return profile;
}

std::vector<double> Profile::hours() const {
  constexpr double kHour_s = 3600.0;
  std::vector<double> hours(7 * 24, 0.0);
  double at_s = 0.0;
  for (const Stretch& stretch : week) {
    const double end_s = at_s + stretch.length_s;
    while (at_s < end_s) {
      const auto hour = static_cast<std::size_t>(at_s / kHour_s);
      const double until_s = std::min(end_s, static_cast<double>(hour + 1) * kHour_s);
      hours[hour] += levels[static_cast<std::size_t>(stretch.level)] * (until_s - at_s) / kHour_s;
      at_s = until_s;
    }
  }
  return hours;
}

double mean_load(const std::vector<Entry>& entries) {
  std::optional<ProfileClash> clash;
  if (entries.empty() || !is_whole(entries)) return 1.0;
  const std::vector<double> hours = profile_of(entries, clash).hours();
  return std::accumulate(hours.begin(), hours.end(), 0.0) / static_cast<double>(hours.size());
}

CellId compile_profile(const std::string& of, const Profile& profile, std::string tells,
                       ModelBuilder& model) {
  const int steps = static_cast<int>(profile.week.size());
  const int levels = static_cast<int>(profile.levels.size());
  const CellId step = model.cell({of + "/profile/step", 0, std::max(1, steps - 1), 0});
  const CellId level = model.cell({of + "/profile", 0, std::max(1, levels - 1), 0});
  if (steps == 1) return level;
  std::vector<Calendar::Step> week;
  for (const Profile::Stretch& stretch : profile.week) {
    week.push_back({model.law(deterministic(stretch.length_s)), stretch.level});
  }
  const TimerId timer = model.timer(of + "/load profile", std::move(tells));
  model.counts_as(timer, model.origin("load"));
  model.reaction(of + "#profile", std::make_unique<Calendar>(std::move(week), step, level, timer),
                 {}, true);
  return level;
}

}  // namespace nines
