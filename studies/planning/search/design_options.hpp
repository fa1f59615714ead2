// The options to which a buyer limits a search, and the study file that tries all their
// combinations.
#pragma once

#include <cstddef>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

#include "topologies/loading/load.hpp"

namespace nines {

/// Something that a buyer can choose. Each option becomes a factor of the study, except that the
/// options of one group become a single factor.
struct DesignOption {
  enum class Kind : unsigned char {
    group_size,
    replication,    ///< synchronous or asynchronous
    optional_part,  ///< with or without a component, group or failure domain
    input,          ///< other values of a time or rate
  };
  Kind kind = Kind::group_size;
  std::string name = {};      ///< the name of the group or part, or the input's display name
  std::string key_path = {};  ///< such as "groups.db" or "types.server.failures.disk.mttr"
  /// Comma-separated sizes (empty: any) or input values; commas in parentheses do not separate. For
  /// `replication`: the lag when asynchronous, or empty to keep the lag that the design has.
  std::string values_text = {};
  // What synchronous replication, or an input value other than the design's, costs in addition.
  std::string extra_purchase_price = {};  ///< such as "3000 USD"; may be empty
  std::string extra_running_cost = {};    ///< such as "200 USD/month"; may be empty
};

// These functions return nothing if the design has errors.

/// Returns the size and the replication mode of each group that has them, with default values.
std::vector<DesignOption> list_group_options(const LoadResult& design);
/// Returns the parts that the services can run without. A large design is not checked part by part.
std::vector<DesignOption> list_optional_parts(const LoadResult& design);
std::vector<DesignOption> list_input_options(const LoadResult& design);

struct PurchaseStudyRequest {
  std::vector<DesignOption> options;
  /// Objectives that a topology cannot hold, by key in the study file: {"outages_per_year", "2"}.
  std::vector<std::pair<std::string, std::string>> objectives;
};

/// A mistake in one option of a request.
struct DesignOptionError : std::invalid_argument {
  enum class Kind : unsigned char {
    no_values,
    invalid_size,  ///< `detail` is the largest size allowed
    cannot_resize,
    cannot_switch_replication,
    part_is_required,
    invalid_input_value,  ///< `detail` describes what is expected
    overlaps_other_option,
    too_many_designs,  ///< `detail` is the limit
  };
  DesignOptionError(Kind what_is_wrong, DesignOption invalid_option, std::string invalid_value = {},
                    Message expected = {})
      : std::invalid_argument("invalid option: " + invalid_option.name),
        kind(what_is_wrong),
        option(std::move(invalid_option)),
        value(std::move(invalid_value)),
        detail(std::move(expected)) {}
  Kind kind;
  DesignOption option;
  std::string value;
  Message detail;
};

/// Returns the option's distinct values in order. Throws `DesignOptionError` if there are none.
std::vector<std::string> split_option_values(const DesignOption& option);
/// Returns the key path and the YAML of the option's extra price. The YAML is empty if it has none.
std::pair<std::string, std::string> extra_price_of(const DesignOption& option);
/// Returns the input that an option of the kind `input` varies, in all components of one series.
NumericModelInput input_of(const Topology& design, const DesignOption& option);
/// Throws `DesignOptionError` if a value of the option does not fit `design`.
void check_design_option(const LoadResult& design, const DesignOption& option);

/// Returns the study file's text. `design` must be valid. Throws `DesignOptionError`.
std::string make_study_yaml(const LoadResult& design, const PurchaseStudyRequest& request,
                            const std::string& topology_path);

}  // namespace nines
