// The tables of a store, and the migration of older layouts. See docs/reference/store.md.
#pragma once

#include <string>

#include "studies/study/store/database.hpp"

namespace nines::store {

/// Layout 2 and 3 have the same tables and differ in the bytes of their blocks. Layout 4 adds the
/// simulator of each design, and archives.
inline constexpr int kLayout = 4;
inline constexpr int kOldestLayout = 2;

/// Throws StoreError unless the file is a store of a known layout. Reads the header without SQLite,
/// which might write to the file.
void check_header(const std::string& path);

/// Creates the tables of the current layout in an empty database.
void create_tables(const Database& database);

/// Brings a store to the current layout, in one transaction. Does nothing if it has that layout.
void migrate(const Database& database);

/// Returns a table or subquery with the columns that `design` has in the current layout.
std::string design_table(const Database& database);

}  // namespace nines::store
