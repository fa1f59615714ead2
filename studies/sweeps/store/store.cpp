#include "studies/sweeps/store/store.hpp"

#include <array>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <utility>

#include <fmt/format.h>

#include "engine/base/check.hpp"
#include "engine/base/lists.hpp"
#include "engine/platform/files.hpp"
#include "engine/platform/resources.hpp"
#include "engine/run/blocks.hpp"
#include "studies/simulation/version/version.hpp"
#include "studies/sweeps/store/migration.hpp"
#include "studies/sweeps/store/schema.hpp"
#include "topologies/language/quantity.hpp"

namespace nines {
namespace {

using store::Blob;
using store::Database;
using store::Statement;

constexpr std::uint32_t kLastBlock = 0xFFFFFFFFU;
constexpr const char* kDesignColumns = "id, label, stopped_by, simulator, build";
constexpr std::string_view kVersionSeparator = ", ";

std::int64_t block_row_id(std::uint32_t design, std::uint32_t block) {
  return (static_cast<std::int64_t>(design) + 1) << 32U | block;
}

/// Reads a row with the columns id, runs and summary.
BlockResult read_block_row(Statement& row) {
  const std::int64_t id = row.column_int(0);
  return {static_cast<std::uint32_t>((id >> 32) - 1),
          static_cast<std::uint32_t>(id),
          static_cast<std::uint32_t>(row.column_int(1)),
          row.column_text(2),
          {}};
}

/// Reads a row with kDesignColumns.
StoredDesignMetadata read_design_row(Statement& row) {
  return {static_cast<std::uint32_t>(row.column_int(0) - 1), row.column_text(1),
          row.is_null(2) ? std::nullopt : std::optional(row.column_text(2)), row.column_text(3),
          row.column_text(4)};
}

std::string_view null_if_empty(const std::string& text) {
  return text.empty() ? std::string_view() : text;
}

/// Appends to the comma-separated `list` each version in `additions` that it does not contain.
void merge_version_lists(std::string& list, std::string_view additions) {
  while (!additions.empty()) {
    const std::size_t end = std::min(additions.find(kVersionSeparator), additions.size());
    const auto delimited = [](std::string_view text) {
      return fmt::format("{0}{1}{0}", kVersionSeparator, text);
    };
    if (delimited(list).find(delimited(additions.substr(0, end))) == std::string::npos) {
      list.append(list.empty() ? "" : kVersionSeparator).append(additions.substr(0, end));
    }
    additions.remove_prefix(std::min(end + kVersionSeparator.size(), additions.size()));
  }
}

void throw_if_exists(const std::string& path) {
  if (std::error_code error; std::filesystem::exists(path, error))
    throw StoreError(fmt::format("{}: already exists", path));
}

}  // namespace

bool StoredDesignMetadata::is_of_this_release() const {
  // Each version begins with its release, and may go on with " (commit …)".
  for (std::string_view rest = simulator_versions; !rest.empty();) {
    if (rest.substr(0, rest.find_first_of(" ,")) != version()) return false;
    const std::size_t end = rest.find(kVersionSeparator);
    rest = end == rest.npos ? "" : rest.substr(end + kVersionSeparator.size());
  }
  return true;
}

bool is_sqlite_file(const std::string& path) {
  std::ifstream file(path, std::ios::binary);
  std::array<char, 16> header{};
  file.read(header.data(), header.size());
  return file.gcount() == 16 && std::memcmp(header.data(), "SQLite format 3", 16) == 0;
}

struct Store::SharedFile {
  SharedFile(std::shared_ptr<store::WriterLock> writer_lock, const std::string& path,
             Database::OpenMode mode)
      : lock(std::move(writer_lock)), database(path, mode) {}

  std::shared_ptr<store::WriterLock> lock;  ///< null for a reader; outlives the connection
  Database database;
};

Store::Store(std::shared_ptr<SharedFile> file, std::uint32_t archive)
    : file_(std::move(file)), archive_number_(archive) {}

Store Store::create(const std::string& path, const LoadedStudy& study, const StoreShard& shard,
                    const std::function<void(Store&)>& fill) {
  throw_if_exists(path);
  const std::filesystem::path folder = std::filesystem::absolute(path).parent_path();
  if (const std::error_code denied = platform::write_access_error(folder.string())) {
    throw StoreError(fmt::format("{}: cannot be created: {}", path, denied.message()));
  }
  const auto lock = std::make_shared<store::WriterLock>(path);
  // We hold the writer lock, so any existing temporary file was left by a killed process.
  const std::string temporary_path = path + ".creating";
  const auto remove_temporary = [&] {
    std::error_code ignored;
    std::filesystem::remove(temporary_path, ignored);
    store::remove_journals(temporary_path);
  };
  remove_temporary();
  try {
    {
      Store store(std::make_shared<SharedFile>(lock, temporary_path, Database::OpenMode::create),
                  0);
      store.in_transaction([&] {
        store::create_tables(store.file_->database);
        store.set_setting("version", version());
        store.set_setting("machine", platform::describe_this_machine());
        store.set_study(study, shard);
        if (fill) fill(store);
      });
    }
    throw_if_exists(path);
    lock->lock_store(temporary_path);
    // SQLite would replay the journal of a deleted store of this name into the new one.
    store::remove_journals(path);
    // Use rename, not link(2), which FAT, exFAT and some shared folders do not support.
    if (std::rename(temporary_path.c_str(), path.c_str()) != 0) {
      throw StoreError(fmt::format("{}: {}", path, std::strerror(errno)));
    }
  } catch (...) {
    remove_temporary();
    throw;
  }
  auto file = std::make_shared<SharedFile>(lock, path, Database::OpenMode::write);
  file->database.choose_journal_mode();
  return {std::move(file), 0};
}

Store Store::open(const std::string& path, Access access) {
  store::check_file_header(path);
  if (access == Access::read) {
    auto file = std::make_shared<SharedFile>(nullptr, path, Database::OpenMode::read);
    if (store::needs_migration(file->database)) file->database.read_changed_copy(store::migrate);
    return {std::move(file), 0};
  }
  const auto lock = std::make_shared<store::WriterLock>(path);
  lock->lock_store(path);
  auto file = std::make_shared<SharedFile>(lock, path, Database::OpenMode::write);
  if (store::needs_migration(file->database)) store::migrate(file->database);
  file->database.choose_journal_mode();
  return {std::move(file), 0};
}

const std::string& Store::path() const { return file_->database.path(); }

bool Store::is_writable() const { return file_->lock != nullptr; }

void Store::in_transaction(const std::function<void()>& work) {
  file_->database.in_transaction(work);
}

// ---- SQL for either the current study or an archive

/// Returns the table or subquery to put after `SELECT ... FROM`.
std::string Store::table_sql(const std::string& name) const {
  if (archive_number_ == 0) return name;
  return fmt::format("(SELECT * FROM archived_{} WHERE archive = {})", name, archive_number_);
}

std::string Store::insert_sql(const char* verb, const char* name, const char* values) const {
  if (archive_number_ == 0) return fmt::format("{} INTO {} VALUES({})", verb, name, values);
  return fmt::format("{} INTO archived_{} VALUES({}, {})", verb, name, archive_number_, values);
}

/// Returns the table and WHERE clause to put after `DELETE FROM`.
std::string Store::delete_from_clause_sql(const char* name, const char* condition) const {
  if (archive_number_ == 0) return fmt::format("{} WHERE {}", name, condition);
  return fmt::format("archived_{} WHERE archive = {} AND {}", name, archive_number_, condition);
}

// ---- The study ---------------------------------------------------------------------------------

std::optional<std::string> Store::find_setting(const char* key) const {
  Statement query =
      file_->database.prepare("SELECT value FROM " + table_sql("study") + " WHERE key = ?");
  return query.bind_all(key).step() ? std::optional(query.column_text(0)) : std::nullopt;
}

std::string Store::setting(const char* key) const {
  if (auto value = find_setting(key)) return std::move(*value);
  throw StoreError(fmt::format("{}: is damaged: setting '{}' is missing", path(), key));
}

void Store::set_setting(const std::string& key, const std::string& value) {
  CHECK(file_->database.is_in_transaction(), "setting {} is saved outside a transaction", key);
  file_->database.prepare(insert_sql("REPLACE", "study", "?, ?")).bind_all(key, value).step();
}

/// Saves the files that the topology refers to. The current study and all archives share them.
void Store::add_data_files(const ReferencedDataFiles& files) {
  Statement insert = file_->database.prepare("INSERT OR IGNORE INTO file VALUES(?, ?)");
  for (const auto& [name, content] : files.contents) insert.bind_all(name, Blob{*content}).step();
}

StudySourceTexts Store::study_source_texts() const {
  StudySourceTexts texts;
  for (const auto& [key, text] : kStudyTextKeys) texts.*text = setting(key);
  texts.rare_event_sampling_disabled = setting("rare_events") == "off";
  const auto period = std::ranges::find(kStudyPeriodKeys,
                                        find_setting("period").value_or(kStudyPeriodKeys.front()));
  if (period != kStudyPeriodKeys.end())
    texts.period = static_cast<StudyPeriod>(period - kStudyPeriodKeys.begin());
  if (const auto seed = find_setting("plan")) {
    texts.plan_seed = std::strtoull(seed->c_str(), nullptr, 10);
  }
  if (const auto horizon = find_setting("plan_horizon_s"))
    texts.plan_horizon_s = parse_number(*horizon).value;
  Statement file = file_->database.prepare("SELECT name, content FROM file");
  while (file.step()) {
    texts.data_files.contents[file.column_text(0)] =
        std::make_shared<const std::string>(file.column_text(1));
  }
  return texts;
}

std::string Store::creator_host() const { return setting("machine"); }
std::string Store::topology_hash() const { return setting("input_hash"); }

StoreShard Store::shard() const {
  StoreShard shard;
  const std::string text = setting("shard");
  if (std::sscanf(text.c_str(), "%u/%u", &shard.number, &shard.count) != 2 || shard.number < 1 ||
      shard.number > shard.count) {
    throw StoreError(fmt::format("{}: is damaged: invalid shard \"{}\"", path(), text));
  }
  return shard;
}

void Store::set_study(const LoadedStudy& loaded, const StoreShard& shard) {
  CHECK(archive_number_ == 0, "archive {} cannot take a new study", archive_number_);
  CHECK(shard.number >= 1 && shard.number <= shard.count, "shard {}/{}", shard.number, shard.count);
  const Database& database = file_->database;
  const Study& study = *loaded.study;
  const StudySourceTexts& texts = loaded.texts;
  in_transaction([&] {
    database.execute(
        "DELETE FROM study WHERE key NOT IN ('version', 'machine'); DELETE FROM level");
    set_setting("title", study.title);
    set_setting("seed", fmt::format("{}", study.campaign.seed));
    for (const auto& [key, text] : kStudyTextKeys) set_setting(key, texts.*text);
    set_setting("input_hash", loaded.base_topology->topology->input_hash);
    set_setting("shard", fmt::format("{}/{}", shard.number, shard.count));
    set_setting("rare_events", texts.rare_event_sampling_disabled ? "off" : "sampled");
    set_setting("period", kStudyPeriodKeys.at(static_cast<std::size_t>(texts.period)));
    if (texts.plan_seed) set_setting("plan", fmt::format("{}", *texts.plan_seed));
    if (texts.plan_horizon_s)
      set_setting("plan_horizon_s", fmt::format("{}", *texts.plan_horizon_s));
    add_data_files(texts.data_files);
    database.prepare("DELETE FROM design WHERE id > ?").bind_all(study.designs.size()).step();
    DCHECK(database.query_int("SELECT max(id) >> 32 FROM block") <= std::ssize(study.designs),
           "the blocks of a removed design were not archived");
    Statement design = database.prepare(
        "INSERT INTO design(id, label) VALUES(?1, ?2) ON CONFLICT(id) DO UPDATE SET label = ?2");
    Statement level = database.prepare("INSERT INTO level VALUES(?, ?, ?)");
    for (std::size_t d = 0; d < study.designs.size(); ++d) {
      design.bind_all(d + 1, study.design_label(d)).step();
      for (std::size_t f = 0; f < study.factors.size(); ++f) {
        const Factor& factor = study.factors[f];
        const auto& level_index = study.designs[d].level_index_by_factor[f];
        level
            .bind_all(d + 1, factor.name,
                      level_index ? factor.levels[*level_index].label : std::string_view())
            .step();
      }
    }
  });
}

void Store::copy_study_settings(const Store& source) {
  std::vector<std::pair<std::string, std::string>> settings;
  Statement query =
      source.file_->database.prepare("SELECT key, value FROM " + source.table_sql("study"));
  while (query.step()) settings.emplace_back(query.column_text(0), query.column_text(1));
  in_transaction([&] {
    file_->database.execute("DELETE FROM " + delete_from_clause_sql("study", "true"));
    for (const auto& [key, value] : settings) set_setting(key, value);
    set_setting("shard", "1/1");
    add_data_files(source.study_source_texts().data_files);
  });
}

// ---- Designs and blocks ------------------------------------------------------------------------

std::vector<StoredDesignMetadata> Store::designs() const {
  Statement query = file_->database.prepare(
      fmt::format("SELECT {} FROM {} ORDER BY id", kDesignColumns, table_sql("design")));
  std::vector<StoredDesignMetadata> results;
  while (query.step()) results.push_back(read_design_row(query));
  return results;
}

std::optional<StoredDesignMetadata> Store::find_design(std::uint32_t index) const {
  Statement query = file_->database.prepare(
      fmt::format("SELECT {} FROM {} WHERE id = ?", kDesignColumns, table_sql("design")));
  return query.bind_all(index + 1).step() ? std::optional(read_design_row(query)) : std::nullopt;
}

void Store::save_design(const StoredDesignMetadata& design) {
  CHECK(file_->database.is_in_transaction(), "design {} is saved outside a transaction",
        design.index);
  DCHECK(design.stop_reason || saved_estimates(design.index).empty(),
         "design {} has estimates but is not finished", design.index);
  file_->database.prepare(insert_sql("REPLACE", "design", "?, ?, ?, ?, ?"))
      .bind_all(design.index + 1, design.label,
                design.stop_reason ? std::string_view(*design.stop_reason) : std::string_view(),
                null_if_empty(design.simulator_versions), null_if_empty(design.last_build_id))
      .step();
}

std::size_t Store::count_finished_designs() const {
  return static_cast<std::size_t>(
      file_->database.query_int("SELECT count(stopped_by) FROM " + table_sql("design")));
}

void Store::add_response_time_distributions(std::uint32_t design, const std::string& content) {
  file_->database.prepare(insert_sql("INSERT OR IGNORE", "law", "?, ?"))
      .bind_all(design + 1, Blob{content})
      .step();
}

void Store::add_blocks(const std::vector<BlockResult>& blocks) {
  Statement insert = file_->database.prepare(insert_sql("INSERT", "block", "?, ?, ?"));
  in_transaction([&] {
    std::optional<StoredDesignMetadata> last;
    for (const BlockResult& block : blocks) {
      DCHECK(block.runs <= kRunsPerBlock &&
                 (block.runs == 0) == (block.block_index >= kFirstRareEventBlock),
             "block {} has {} runs", block.block_index, block.runs);
      insert
          .bind_all(block_row_id(block.design_index, block.block_index), block.runs,
                    Blob{block.serialized_summary})
          .step();
      if (!block.new_response_time_distributions.empty())
        add_response_time_distributions(block.design_index, block.new_response_time_distributions);
      if (last && last->index == block.design_index) continue;
      last = find_design(block.design_index).value();
      const std::string old_versions = last->simulator_versions;
      merge_version_lists(last->simulator_versions, version_with_commit());
      if (std::exchange(last->last_build_id, build_id()) != build_id() ||
          last->simulator_versions != old_versions) {
        save_design(*last);
      }
    }
  });
}

void Store::finish_design(std::uint32_t index, const std::string& stop_reason,
                          const std::vector<NamedEstimate>& estimates) {
  Statement insert = file_->database.prepare(insert_sql("REPLACE", "estimate", "?, ?, ?, ?, ?, ?"));
  StoredDesignMetadata finished = find_design(index).value();
  finished.stop_reason = stop_reason;
  in_transaction([&] {
    for (const NamedEstimate& f : estimates) {
      const Estimate& e = f.estimate;
      insert.bind_all(index + 1, f.service_or_group, f.measure, e.value, e.low, e.high).step();
    }
    save_design(finished);
  });
}

std::vector<NamedEstimate> Store::saved_estimates(std::uint32_t design) const {
  Statement query = file_->database.prepare("SELECT subject, measure, value, low, high FROM " +
                                            table_sql("estimate") + " WHERE design = ?");
  std::vector<NamedEstimate> estimates;
  for (query.bind_all(design + 1); query.step();) {
    Estimate e{query.column_double(2), query.column_double(3), query.column_double(4)};
    if (query.is_null(3) && !query.is_null(2)) e.low = -e.low;
    estimates.push_back({query.column_text(0), query.column_text(1), e});
  }
  return estimates;
}

void Store::mark_design_verified_and_unfinished(std::uint32_t index) {
  StoredDesignMetadata reopened = find_design(index).value();
  reopened.stop_reason.reset();
  reopened.last_build_id = build_id();
  in_transaction([&] {
    file_->database.prepare("DELETE FROM " + delete_from_clause_sql("estimate", "design = ?"))
        .bind_all(index + 1)
        .step();
    save_design(reopened);
  });
}

void Store::for_each_response_time_distribution(
    std::uint32_t design, const std::function<void(const std::string&)>& callback) const {
  Statement query =
      file_->database.prepare("SELECT content FROM " + table_sql("law") + " WHERE design = ?");
  query.bind_all(design + 1);
  while (query.step()) callback(query.column_text(0));
}

void Store::for_each_block(std::uint32_t design,
                           const std::function<void(const BlockResult&)>& callback) const {
  Statement query = file_->database.prepare("SELECT id, runs, summary FROM " + table_sql("block") +
                                            " WHERE id BETWEEN ? AND ? ORDER BY id");
  query.bind_all(block_row_id(design, 0), block_row_id(design, kLastBlock));
  while (query.step()) callback(read_block_row(query));
}

std::vector<StoredBlockMetadata> Store::list_blocks(std::uint32_t design) const {
  Statement query =
      file_->database.prepare("SELECT id, runs, length(summary) FROM " + table_sql("block") +
                              " WHERE id BETWEEN ? AND ? ORDER BY id");
  query.bind_all(block_row_id(design, 0), block_row_id(design, kLastBlock));
  std::vector<StoredBlockMetadata> results;
  while (query.step()) {
    results.push_back({static_cast<std::uint32_t>(query.column_int(0)),
                       static_cast<std::uint32_t>(query.column_int(1)),
                       static_cast<std::size_t>(query.column_int(2))});
  }
  return results;
}

std::optional<BlockResult> Store::find_block(std::uint32_t design, std::uint32_t block) const {
  Statement query = file_->database.prepare("SELECT id, runs, summary FROM " + table_sql("block") +
                                            " WHERE id = ?");
  return query.bind_all(block_row_id(design, block)).step() ? std::optional(read_block_row(query))
                                                            : std::nullopt;
}

std::size_t Store::count_monte_carlo_blocks() const {
  return static_cast<std::size_t>(
      file_->database.query_int("SELECT count(*) FROM " + table_sql("block") + " WHERE runs > 0"));
}

void Store::copy_design(const Store& source, std::uint32_t source_index, std::uint32_t target_index,
                        const BlockFilter& filter) {
  const Database& database = file_->database;
  const StoredDesignMetadata source_design = source.find_design(source_index).value();
  StoredDesignMetadata target_design =
      find_design(target_index)
          .value_or(StoredDesignMetadata{target_index, source_design.label, {}, {}, {}});
  if (source_design.stop_reason) target_design.stop_reason = source_design.stop_reason;
  if (!source_design.last_build_id.empty())
    target_design.last_build_id = source_design.last_build_id;
  merge_version_lists(target_design.simulator_versions, source_design.simulator_versions);
  in_transaction([&] {
    save_design(target_design);
    Statement insert = database.prepare(insert_sql("INSERT", "block", "?, ?, ?"));
    source.for_each_block(source_index, [&](const BlockResult& copied) {
      if (filter && !filter({copied.block_index, copied.runs, copied.serialized_summary.size()}))
        return;
      const std::optional<BlockResult> existing = find_block(target_index, copied.block_index);
      if (!existing) {
        insert
            .bind_all(block_row_id(target_index, copied.block_index), copied.runs,
                      Blob{copied.serialized_summary})
            .step();
      } else if (existing->runs != copied.runs ||
                 existing->serialized_summary != copied.serialized_summary) {
        throw StoreError(
            fmt::format("{}: block {} of design {} differs from the same block in another shard",
                        source.path(), copied.block_index, source_index + 1));
      }
    });
    source.for_each_response_time_distribution(source_index, [&](const std::string& content) {
      add_response_time_distributions(target_index, content);
    });
    if (source_design.stop_reason)
      finish_design(target_index, *source_design.stop_reason, source.saved_estimates(source_index));
  });
}

void Store::delete_design_results(std::uint32_t index) {
  const Database& database = file_->database;
  in_transaction([&] {
    database.prepare("DELETE FROM " + delete_from_clause_sql("block", "id BETWEEN ? AND ?"))
        .bind_all(block_row_id(index, 0), block_row_id(index, kLastBlock))
        .step();
    for (const char* name : {"law", "estimate"}) {
      database.prepare("DELETE FROM " + delete_from_clause_sql(name, "design = ?"))
          .bind_all(index + 1)
          .step();
    }
    if (archive_number_ == 0)
      return save_design({index, find_design(index).value().label, {}, {}, {}});
    database.prepare("DELETE FROM " + delete_from_clause_sql("design", "id = ?"))
        .bind_all(index + 1)
        .step();
    if (database.query_int("SELECT EXISTS(SELECT 1 FROM " + table_sql("design") + ")") == 0) {
      database.execute("DELETE FROM " + delete_from_clause_sql("study", "true"));
    }
  });
}

// ---- Archives ----------------------------------------------------------------------------------

std::vector<std::uint32_t> Store::archive_numbers() const {
  std::vector<std::uint32_t> numbers;
  Statement query =
      file_->database.prepare("SELECT DISTINCT archive FROM archived_study ORDER BY 1");
  while (query.step()) numbers.push_back(static_cast<std::uint32_t>(query.column_int(0)));
  return numbers;
}

Store Store::open_archive(std::uint32_t number) const { return {file_, number}; }

Store Store::create_archive(const Store& source) {
  const std::int64_t last = file_->database.query_int("SELECT max(archive) FROM archived_study");
  Store created = open_archive(static_cast<std::uint32_t>(last) + 1);
  created.copy_study_settings(source);
  return created;
}

void Store::delete_archives(const std::vector<std::uint32_t>& numbers) {
  CHECK(!contains(numbers, 0U), "number 0 is the current study, not an archive");
  in_transaction([&] {
    for (const std::uint32_t number : numbers) {
      Store deleted = open_archive(number);
      for (const StoredDesignMetadata& stored : deleted.designs())
        deleted.delete_design_results(stored.index);
    }
  });
  file_->database.execute("VACUUM");
}

}  // namespace nines
