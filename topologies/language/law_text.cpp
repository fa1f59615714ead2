#include "topologies/language/law_text.hpp"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "engine/random/arithmetic.hpp"
#include "engine/random/composed.hpp"
#include "models/mechanisms/profile.hpp"
#include "topologies/language/diagnostic.hpp"
#include "topologies/language/law_of_people.hpp"
#include "topologies/language/law_samples.hpp"
#include "topologies/language/quantity.hpp"
#include "topologies/language/spelled.hpp"

namespace nines {
namespace {

constexpr std::size_t kDeepestLaw = 8;
constexpr std::size_t kMostArguments = 1'000'000;
constexpr std::string_view kAnyLaw =
    "write 4h, exponential(mean=90d) or lognormal(median=3h p95=9h)";

struct Argument {
  std::string_view key;  ///< empty: positional
  std::string_view value;
  std::size_t offset = 0;  ///< of the whole argument in the text of the law
  std::size_t value_offset = 0;
};

struct Failure {
  LawError error;
};

/// Parses one law; throws Failure.
class LawParser {
 public:
  LawParser(std::string_view whole, const FileReader& files) : whole_(whole), files_(files) {}

  const std::string& crew() const { return crew_; }

  LawPtr parse(std::size_t begin, std::size_t end, std::size_t depth) {
    while (begin < end && whole_[begin] == ' ') ++begin;
    while (end > begin && whole_[end - 1] == ' ') --end;
    const std::string_view text = whole_.substr(begin, end - begin);
    if (depth > kDeepestLaw) fail(begin, text.size(), "laws nested too deeply", {});
    if (text == "never") return never();
    const std::size_t open = text.find('(');
    if (open == std::string_view::npos) return bare(begin, text);

    name_ = std::string(text.substr(0, open));
    const bool known =
        std::ranges::any_of(law_forms(), [&](const LawForm& form) { return form.name == name_; });
    if (!known || name_ == "never") {
      if (number_length(name_) > 0) {
        fail(begin, text.size(), "", std::string(kAnyLaw));
      }
      std::vector<std::string> names;
      for (const LawForm& form : law_forms()) names.emplace_back(form.name);
      fail(begin, open, fmt::format("'{}' is no distribution", name_), suggest(name_, names));
    }
    if (text.back() != ')') {
      const auto missing = std::ranges::count(text, '(') - std::ranges::count(text, ')');
      if (missing <= 0)
        fail(begin, text.size(), fmt::format("text behind the law '{}'", name_), {});
      fail(begin, text.size(), fmt::format("'{}(' is not closed", name_),
           fmt::format("write {}{}", text, std::string(static_cast<std::size_t>(missing), ')')));
    }
    const std::string name = name_;
    const auto arguments = split(begin + open + 1, end - 1);
    return make(name, arguments, {begin, text.size()}, depth);
  }

 private:
  struct Span {
    std::size_t begin;
    std::size_t length;
  };

  [[noreturn]] void fail(std::size_t offset, std::size_t length, std::string message,
                         std::string hint) const {
    throw Failure{{offset, length, std::move(message), std::move(hint)}};
  }

  LawPtr bare(std::size_t begin, std::string_view text) const {
    const Parsed<double> parsed = parse_quantity(text, Dimension::duration);
    if (!parsed.value) {
      const bool number = number_length(text) > 0;
      fail(begin, text.size(), "", number ? parsed.hint : std::string(kAnyLaw));
    }
    if (*parsed.value < 0) {
      fail(begin, text.size(), fmt::format("{} is negative; expected 0s or more", text), {});
    }
    return deterministic(*parsed.value);
  }

  std::vector<Argument> split(std::size_t begin, std::size_t end) const {
    std::vector<Argument> arguments;
    std::size_t i = begin;
    while (i < end) {
      if (whole_[i] == ' ') {
        ++i;
        continue;
      }
      const std::size_t from = i;
      std::size_t equals = std::string_view::npos;
      int depth = 0;
      for (; i < end && (depth > 0 || whole_[i] != ' '); ++i) {
        if (whole_[i] == '(') ++depth;
        if (whole_[i] == ')') --depth;
        if (whole_[i] == '=' && depth == 0 && equals == std::string_view::npos) equals = i;
        const auto digit = [&](std::size_t at) { return at < end && is_digit(whole_[at]); };
        if (whole_[i] == ',' && depth == 0 && !(digit(i - 1) && digit(i + 1))) {
          fail(0, whole_.size(), "a comma between arguments; expected a space",
               "write " + without_commas());
        }
      }
      Argument argument;
      argument.offset = from;
      argument.value_offset = equals == std::string_view::npos ? from : equals + 1;
      if (equals != std::string_view::npos) argument.key = whole_.substr(from, equals - from);
      argument.value = whole_.substr(argument.value_offset, i - argument.value_offset);
      if (arguments.size() >= kMostArguments) fail(from, 1, "too many arguments", {});
      arguments.push_back(argument);
    }
    return arguments;
  }

  std::string without_commas() const {
    std::string text;
    for (const char c : whole_) {
      const char next = c == ',' ? ' ' : c;
      if (next != ' ' || !text.ends_with(' ')) text += next;
    }
    return text;
  }

  std::string example() const {
    for (const LawForm& form : law_forms()) {
      if (form.name == name_) return std::string(form.example);
    }
    return {};
  }

  double duration(const Argument& a, bool may_be_zero) const {
    const Parsed<double> parsed = parse_quantity(a.value, Dimension::duration);
    if (!parsed.value) {
      fail(a.value_offset, a.value.size(),
           fmt::format("\"{}\"; expected {}", a.value, parsed.expected), parsed.hint);
    }
    if (*parsed.value < 0 || (!may_be_zero && *parsed.value == 0)) {
      fail(a.value_offset, a.value.size(),
           fmt::format("\"{}\"; expected a duration above 0", a.value), {});
    }
    return *parsed.value;
  }

  double number(const Argument& a) const {
    const Parsed<double> parsed = parse_number(a.value);
    if (!parsed.value || !(*parsed.value > 0)) {
      fail(a.value_offset, a.value.size(),
           fmt::format("\"{}\"; expected {}", a.value,
                       parsed.value ? "a number above 0" : parsed.expected),
           parsed.hint);
    }
    return *parsed.value;
  }

  const Argument* find(const std::vector<Argument>& arguments, std::string_view key) const {
    for (const Argument& a : arguments) {
      if (a.key == key) return &a;
    }
    return nullptr;
  }

  /// Refuses arguments other than exactly those of one of the sets.
  void expect(const std::vector<Argument>& arguments,
              const std::vector<std::vector<std::string_view>>& sets, Span where) const {
    for (const Argument& a : arguments) {
      if (!a.key.empty() && find(arguments, a.key) != &a) {
        fail(a.offset, a.key.size(), fmt::format("'{}' is given twice", a.key), {});
      }
    }
    for (const auto& set : sets) {
      if (set.size() == arguments.size() && std::ranges::all_of(set, [&](std::string_view key) {
            return find(arguments, key) != nullptr;
          })) {
        return;
      }
    }
    std::string known;
    for (const auto& set : sets) {
      std::string one;
      for (const std::string_view key : set) {
        one += fmt::format("{}{}", one.empty() ? "" : " and ", key);
      }
      known += fmt::format("{}{}", known.empty() ? "" : ", or ", one);
    }
    fail(where.begin, where.length, fmt::format("'{}' takes {}", name_, known),
         "write " + example());
  }

  std::vector<MixturePart> parts(const std::vector<Argument>& arguments, Span where, bool means,
                                 std::size_t depth) {
    std::vector<MixturePart> parts;
    double total = 0.0;
    const std::string name = name_;
    for (const Argument& a : arguments) {
      const Parsed<double> weight = parse_quantity(a.key, Dimension::fraction);
      if (!weight.value || !(*weight.value > 0) || *weight.value > 1.0) {
        fail(where.begin, where.length, "expected percentages, each with '=' and a law",
             "write " + example());
      }
      total += *weight.value;
      LawPtr law = means ? exponential(duration(a, false))
                         : parse(a.value_offset, a.value_offset + a.value.size(), depth + 1);
      name_ = name;
      parts.push_back({*weight.value, std::move(law)});
    }
    if (parts.size() < 2) {
      fail(where.begin, where.length, fmt::format("'{}' takes two parts or more", name_),
           "write " + example());
    }
    if (std::fabs(total - 1.0) > 1e-9) {
      fail(where.begin, where.length,
           fmt::format("the percentages add up to {:.6g} %; expected 100 %", total * 100.0),
           "write " + example());
    }
    return parts;
  }

  LawPtr samples(const std::vector<Argument>& arguments, Span where) const {
    std::vector<double> values;
    const Argument* file = find(arguments, "file");
    if (file == nullptr) {
      for (const Argument& a : arguments) values.push_back(duration(a, true));
    } else {
      expect(arguments, {{"file"}}, where);
      std::string why_not;
      const auto content = files_ ? files_(std::string(file->value), why_not) : std::nullopt;
      if (!content) {
        fail(file->value_offset, file->value.size(),
             fmt::format("cannot read '{}': {}", file->value, why_not),
             "the path is relative to the topology's");
      }
      Samples found = samples_in(*content);
      if (!found.wrong.empty()) {
        fail(file->value_offset, file->value.size(),
             fmt::format("{}, {}", file->value, found.wrong), found.hint);
      }
      values = std::move(found.values_s);
    }
    if (values.empty() || *std::ranges::max_element(values) <= 0) {
      fail(where.begin, where.length, "an empirical law needs samples above 0", {});
    }
    return empirical(std::move(values));
  }

  LawPtr inner(const Argument& a, std::size_t depth) {
    const std::string name = name_;
    LawPtr law = parse(a.value_offset, a.value_offset + a.value.size(), depth + 1);
    name_ = name;
    return law;
  }

  /// The law with one of its arguments before all others.
  std::string with_first(const std::vector<Argument>& arguments, const Argument& first) const {
    const auto text = [](const Argument& a) { return fmt::format("{}={}", a.key, a.value); };
    std::string all = text(first);
    for (const Argument& a : arguments) {
      if (&a != &first) all += " " + text(a);
    }
    return fmt::format("{}({})", name_, all);
  }

  /// "mon-fri@08:00-18:00=15min … else=1h": where several say the same hour the first holds.
  LawPtr hours(const std::vector<Argument>& arguments, Span where, std::size_t depth) {
    constexpr std::uint8_t kNobody = 255;
    std::vector<HoursPart> parts;
    std::vector<std::uint8_t> of_minute(kMinutesOfWeek, kNobody);
    for (const Argument& a : arguments) {
      const std::string key(a.key);
      const std::size_t at = key.find('@');
      const bool all = key == "else";
      const std::string when = at == std::string::npos ? key : key.substr(at + 1);
      const auto of_day = all ? Hours{} : parse_hours(when);
      const auto days = at != std::string::npos ? parse_days(key.substr(0, at))
                        : of_day                ? Days{}
                                                : parse_days(key);
      if (!days || (!of_day && at != std::string::npos)) {
        fail(where.begin, where.length, "expected hours, each with '=' and a law",
             "write " + example());
      }
      bool holds = false;
      each_minute(of_day.value_or(Hours{}), *days, [&](std::size_t minute) {
        if (of_minute[minute] != kNobody) return;
        of_minute[minute] = static_cast<std::uint8_t>(parts.size());
        holds = true;
      });
      if (!holds) {
        fail(where.begin, where.length, fmt::format("'{}' never holds: others come before it", key),
             "write " + with_first(arguments, a));
      }
      parts.push_back({key, inner(a, depth)});
    }
    if (std::ranges::count(of_minute, kNobody) > 0) {
      fail(where.begin, where.length, "'hours' leaves some hours of the week out",
           "write " + example());
    }
    return by_hours(std::move(parts), std::move(of_minute));
  }

  LawPtr sum(const std::vector<Argument>& arguments, Span where, std::size_t depth) {
    std::vector<LawPtr> parts;
    for (const Argument& a : arguments) {
      if (!a.key.empty()) fail(a.offset, a.key.size(), "'sum' takes laws without names", {});
      parts.push_back(inner(a, depth));
    }
    if (parts.size() < 2) {
      fail(where.begin, where.length, "'sum' takes two laws or more", "write " + example());
    }
    return sum_of(std::move(parts));
  }

  /// "ops 20min": who does it, and how long it takes.
  LawPtr work_of_people(const std::vector<Argument>& arguments, Span where, std::size_t depth) {
    if (depth > 0) {
      fail(where.begin, where.length, "'by' stands alone: it is no part of another law",
           "write " + example());
    }
    if (arguments.size() != 2 || !arguments[0].key.empty() || !arguments[1].key.empty()) {
      fail(where.begin, where.length, "'by' takes the name of a crew and a law",
           "write " + example());
    }
    crew_ = arguments[0].value;
    return inner(arguments[1], depth);
  }

  /// Refuses arguments that are none of these.
  void expect_some(const std::vector<Argument>& arguments,
                   const std::vector<std::string_view>& known, Span where) const {
    for (const Argument& a : arguments) {
      if (std::ranges::count(known, a.key) == 1 && find(arguments, a.key) == &a) {
        continue;
      }
      fail(where.begin, where.length,
           fmt::format("'{}' takes {}, each once", name_, fmt::join(known, ", ")),
           "write " + example());
    }
  }

  LawPtr alert_rule(const std::vector<Argument>& arguments, Span where) const {
    expect_some(arguments, {"for", "scrape", "evaluation", "group_wait"}, where);
    AlertRule rule;
    const auto take = [&](std::string_view key, double& value, bool may_be_zero) {
      if (const Argument* a = find(arguments, key)) value = duration(*a, may_be_zero);
    };
    take("for", rule.for_s, true);
    take("scrape", rule.scrape_s, false);
    take("evaluation", rule.evaluation_s, false);
    take("group_wait", rule.group_wait_s, true);
    if (!fires(rule)) {
      const Argument& scrape = *find(arguments, "scrape");
      fail(scrape.value_offset, scrape.value.size(),
           "an alert on samples that come more than 5min apart never holds for so long",
           "write 1min");
    }
    return alert(rule);
  }

  LawPtr rotation(const std::vector<Argument>& arguments, Span where, std::size_t depth) {
    expect_some(arguments, {"answers", "misses", "after", "levels", "else"}, where);
    const Argument* const answers = find(arguments, "answers");
    const Argument* const misses = find(arguments, "misses");
    const Argument* const after = find(arguments, "after");
    const Argument* const levels = find(arguments, "levels");
    const Argument* const otherwise = find(arguments, "else");
    if (answers == nullptr || (misses != nullptr && (after == nullptr || otherwise == nullptr))) {
      fail(where.begin, where.length, "'on_call' takes answers and, with misses, after and else",
           "write " + example());
    }
    Rotation people;
    people.answers = inner(*answers, depth);
    if (misses == nullptr) return people.answers;
    const Parsed<double> share = parse_quantity(misses->value, Dimension::fraction);
    if (!share.value || !(*share.value >= 0) || !(*share.value < 1)) {
      fail(misses->value_offset, misses->value.size(), "expected a percentage below 100 %", {});
    }
    people.misses = *share.value;
    people.after_s = duration(*after, false);
    const double count = levels == nullptr ? 1.0 : number(*levels);
    if (count != std::floor(count) || count > 100) {
      fail(levels->value_offset, levels->value.size(), "expected a whole number up to 100", {});
    }
    people.levels = static_cast<int>(count);
    people.otherwise = inner(*otherwise, depth);
    return on_call(people);
  }

  LawPtr make(const std::string& name, const std::vector<Argument>& arguments, Span where,
              std::size_t depth) {
    const auto time = [&](std::string_view key) { return duration(*find(arguments, key), false); };
    const auto pure = [&](std::string_view key) { return number(*find(arguments, key)); };
    const auto positional = [&](std::size_t count) {
      const bool fits =
          arguments.size() == count &&
          std::ranges::all_of(arguments, [](const Argument& a) { return a.key.empty(); });
      if (!fits) {
        fail(where.begin, where.length,
             fmt::format("'{}' takes {} values without names", name, count), "write " + example());
      }
    };
    if (name == "exponential") {
      expect(arguments, {{"mean"}}, where);
      return exponential(time("mean"));
    }
    if (name == "weibull") {
      expect(arguments, {{"shape", "mean"}, {"shape", "scale"}}, where);
      const double shape = pure("shape");
      if (shape < 0.05 || shape > 1000) {
        fail(where.begin, where.length, "a shape outside 0.05 … 1000", {});
      }
      return weibull(shape, find(arguments, "scale") != nullptr
                                ? time("scale")
                                : time("mean") / std::tgamma(1.0 + 1.0 / shape));
    }
    if (name == "lognormal") {
      expect(arguments, {{"median", "p95"}, {"mean", "cv"}, {"median", "sigma"}}, where);
      if (find(arguments, "p95") != nullptr) {
        const double spread = std::log(time("p95") / time("median"));
        if (!(spread > 0)) {
          fail(where.begin, where.length, "p95 must be longer than the median", {});
        }
        return lognormal(time("median"), spread / arithmetic::normal_quantile(0.95));
      }
      if (find(arguments, "cv") != nullptr) {
        const double variance = std::log1p(pure("cv") * pure("cv"));
        return lognormal(time("mean") * std::exp(-0.5 * variance), std::sqrt(variance));
      }
      return lognormal(time("median"), pure("sigma"));
    }
    if (name == "gamma") {
      expect(arguments, {{"mean", "cv"}, {"shape", "scale"}}, where);
      if (find(arguments, "cv") == nullptr) return gamma_law(pure("shape"), time("scale"));
      const double shape = 1.0 / (pure("cv") * pure("cv"));
      return gamma_law(shape, time("mean") / shape);
    }
    if (name == "erlang") {
      expect(arguments, {{"k", "mean"}}, where);
      const double k = pure("k");
      if (k != std::floor(k)) fail(where.begin, where.length, "k must be a whole number", {});
      return gamma_law(k, time("mean") / k);
    }
    if (name == "deterministic") {
      positional(1);
      return deterministic(duration(arguments[0], true));
    }
    if (name == "uniform") {
      positional(2);
      const double low = duration(arguments[0], true);
      const double high = duration(arguments[1], true);
      if (!(low < high)) fail(where.begin, where.length, "the first time must be shorter", {});
      return uniform(low, high);
    }
    if (name == "triangular") {
      positional(3);
      const double low = duration(arguments[0], true);
      const double mode = duration(arguments[1], true);
      const double high = duration(arguments[2], true);
      if (!(low <= mode && mode <= high && low < high)) {
        fail(where.begin, where.length, "the three times must rise: low, mode, high", {});
      }
      return triangular(low, mode, high);
    }
    if (name == "shifted") {
      positional(2);
      const double by = duration(arguments[0], true);
      return shifted(by, parse(arguments[1].offset, arguments[1].offset + arguments[1].value.size(),
                               depth + 1));
    }
    if (name == "hours") return hours(arguments, where, depth);
    if (name == "sum") return sum(arguments, where, depth);
    if (name == "inspection") {
      expect(arguments, {{"every"}}, where);
      return until_next(time("every"));
    }
    if (name == "alert") return alert_rule(arguments, where);
    if (name == "on_call") return rotation(arguments, where, depth);
    if (name == "by") return work_of_people(arguments, where, depth);
    if (name == "hyperexponential") return mixture(parts(arguments, where, true, depth));
    if (name == "mixture") return mixture(parts(arguments, where, false, depth));
    return samples(arguments, where);
  }

  std::string_view whole_;
  std::string crew_;
  const FileReader& files_;
  std::string name_;  ///< of the law that is being read, for messages
};

}  // namespace

std::string without_crew(const std::string& law) {
  const std::size_t begin = law.find_first_not_of(' ', law.find(' '));
  const std::size_t end = law.rfind(')');
  const bool fits = law.starts_with("by(") && begin < end && end != std::string::npos;
  return fits ? law.substr(begin, end - begin) : law;
}

const std::vector<LawForm>& law_forms() {
  static const std::vector<LawForm> forms{
      {"exponential", "exponential(mean=90d)", "Without memory."},
      {"weibull", "weibull(shape=1.3 mean=4y)",
       "Wear-out above shape 1, infant mortality below; `scale` in place of `mean`."},
      {"lognormal", "lognormal(median=4h p95=24h)",
       "Repairs by people; also `mean` and `cv`, or `median` and `sigma`."},
      {"gamma", "gamma(mean=2h cv=0.5)", "Also `shape` and `scale`."},
      {"erlang", "erlang(k=3 mean=1h)", "The sum of k exponential stages."},
      {"deterministic", "deterministic(30s)", "Always the same; 30s alone means that."},
      {"uniform", "uniform(1s 3s)", "Any time between two, equally likely."},
      {"triangular", "triangular(1h 2h 6h)", "Least, most likely, most."},
      {"shifted", "shifted(1h exponential(mean=2h))", "Later by a fixed time."},
      {"hyperexponential", "hyperexponential(90%=5min 10%=6h)", "One of several exponentials."},
      {"mixture", "mixture(90%=2min 10%=lognormal(mean=6h cv=1))", "One of several laws."},
      {"sum", "sum(alert(for=5min) on_call(answers=5min) 20min)", "One after the other."},
      {"hours", "hours(mon-fri@08:00-18:00=15min else=1h)",
       "By the hour at which the time begins; days, hours or both."},
      {"inspection", "inspection(every=30d)",
       "Until the next test, drill or visit: for what nobody notices before."},
      {"alert", "alert(for=5min)",
       "Until Prometheus and Alertmanager have sent an alert; also `scrape`, `evaluation` and "
       "`group_wait`."},
      {"on_call", "on_call(answers=5min misses=20% after=30min levels=2 else=8h)",
       "Until somebody answers: a level that misses the call hands on after a while."},
      {"by", "by(ops 20min)",
       "What somebody of a crew does, from the moment at which they begin. The crew must first "
       "hear of it, answer and be free."},
      {"empirical", "empirical(file=disks.csv)",
       "One of the durations in a file, one a line, each with its unit."},
      {"never", "never", "It does not happen."},
  };
  return forms;
}

LawResult parse_law(std::string_view text, const FileReader& files) {
  LawResult result;
  try {
    LawParser parser(text, files);
    result.law = parser.parse(0, text.size(), 0);
    result.crew = parser.crew();
  } catch (const Failure& failure) {
    result.error = failure.error;
  }
  return result;
}

}  // namespace nines
