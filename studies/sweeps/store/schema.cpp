#include "studies/sweeps/store/schema.hpp"

#include <array>
#include <cerrno>
#include <cstring>
#include <fstream>

#include <fmt/format.h>

#include "studies/sweeps/store/store.hpp"

namespace nines::store {
namespace {

constexpr int kApplicationId = 0x6E696E65;            // "nine" in ASCII
constexpr int kBlockStoreApplicationId = 0x6E696E62;  // "ninb"

// For the encoding of `block.summary`, see models/measures/summary_bytes.hpp.
constexpr const char* kStudyTablesSql = R"(
CREATE TABLE study(key TEXT PRIMARY KEY, value TEXT NOT NULL) WITHOUT ROWID;
CREATE TABLE file(              -- that the topology and its designs name
  name TEXT PRIMARY KEY,
  content BLOB NOT NULL
) WITHOUT ROWID;
CREATE TABLE design(
  id INTEGER PRIMARY KEY,       -- from 1
  label TEXT NOT NULL,
  stopped_by TEXT,              -- 'runs', 'precision' or 'solved'; null: it is not done
  simulator TEXT,               -- the versions of nines that simulated its blocks
  build TEXT                    -- the program that last wrote or replayed them
);
CREATE TABLE level(
  design INTEGER NOT NULL REFERENCES design(id),
  factor TEXT NOT NULL,
  value TEXT,                   -- null: as the topology has it
  PRIMARY KEY(design, factor)
) WITHOUT ROWID;
CREATE TABLE block(
  id INTEGER PRIMARY KEY,       -- design * 2^32 + number of the block, from 0
  runs INTEGER NOT NULL,
  summary BLOB NOT NULL
);
CREATE TABLE law(               -- of response times, that summaries name
  design INTEGER NOT NULL REFERENCES design(id),
  content BLOB NOT NULL,
  PRIMARY KEY(design, content)
) WITHOUT ROWID;
CREATE TABLE estimate(
  design INTEGER NOT NULL REFERENCES design(id),
  subject TEXT NOT NULL,        -- service or group; empty: the whole topology
  measure TEXT NOT NULL,
  value REAL, low REAL, high REAL,  -- null: infinite
  PRIMARY KEY(design, subject, measure)
) WITHOUT ROWID;
CREATE VIEW designs AS
  SELECT d.id, d.label, d.stopped_by,
    (SELECT sum(b.runs) FROM block b WHERE b.id BETWEEN d.id << 32 AND (d.id << 32) + 4294967295)
      AS runs,
    e.subject AS service, e.value AS unavailability, e.low AS unavailability_low,
    e.high AS unavailability_high,
    (SELECT c.value FROM estimate c WHERE c.design = d.id AND c.measure = 'cost_per_year')
      AS cost_per_year
  FROM design d LEFT JOIN estimate e ON e.design = d.id AND e.measure = 'unavailability'
  ORDER BY d.id, e.subject;
CREATE VIEW estimates AS
  SELECT e.design, d.label, e.subject, e.measure, e.value, e.low, e.high
  FROM estimate e JOIN design d ON d.id = e.design;
CREATE VIEW progress AS
  SELECT count(*) AS designs, count(stopped_by) AS done,
    (SELECT count(*) FROM block) AS blocks, (SELECT sum(runs) FROM block) AS runs
  FROM design;
)";

// Each `archived_` table has an archive number, followed by the columns of the original table.
constexpr const char* kArchiveTablesSql = R"(
CREATE TABLE archived_study(
  archive INTEGER NOT NULL, key TEXT NOT NULL, value TEXT NOT NULL,
  PRIMARY KEY(archive, key)
) WITHOUT ROWID;
CREATE TABLE archived_design(
  archive INTEGER NOT NULL, id INTEGER NOT NULL, label TEXT NOT NULL, stopped_by TEXT,
  simulator TEXT, build TEXT,
  PRIMARY KEY(archive, id)
) WITHOUT ROWID;
CREATE TABLE archived_block(
  archive INTEGER NOT NULL, id INTEGER NOT NULL, runs INTEGER NOT NULL, summary BLOB NOT NULL,
  PRIMARY KEY(archive, id)
);
CREATE TABLE archived_law(
  archive INTEGER NOT NULL, design INTEGER NOT NULL, content BLOB NOT NULL,
  PRIMARY KEY(archive, design, content)
) WITHOUT ROWID;
CREATE TABLE archived_estimate(
  archive INTEGER NOT NULL, design INTEGER NOT NULL, subject TEXT NOT NULL, measure TEXT NOT NULL,
  value REAL, low REAL, high REAL,
  PRIMARY KEY(archive, design, subject, measure)
) WITHOUT ROWID;
)";

constexpr const char* kBlockStoreTablesSql = R"(
CREATE TABLE block(
  design TEXT NOT NULL,         -- the build of nines, and a hash of the design's description
  number INTEGER NOT NULL,
  runs INTEGER NOT NULL,
  summary BLOB NOT NULL,
  response_times BLOB,          -- distributions that this summary and later ones name
  PRIMARY KEY(design, number)
);
)";

struct FileHeader {
  bool is_block_store = false;
  std::uint32_t layout = 0;
};

FileHeader read_file_header(const std::string& path) {
  std::ifstream file(path, std::ios::binary);
  if (!file) throw StoreError(fmt::format("{}: {}", path, std::strerror(errno)));
  std::array<char, 100> header{};
  const bool is_sqlite = file.read(header.data(), header.size()) && is_sqlite_file(path);
  if (!is_sqlite)
    throw StoreError(fmt::format("{}: is not a nines store (not an SQLite database)", path));
  const auto read_big_endian = [&](std::size_t offset) {
    std::uint32_t value = 0;
    for (std::size_t i = 0; i < 4; ++i) {
      value = value << 8U | static_cast<unsigned char>(header[offset + i]);
    }
    return value;
  };
  const bool is_block_store = read_big_endian(68) == kBlockStoreApplicationId;
  if (!is_block_store && read_big_endian(68) != kApplicationId) {
    throw StoreError(fmt::format("{}: is an SQLite database, but not a nines store", path));
  }
  return {is_block_store, read_big_endian(60)};
}

}  // namespace

void check_file_header(const std::string& path) {
  const FileHeader header = read_file_header(path);
  if (header.is_block_store) {
    throw StoreError(
        fmt::format("{}: holds the runs of a comparison, review or search, not a study\n"
                    "hint: repeat that command with this --store to see its results; a study "
                    "needs a file of its own",
                    path));
  }
  check_layout(path, header.layout);
}

void check_block_store_header(const std::string& path) {
  std::string problem = path + ": already exists; it holds the results of a study";
  try {
    if (read_file_header(path).is_block_store) return;
  } catch (const StoreError& error) {
    problem = error.what();
  }
  throw StoreError(problem + "\nhint: use --store to choose another file");
}

void create_block_store_tables(const Database& database) {
  database.execute(fmt::format("PRAGMA application_id = {};", kBlockStoreApplicationId));
  database.execute(kBlockStoreTablesSql);
}

void check_layout(const std::string& path, std::int64_t layout) {
  if (layout >= kOldestLayout && layout <= kCurrentLayout) return;
  throw StoreError(
      fmt::format("{}: has store format version {}; this version of nines supports {} to {}", path,
                  layout, kOldestLayout, kCurrentLayout));
}

void create_tables(const Database& database) {
  database.execute(fmt::format("PRAGMA application_id = {}; PRAGMA user_version = {};",
                               kApplicationId, kCurrentLayout));
  database.execute(kStudyTablesSql);
  create_archive_tables(database);
}

void create_archive_tables(const Database& database) { database.execute(kArchiveTablesSql); }

}  // namespace nines::store
