#include "studies/store/store.hpp"

#include <array>
#include <cctype>
#include <cerrno>
#include <cmath>
#include <concepts>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <utility>

#include <fcntl.h>
#include <sqlite3.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <sys/statfs.h>
#include <sys/utsname.h>
#include <unistd.h>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "nines_version.hpp"

namespace nines {
namespace {

constexpr int kApplicationId = 0x6E696E65;  // "nine"
/// 3: blocks may have layout 2 of models/measures/summary_bytes. Otherwise as 2, which is read as
/// it is and becomes 3 when something is added to it.
constexpr int kLayout = 3;
constexpr int kOldestLayout = 2;

// Of the bytes in a block: see models/measures/summary_bytes.
constexpr const char* kSchema = R"(
CREATE TABLE study(key TEXT PRIMARY KEY, value TEXT NOT NULL) WITHOUT ROWID;
CREATE TABLE file(              -- that the topology and its designs name
  name TEXT PRIMARY KEY,
  content BLOB NOT NULL
) WITHOUT ROWID;
CREATE TABLE design(
  id INTEGER PRIMARY KEY,       -- from 1
  label TEXT NOT NULL,
  stopped_by TEXT               -- 'runs' or 'precision'; null: it is not done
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

std::int64_t row_of(std::uint32_t design, std::uint32_t block) {
  return (static_cast<std::int64_t>(design) + 1) << 32U | block;
}

struct Blob {
  std::string_view bytes;
};

/// One prepared statement.
class Statement {
 public:
  Statement(sqlite3* database, const std::string& path, const char* text)
      : database_(database), path_(path) {
    if (sqlite3_prepare_v2(database, text, -1, &statement_, nullptr) != SQLITE_OK) fail();
  }
  ~Statement() { sqlite3_finalize(statement_); }
  Statement(const Statement&) = delete;
  Statement& operator=(const Statement&) = delete;

  /// Gives its parameters these values.
  template <class... Values>
  Statement& with(const Values&... values) {
    int at = 0;
    const bool are_bound = ((bind(++at, values) == SQLITE_OK) && ...);
    if (!are_bound) fail();
    return *this;
  }
  /// True while there is a row.
  bool step() {
    const int code = sqlite3_step(statement_);
    if (code == SQLITE_ROW) return true;
    if (code != SQLITE_DONE) fail();
    sqlite3_reset(statement_);
    return false;
  }
  std::int64_t whole(int column) { return sqlite3_column_int64(statement_, column); }
  std::string text(int column) {
    const void* bytes = sqlite3_column_blob(statement_, column);
    const auto size = static_cast<std::size_t>(sqlite3_column_bytes(statement_, column));
    return bytes == nullptr ? std::string() : std::string(static_cast<const char*>(bytes), size);
  }

 private:
  template <std::integral Whole>
  int bind(int at, Whole value) {
    return sqlite3_bind_int64(statement_, at, static_cast<std::int64_t>(value));
  }
  /// A text without data is null.
  int bind(int at, std::string_view text) {
    return sqlite3_bind_text64(statement_, at, text.data(), text.size(), SQLITE_TRANSIENT,
                               SQLITE_UTF8);
  }
  int bind(int at, Blob blob) {
    return sqlite3_bind_blob64(statement_, at, blob.bytes.data(), blob.bytes.size(), SQLITE_STATIC);
  }
  /// Infinity is null: it would come back as a number that few tools read.
  int bind(int at, double value) {
    return std::isfinite(value) ? sqlite3_bind_double(statement_, at, value)
                                : sqlite3_bind_null(statement_, at);
  }
  [[noreturn]] void fail() {
    const int code = sqlite3_errcode(database_);
    const std::string words = sqlite3_errmsg(database_);
    if (statement_ != nullptr) sqlite3_reset(statement_);
    throw StoreError(fmt::format("{}: {}{}", path_, words,
                                 code == SQLITE_FULL || code == SQLITE_IOERR
                                     ? "; what is stored is kept, and `nines study resume` goes on"
                                     : ""));
  }
  sqlite3* database_;
  const std::string& path_;
  sqlite3_stmt* statement_ = nullptr;
};

/// Of a row with id, runs and summary.
StoredBlock block_of(Statement& row) {
  const std::int64_t id = row.whole(0);
  return {static_cast<std::uint32_t>((id >> 32) - 1),
          static_cast<std::uint32_t>(id),
          static_cast<std::uint32_t>(row.whole(1)),
          row.text(2),
          {}};
}

/// The first bytes of a SQLite file, read without SQLite, which might write to it.
void check_header(const std::string& path) {
  std::ifstream file(path, std::ios::binary);
  if (!file) throw StoreError(fmt::format("{}: {}", path, std::strerror(errno)));
  std::array<char, 100> header{};
  const bool sqlite = file.read(header.data(), header.size()) && is_database(path);
  if (!sqlite) throw StoreError(fmt::format("{}: is no store of nines, nor any database", path));
  const auto big_endian = [&](std::size_t at) {
    std::uint32_t value = 0;
    for (std::size_t i = 0; i < 4; ++i) {
      value = value << 8U | static_cast<unsigned char>(header[at + i]);
    }
    return value;
  };
  if (big_endian(68) != kApplicationId) {
    throw StoreError(fmt::format("{}: is a database, but no store of nines", path));
  }
  const std::uint32_t layout = big_endian(60);
  if (layout < kOldestLayout || layout > kLayout) {
    throw StoreError(fmt::format("{}: is a store of layout {}; this nines knows {} to {}", path,
                                 layout, kOldestLayout, kLayout));
  }
}

/// Whether a file lies where a write-ahead log does not work: it needs memory that all who read and
/// write share (SQLite, "Write-Ahead Logging", "Overview").
bool is_on_network(const std::string& path) {
  struct statfs about {};
  if (statfs(path.c_str(), &about) != 0) return false;
  // statfs(2), and the sources of Lustre, BeeGFS and Spectrum Scale.
  constexpr std::array<std::uint32_t, 9> kNetworks{
      0x6969 /*NFS*/,        0x517B /*SMB*/,        0xFF534D42 /*CIFS*/,
      0xFE534D42 /*SMB2*/,   0x00C36400 /*Ceph*/,   0x5346414F /*AFS*/,
      0x0BD00BD0 /*Lustre*/, 0x19830326 /*BeeGFS*/, 0x47504653 /*GPFS*/};
  return contains(kNetworks, static_cast<std::uint32_t>(about.f_type));
}

}  // namespace

std::string this_machine() {
  utsname name{};
  if (uname(&name) != 0) return "unknown";
  return fmt::format("{} {} {}", name.nodename, name.sysname, name.machine);
}

struct Store::Open {
  std::string path;
  sqlite3* database = nullptr;
  int lock = -1;             ///< of the writer: a file of its own
  bool is_of_today = false;  ///< its layout has been set

  ~Open() {
    // Without its log a store is one file, and can be read where nothing may be written. While
    // others read it stays as it is.
    if (lock >= 0)
      sqlite3_exec(database, "PRAGMA journal_mode = DELETE", nullptr, nullptr, nullptr);
    sqlite3_close_v2(database);
    if (lock < 0) return;
    ::unlink(lock_path().c_str());
    ::close(lock);
  }
  std::string lock_path() const { return path + ".lock"; }
  Statement prepare(const char* text) const { return {database, path, text}; }
  void run(const char* text) const {
    char* words = nullptr;
    if (sqlite3_exec(database, text, nullptr, nullptr, &words) == SQLITE_OK) return;
    const std::string message = words != nullptr ? words : sqlite3_errmsg(database);
    sqlite3_free(words);
    throw StoreError(fmt::format("{}: {}", path, message));
  }
  /// All of it, or nothing.
  void transact(const std::function<void()>& what) const {
    run("BEGIN IMMEDIATE");
    try {
      what();
      run("COMMIT");
    } catch (...) {
      sqlite3_exec(database, "ROLLBACK", nullptr, nullptr, nullptr);
      throw;
    }
  }
  /// One writer at a time, whoever it is; readers are free. The lock is on a file beside the
  /// database: over NFS flock(2) and the locks of SQLite are of one kind, and exclude each other.
  void lock_for_writing() {
    for (;;) {
      lock = ::open(lock_path().c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0666);
      if (lock < 0) {
        throw StoreError(fmt::format("{}: cannot be made: {}", lock_path(), std::strerror(errno)));
      }
      if (flock(lock, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK) {
        ::close(std::exchange(lock, -1));
        throw StoreError(fmt::format("{}: another process is writing to it", path));
      }
      // Who had it before may have removed it meanwhile.
      struct stat ours {};
      struct stat there {};
      if (fstat(lock, &ours) == 0 && stat(lock_path().c_str(), &there) == 0 &&
          ours.st_ino == there.st_ino) {
        return;
      }
      ::close(std::exchange(lock, -1));
    }
  }
  bool has_beside(const char* ending) const {
    struct stat log {};
    return stat((path + ending).c_str(), &log) == 0 && log.st_size > 0;
  }
  /// To read, also where nothing may be written: then a store without a log cannot change.
  void connect_to_read(int flags) {
    connect(flags);
    if (sqlite3_exec(database, "SELECT count(*) FROM study", nullptr, nullptr, nullptr) ==
        SQLITE_OK) {
      return;
    }
    const int code = sqlite3_errcode(database);
    if (code != SQLITE_READONLY && code != SQLITE_CANTOPEN) return;  // the next one tells
    for (const char* ending : {"-wal", "-journal"}) {
      if (!has_beside(ending)) continue;
      throw StoreError(
          fmt::format("{}: was not closed, and its folder cannot be written\nhint: copy it with "
                      "its {} file to a folder of yours",
                      path, ending));
    }
    sqlite3_close_v2(std::exchange(database, nullptr));
    connect(SQLITE_OPEN_READONLY, "?immutable=1");
  }
  void connect(int flags, const std::string& how = {}) {
    std::string name = path;
    if (!how.empty()) {  // as a URI: what it would read as its own is written as numbers
      name = "file:";
      for (const char c : path) {
        const bool plain = std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '/' || c == '.';
        name += plain ? std::string(1, c) : fmt::format("%{:02X}", static_cast<unsigned char>(c));
      }
      name += how;
      flags |= SQLITE_OPEN_URI;
    }
    if (sqlite3_open_v2(name.c_str(), &database, flags, nullptr) != SQLITE_OK) {
      throw StoreError(fmt::format("{}: {}", path, sqlite3_errmsg(database)));
    }
    sqlite3_extended_result_codes(database, 0);
    sqlite3_busy_timeout(database, 10'000);
  }
  std::string value(const char* key) const {
    Statement get = prepare("SELECT value FROM study WHERE key = ?");
    if (get.with(key).step()) return get.text(0);
    throw StoreError(fmt::format("{}: has no '{}'; it is damaged", path, key));
  }
  bool has(const char* key) const {
    return prepare("SELECT 1 FROM study WHERE key = ?").with(key).step();
  }
  void set(const char* key, const std::string& value) const {
    prepare("INSERT OR REPLACE INTO study VALUES(?, ?)").with(key, value).step();
  }
  std::size_t count(const char* query) const {
    Statement get = prepare(query);
    return get.step() ? static_cast<std::size_t>(get.whole(0)) : 0;
  }
  void add_law(std::int64_t design_id, const std::string& content) const {
    prepare("INSERT OR IGNORE INTO law VALUES(?, ?)").with(design_id, Blob{content}).step();
  }
  void ready_to_write() {
    // A commit survives the death of the process. The death of the machine may take the last ones,
    // and `resume` simulates those again. NORMAL is safe from damage only with a write-ahead log,
    // which not every file system allows (SQLite, "PRAGMA synchronous").
    bool logged = false;
    Statement mode =
        prepare(is_on_network(path) ? "PRAGMA journal_mode = DELETE" : "PRAGMA journal_mode = WAL");
    while (mode.step()) logged = mode.text(0) == "wal";
    run(logged ? "PRAGMA synchronous = NORMAL" : "PRAGMA synchronous = FULL");
  }
};

bool is_database(const std::string& path) {
  std::ifstream file(path, std::ios::binary);
  std::array<char, 16> begin{};
  file.read(begin.data(), begin.size());
  return file.gcount() == 16 && std::memcmp(begin.data(), "SQLite format 3", 16) == 0;
}

Store::Store(std::unique_ptr<Open> open) : open_(std::move(open)) {}
Store::Store(Store&&) noexcept = default;
Store& Store::operator=(Store&&) noexcept = default;
Store::~Store() = default;

const std::string& Store::path() const { return open_->path; }

Store Store::create(const std::string& path, const LoadedStudy& loaded, const Shard& shard) {
  if (::access(path.c_str(), F_OK) == 0) throw StoreError(fmt::format("{}: exists already", path));
  const std::filesystem::path folder = std::filesystem::absolute(path).parent_path();
  if (::access(folder.c_str(), W_OK | X_OK) != 0) {
    throw StoreError(fmt::format("{}: cannot be made: {}", path, std::strerror(errno)));
  }
  // Under another name until it is whole: whoever finds a store finds all of it.
  const std::string unfinished = fmt::format("{}.{}", path, ::getpid());
  ::unlink(unfinished.c_str());
  struct Unlink {
    const std::string& path;
    ~Unlink() {
      for (const char* ending : {"", "-wal", "-shm", "-journal"}) ::unlink((path + ending).c_str());
    }
  } const unlink_at_the_end{unfinished};
  auto open = std::make_unique<Open>();
  open->path = unfinished;
  open->connect(SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE);
  const Study& study = *loaded.study;
  const StudyTexts& texts = loaded.texts;
  open->transact([&] {
    open->run(fmt::format("PRAGMA application_id = {}; PRAGMA user_version = {};", kApplicationId,
                          kLayout)
                  .c_str());
    open->run(kSchema);
    open->set("title", study.title);
    open->set("version", NINES_VERSION);
    open->set("seed", fmt::format("{}", study.campaign.seed));
    open->set("machine", this_machine());
    for (const auto& [key, text] : kStudyTexts) open->set(key, texts.*text);
    open->set("input_hash", loaded.base->topology->input_hash);
    open->set("shard", fmt::format("{}/{}", shard.i, shard.of));
    if (!texts.ends_in_doubt) open->set("precise", "past doubt");
    if (texts.warnings_widen_differences) open->set("differences", "widened by warnings");
    if (texts.plan_seed ? !texts.plain : samples_rare_events(study.campaign.sampling)) {
      open->set("copies", "where outages are rare");
    }
    if (texts.plan_seed) open->set("plan", fmt::format("{}", *texts.plan_seed));
    Statement file = open->prepare("INSERT INTO file VALUES(?, ?)");
    for (const auto& [name, content] : texts.files.contents) file.with(name, Blob{*content}).step();
    Statement design = open->prepare("INSERT INTO design(id, label) VALUES(?, ?)");
    Statement level = open->prepare("INSERT INTO level VALUES(?, ?, ?)");
    for (std::size_t d = 0; d < study.designs.size(); ++d) {
      design.with(d + 1, study.label(d)).step();
      for (std::size_t f = 0; f < study.factors.size(); ++f) {
        const Factor& factor = study.factors[f];
        const auto& at = study.designs[d].levels[f];
        level.with(d + 1, factor.name, at ? factor.levels[*at].label : std::string_view()).step();
      }
    }
  });
  open.reset();
  publish(unfinished, path);
  return Store::open(path, Access::write);
}

void Store::publish(const std::string& unfinished, const std::string& path) {
  const auto refuse = [&](int reason) {
    throw StoreError(
        fmt::format("{}: {}", path, reason == EEXIST ? "exists already" : std::strerror(reason)));
  };
  // One at a time in a folder: of two who want the same name the second must not touch what belongs
  // to the first.
  struct Closed {
    int file;
    ~Closed() { ::close(file); }
  } const folder{::open(std::filesystem::absolute(path).parent_path().c_str(),
                        O_RDONLY | O_DIRECTORY | O_CLOEXEC)};
  if (folder.file < 0 || flock(folder.file, LOCK_EX) != 0) refuse(errno);
  if (::access(path.c_str(), F_OK) == 0) refuse(EEXIST);
  // What a store of that name has left behind when it was killed and removed: SQLite would take the
  // blocks in it for ours.
  for (const char* ending : {"-wal", "-shm", "-journal"}) ::unlink((path + ending).c_str());
  if (::link(unfinished.c_str(), path.c_str()) != 0) refuse(errno);
  ::unlink(unfinished.c_str());
}

Store Store::open(const std::string& path, Access access) {
  auto open = std::make_unique<Open>();
  open->path = path;
  check_header(path);
  if (access == Access::write) open->lock_for_writing();
  {
    // First a look that cannot change anything. But a commit that was cut off is rolled back, which
    // only a connection that may write can do (SQLite, "Atomic Commit", section 4).
    Open look;
    look.path = path;
    look.connect_to_read(look.has_beside("-journal") ? SQLITE_OPEN_READWRITE
                                                     : SQLITE_OPEN_READONLY);
    try {
      Statement check = look.prepare("PRAGMA quick_check(1)");
      const std::string said = check.step() ? check.text(0) : "nothing";
      if (said != "ok") throw StoreError(fmt::format("{}: is damaged: {}", path, said));
    } catch (const StoreError& error) {
      const int code = sqlite3_errcode(look.database);
      if (code != SQLITE_CORRUPT && code != SQLITE_NOTADB) throw;
      throw StoreError(fmt::format("{}: is damaged: {}", path, sqlite3_errmsg(look.database)));
    }
  }
  // A reader that may write, too, though no statement does: the last one that closes the file takes
  // -wal and -shm along (SQLite, "Write-Ahead Logging", section 4).
  if (access == Access::write) {
    open->connect(SQLITE_OPEN_READWRITE);
    open->ready_to_write();
  } else {
    open->connect_to_read(SQLITE_OPEN_READWRITE);
    open->run("PRAGMA query_only = ON");
  }
  return Store(std::move(open));
}

StudyTexts Store::texts() const {
  StudyTexts texts;
  for (const auto& [key, text] : kStudyTexts) texts.*text = open_->value(key);
  texts.ends_in_doubt = !open_->has("precise");
  texts.plain = !open_->has("copies");
  texts.warnings_widen_differences = open_->has("differences");
  if (open_->has("plan"))
    texts.plan_seed = std::strtoull(open_->value("plan").c_str(), nullptr, 10);
  Statement file = open_->prepare("SELECT name, content FROM file");
  while (file.step()) {
    texts.files.contents[file.text(0)] = std::make_shared<const std::string>(file.text(1));
  }
  return texts;
}

std::string Store::version() const { return open_->value("version"); }
std::string Store::machine() const { return open_->value("machine"); }
std::string Store::input_hash() const { return open_->value("input_hash"); }

Shard Store::shard() const {
  Shard shard;
  const std::string text = open_->value("shard");
  if (std::sscanf(text.c_str(), "%u/%u", &shard.i, &shard.of) != 2 || shard.i < 1 ||
      shard.i > shard.of) {
    throw StoreError(fmt::format("{}: is damaged: it is part \"{}\"", path(), text));
  }
  return shard;
}

void Store::add(const std::vector<StoredBlock>& blocks) {
  if (!open_->is_of_today) open_->run(fmt::format("PRAGMA user_version = {}", kLayout).c_str());
  open_->is_of_today = true;
  Statement put = open_->prepare("INSERT INTO block VALUES(?, ?, ?)");
  open_->transact([&] {
    for (const StoredBlock& block : blocks) {
      put.with(row_of(block.design, block.block), block.runs, Blob{block.summary}).step();
      if (!block.laws.empty()) open_->add_law(block.design + 1, block.laws);
    }
  });
}

void Store::finish(std::uint32_t design, const std::string& stopped_by,
                   const std::vector<Figure>& figures) {
  Statement put = open_->prepare("INSERT OR REPLACE INTO estimate VALUES(?, ?, ?, ?, ?, ?)");
  Statement done = open_->prepare("UPDATE design SET stopped_by = ? WHERE id = ?");
  open_->transact([&] {
    for (const Figure& f : figures) {
      const Estimate& e = f.estimate;
      put.with(design + 1, f.subject, f.measure, e.value, e.low, e.high).step();
    }
    done.with(stopped_by, design + 1).step();
  });
}

void Store::laws_of(std::uint32_t design,
                    const std::function<void(const std::string&)>& each) const {
  Statement get = open_->prepare("SELECT content FROM law WHERE design = ?");
  get.with(design + 1);
  while (get.step()) each(get.text(0));
}

void Store::blocks_of(std::uint32_t design,
                      const std::function<void(const StoredBlock&)>& each) const {
  Statement get =
      open_->prepare("SELECT id, runs, summary FROM block WHERE id BETWEEN ? AND ? ORDER BY id");
  get.with(row_of(design, 0), row_of(design, 0xFFFFFFFFU));
  while (get.step()) each(block_of(get));
}

bool Store::has_block(std::uint32_t design, std::uint32_t block) const {
  Statement get = open_->prepare("SELECT 1 FROM block WHERE id = ?");
  return get.with(row_of(design, block)).step();
}

std::optional<StoredBlock> Store::some_block() const {
  Statement get = open_->prepare("SELECT id, runs, summary FROM block ORDER BY id LIMIT 1");
  return get.step() ? std::optional(block_of(get)) : std::nullopt;
}

std::vector<std::uint32_t> Store::blocks_by_design() const {
  std::vector<std::uint32_t> counts(open_->count("SELECT count(*) FROM design"), 0);
  Statement get =
      open_->prepare("SELECT id >> 32, count(*) FROM block WHERE runs > 0 GROUP BY id >> 32");
  while (get.step()) {
    const auto design = static_cast<std::size_t>(get.whole(0)) - 1;
    if (design < counts.size()) counts[design] = static_cast<std::uint32_t>(get.whole(1));
  }
  return counts;
}

std::size_t Store::designs_done() const {
  return open_->count("SELECT count(stopped_by) FROM design");
}

std::optional<std::string> Store::stopped_by(std::uint32_t design) const {
  Statement get =
      open_->prepare("SELECT stopped_by FROM design WHERE id = ? AND stopped_by IS NOT NULL");
  return get.with(design + 1).step() ? std::optional(get.text(0)) : std::nullopt;
}

std::size_t Store::take(const Store& other, std::uint32_t design, std::uint32_t to,
                        std::uint32_t least_runs) {
  std::vector<StoredBlock> blocks;
  other.blocks_of(design, [&](const StoredBlock& block) {
    if (block.runs < least_runs && block.block < kFirstOlderBranchBlock) return;
    blocks.push_back(block);
    blocks.back().design = to;
  });
  add(blocks);
  open_->transact([&] {
    other.laws_of(design, [&](const std::string& content) { open_->add_law(to + 1, content); });
  });
  return blocks.size();
}

void Store::merge(const Store& other) {
  for (const char* key : {"study", "topology", "catalogue"}) {
    if (open_->value(key) == other.open_->value(key)) continue;
    throw StoreError(
        fmt::format("{}: is of another {} than the first part; only parts of one study merge",
                    other.path(), key));
  }
  if (open_->has("copies") != other.open_->has("copies")) {
    throw StoreError(
        fmt::format("{}: of this part and the first, one has rare-event sampling and one has none\n"
                    "hint: run all parts alike; parts of earlier releases go with --plain",
                    other.path()));
  }
  const auto others = other.texts().files.contents;
  for (const auto& [name, content] : texts().files.contents) {
    const auto at = others.find(name);
    if (at != others.end() && *at->second == *content) continue;
    throw StoreError(
        fmt::format("{}: was begun with another '{}' than the first part", other.path(), name));
  }
  Statement here = open_->prepare("SELECT runs, summary FROM block WHERE id = ?");
  Statement put = open_->prepare("INSERT INTO block VALUES(?, ?, ?)");
  Statement get = other.open_->prepare("SELECT id, runs, summary FROM block ORDER BY id");
  open_->transact([&] {
    while (get.step()) {
      const std::int64_t id = get.whole(0);
      const std::string summary = get.text(2);
      if (here.with(id).step()) {
        const bool same = here.whole(0) == get.whole(1) && here.text(1) == summary;
        here.step();
        if (same) continue;
        throw StoreError(fmt::format("{}: block {} of design {} differs from that of another part",
                                     other.path(), id & 0xFFFFFFFF, id >> 32));
      }
      put.with(id, get.whole(1), Blob{summary}).step();
    }
    Statement laws = other.open_->prepare("SELECT design, content FROM law");
    while (laws.step()) open_->add_law(laws.whole(0), laws.text(1));
    Statement done =
        other.open_->prepare("SELECT id, stopped_by FROM design WHERE stopped_by IS NOT NULL");
    Statement mark = open_->prepare("UPDATE design SET stopped_by = ? WHERE id = ?");
    while (done.step()) mark.with(done.text(1), done.whole(0)).step();
  });
}

}  // namespace nines
