// Finds the resources that an attribute points to, such as the subnets of an Auto Scaling group.
//
// A value that is known is matched with the id, ARN or name of other resources. The id of a new
// resource is unknown, so the references in the plan's `configuration` are followed instead,
// through module variables and outputs. That section lists what an expression refers to, but has
// neither the expression itself, nor local values, nor dynamic blocks. Some results are therefore
// guesses.
//
// A guess takes the only block of the right type that the module can refer to. A link to a load
// balancer that is guessed or missing gets a warning.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "topologies/importing/terraform/address.hpp"
#include "topologies/importing/terraform/plan.hpp"

namespace nines::terraform {

struct Links {
  std::vector<const Resource*> resources = {};
  std::vector<std::string> outside_ids = {};  ///< of objects that are not in the plan; never print
  bool is_guess = false;
  bool is_lost = false;  ///< the attribute refers to something that could not be followed

  /// Returns a text for each target that is equal for equal targets: its address, or its outside
  /// id.
  std::vector<std::string> identities() const;
};

class References {
 public:
  References(const Json& document, const ResourceList& resources);

  /// Returns the resources of `type` that a list attribute of `from` points to.
  Links all(const Resource& from, std::string_view path, const std::string& type);
  /// Does the same for an attribute with one value, and returns at most one target.
  Links one(const Resource& from, std::string_view path, const std::string& type);
  /// Returns true if the configuration sets the attribute, whether or not its value is known.
  bool is_configured(const Resource& resource, std::string_view path);

 private:
  /// The source code of a module, as far as the plan has it.
  struct ModuleCode {
    std::map<std::string, const Json*> blocks = {};
    std::map<std::string, const Json*> outputs = {};
    std::map<std::string, const Json*> inputs = {};  ///< the arguments of the call
    std::map<std::string, ModuleCode> calls = {};
    const Json* for_each = nullptr;
  };
  /// An instance of a module.
  struct Module {
    const ModuleCode* code = nullptr;
    Module* parent = nullptr;
    std::string key = {};
    std::size_t position = 0;  ///< among the instances of its call
    std::map<std::string, std::map<std::string, Module>> children = {};  ///< by name, then key
    std::map<std::string, std::vector<const Resource*>> by_block = {};
    std::map<std::string, std::vector<const Resource*>> by_type = {};
  };
  /// Where an expression is evaluated: in an instance of a resource or of a module call.
  struct Scope {
    Module* module = nullptr;
    std::string key = {};
    std::size_t position = 0;
    const Json* for_each = nullptr;
  };
  struct Found {
    std::vector<const Resource*> resources = {};
    std::optional<std::size_t> position = {};  ///< of the instance whose key the expression uses
    bool is_key_a_count = false;
    bool is_guess = false;
    void add(const Found& other);
  };

  static void read_code(const Json& module, ModuleCode& code);
  Module& child_of(Module& parent, const std::string& name, const std::string& key);
  Module& module_at(const std::string& address);
  const Json& block_of(const Resource& resource);
  Links resolve(const Resource& from, std::string_view path, const std::string& type,
                bool is_single);
  Found follow_attribute(const Resource& from, std::string_view path, const std::string& type);
  Found follow_expression(const Json& expression, const Scope& scope, const std::string& type);
  const Found& follow_reference(const std::string& reference, Module& module,
                                const std::string& type);
  Found with_key(const Found& followed, const std::string& key);
  Found follow_input(const std::string& name, Module& module, const std::string& type);
  Found follow_outputs(std::span<const AddressStep> steps, Module& module, const std::string& type);
  Found guess_from_module(Module& module, const std::string& type, const Resource* excluded);

  ModuleCode root_code_;
  ModuleCode no_code_;
  Module root_;
  std::map<std::pair<std::string, std::string>, const Resource*> by_type_and_id_;
  std::map<std::tuple<const Module*, std::string, std::string>, Found> followed_;
  std::map<const Found*, std::map<std::string, std::vector<const Resource*>>> by_key_;
  int depth_ = 0;
};

}  // namespace nines::terraform
