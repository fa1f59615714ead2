// nines import: a topology from the configuration of what people run.
#include <memory>

#include "studies/cli/options.hpp"
#include "studies/report/output.hpp"
#include "topologies/importing/import.hpp"

namespace nines::cli {

void add_import(Command& program) {
  struct Options {
    std::string file;
    std::string output;
  };
  auto options = std::make_shared<Options>();
  Command command = program.command("import", "Write a topology from a haproxy.cfg");
  command.footer("Example:\n  nines import /etc/haproxy/haproxy.cfg --output shop.yaml\n");
  command.option("file", options->file, "The configuration, or - for standard input").required();
  command.option("--output,-o", options->output,
                 "Write the topology there, not to standard output");
  command.action([options] {
    check_output(options->output, {options->file});
    const Imported imported = import_file(options->file);
    say("{}", render(imported.diagnostics, imported.source));
    if (imported.topology.empty()) return int{kBadInput};
    write_output(options->output, imported.topology);
    return int{kDone};
  });
}

}  // namespace nines::cli
