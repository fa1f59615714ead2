#include "studies/fit/fit.hpp"

#include <algorithm>
#include <cmath>
#include <functional>
#include <limits>
#include <stdexcept>
#include <utility>

#include <fmt/format.h>
#include <boost/math/special_functions/erf.hpp>
#include <boost/math/special_functions/gamma.hpp>
#include <boost/math/tools/minima.hpp>
#include <boost/math/tools/toms748_solve.hpp>

#include "studies/fit/written.hpp"

namespace nines {
namespace {

constexpr double kLeast = -1e300;  // of a logarithm that a double does not hold

/// Lives as a likelihood needs them: of those that ended their sums, the others by their times.
struct Observed {
  struct Times {
    double time_s = 0.0;
    double log_time = 0.0;
    double count = 0.0;
  };
  double ended = 0.0;
  double sum_s = 0.0;    ///< of all
  double ended_s = 0.0;  ///< of those that ended, as the two below
  double logs = 0.0;
  double squared_logs = 0.0;
  std::vector<Times> all;
  std::vector<Times> running;
  std::vector<Times> entries;  ///< ages above 0 at which observation began
  double entries_s = 0.0;      ///< their sum
};

/// Equal times are taken together and, of many, those that are nearly equal: so near that the
/// likelihood changes by less than a hundredth.
std::vector<Observed::Times> together(std::vector<double> times_s) {
  constexpr std::size_t kFew = 2000;
  std::sort(times_s.begin(), times_s.end());
  const double near =
      times_s.size() <= kFew ? 1.0 : 1.0 + std::sqrt(0.24 / static_cast<double>(times_s.size()));
  std::vector<Observed::Times> together;
  double first_s = -1.0;
  for (const double time_s : times_s) {
    if (time_s > first_s * near || together.empty()) {
      together.emplace_back();
      first_s = time_s;
    }
    together.back().time_s += time_s;
    together.back().count += 1.0;
  }
  for (Observed::Times& times : together) {
    times.time_s /= times.count;
    times.log_time = std::log(times.time_s);
  }
  return together;
}

Observed observed(const std::vector<Lifetime>& lives) {
  Observed all;
  std::vector<double> times_s, running_s, entries_s;
  for (const Lifetime& life : lives) {
    all.sum_s += life.time_s;
    times_s.push_back(life.time_s);
    all.entries_s += life.entry_s;
    if (life.entry_s > 0) entries_s.push_back(life.entry_s);
    if (!life.ended) {
      running_s.push_back(life.time_s);
      continue;
    }
    const double log_time = std::log(life.time_s);
    all.ended += 1.0;
    all.ended_s += life.time_s;
    all.logs += log_time;
    all.squared_logs += log_time * log_time;
  }
  all.all = together(std::move(times_s));
  all.running = together(std::move(running_s));
  all.entries = together(std::move(entries_s));
  return all;
}

/// A family by its mean and, where it has one, its form. Both are sought on their logarithms.
struct Family {
  const char* name;
  const char* form;  ///< none: the mean says all
  double (*log_likelihood)(const Observed& lives, double mean, double form);
  LawPtr (*law)(double mean, double form);
};

/// Not in long doubles, which take four times as long.
using InDoubles = boost::math::policies::policy<boost::math::policies::promote_double<false>>;

double log_of(double x) { return x > 0 ? std::log(x) : kLeast; }

/// log P(Z > z) of a normal Z, also where the probability is too small for a double.
double log_normal_tail(double z) {
  if (z < 30.0) return log_of(0.5 * std::erfc(z * M_SQRT1_2));
  return -0.5 * z * z - std::log(z * std::sqrt(2.0 * M_PI));
}

/// log P(X > x) of a gamma X with scale 1; far out by the first terms of its asymptotic series
/// (Abramowitz and Stegun, 6.5.32).
double log_gamma_tail(double shape, double x) {
  const double tail = boost::math::gamma_q(shape, x, InDoubles());
  if (tail > 1e-300) return std::log(tail);
  return (shape - 1.0) * std::log(x) - x - std::lgamma(shape) + std::log1p((shape - 1.0) / x);
}

/// Returns the sum of `log_survival` over times.
double sum_over(const std::vector<Observed::Times>& all, const auto& log_survival) {
  double sum = 0.0;
  for (const Observed::Times& times : all) sum += times.count * log_survival(times);
  return sum;
}

double weibull_scale(double mean, double shape) { return mean / std::tgamma(1.0 + 1.0 / shape); }
double lognormal_median(double mean, double sigma) { return mean * std::exp(-0.5 * sigma * sigma); }

const Family kFamilies[] = {
    {"exponential", nullptr,
     [](const Observed& lives, double mean, double) {
       return -lives.ended * std::log(mean) - (lives.sum_s - lives.entries_s) / mean;
     },
     [](double mean, double) { return exponential(mean); }},
    {"weibull", "shape",
     [](const Observed& lives, double mean, double shape) {
       const double log_scale = std::log(weibull_scale(mean, shape));
       const auto log_survival = [&](const Observed::Times& at) {
         return -std::exp(shape * (at.log_time - log_scale));
       };
       return lives.ended * (std::log(shape) - shape * log_scale) + (shape - 1.0) * lives.logs +
              sum_over(lives.all, log_survival) - sum_over(lives.entries, log_survival);
     },
     [](double mean, double shape) { return weibull(shape, weibull_scale(mean, shape)); }},
    {"gamma", "shape",
     [](const Observed& lives, double mean, double shape) {
       const double scale = mean / shape;
       const auto log_survival = [&](const Observed::Times& at) {
         return log_gamma_tail(shape, at.time_s / scale);
       };
       return (shape - 1.0) * lives.logs - lives.ended_s / scale -
              lives.ended * (shape * std::log(scale) + std::lgamma(shape)) +
              sum_over(lives.running, log_survival) - sum_over(lives.entries, log_survival);
     },
     [](double mean, double shape) { return gamma_law(shape, mean / shape); }},
    {"lognormal", "sigma",
     [](const Observed& lives, double mean, double sigma) {
       const double middle = std::log(lognormal_median(mean, sigma));
       const double squares =
           lives.squared_logs - 2.0 * middle * lives.logs + middle * middle * lives.ended;
       const auto log_survival = [&](const Observed::Times& at) {
         return log_normal_tail((at.log_time - middle) / sigma);
       };
       return -0.5 * squares / (sigma * sigma) - lives.logs -
              lives.ended * std::log(sigma * std::sqrt(2.0 * M_PI)) +
              sum_over(lives.running, log_survival) - sum_over(lives.entries, log_survival);
     },
     [](double mean, double sigma) { return lognormal(lognormal_median(mean, sigma), sigma); }}};

constexpr double kLeastForm = 0.05;
constexpr double kMostForm = 50.0;
constexpr int kBits = 24;

class Fit {
 public:
  Fit(const Family& family, const Observed& lives) : family_(family), lives_(lives) {
    // The exponential mean is their quotient; no other is further off than this.
    least_ = std::log((lives.sum_s - lives.entries_s) / lives.ended) - 5.0;
    most_ = std::log(lives.sum_s / lives.ended) + 12.0;
  }

  LawFit best(double confidence) const {
    LawFit fit;
    fit.name = family_.name;
    const auto [mean, form, most] = over_means();
    fit.log_likelihood = most;
    fit.parameters = family_.form == nullptr ? 1.0 : 2.0;
    fit.aic = 2.0 * fit.parameters - 2.0 * most;
    // Wilks, "The large-sample distribution of the likelihood ratio", 1938.
    const double z = std::sqrt(2.0) * inverse_erf(confidence);
    const double enough = most - 0.5 * z * z;
    const auto of_mean = [&](double x) { return over_forms(x).second; };
    fit.mean_s = {std::exp(mean), std::exp(edge(of_mean, mean, least_, enough)),
                  bounded(edge(of_mean, mean, most_, enough), most_)};
    if (family_.form != nullptr) {
      const double low = std::log(kLeastForm);
      const double high = std::log(kMostForm);
      const auto of_form = [&](double x) { return with_form(x).second; };
      fit.form = family_.form;
      fit.form_is = {std::exp(form), std::exp(edge(of_form, form, low, enough)),
                     bounded(edge(of_form, form, high, enough), high)};
    }
    fit.law = family_.law(std::exp(mean), std::exp(form));
    fit.text = written(fit);
    return fit;
  }

 private:
  using Found = std::pair<double, double>;  ///< where the likelihood is highest, and how high

  static double inverse_erf(double p) { return boost::math::erf_inv(p); }
  static double bounded(double at, double end) {
    return at >= end ? std::numeric_limits<double>::infinity() : std::exp(at);
  }

  double likelihood(double log_mean, double log_form) const {
    const double sum = family_.log_likelihood(lives_, std::exp(log_mean), std::exp(log_form));
    return std::isfinite(sum) ? sum : kLeast;
  }

  static Found highest(const std::function<double(double)>& of, double low, double high) {
    const auto [at, value] =
        boost::math::tools::brent_find_minima([&](double x) { return -of(x); }, low, high, kBits);
    return {at, -value};
  }

  /// The best form for a mean, and the best mean for a form.
  Found over_forms(double log_mean) const {
    if (family_.form == nullptr) return {0.0, likelihood(log_mean, 0.0)};
    return highest([&](double form) { return likelihood(log_mean, form); }, std::log(kLeastForm),
                   std::log(kMostForm));
  }
  Found with_form(double log_form) const {
    return highest([&](double mean) { return likelihood(mean, log_form); }, least_, most_);
  }

  struct Best {
    double mean, form, likelihood;
  };
  Best over_means() const {
    if (family_.form == nullptr) {
      const Found found = with_form(0.0);
      return {found.first, 0.0, found.second};
    }
    const Found form = highest([&](double x) { return with_form(x).second; }, std::log(kLeastForm),
                               std::log(kMostForm));
    return {with_form(form.first).first, form.first, form.second};
  }

  /// Where the likelihood falls below what is enough, on the way from its top to an end.
  static double edge(const std::function<double(double)>& of, double top, double end,
                     double enough) {
    if (of(end) >= enough) return end;
    const auto over = [&](double x) { return of(x) - enough; };
    const double low = std::min(top, end);
    const double high = std::max(top, end);
    std::uintmax_t steps = 40;
    const auto found = boost::math::tools::toms748_solve(
        over, low, high, [](double a, double b) { return b - a < 1e-4; }, steps);
    return end > top ? found.first : found.second;
  }

  const Family& family_;
  const Observed& lives_;
  double least_ = 0.0;
  double most_ = 0.0;
};

}  // namespace

namespace {

void check(const std::vector<Lifetime>& lives) {
  const auto ended =
      std::count_if(lives.begin(), lives.end(), [](const Lifetime& life) { return life.ended; });
  if (ended < 2) {
    throw std::invalid_argument(
        fmt::format("{} of {} times have ended; a law needs two", ended, lives.size()));
  }
  for (const Lifetime& life : lives) {
    if (!(life.time_s > 0)) throw std::invalid_argument("a time is not above 0");
    if (!(life.entry_s < life.time_s)) throw std::invalid_argument("a time is not after its entry");
  }
}

}  // namespace

LawFit fit_law(const std::string& name, const std::vector<Lifetime>& lives, double confidence) {
  check(lives);
  for (const Family& family : kFamilies) {
    if (family.name == name) return Fit(family, observed(lives)).best(confidence);
  }
  throw std::invalid_argument(fmt::format("no law is called '{}'", name));
}

std::vector<LawFit> fit_laws(const std::vector<Lifetime>& lives, double confidence) {
  check(lives);
  std::vector<LawFit> fits;
  const Observed seen = observed(lives);
  for (const Family& family : kFamilies) fits.push_back(Fit(family, seen).best(confidence));
  std::stable_sort(fits.begin(), fits.end(),
                   [](const LawFit& a, const LawFit& b) { return a.aic < b.aic; });
  return fits;
}

const LawFit& usual_among(const std::vector<LawFit>& fits, const std::string& usual, double ended) {
  // Hurvich and Tsai, "Regression and time series model selection in small samples", 1989.
  const auto corrected = [ended](const LawFit& fit) {
    const double k = fit.parameters;
    const double left = ended - k - 1.0;
    return left > 0 ? fit.aic + 2.0 * k * (k + 1.0) / left
                    : std::numeric_limits<double>::infinity();
  };
  const LawFit& best =
      *std::min_element(fits.begin(), fits.end(), [&](const LawFit& a, const LawFit& b) {
        return std::pair(corrected(a), a.parameters) < std::pair(corrected(b), b.parameters);
      });
  const auto found = std::find_if(fits.begin(), fits.end(), [&](const LawFit& fit) {
    return fit.name == usual && corrected(fit) < corrected(best) + 2.0;
  });
  return found == fits.end() ? best : *found;
}

Recommended recommended_among(const std::vector<LawFit>& fits, const std::string& usual,
                              const std::vector<Lifetime>& lives) {
  Recommended result;
  double sum_s = 0.0;
  double ended = 0.0;
  for (const Lifetime& life : lives) {
    sum_s += life.time_s - life.entry_s;
    ended += life.ended ? 1.0 : 0.0;
    result.longest_s = std::max(result.longest_s, life.time_s);
  }
  result.observed_mean_s = sum_s / ended;
  const auto is_far = [&](const LawFit& fit) {
    return fit.mean_s.value > result.longest_s && fit.mean_s.value > 3.0 * result.observed_mean_s;
  };
  result.law = &usual_among(fits, usual, ended);
  if (!is_far(*result.law)) return result;
  result.passed_over = result.law;
  // The exponential law has the observed mean, so there is one.
  result.law = &*std::find_if_not(fits.begin(), fits.end(), is_far);
  return result;
}

std::vector<std::pair<double, double>> survival_of(std::vector<Lifetime> lives) {
  // Who is taken away at a time was still there when others ended at it.
  std::sort(lives.begin(), lives.end(), [](const Lifetime& a, const Lifetime& b) {
    return a.time_s != b.time_s ? a.time_s < b.time_s : a.ended > b.ended;
  });
  std::vector<std::pair<double, double>> curve;
  std::vector<double> entries_s;
  for (const Lifetime& life : lives) entries_s.push_back(life.entry_s);
  std::ranges::sort(entries_s);
  std::size_t entered = 0;
  double left = 1.0;
  for (std::size_t i = 0; i < lives.size(); ++i) {
    if (!lives[i].ended) continue;
    while (entered < lives.size() && entries_s[entered] < lives[i].time_s) ++entered;
    left *= 1.0 - 1.0 / static_cast<double>(entered - i);
    if (!curve.empty() && curve.back().first == lives[i].time_s) {
      curve.back().second = left;
    } else {
      curve.emplace_back(lives[i].time_s, left);
    }
  }
  return curve;
}

}  // namespace nines
