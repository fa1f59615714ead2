#include "gui/results/redundancy_fix.hpp"

#include "engine/base/lists.hpp"
#include "gui/style/formatting.hpp"
#include "topologies/editing/changes/differences.hpp"

namespace nines::gui {
namespace {

QString steps_as_title(const Message& steps) {
  QString text = translate_message(steps);
  // An English step begins with its verb, and a Korean one with a name.
  if (ui_language() == report::Language::english) text[0] = text[0].toUpper();
  return text;
}

}  // namespace

QString RedundancyFix::button_text(const QString& text_of_copy) const {
  constexpr qsizetype kMaxLength = 44;
  QString text = is_plain_copy ? text_of_copy : steps_as_title(steps);
  if (text.size() > kMaxLength) text = text.left(kMaxLength - 1) + "…";
  return price.empty() ? text : QStringLiteral("%1 (%2)").arg(text, translate_message(price));
}

void RedundancyFix::apply(Document& document) const {
  document.replace_text(steps_as_title(steps), yaml);
}

std::optional<RedundancyFix> find_redundancy_fix(const Document& document,
                                                 const report::Remedy& remedy) {
  const LoadResult& design = document.load_result();
  if (!design.topology) return std::nullopt;
  const Topology& topology = *design.topology;
  const ChangeGenerator generator(design);
  ChangeSteps steps;
  for (const Tier& tier : find_tiers(topology)) {
    if (remedy.kind == report::Remedy::Kind::add_member &&
        contains(tier.members, find_component(topology, remedy.subject)))
      steps = generator.resize(topology, tier, tier.members.size() + 1);
  }
  if (steps.empty()) steps = generator.smallest_fix(design, remedy.subject);
  const LoadResult fixed = generator.apply(design, steps);
  if (steps.empty() || !fixed.topology) return std::nullopt;
  const std::string& currency = topology.costs.currency;
  return RedundancyFix{fixed.source.text(), join_steps(describe_steps(topology, *fixed.topology)),
                       currency.empty()
                           ? Message()
                           : describe_price(price_difference(topology, *fixed.topology), currency),
                       steps.size() == 1 && steps.front().value.empty()};
}

}  // namespace nines::gui
