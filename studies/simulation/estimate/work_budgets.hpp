// How much work each command may do, in estimated CPU time (cpu_time.hpp). The sampler's own
// tuning, which divides its time among branches, is in rare_events/sampling.
#pragma once

namespace nines {

// One design.
inline constexpr double kInitialPlainCpuBudget_s = 1.2;  ///< plain runs before rare-event sampling
inline constexpr double kMaxPlainCpu_s = 5.0;          ///< more plain runs than the default number
inline constexpr double kMaxDefaultPlainCpu_s = 20.0;  ///< if rare-event sampling does not apply
inline constexpr double kFirstRunsCpuBudget_s = 2.0;  ///< fewer runs than a block, if they are slow
inline constexpr double kTypicalRunsCpuBudget_s = 0.3;   ///< with typical values, in a study
inline constexpr double kLifetimeRunsCpuBudget_s = 1.0;  ///< if nothing is ever repaired
/// Sampling doubles, until it has taken this long, while a confidence interval spans a limit.
inline constexpr double kOpenVerdictCpuBudget_s = 2.0;

// Its rare-event sampling.
inline constexpr double kMinRareEventCpu_s = 0.08;
inline constexpr double kRareCauseCoverageCpuBudget_s = 60.0;  ///< to try every rare cause
inline constexpr double kFinePrecisionCpuBudget_s = 0.6;       ///< to bring the downtime to 5 %
inline constexpr double kLossPrecisionCpuBudget_s = 1.2;  ///< losses and failed requests to 10 %
inline constexpr double kRareEventCpuBudget_s = 3.0;      ///< the downtime to 10 %
inline constexpr double kExtendedRareEventCpuBudget_s = 12.0;  ///< if that is likely enough
inline constexpr double kMaxCpuPerSampledRun_s = 0.2;  ///< a default run does not try slower ones
inline constexpr double kMaxDefaultPilotCpu_s = 5.0;   ///< a default run gives up a slower pilot
inline constexpr double kMaxDefaultBlockCpu_s = 10.0;  ///< and a slower block

// Its trials of single events.
inline constexpr double kEventTrialsCpuBudget_s = 0.2;
inline constexpr double kBriefEventTrialsCpuBudget_s = 0.02;  ///< of one among many designs
inline constexpr double kMaxEventTrialsCpu_s = 1.0;           ///< to try each kind
inline constexpr double kMaxJudgedEventTrialsCpu_s = 10.0;    ///< to try each, with an RTO or RPO

// The check of a fixed number of runs for rare causes.
inline constexpr double kMinCpuForRareCauseCheck_s = 1.0;  ///< a few quicker runs are not checked
inline constexpr double kMinRareCauseCpuBudget_s = 1.0;    ///< or as long as the runs took

// Uncertain inputs. They get as long as the simulation took, within these limits.
inline constexpr double kMinInfluenceCpuBudget_s = 0.3;
inline constexpr double kMaxInfluenceCpu_s = 60.0;
inline constexpr double kMinInputSamplingCpuBudget_s = 0.5;
inline constexpr double kWarmUpSearchCpuBudget_s = 20.0;  ///< the warm-ups of all samples together

// Comparisons and reviews.
inline constexpr double kRegressionCheckCpuBudget_s = 60.0;
inline constexpr double kReviewCpuBudget_s = 14.0;
inline constexpr double kLargeReviewCpuBudget_s = 90.0;  ///< if variants would get too few runs

// Plans.
inline constexpr double kSearchCpuBudget_s = 80.0;
inline constexpr double kSearchPatience_s = 4.0;     ///< since the best design last improved
inline constexpr double kQuickPlanCpuTime_s = 2.0;   ///< until then, a clear choice gets more runs
inline constexpr double kFinalistCpuBudget_s = 0.2;  ///< plain runs of each design that is shown

// Purchase reports.
inline constexpr double kYearForecastCpuBudget_s = 3.0;  ///< for each design
inline constexpr double kCpuBudgetPerTrial_s = 5.0;      ///< a selection with one input changed
inline constexpr double kTotalTrialCpuBudget_s = 90.0;   ///< all such trials
inline constexpr double kCpuBudgetForAllInputs_s = 2.0;  ///< until then, minor inputs get trials

}  // namespace nines
