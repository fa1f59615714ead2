// The layout (SQL schema version) of a store, and its migration. See docs/reference/store.md.
//
// Keys of the table `study`:
//  - title, seed, shard ("1/1" if not split), and the topology's input_hash.
//  - version, machine: the release and the host that created the store.
//  - study, topology, catalogue, table: the input texts. study_path and the like hold their paths.
//  - plan: the seed, only in a store of `nines plan`, whose table `estimate` is empty.
//  - copies: present if rare-event sampling is allowed.
//  - precise, differences, "frequent impact", work: present if that rule of `StudySourceTexts`
//    applies. A finished store that lacks one is exported without the rule.
#pragma once

#include <string>

#include "studies/study/store/database.hpp"

namespace nines::store {

/// Versions 2 and 3 have the same tables, but encode blocks differently. Version 4 adds archives
/// and records the simulator version of each design.
inline constexpr int kCurrentSchemaVersion = 4;
inline constexpr int kOldestSchemaVersion = 2;

/// Throws StoreError unless the file is a store of a known schema version. Reads the header without
/// SQLite, which might write to the file.
void check_file_header(const std::string& path);

/// Creates the tables of the current schema version in an empty database.
void create_tables(const Database& database);

/// Upgrades a store to the current schema in one transaction. Does nothing if it is current.
void migrate_schema(const Database& database);

/// Returns a table or subquery with the columns that the `design` table has in the current schema.
std::string design_table_sql(const Database& database);

}  // namespace nines::store
