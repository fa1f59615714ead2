// The words in a drawing of a topology, shared by the GUI and the report.
#pragma once

#include <string>
#include <vector>

#include "studies/report/format/localiser.hpp"
#include "topologies/layout/table_layout.hpp"

namespace nines::report {

/// Returns a short text such as "2 of 4 needed" or "1 active, 1 standby".
std::string describe_redundancy(const TopologyGroup& group, const Localiser& i18n);
/// Returns "primary", "standby" and so on; "" for `MemberRole::none`.
std::string role_name(MemberRole role, const Localiser& i18n);
/// Returns "sync", "async, 200 ms" and so on.
std::string stream_label_text(const StreamLabel& label, const Localiser& i18n);
/// Returns the second line of the stream's label in a design: "" unless the stream is idle.
std::string stream_note(const ReplicationStream& stream, const Localiser& i18n);
/// Returns where the members of a row without cards are drawn: "on host-1, host-2".
std::string describe_row_without_cards(const Topology& topology, const TableLayout& layout,
                                       const TableLayout::Row& row, const Localiser& i18n);
/// Returns the explanation of `entry`, in as many lines as it has room for or fewer.
std::vector<std::string> key_lines(const Topology& topology, const KeyEntry& entry,
                                   const Localiser& i18n);

}  // namespace nines::report
