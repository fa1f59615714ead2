#include "studies/study/store/store.hpp"

#include <array>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <utility>

#include <sys/utsname.h>
#include <unistd.h>

#include <fmt/format.h>

#include "studies/study/store/layout.hpp"
#include "studies/version/version.hpp"

namespace nines {
namespace {

using store::Blob;
using store::Database;
using store::Statement;

constexpr std::uint32_t kLastBlock = 0xFFFFFFFFU;
constexpr const char* kDesignColumns = "id, label, stopped_by, simulator, build";
constexpr std::string_view kSimulatorSeparator = ", ";

std::int64_t block_id(std::uint32_t design, std::uint32_t block) {
  return (static_cast<std::int64_t>(design) + 1) << 32U | block;
}

/// Reads a row with the columns id, runs and summary.
StoredBlock block_in(Statement& row) {
  const std::int64_t id = row.whole(0);
  return {static_cast<std::uint32_t>((id >> 32) - 1),
          static_cast<std::uint32_t>(id),
          static_cast<std::uint32_t>(row.whole(1)),
          row.text(2),
          {}};
}

/// Reads a row with kDesignColumns.
StoredDesign design_in(Statement& row) {
  return {static_cast<std::uint32_t>(row.whole(0) - 1), row.text(1),
          row.is_null(2) ? std::nullopt : std::optional(row.text(2)), row.text(3), row.text(4)};
}

std::string_view or_null(const std::string& text) {
  return text.empty() ? std::string_view() : text;
}

/// Appends to a list of simulators those of another list that it lacks.
void add_simulators(std::string& list, std::string_view more) {
  while (!more.empty()) {
    const std::size_t end = std::min(more.find(kSimulatorSeparator), more.size());
    const auto delimited = [](std::string_view text) {
      return fmt::format("{0}{1}{0}", kSimulatorSeparator, text);
    };
    if (delimited(list).find(delimited(more.substr(0, end))) == std::string::npos) {
      list.append(list.empty() ? "" : kSimulatorSeparator).append(more.substr(0, end));
    }
    more.remove_prefix(std::min(end + kSimulatorSeparator.size(), more.size()));
  }
}

void refuse_if_taken(const std::string& path) {
  if (::access(path.c_str(), F_OK) == 0) throw StoreError(fmt::format("{}: exists already", path));
}

}  // namespace

std::string this_machine() {
  utsname name{};
  if (uname(&name) != 0) return "unknown";
  return fmt::format("{} {} {}", name.nodename, name.sysname, name.machine);
}

bool is_database(const std::string& path) {
  std::ifstream file(path, std::ios::binary);
  std::array<char, 16> begin{};
  file.read(begin.data(), begin.size());
  return file.gcount() == 16 && std::memcmp(begin.data(), "SQLite format 3", 16) == 0;
}

struct Store::File {
  File(std::shared_ptr<store::WriterLock> held, const std::string& path, Database::Mode mode)
      : lock(std::move(held)), database(path, mode) {}

  std::shared_ptr<store::WriterLock> lock;  ///< null for a reader; outlives the connection
  Database database;
  std::string design_table = "design";  ///< a subquery when an older layout is read
};

Store::Store(std::shared_ptr<File> file, std::uint32_t archive)
    : file_(std::move(file)), archive_(archive) {}

Store Store::create(const std::string& path, const LoadedStudy& study, const Shard& shard,
                    const std::function<void(Store&)>& fill) {
  refuse_if_taken(path);
  const std::filesystem::path folder = std::filesystem::absolute(path).parent_path();
  if (::access(folder.c_str(), W_OK | X_OK) != 0) {
    throw StoreError(fmt::format("{}: cannot be made: {}", path, std::strerror(errno)));
  }
  const auto lock = std::make_shared<store::WriterLock>(path);
  // The lock makes this name ours, so a file that has it was left by a process that was killed.
  const std::string unfinished = path + ".creating";
  const auto remove_unfinished = [&] {
    ::unlink(unfinished.c_str());
    store::remove_journals(unfinished);
  };
  remove_unfinished();
  try {
    {
      Store store(std::make_shared<File>(lock, unfinished, Database::Mode::create), 0);
      store.transact([&] {
        store::create_tables(store.file_->database);
        store.set("version", version());
        store.set("machine", this_machine());
        store.set_study(study, shard);
        if (fill) fill(store);
      });
    }
    refuse_if_taken(path);
    // SQLite would replay the journal of a deleted store of this name into the new one.
    store::remove_journals(path);
    // Not link(2), which FAT, exFAT and some shared folders do not support.
    if (std::rename(unfinished.c_str(), path.c_str()) != 0) {
      throw StoreError(fmt::format("{}: {}", path, std::strerror(errno)));
    }
  } catch (...) {
    remove_unfinished();
    throw;
  }
  auto file = std::make_shared<File>(lock, path, Database::Mode::write);
  file->database.choose_journal_mode();
  return {std::move(file), 0};
}

Store Store::open(const std::string& path, Access access) {
  store::check_header(path);
  if (access == Access::read) {
    auto file = std::make_shared<File>(nullptr, path, Database::Mode::read);
    file->design_table = store::design_table(file->database);
    return {std::move(file), 0};
  }
  auto file = std::make_shared<File>(std::make_shared<store::WriterLock>(path), path,
                                     Database::Mode::write);
  store::migrate(file->database);
  file->database.choose_journal_mode();
  return {std::move(file), 0};
}

const std::string& Store::path() const { return file_->database.path(); }

bool Store::is_writable() const { return file_->lock != nullptr; }

void Store::transact(const std::function<void()>& work) { file_->database.transact(work); }

// ---- SQL that serves the current study and archives alike --------------------------------------

/// Returns what to SELECT from.
std::string Store::table(const std::string& name) const {
  if (archive_ == 0) return name == "design" ? file_->design_table : name;
  return fmt::format("(SELECT * FROM archived_{} WHERE archive = {})", name, archive_);
}

std::string Store::insert(const char* verb, const char* name, const char* values) const {
  if (archive_ == 0) return fmt::format("{} INTO {} VALUES({})", verb, name, values);
  return fmt::format("{} INTO archived_{} VALUES({}, {})", verb, name, archive_, values);
}

/// Returns what to DELETE from.
std::string Store::rows(const char* name, const char* condition) const {
  if (archive_ == 0) return fmt::format("{} WHERE {}", name, condition);
  return fmt::format("archived_{} WHERE archive = {} AND {}", name, archive_, condition);
}

// ---- The study ---------------------------------------------------------------------------------

std::optional<std::string> Store::find_setting(const char* key) const {
  Statement get = file_->database.prepare("SELECT value FROM " + table("study") + " WHERE key = ?");
  return get.with(key).step() ? std::optional(get.text(0)) : std::nullopt;
}

std::string Store::setting(const char* key) const {
  if (auto value = find_setting(key)) return std::move(*value);
  throw StoreError(fmt::format("{}: has no '{}'; it is damaged", path(), key));
}

void Store::set(const std::string& key, const std::string& value) {
  file_->database.prepare(insert("REPLACE", "study", "?, ?")).with(key, value).step();
}

/// The current study and all archives share the files, because they share the topology.
void Store::add_files(const NamedFiles& files) {
  Statement put = file_->database.prepare("INSERT OR IGNORE INTO file VALUES(?, ?)");
  for (const auto& [name, content] : files.contents) put.with(name, Blob{*content}).step();
}

StudyTexts Store::texts() const {
  StudyTexts texts;
  for (const auto& [key, text] : kStudyTexts) texts.*text = setting(key);
  texts.ends_in_doubt = !find_setting("precise");
  texts.plain = !find_setting("copies");
  texts.warnings_widen_differences = find_setting("differences").has_value();
  if (const auto seed = find_setting("plan")) {
    texts.plan_seed = std::strtoull(seed->c_str(), nullptr, 10);
  }
  Statement file = file_->database.prepare("SELECT name, content FROM file");
  while (file.step()) {
    texts.files.contents[file.text(0)] = std::make_shared<const std::string>(file.text(1));
  }
  return texts;
}

std::string Store::machine() const { return setting("machine"); }
std::string Store::input_hash() const { return setting("input_hash"); }

Shard Store::shard() const {
  Shard shard;
  const std::string text = setting("shard");
  if (std::sscanf(text.c_str(), "%u/%u", &shard.i, &shard.of) != 2 || shard.i < 1 ||
      shard.i > shard.of) {
    throw StoreError(fmt::format("{}: is damaged: it is part \"{}\"", path(), text));
  }
  return shard;
}

void Store::set_study(const LoadedStudy& loaded, const Shard& shard) {
  const Database& database = file_->database;
  const Study& study = *loaded.study;
  const StudyTexts& texts = loaded.texts;
  transact([&] {
    database.run("DELETE FROM study WHERE key NOT IN ('version', 'machine'); DELETE FROM level");
    set("title", study.title);
    set("seed", fmt::format("{}", study.campaign.seed));
    for (const auto& [key, text] : kStudyTexts) set(key, texts.*text);
    set("input_hash", loaded.base->topology->input_hash);
    set("shard", fmt::format("{}/{}", shard.i, shard.of));
    if (!texts.ends_in_doubt) set("precise", "past doubt");
    if (texts.warnings_widen_differences) set("differences", "widened by warnings");
    if (texts.plan_seed ? !texts.plain : samples_rare_events(study.campaign.sampling)) {
      set("copies", "where outages are rare");
    }
    if (texts.plan_seed) set("plan", fmt::format("{}", *texts.plan_seed));
    add_files(texts.files);
    database.prepare("DELETE FROM design WHERE id > ?").with(study.designs.size()).step();
    Statement design = database.prepare(
        "INSERT INTO design(id, label) VALUES(?1, ?2) ON CONFLICT(id) DO UPDATE SET label = ?2");
    Statement level = database.prepare("INSERT INTO level VALUES(?, ?, ?)");
    for (std::size_t d = 0; d < study.designs.size(); ++d) {
      design.with(d + 1, study.label(d)).step();
      for (std::size_t f = 0; f < study.factors.size(); ++f) {
        const Factor& factor = study.factors[f];
        const auto& at = study.designs[d].levels[f];
        level.with(d + 1, factor.name, at ? factor.levels[*at].label : std::string_view()).step();
      }
    }
  });
}

void Store::copy_study(const Store& from) {
  std::vector<std::pair<std::string, std::string>> settings;
  Statement get = from.file_->database.prepare("SELECT key, value FROM " + from.table("study"));
  while (get.step()) settings.emplace_back(get.text(0), get.text(1));
  transact([&] {
    file_->database.run("DELETE FROM " + rows("study", "true"));
    for (const auto& [key, value] : settings) set(key, value);
    set("shard", "1/1");
    add_files(from.texts().files);
  });
}

// ---- Designs and blocks ------------------------------------------------------------------------

std::vector<StoredDesign> Store::designs() const {
  Statement get = file_->database.prepare(
      fmt::format("SELECT {} FROM {} ORDER BY id", kDesignColumns, table("design")));
  std::vector<StoredDesign> all;
  while (get.step()) all.push_back(design_in(get));
  return all;
}

std::optional<StoredDesign> Store::design(std::uint32_t number) const {
  Statement get = file_->database.prepare(
      fmt::format("SELECT {} FROM {} WHERE id = ?", kDesignColumns, table("design")));
  return get.with(number + 1).step() ? std::optional(design_in(get)) : std::nullopt;
}

void Store::save(const StoredDesign& design) {
  file_->database.prepare(insert("REPLACE", "design", "?, ?, ?, ?, ?"))
      .with(design.number + 1, design.label,
            design.stopped_by ? std::string_view(*design.stopped_by) : std::string_view(),
            or_null(design.simulator), or_null(design.build))
      .step();
}

std::size_t Store::designs_done() const {
  return static_cast<std::size_t>(
      file_->database.whole("SELECT count(stopped_by) FROM " + table("design")));
}

void Store::add_law(std::uint32_t design, const std::string& content) {
  file_->database.prepare(insert("INSERT OR IGNORE", "law", "?, ?"))
      .with(design + 1, Blob{content})
      .step();
}

void Store::add(const std::vector<StoredBlock>& blocks) {
  Statement put = file_->database.prepare(insert("INSERT", "block", "?, ?, ?"));
  transact([&] {
    std::optional<StoredDesign> last;
    for (const StoredBlock& block : blocks) {
      put.with(block_id(block.design, block.block), block.runs, Blob{block.summary}).step();
      if (!block.laws.empty()) add_law(block.design, block.laws);
      if (last && last->number == block.design) continue;
      last = design(block.design).value();
      const std::string before = last->simulator;
      add_simulators(last->simulator, version_with_commit());
      if (std::exchange(last->build, build_id()) != build_id() || last->simulator != before) {
        save(*last);
      }
    }
  });
}

void Store::finish(std::uint32_t number, const std::string& stopped_by,
                   const std::vector<Figure>& figures) {
  Statement put = file_->database.prepare(insert("REPLACE", "estimate", "?, ?, ?, ?, ?, ?"));
  StoredDesign finished = design(number).value();
  finished.stopped_by = stopped_by;
  transact([&] {
    for (const Figure& f : figures) {
      const Estimate& e = f.estimate;
      put.with(number + 1, f.subject, f.measure, e.value, e.low, e.high).step();
    }
    save(finished);
  });
}

void Store::reopen(std::uint32_t number) {
  StoredDesign reopened = design(number).value();
  reopened.stopped_by.reset();
  reopened.build = build_id();
  transact([&] {
    file_->database.prepare("DELETE FROM " + rows("estimate", "design = ?"))
        .with(number + 1)
        .step();
    save(reopened);
  });
}

void Store::laws_of(std::uint32_t design,
                    const std::function<void(const std::string&)>& each) const {
  Statement get =
      file_->database.prepare("SELECT content FROM " + table("law") + " WHERE design = ?");
  get.with(design + 1);
  while (get.step()) each(get.text(0));
}

void Store::blocks_of(std::uint32_t design,
                      const std::function<void(const StoredBlock&)>& each) const {
  Statement get = file_->database.prepare("SELECT id, runs, summary FROM " + table("block") +
                                          " WHERE id BETWEEN ? AND ? ORDER BY id");
  get.with(block_id(design, 0), block_id(design, kLastBlock));
  while (get.step()) each(block_in(get));
}

std::vector<BlockInfo> Store::list_blocks(std::uint32_t design) const {
  Statement get = file_->database.prepare("SELECT id, runs, length(summary) FROM " +
                                          table("block") + " WHERE id BETWEEN ? AND ? ORDER BY id");
  get.with(block_id(design, 0), block_id(design, kLastBlock));
  std::vector<BlockInfo> all;
  while (get.step()) {
    all.push_back({static_cast<std::uint32_t>(get.whole(0)),
                   static_cast<std::uint32_t>(get.whole(1)),
                   static_cast<std::size_t>(get.whole(2))});
  }
  return all;
}

std::optional<StoredBlock> Store::block(std::uint32_t design, std::uint32_t block) const {
  Statement get =
      file_->database.prepare("SELECT id, runs, summary FROM " + table("block") + " WHERE id = ?");
  return get.with(block_id(design, block)).step() ? std::optional(block_in(get)) : std::nullopt;
}

std::size_t Store::plain_blocks() const {
  return static_cast<std::size_t>(
      file_->database.whole("SELECT count(*) FROM " + table("block") + " WHERE runs > 0"));
}

void Store::copy_design(const Store& from, std::uint32_t number, std::uint32_t to,
                        const BlockFilter& filter) {
  const Database& database = file_->database;
  const StoredDesign source = from.design(number).value();
  StoredDesign target = design(to).value_or(StoredDesign{to, source.label, {}, {}, {}});
  if (source.stopped_by) target.stopped_by = source.stopped_by;
  if (!source.build.empty()) target.build = source.build;
  add_simulators(target.simulator, source.simulator);
  transact([&] {
    save(target);
    Statement put = database.prepare(insert("INSERT", "block", "?, ?, ?"));
    from.blocks_of(number, [&](const StoredBlock& copied) {
      if (filter && !filter({copied.block, copied.runs, copied.summary.size()})) return;
      const std::optional<StoredBlock> here = block(to, copied.block);
      if (!here) {
        put.with(block_id(to, copied.block), copied.runs, Blob{copied.summary}).step();
      } else if (here->runs != copied.runs || here->summary != copied.summary) {
        throw StoreError(fmt::format("{}: block {} of design {} differs from that of another part",
                                     from.path(), copied.block, number + 1));
      }
    });
    from.laws_of(number, [&](const std::string& content) { add_law(to, content); });
    Statement get = from.file_->database.prepare("SELECT subject, measure, value, low, high FROM " +
                                                 from.table("estimate") + " WHERE design = ?");
    Statement estimate = database.prepare(insert("REPLACE", "estimate", "?, ?, ?, ?, ?, ?"));
    for (get.with(number + 1); get.step();) {
      estimate.with(to + 1, get.text(0), get.text(1), get.real(2), get.real(3), get.real(4)).step();
    }
  });
}

void Store::clear_design(std::uint32_t number) {
  const Database& database = file_->database;
  transact([&] {
    database.prepare("DELETE FROM " + rows("block", "id BETWEEN ? AND ?"))
        .with(block_id(number, 0), block_id(number, kLastBlock))
        .step();
    for (const char* name : {"law", "estimate"}) {
      database.prepare("DELETE FROM " + rows(name, "design = ?")).with(number + 1).step();
    }
    if (archive_ == 0) return save({number, design(number).value().label, {}, {}, {}});
    database.prepare("DELETE FROM " + rows("design", "id = ?")).with(number + 1).step();
    if (database.whole("SELECT EXISTS(SELECT 1 FROM " + table("design") + ")") == 0) {
      database.run("DELETE FROM " + rows("study", "true"));
    }
  });
}

// ---- Archives ----------------------------------------------------------------------------------

std::vector<std::uint32_t> Store::archives() const {
  std::vector<std::uint32_t> numbers;
  if (file_->design_table != "design") return numbers;  // older layouts have none
  Statement get = file_->database.prepare("SELECT DISTINCT archive FROM archived_study ORDER BY 1");
  while (get.step()) numbers.push_back(static_cast<std::uint32_t>(get.whole(0)));
  return numbers;
}

Store Store::archive(std::uint32_t number) const { return {file_, number}; }

Store Store::new_archive(const Store& from) {
  const std::int64_t last = file_->database.whole("SELECT max(archive) FROM archived_study");
  Store created = archive(static_cast<std::uint32_t>(last) + 1);
  created.copy_study(from);
  return created;
}

void Store::delete_archives(const std::vector<std::uint32_t>& numbers) {
  transact([&] {
    for (const std::uint32_t number : numbers) {
      Store deleted = archive(number);
      for (const StoredDesign& each : deleted.designs()) deleted.clear_design(each.number);
    }
  });
  file_->database.run("VACUUM");
}

}  // namespace nines
