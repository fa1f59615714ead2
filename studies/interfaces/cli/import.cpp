// `nines import`: generates a topology from the configuration files of a running system.
#include <memory>

#include "engine/base/lists.hpp"
#include "studies/interfaces/cli/input.hpp"
#include "studies/interfaces/cli/options.hpp"
#include "topologies/document/write.hpp"

namespace nines::cli {
namespace {

struct ImportCommandOptions {
  InputOptions input;
  std::string output_path;
  report::OutputOptions output;
};

int execute_import(const ImportCommandOptions& options) {
  const LoadedInput input = import_input_printing_errors(options.input);
  if (!input.imported || input.imported->topology_yaml.empty()) return kBadInput;
  // A topology that is invalid as imported is still written, so that it can be fixed by hand.
  const bool is_valid = input.loaded.topology != nullptr;
  if (!is_valid && !input.what_if.empty()) return kBadInput;
  std::vector<std::string> inputs = input_paths(input);
  append(inputs, options.input.files);  // includes those that were skipped
  const report::OutputFile file =
      checked_output(options.output_path, report::kImportedTopology, options.output, inputs);
  print_import_summary_to_stderr(input);
  file.write(input.what_if.empty()
                 ? input.imported->topology_yaml
                 : to_expanded_yaml_text(*input.loaded.topology, input.loaded.data_files));
  return is_valid ? kSuccess : kBadInput;
}

}  // namespace

void add_import_command(Command& program) {
  auto options = std::make_shared<ImportCommandOptions>();
  Command command = program.add_subcommand(
      "import", "Generate a topology from Kubernetes, Terraform, HAProxy or keepalived files");
  command.set_footer(
      "Examples:\n"
      "  helm template shop | nines import - --output shop.yaml\n"
      "  terraform show -json tfplan | nines import -\n"
      "  nines import /etc/haproxy/haproxy.cfg --output shop.yaml\n");
  command
      .add_files("file", options->input.files,
                 "Configuration files and folders, or - for standard input")
      .required();
  command.add_option("--output,-o", options->output_path,
                     "File to write the topology to. Default: standard output");
  add_force_flag(command, options->output);
  add_what_if_options(command, options->input.what_if);
  add_import_options(command, options->input.import);
  command.set_action([options] { return execute_import(*options); });
}

}  // namespace nines::cli
