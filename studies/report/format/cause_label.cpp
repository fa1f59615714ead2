#include "studies/report/format/cause_label.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "studies/report/format/text.hpp"
#include "topologies/features/objectives/covered_events.hpp"

namespace nines::report {
namespace {

struct CauseLabel {
  std::string subject;
  std::string reason = {};  ///< starts with ": " unless empty
};

/// The names of random draws seed random streams, so they cannot follow the glossary themselves.
const char* random_draw_label(const std::string& name) {
  if (name == "bad release") return label_of(DowntimePhase::bad_deployment);
  return name == "long election" ? "long leader election" : name.c_str();
}

CauseLabel label_of_cause(const Cause& cause, const TranslateTerm& translate) {
  const std::string detail = cause.detail.empty() ? "" : " " + cause.detail;
  switch (cause.kind) {
    case Cause::Kind::phase:
      return {cause.subject, ": " + translate(label_of(cause.phase)) +
                                 (detail.empty() ? "" : " '" + cause.detail + "'")};
    case Cause::Kind::random_draw:
      return {cause.subject, ": " + translate(random_draw_label(cause.detail))};
    case Cause::Kind::misplaced_role:
      return {"active member unreachable, with no failover"};
    case Cause::Kind::partial_outage:
      return {translate("partial outage")};
    case Cause::Kind::other_cut_sets:
      return {"other combinations of failures"};
    case Cause::Kind::failover:
      return {cause.subject + detail + " " + translate(label_of(DowntimePhase::failover))};
    case Cause::Kind::maintenance:
      return {fmt::format("{} '{}'{}", translate(label_of(DowntimePhase::maintenance)),
                          cause.subject, detail)};
    case Cause::Kind::event:
      if (!is_scripted_fault(cause)) break;
      return {cause.subject + " " + translate("scripted fault")};
    case Cause::Kind::component:
    case Cause::Kind::load_only:
    case Cause::Kind::no_host:
    case Cause::Kind::no_members:
    case Cause::Kind::load_surge:
    case Cause::Kind::other:
      break;
  }
  return {key_of(cause)};
}

}  // namespace

std::string format_outage_cause(const std::vector<Cause>& causes, const TranslateTerm& translate) {
  if (causes.size() == 2 && causes.back().kind == Cause::Kind::partial_outage)
    return format_outage_cause({causes.front()}, translate) + ": " + translate("partial outage");
  std::vector<CauseLabel> labels;
  labels.reserve(causes.size());
  for (const Cause& cause : causes) labels.push_back(label_of_cause(cause, translate));
  // A reason at the end would seem to apply to all causes.
  std::stable_partition(labels.begin(), labels.end(),
                        [](const CauseLabel& label) { return !label.reason.empty(); });
  const bool is_reason_shared = std::ranges::all_of(
      labels, [&](const CauseLabel& label) { return label.reason == labels.front().reason; });
  std::string text = join(labels, " + ", [&](const CauseLabel& label) {
    return label.subject + (is_reason_shared && &label != &labels.back() ? "" : label.reason);
  });
  std::ranges::replace(text, '/', ' ');
  return strip_failure_domain_prefix(text);
}

}  // namespace nines::report
