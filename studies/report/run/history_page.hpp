// Presents what `nines fit` finds in incident lists and monitoring data.
#pragma once

#include "studies/records/history/rates.hpp"
#include "studies/report/page/page.hpp"

namespace nines::report {

struct OutageHistoryFit {
  std::vector<std::string> file_names;
  const history::OutageHistory& seen;
  std::vector<history::MeasuredKey> failure_mode;
  std::vector<history::MeasuredKey> common_cause;  ///< empty if there was none
  std::string failure_mode_path;                   ///< for the `--set` options
};

Page outage_history_page(const OutageHistoryFit& fit, Language language);

/// Says which records were joined or left out.
BulletList record_notes_list(const Localiser& i18n, const history::Notes& notes);
/// Returns "common cause", "start not seen", "end not seen" or "".
std::string outage_remark(const Localiser& i18n, const history::ObservedOutage& outage);

}  // namespace nines::report
