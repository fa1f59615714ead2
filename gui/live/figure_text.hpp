// Words the figures of a design, and what one design gains over another, in a few words each.
#pragma once

#include <QCoreApplication>
#include <optional>
#include <string>
#include <vector>

#include "gui/live/estimator.hpp"
#include "gui/style/painted_page.hpp"
#include "studies/report/page/page.hpp"

namespace nines::gui {

struct FigureText {
  Q_DECLARE_TR_FUNCTIONS(FigureText)
};

struct LabelledVerdict {
  std::string label;  ///< "SLO 99.9 %"
  Verdict verdict = Verdict::not_shown;
};
/// Returns each objective and rule once, with its worst verdict among the services.
std::vector<LabelledVerdict> verdicts_by_label(const Assessment& assessment);
/// Figures that are not complete meet nothing, and provisional ones miss nothing either.
std::vector<LabelledVerdict> verdicts_by_label(const DesignFigures& figures);

/// Adds a sign and a label for each verdict, in rows of at most `width`. Returns the box of all.
QRectF add_verdict_signs(PaintedPage& page, const std::vector<LabelledVerdict>& verdicts,
                         QPointF top_left, double width);

/// Returns the index of the top-level service with the most downtime.
std::size_t least_available_service(const Estimates& estimates);

/// Formats a yearly value for the reporting period: "86 min", "37", "6,600 EUR".
QString format_measure(const Estimates& estimates, ComparedMeasure measure, double value);
/// Returns the downtime of the least available service, or "…" without figures.
QString downtime_text(const DesignFiguresPtr& figures);
/// Returns the yearly cost, or "" if there is none.
QString cost_text(const DesignFiguresPtr& figures);

/// Returns "79 min less", "none" or "unclear", with the confidence interval as the note.
report::Text difference_text(const Estimates& estimates, const DesignDifference& difference);

/// What a version gained and cost. All is empty unless both have settled figures.
struct StepFigures {
  StepFigures(const DesignFiguresPtr& before, const DesignFiguresPtr& after);

  report::Text downtime = {};
  QString cost = {};  ///< "+400 EUR"
  std::vector<std::string> now_missed = {};
  std::vector<std::string> now_met = {};
};

}  // namespace nines::gui
