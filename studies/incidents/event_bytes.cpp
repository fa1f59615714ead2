#include "studies/incidents/event_bytes.hpp"

#include "engine/base/bytes.hpp"

namespace nines {
namespace {

constexpr std::uint64_t kEventFormatVersion = 2;

// `visit_fields` lists each struct once, for both the encoder and the decoder.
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

template <class T>
concept WholeNumber = std::is_integral_v<T> || std::is_enum_v<T>;

struct EventEncoder {
  ByteWriter bytes;

  template <class... Fields>
  void operator()(Fields&... fields) {
    (encode(fields), ...);
  }
  void encode(double& value) { bytes.write_double(value); }
  void encode(std::string& text) { bytes.write_string(text); }
  template <class T>
  void encode(std::vector<T>& items) {
    bytes.write_varint(items.size());
    for (T& item : items) encode(item);
  }
  template <class Key, class Value>
  void encode(std::map<Key, Value>& entries) {
    bytes.write_varint(entries.size());
    for (auto& [key, value] : entries) (*this)(key, value);
  }
  template <class T>
  void encode(T& value) {
    if constexpr (WholeNumber<T>) {
      bytes.write_varint(static_cast<std::uint64_t>(value));
    } else {
      visit_fields(*this, value);
    }
  }
};

struct EventDecoder {
  ByteReader bytes;

  template <class... Fields>
  void operator()(Fields&... fields) {
    (decode(fields), ...);
  }
  void decode(double& value) { value = bytes.read_double(); }
  void decode(std::string& text) { text = bytes.read_string(); }
  template <class T>
  void decode(std::vector<T>& items) {
    for (std::size_t left = bytes.read_item_count(); left > 0; --left) decode(items.emplace_back());
  }
  template <class Key, class Value>
  void decode(std::map<Key, Value>& entries) {
    for (std::size_t left = bytes.read_item_count(); left > 0; --left) {
      Key key{};
      decode(key);
      decode(entries[key]);
    }
  }
  template <class T>
  void decode(T& value) {
    if constexpr (WholeNumber<T>) {
      value = static_cast<T>(bytes.read_varint());
    } else {
      visit_fields(*this, value);
    }
  }
};

}  // namespace

std::string serialize_single_events(const SingleEvents& events) {
  EventEncoder encoder;
  encoder.bytes.write_varint(kEventFormatVersion);
  SingleEvents fields = events;
  encoder(fields);
  visit_misses_with_mean_repairs(encoder, fields);
  return encoder.bytes.take_bytes();
}

SingleEvents deserialize_single_events(std::string_view bytes) {
  EventDecoder decoder{ByteReader(bytes)};
  if (decoder.bytes.read_varint() != kEventFormatVersion) ByteReader::throw_corrupt();
  SingleEvents events;
  decoder(events);
  if (!decoder.bytes.at_end()) visit_misses_with_mean_repairs(decoder, events);
  decoder.bytes.expect_end();
  return events;
}

}  // namespace nines
