#include "studies/simulation/incidents/event_bytes.hpp"

#include "engine/base/field_codec.hpp"

namespace nines {

constexpr std::uint64_t kEventFormatVersion = 2;

template <class Codec>
void visit_fields(Codec& codec, Estimate& e) {
  codec(e.value, e.low, e.high);
}
template <class Codec>
void visit_fields(Codec& codec, IncidentEvent& event) {
  codec(event.cause.kind, event.cause.subject, event.cause.detail, event.components, event.count);
}
template <class Codec>
void visit_fields(Codec& codec, SingleEvents::Row& row) {
  Incident& i = row.incident;
  bool unused = false;
  codec(row.kind, i.events, i.role, i.per_year, i.outage_s.typical, i.outage_s.bad,
        i.recovery_point_s.typical, i.recovery_point_s.bad, i.permanent_share,
        i.groups_lost_for_good, i.downtime_per_year_s, i.outages_per_year, i.lost_writes_per_year,
        i.data_losses_per_year, i.permanent_losses_per_year, i.miss_shares, unused, i.is_covered,
        i.guests_down);
}
template <class Codec>
void visit_fields(Codec& codec, EventMisses& misses) {
  codec(misses.share, misses.mean_s);
}
/// This last part is optional. Without it, the verdicts on the events are open.
template <class Codec>
void visit_misses_with_mean_repairs(Codec& codec, SingleEvents& events) {
  for (SingleEvents::RowsByService* const all : {&events.by_service, &events.with_typical_values}) {
    for (auto& [service, rows] : *all) {
      for (SingleEvents::Row& row : rows) codec(row.incident.misses_with_mean_repairs);
    }
  }
}
template <class Codec>
void visit_fields(Codec& codec, SingleEvents& events) {
  codec(events.by_service, events.per_year_by_kind, events.has_enough_trials,
        events.with_typical_values, events.cpu_s);
}

std::string serialize_single_events(const SingleEvents& events) {
  FieldWriter encoder;
  encoder.write_varint(kEventFormatVersion);
  SingleEvents fields = events;
  encoder(fields);
  visit_misses_with_mean_repairs(encoder, fields);
  return encoder.take_bytes();
}

SingleEvents deserialize_single_events(std::string_view bytes) {
  FieldReader decoder(bytes);
  if (decoder.read_varint() != kEventFormatVersion) ByteReader::throw_corrupt();
  SingleEvents events;
  decoder(events);
  if (!decoder.at_end()) visit_misses_with_mean_repairs(decoder, events);
  decoder.expect_end();
  return events;
}

}  // namespace nines
