// The layout of a store: its tables, and their version. See docs/reference/store.md.
//
// Keys of the table `study`:
//  - title, seed, shard ("1/1" if not split), and the topology's input_hash.
//  - version, machine: the release and the host that created the store.
//  - study, topology, catalogue, table: the input texts. study_path and the like hold their paths.
//  - plan: the seed, only in a store of `nines plan`, whose table `estimate` is empty.
//  - plan_horizon_s: its `--horizon`, if any.
//  - rare_events: 'sampled' or 'off'.
#pragma once

#include <string>

#include "studies/sweeps/store/database.hpp"

namespace nines::store {

/// The `user_version` of a store. migration.hpp converts the others.
inline constexpr int kCurrentLayout = 5;
inline constexpr int kOldestLayout = 2;

/// Throws StoreError unless the file is a store of a known layout. Reads the header without SQLite,
/// which might write to the file.
void check_file_header(const std::string& path);
/// Throws StoreError if `layout` is not known.
void check_layout(const std::string& path, std::int64_t layout);

/// Creates all tables of the current layout in an empty database.
void create_tables(const Database& database);
void create_archive_tables(const Database& database);

/// The same for the file of a `BlockStore`.
void check_block_store_header(const std::string& path);
void create_block_store_tables(const Database& database);

}  // namespace nines::store
