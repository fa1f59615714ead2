// Reads a table of designs: a CSV file with a column for each factor and a row for each design.
//
// The cells of a column become the `values` of its factor, so the rest of nines sees an ordinary
// study. A column of identifiers becomes a factor that changes nothing.
#pragma once

#include <map>

#include "studies/sweeps/definition/study.hpp"
#include "topologies/language/data_table.hpp"

namespace nines {

inline constexpr std::size_t kMaxDesignTableBytes = 64'000'000;

class DesignTable {
 public:
  /// Adds the factors and values of the table to `study`, the study's document. An error in a
  /// single cell is not reported: it makes only that row's design invalid.
  DesignTable(const std::string& text, YamlValue& study, const LoadResult& topology,
              Diagnostics& of_study, Diagnostics& of_table);
  /// Adds a design for each row, in order, to the study that was read from that document.
  void add_designs(Study& study) const;
  /// Returns errors for the columns whose plain numbers are probably not in SI units.
  std::vector<Diagnostic> missing_units() const { return missing_units_.sorted(); }
  std::vector<Diagnostic> warnings() const { return warnings_.sorted(); }

 private:
  struct Column {
    std::string name;
    SourceSpan span = {};   ///< of its name: in the study if `columns` gives it, else in the table
    std::string unit = {};  ///< from a name such as "mttf (h)"
    bool is_identifier = false;
    std::vector<CsvCell> cells = {};       ///< valid only during construction
    std::vector<std::string> labels = {};  ///< by row: the cell as a level
    std::map<std::string, Diagnostic> errors_by_label = {};
  };
  bool names_input(const std::string& name) const;
  Column column_named(const std::string& name, SourceSpan span) const;
  TableConventions layout_for(const std::vector<std::string>& given_names) const;
  void use_header(const DataTable& table);
  void use_given_names(const DataTable& table, const YamlValue& names);
  void read_rows(const DataTable& table, const std::string& text);
  void classify_columns(Diagnostics& of_names);
  std::optional<DecimalMark> detect_decimal_mark(const DataTable& table) const;
  std::string unit_of(const Column& column, const YamlValue& factor, Diagnostics& of_names) const;
  void check_scale(const Column& column, DecimalMark mark, const YamlValue& factor);
  void warn_about_ambiguous_cell(const Column& column);
  void add_values(Column& column, DecimalMark mark, YamlValue& factor) const;

  YamlValue settings_;  ///< `sweep.table`
  YamlValue factors_;
  const LoadResult& topology_;
  Diagnostics& of_study_;
  Diagnostics& of_table_;
  Diagnostics missing_units_;
  Diagnostics warnings_;
  std::vector<Column> columns_;
  std::vector<std::size_t> lines_;  ///< by row
};

}  // namespace nines
