#include "studies/sweeps/store/migration.hpp"

#include <array>
#include <bit>
#include <map>
#include <vector>

#include <fmt/format.h>

#include "engine/base/bytes.hpp"
#include "models/measures/summary_bytes.hpp"
#include "studies/sweeps/store/schema.hpp"

namespace nines::store {
namespace {

/// Copies a summary of format 1 or 2 into format 3. Both lack the `extra_measure_sums` and the last
/// field of a `RunsSummary`; format 1 also lacks the exact values in the bins of sketches. The
/// arguments of the visitor only tell it the type of the next field.
struct OldSummaryConverter {
  ByteReader& in;
  ByteWriter& out;
  std::uint64_t format;

  std::uint64_t copy_varint() const {
    const std::uint64_t value = in.at_end() ? 0 : in.read_varint();
    out.write_varint(value);
    return value;
  }
  std::size_t copy_item_count() const {
    const std::size_t count = in.read_item_count();
    out.write_varint(count);
    return count;
  }
  void operator()(std::uint64_t) const { copy_varint(); }
  void operator()(std::uint32_t) const { copy_varint(); }
  void operator()(double) const { out.write_double(in.read_double()); }
  void maximum(double value) const { (*this)(value); }
  void unstored(const QuantileSketch&) const {}
  void operator()(const KeyedSums&) const { out.write_varint(0); }
  void operator()(const BivariateRunSums&) const {
    if (copy_varint() > 0) (*this)(std::array<double, 6>());
  }
  void operator()(const QuantileSketch&) const {
    const std::uint64_t zeros = copy_varint();
    const std::size_t bins = copy_item_count();
    if (zeros > 0 || bins > 0) maximum(0.0);
    for (std::size_t bin = 0; bin < bins; ++bin) {
      copy_varint();  // the bin's number
      const std::uint64_t count_and_flag = in.read_varint() << (format == 1 ? 1U : 0U);
      out.write_varint(count_and_flag);
      if ((count_and_flag & 1U) != 0) out.write_float(in.read_float());
    }
  }
  void operator()(const DurationsWithCensoring&) const {
    for (int left = 2 * std::popcount(copy_varint()); left > 0; --left) (*this)(QuantileSketch());
  }
  template <class T>
  void operator()(const std::vector<T>&) const {
    for (std::size_t left = copy_item_count(); left > 0; --left) (*this)(T());
  }
  template <class T, std::size_t kSize>
  void operator()(const std::array<T, kSize>& items) const {
    for (const T& item : items) (*this)(item);
  }
  template <class Key, class Value>
  void operator()(const std::map<Key, Value>&) const {
    for (std::size_t left = copy_item_count(); left > 0; --left) (*this)(Key()), (*this)(Value());
  }
  template <class T>
  void operator()(const T& record) const {
    T::visit_fields(*this, record);
  }
};

std::string in_current_format(const std::string& old_summary) {
  static_assert(kSummaryFormatVersion == 3, "extend the conversion of summaries");
  ByteReader in(old_summary);
  ByteWriter out;
  out.write_varint(kSummaryFormatVersion);
  OldSummaryConverter{in, out, in.read_varint()}(RunsSummary());
  in.expect_end();
  return out.take_bytes();
}

/// Only plain blocks have old formats. The rare-event blocks of 0.1.0, numbered from 2^31, came
/// from another method. They stay, but nothing asks for those numbers.
void convert_summaries(const Database& database, const char* table) {
  std::vector<std::int64_t> rows;
  Statement find = database.prepare(fmt::format(
      "SELECT rowid FROM {} WHERE runs > 0 AND substr(summary, 1, 1) IN (x'01', x'02')", table));
  while (find.step()) rows.push_back(find.column_int(0));
  Statement read = database.prepare(fmt::format("SELECT summary FROM {} WHERE rowid = ?", table));
  Statement write =
      database.prepare(fmt::format("UPDATE {} SET summary = ? WHERE rowid = ?", table));
  for (const std::int64_t row : rows) {
    std::string summary;
    for (read.bind_all(row); read.step();) summary = in_current_format(read.column_text(0));
    write.bind_all(Blob{summary}, row).step();
  }
}

/// Layouts 2 and 3 have no archives, and one version for all designs. Three releases call
/// themselves 0.1.0; the layout and the key 'precise' tell them apart.
void add_archives_and_versions(const Database& database, std::int64_t layout) {
  create_archive_tables(database);
  database.execute(fmt::format(R"(
    ALTER TABLE design ADD COLUMN simulator TEXT;
    ALTER TABLE design ADD COLUMN build TEXT;
    UPDATE design SET
      simulator = (SELECT value FROM study WHERE key = 'version'),
      build = 'layout {}.' || (SELECT count(*) FROM study WHERE key = 'precise')
    WHERE id IN (SELECT id >> 32 FROM block);)",
                               layout));
}

/// Up to layout 4, a key recorded each estimator that a release had corrected. 'copies' allowed
/// rare-event sampling; without 'precise', the release had none to allow. Stores before 0.4.0 have
/// no table of designs.
void convert_settings(const Database& database) {
  // The current study passes through as archive 0, so that each step is written once.
  database.execute(R"(
    INSERT INTO archived_study SELECT 0, key, value FROM study;
    INSERT INTO archived_study
      SELECT archive, 'rare_events',
        CASE WHEN max(key = 'copies') OR NOT max(key = 'precise') THEN 'sampled' ELSE 'off' END
      FROM archived_study GROUP BY archive;
    INSERT OR IGNORE INTO archived_study
      SELECT DISTINCT archive, column1, '' FROM archived_study, (VALUES ('table'), ('table_path'));
    DELETE FROM archived_study WHERE key IN
      ('copies', 'precise', 'differences', 'frequent impact', 'assessment', 'work');
    DELETE FROM study;
    INSERT INTO study SELECT key, value FROM archived_study WHERE archive = 0;
    DELETE FROM archived_study WHERE archive = 0;)");
}

}  // namespace

bool needs_migration(const Database& database) {
  // The file header, which was checked before, may lag behind the WAL.
  const std::int64_t layout = database.query_int("PRAGMA user_version");
  check_layout(database.path(), layout);
  return layout != kCurrentLayout;
}

void migrate(const Database& database) {
  database.in_transaction([&] {
    if (const std::int64_t layout = database.query_int("PRAGMA user_version"); layout < 4)
      add_archives_and_versions(database, layout);
    convert_settings(database);
    convert_summaries(database, "block");
    convert_summaries(database, "archived_block");
    database.execute(fmt::format("PRAGMA user_version = {}", kCurrentLayout));
  });
  // Old releases read the layout from the file header, and must see that they cannot write.
  database.execute("PRAGMA wal_checkpoint(FULL)");
}

}  // namespace nines::store
