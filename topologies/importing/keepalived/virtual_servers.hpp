// Translates the `virtual_server` blocks of keepalived (Linux Virtual Server) to groups.
//
// `lvs_sched`, `quorum` and `sorry_server` become `balance`, `min_healthy` and `backup`. In a
// check, `delay_loop` (default 60 s), `connect_timeout` (5 s) and `delay_before_retry` (1 s; HTTP:
// 3 s) become `interval`, `timeout` and `fast_interval`, and `fall` is `retry` (1) plus 1. DNS and
// script checks have other defaults. HTTP, SSL, SMTP, DNS and script checks are of layer 7.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "topologies/importing/common/draft.hpp"
#include "topologies/importing/keepalived/deployment.hpp"

namespace nines::keepalived {

/// The health check of a real server, with inherited values and defaults filled in.
struct EffectiveCheck {
  std::string keyword = {};  ///< empty: no check
  double interval_s = 0.0;
  double retry_interval_s = 0.0;
  double timeout_s = 0.0;
  int retries = 0;
  bool operator==(const EffectiveCheck&) const = default;
};

EffectiveCheck effective_check(const VirtualServer& server, const RealServer& real_server);
/// Returns the check that the model uses for all real servers: that of the first checked one.
EffectiveCheck modelled_check(const VirtualServer& server);

/// Returns the real servers whose weight is not 0.
std::vector<const RealServer*> serving_real_servers(const VirtualServer& server);

/// Returns the virtual servers that have a serving real server. If several hosts define one, the
/// first host's counts.
std::vector<const VirtualServer*> find_virtual_servers(const Deployment& deployment,
                                                       Messages& messages);

class VirtualServerTranslator {
 public:
  VirtualServerTranslator(const std::vector<const VirtualServer*>& servers, TopologyDraft& draft,
                          Messages& messages);

  /// Adds the group of `server` and its new real servers to the draft. Returns the group's name.
  std::string add_group(const VirtualServer& server);

 private:
  std::string find_or_add_component(const RealServer& server);
  std::string format_detection(const VirtualServer& server);

  TopologyDraft& draft_;
  Messages& messages_;
  std::set<std::string> multi_process_hosts_;  ///< addresses with several ports in one group
  std::map<std::string, std::string> component_by_key_;
  std::map<std::string, std::string> domain_by_address_;
};

}  // namespace nines::keepalived
