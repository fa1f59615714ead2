#include "models/policies/raid_layout.hpp"

#include <algorithm>
#include <cmath>

namespace nines {
namespace {

constexpr int kMaxRaidzParity = 3;
constexpr double kSectorBytes = 4096.0;           // ashift=12
constexpr double kDefaultRecordBytes = 131072.0;  // zfsprops(7), recordsize

/// Each row of a record has its own parity, and the record is padded to a multiple of the parity
/// plus one sectors (OpenZFS, `vdev_raidz_asize`).
double data_share_of_raidz(const RaidLayout& layout, double record_bytes) {
  // A record is a power of two, whether its size is written as 128kB or as 131kB.
  const double data = std::exp2(std::max(0.0, std::round(std::log2(record_bytes / kSectorBytes))));
  const double parity = layout.tolerated_losses * std::ceil(data / layout.data_disks());
  const double unit = layout.tolerated_losses + 1.0;
  return data / (unit * std::ceil((data + parity) / unit));
}

}  // namespace

bool is_striped_raid(const GroupSpec& spec) {
  const int level = spec.level.value_or(0);
  return level == 10 || level == 50 || level == 60;
}

bool has_disk_sets(const GroupSpec& spec) {
  return is_striped_raid(spec) || (spec.parity && spec.set_size);
}

bool is_raidz(const GroupSpec& spec) {
  return spec.parity && *spec.parity <= kMaxRaidzParity &&
         (spec.record_size_bytes || !spec.spans_hosts);
}

/// The levels are those of Chen et al., ACM Computing Surveys 26(2), 1994, section 3.
RaidLayout raid_layout(const GroupSpec& spec, std::size_t disks) {
  RaidLayout layout{disks};
  auto level = spec.level.value_or(0);
  if (has_disk_sets(spec)) layout.set_size = static_cast<std::size_t>(spec.set_size.value_or(2));
  if (is_striped_raid(spec)) level /= 10;
  layout.tolerated_losses = spec.parity  ? *spec.parity
                            : level == 1 ? static_cast<int>(layout.set_size) - 1
                            : level == 5 ? 1
                                         : 2;
  layout.needed_to_write = layout.needed_to_read =
      std::max(spec.min_healthy.value_or(1), layout.data_disks());
  layout.needed_for_recent_writes = layout.data_disks();
  // Two halves of the hosts must not both take writes (MinIO, `defaultWQuorum`).
  if (spec.parity && spec.spans_hosts && !is_raidz(spec) && !spec.min_healthy) {
    layout.needed_to_write =
        std::max(layout.needed_to_read, static_cast<int>(layout.set_size) / 2 + 1);
    // A new object gets one more parity piece for each absent disk, up to half of the set.
    layout.needed_for_recent_writes =
        std::min(layout.data_disks(), static_cast<int>(layout.set_size + 1) / 2);
  }
  return layout;
}

double usable_bytes_of_raid(const GroupSpec& spec, std::span<const double> sizes_bytes) {
  const RaidLayout layout = raid_layout(spec, sizes_bytes.size());
  const double data_disks =
      is_raidz(spec) && layout.data_disks() > 0
          ? static_cast<double>(layout.set_size) *
                data_share_of_raidz(layout, spec.record_size_bytes.value_or(kDefaultRecordBytes))
          : layout.data_disks();
  double bytes = 0.0;
  // A set uses only as much of each disk as its smallest has.
  for (std::size_t first = 0; first + layout.set_size <= sizes_bytes.size();
       first += layout.set_size)
    bytes += data_disks * std::ranges::min(sizes_bytes.subspan(first, layout.set_size));
  return bytes;
}

}  // namespace nines
