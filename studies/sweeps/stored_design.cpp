#include "studies/sweeps/stored_design.hpp"

namespace nines {

void start_study_design(DesignDriver& driver) {
  driver.follow_stopping_rules();
  driver.request_caveats();
}

bool resume_study_design(DesignDriver& driver, const Store& store, std::uint32_t design) {
  store.for_each_response_time_distribution(design, [&](const std::string& encoded) {
    decode_response_distributions(encoded, driver.design().system->services);
  });
  const StoredDesignMetadata stored = store.find_design(design).value_or(StoredDesignMetadata{});
  const auto add_blocks = [&] {
    store.for_each_block(design, [&](const BlockResult& block) { driver.add_block(block); });
  };
  const StopReason reason =
      stored.stop_reason == "precision" ? StopReason::precision : StopReason::run_limit;
  if (stored.is_of_this_release() || driver.design().solved_form) {
    start_study_design(driver);
    add_blocks();
    if (!driver.has_pending_blocks() || !stored.stop_reason) return !driver.has_pending_blocks();
    driver.adopt_blocks([] {}, reason);
  } else {
    driver.adopt_blocks(add_blocks, reason);
  }
  // Shards that split the runs of a design mark none as finished.
  const bool has_all_runs =
      driver.summary().runs >= driver.design().campaign.runs && !driver.has_requested_rare_events();
  return driver.summary().runs > 0 && (stored.stop_reason || has_all_runs);
}

}  // namespace nines
