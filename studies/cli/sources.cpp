// nines sources: what a result rests on, and which of it matters most.
#include <algorithm>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "studies/cli/interruption.hpp"
#include "studies/cli/options.hpp"
#include "studies/cli/progress.hpp"
#include "studies/report/output.hpp"
#include "studies/report/report.hpp"
#include "studies/report/schema_parts.hpp"
#include "studies/report/study_output.hpp"
#include "studies/report/summary/wording.hpp"
#include "studies/study/sensitivity.hpp"
#include "topologies/document/parts.hpp"

namespace nines::cli {
namespace {

constexpr std::size_t kWidthOfSources = 100;

struct SourcesOptions {
  std::string file;
  WhatIf what_if;
  bool parts = false;
  bool list = false;
  unsigned threads = 0;
  Look look;
};

Row row_of(const InputEffect& effect, const Source& file) {
  const Input& input = effect.input;
  const bool is_in_file = !is_in_catalogue(input.place) && !file.is_in_option(input.place);
  const auto times = [&](std::size_t end) {
    return effect.times.at(end) ? Json(effect.times.at(end).value_or(0.0)) : Json();
  };
  return {{{"path", input.path},
           {"line", is_in_file ? Json(file.position(input.place.begin).line) : Json()},
           {"text", input.text},
           {"origin", input.is_published() ? "source"
                      : input.is_round()   ? "round"
                                           : "none"},
           {"source", input.source},
           {"has_range", effect.has_range},
           {"downtime_times_if_smaller", times(0)},
           {"downtime_times_if_larger", times(1)}}};
}

std::string times_text(const std::optional<double>& times) {
  return !times ? "·" : *times == 1.0 ? "same" : "× " + rough(*times);
}

/// Each text once, by the number that the table gives it.
class Notes {
 public:
  std::string of(const Input& input) {
    if (input.source.empty()) return "none given";
    if (input.source == "round" || input.source == "guess") return "round number";
    add_once(texts_, input.source);
    return fmt::format("{}[{}]", input.is_round() ? "round number " : "",
                       std::ranges::find(texts_, input.source) - texts_.begin() + 1);
  }
  std::string text() const {
    std::string out;
    for (std::size_t i = 0; i < texts_.size(); ++i) {
      out += wrapped(fmt::format("[{}] {}", i + 1, texts_[i]), kWidthOfSources, "    ") + "\n";
    }
    return out;
  }

 private:
  std::vector<std::string> texts_;
};

std::string head_of_sources(const Topology& topology, const InputEffects& all, const Paint& paint) {
  const auto count = [&](auto is) {
    return std::ranges::count_if(all.effects, is, &InputEffect::input);
  };
  const auto published = count(&Input::is_published);
  const auto round = count(&Input::is_round);
  std::string out = fmt::format(
      "{} rests on {}: {} with a source, {} guessed (round numbers), {} without a source\n",
      paint.bold(topology.name), counted(all.effects.size(), "input"), published, round,
      std::ssize(all.effects) - published - round);
  if (all.usual.services.empty()) return out;
  double down_s = 0.0;
  for (const ServiceEstimates& s : all.usual.services)
    down_s += s.part_of ? 0.0 : s.downtime_per_year_s.value * all.usual.per.years();
  if (!(down_s > 0)) return out + "No downtime was seen, so that no input shows an effect.\n";
  std::vector<std::string> most;
  for (const InputEffect& effect : first_of(all.effects, 3)) {
    if (effect.weight() > 0) most.push_back(effect.input.name());
  }
  return out +
         wrapped(
             fmt::format("The downtime{} is {} {}. It depends most on {}.",
                         topology.services.size() > 1 ? " of all services together" : "",
                         duration(down_s), all.usual.per.text(),
                         most.empty() ? "no single input" : Wording(Language::english).names(most)),
             kWidthOfSources, "") +
         "\n";
}

std::string sources_text(const Topology& topology, const InputEffects& all, const Paint& paint) {
  constexpr std::size_t kMostRows = 100;
  constexpr std::size_t kWidestValue = 40;
  const bool tried = !all.usual.services.empty();
  Notes notes;
  std::vector<std::string> heads{"input", "value", "source"};
  if (tried) append(heads, std::array{"if smaller", "if larger"});
  Table table(heads);
  for (const InputEffect& effect : first_of(all.effects, kMostRows)) {
    std::vector<std::string> cells{effect.input.name(), shortened(effect.input.text, kWidestValue),
                                   notes.of(effect.input)};
    if (tried) append(cells, std::array{times_text(effect.times[0]), times_text(effect.times[1])});
    table.add(std::move(cells));
  }
  std::string out = head_of_sources(topology, all, paint) + "\n" + table.text(paint, 3) +
                    paint.more(all.effects.size(), kMostRows, "; --csv has them all") + "\n";
  if (tried) {
    out +=
        paint.faint(wrapped("× 2: twice the downtime, with that one input at the low or the high "
                            "end of its range or, without a range, at half or twice its value. "
                            "same: the runs show no change. ·: not tried, or no valid value.",
                            kWidthOfSources, "")) +
        "\n";
  }
  return out + notes.text();
}

/// The manual has the same text.
std::string catalogue_text(const Paint& paint) {
  std::string out;
  for (const CataloguePart& part : catalogue_parts()) {
    out += fmt::format("{}{}: {}\n", out.empty() ? "" : "\n", paint.bold(part.name), part.about);
    for (const Input& input : part.inputs) {
      out += fmt::format("  {}: {}\n", input.name().substr(part.name.size() + 1), input.text);
      out += "    " + paint.faint(wrapped(input.source, kWidthOfSources - 4, "    ")) + "\n";
    }
  }
  return out;
}

std::string for_programs(Json json, const InputEffects& all, const Source& file, const Look& look) {
  std::vector<Row> rows{row_of({}, file)};
  json["inputs"] = Json::array();
  for (const InputEffect& effect : all.effects) {
    rows.push_back(row_of(effect, file));
    json["inputs"].push_back(rows.back().json());
  }
  return look.json ? json.dump(2) + "\n" : csv_of(rows);
}

int list_catalogue(const Look& look) {
  InputEffects all;
  for (const CataloguePart& part : catalogue_parts()) {
    for (const Input& input : part.inputs) all.effects.push_back({input, true});
  }
  const Json head = {{"schema_version", 1}, {"command", "sources"}, {"version", version()}};
  write_output("-", is_text(look) ? catalogue_text(Paint(look))
                                  : for_programs(head, all, Source("", ""), look));
  return kDone;
}

int list_sources(const SourcesOptions& options) {
  if (options.parts) return list_catalogue(options.look);
  if (options.file.empty()) throw UsageError("sources: expected a topology, or --parts");
  const Loaded loaded = load_and_say(options.file, options.what_if);
  if (!loaded.topology) return kBadInput;
  const Topology& topology = *loaded.topology;
  Campaign campaign;
  campaign.sampling = Sampling::as_needed;
  campaign.threads = options.threads;
  campaign.interrupted = &interrupted();
  StatusLine status(options.look);
  const auto show = [&](double share) {
    take_time_to_stop();
    status.show("trying each input", share);
  };
  const InputEffects all = options.list ? inputs_of(topology) : try_inputs(loaded, campaign, show);
  status.clear();
  write_output("-", is_text(options.look) ? sources_text(topology, all, Paint(options.look))
                                          : for_programs(json_head("sources", topology), all,
                                                         loaded.source, options.look));
  return interrupted_exit_code();
}

}  // namespace

std::string sources_schema() {
  const auto said = [](Json schema, const char* help) {
    schema["description"] = help;
    return schema;
  };
  const Json input = object(
      {{"path",
        said(kText, "Keys that lead to the figure; of the catalogue they begin with parts")},
       {"line", said(kPerhaps, "Line of the figure in the file; null: it stands elsewhere")},
       {"text", said(kText, "The figure as it is written")},
       {"origin", said({{"enum", {"source", "round", "none"}}},
                       "Whether the figure has a source, is called round, or neither")},
       {"source", said(kText, "Text of the source")},
       {"has_range", said(kTruth, "Whether the figure has a range of doubt")},
       {"downtime_times_if_smaller",
        said(kPerhaps,
             "Multiple of the downtime at the low end of the range, or at half the value")},
       {"downtime_times_if_larger",
        said(kPerhaps,
             "Multiple of the downtime at the high end of the range, or at twice the value")}});
  return with_head(
      "result of nines sources",
      answer_of("sources", {{"inputs", said(list_of(input), "The figures, the weightiest first")}},
                {{"topology", kText}, {"input_hash", kText}}));
}

void add_sources(Command& program) {
  auto options = std::make_shared<SourcesOptions>();
  Command command = program.command(
      "sources", "List the figures that a result rests on, their sources, and which matter most");
  command.footer("Example:\n  nines sources web-shop-in-use\n  nines sources --parts\n");
  command.option("file", options->file, "Topology: a file, or a name of the library");
  add_what_if(command, options->what_if);
  command.flag("--list", options->list, "List the figures without simulating what each does");
  command.flag("--parts", options->parts, "List the catalogue of parts").excludes("file");
  add_threads(command, options->threads);
  add_look(command, options->look, "the list");
  add_time_limit(command);
  command.action([options] { return list_sources(*options); });
}

}  // namespace nines::cli
