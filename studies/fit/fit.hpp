// Fitting: which law of a time do observed lifetimes follow? Those that have not ended count, too.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/random/distribution.hpp"
#include "engine/statistics/interval.hpp"

namespace nines {

struct Lifetime {
  double time_s = 0.0;
  bool ended = true;     ///< false: it was still running then, or was taken away
  double entry_s = 0.0;  ///< age at which observation began (left truncation); less than `time_s`
};

struct LawFit {
  std::string name;  ///< "weibull"
  Estimate mean_s;   ///< with its interval; infinite where the data do not bound it
  std::string form;  ///< "shape", "sigma"; empty: the law has the mean alone
  std::optional<Estimate> form_is;
  double log_likelihood = 0.0;
  double parameters = 1.0;
  double aic = 0.0;  ///< Akaike, "A new look at the statistical model identification", 1974
  LawPtr law;
  /// As the language writes it, to three digits: "weibull(shape=1.37 mean=815d (700d..950d))".
  std::string text;
};

/// Laws by maximum likelihood, the best first; intervals are those of the profile likelihood. The
/// likelihood of a life is conditional on its survival to `entry_s` (Klein and Moeschberger,
/// "Survival Analysis", 2003, section 3.5).
/// Throws std::invalid_argument with fewer than two lives that ended, or a time that is not above
/// 0.
std::vector<LawFit> fit_laws(const std::vector<Lifetime>& lives, double confidence);
/// The same of one law alone, by its name.
LawFit fit_law(const std::string& name, const std::vector<Lifetime>& lives, double confidence);

/// Of laws that fit alike the usual one: within 2 of the best by AIC there is no reason to take
/// another (Burnham, Anderson, "Model Selection and Multimodel Inference", 2002, section 2.6). Few
/// lives that ended do not tell two parameters: AIC is corrected for their number.
const LawFit& usual_among(const std::vector<LawFit>& fits, const std::string& usual, double ended);

struct Recommended {
  const LawFit* law = nullptr;
  /// A law that fits better, whose mean follows from a tail that nobody has seen; may be null.
  const LawFit* passed_over = nullptr;
  double longest_s = 0.0;        ///< time that was observed
  double observed_mean_s = 0.0;  ///< all time over all failures
};
/// The usual law, unless its mean is both longer than any time that was observed and three times
/// the observed time for each failure.
Recommended recommended_among(const std::vector<LawFit>& fits, const std::string& usual,
                              const std::vector<Lifetime>& lives);

/// Kaplan and Meier, "Nonparametric estimation from incomplete observations", 1958: the share that
/// still lives after each time at which some ended.
std::vector<std::pair<double, double>> survival_of(std::vector<Lifetime> lives);

}  // namespace nines
