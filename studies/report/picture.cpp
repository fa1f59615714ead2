#include "studies/report/picture.hpp"

#include <algorithm>

#include "engine/base/lists.hpp"
#include "topologies/layout/table.hpp"

namespace nines::cli {
namespace {

// The tokens of gui/style/theme.cpp; a test holds them equal.
constexpr const char* kPictureStyle = R"(<style>
.drawing { --card: #ffffff; --place: #e6eaee; --edge: #76838f; --ink: #17212b; --on2: #17212b;
  --on3: #ffffff; --share1: #ffe3d1; --share2: #f9a877; --share3: #b23a0a; font-size: 14px; }
@media screen and (prefers-color-scheme: dark) {
  .drawing { --card: #1b222a; --place: #27303a; --edge: #8494a3; --ink: #e9eef3; --on2: #ffffff;
    --on3: #2a0f04; --share1: #4a2a1c; --share2: #a34a1e; --share3: #ffb38a; }
}
.drawing text { fill: var(--ink); } .drawing .name { font-weight: 700; font-size: 16px; }
.drawing rect, .drawing polyline { stroke: var(--edge); fill: none; }
.drawing .place { fill: var(--place); stroke: none; }
.drawing .inner { fill: var(--card); stroke: none; }
.drawing .s0 rect { fill: var(--card); } .drawing .s1 rect { fill: var(--share1); }
.drawing .s2 rect { fill: var(--share2); } .drawing .s3 rect { fill: var(--share3); }
.drawing .s2 text { fill: var(--on2); } .drawing .s3 text { fill: var(--on3); }
.drawing .heavy { stroke: var(--share3); stroke-width: 3; }
</style>
<marker id="head" viewBox="0 0 10 10" refX="10" refY="5" markerWidth="9" markerHeight="9"
  orient="auto"><path d="M0 0L10 5L0 10z" fill="#76838f"/></marker>
)";

constexpr double kNotes = 340.0;
constexpr double kLargestPicture = 1800.0;

std::string in_xml(const std::string& words) {
  std::string out;
  for (const char c : words) out += c == '&' ? "&amp;" : c == '<' ? "&lt;" : std::string(1, c);
  return out;
}

std::string rect_tag(const Box& box, const char* style, int corner = 4) {
  return fmt::format(R"(<rect x="{}" y="{}" width="{}" height="{}" rx="{}" class="{}"/>)", box.x,
                     box.y, box.width, box.height, corner, style);
}

std::string text_tag(Point at, const std::string& words, const char* more = "") {
  return fmt::format(R"(<text x="{}" y="{}" {}>{}</text>)", at.x, at.y + 5, more, in_xml(words));
}

std::string line_tag(const Way& way, const char* more) {
  const auto point = [](Point at) { return fmt::format("{},{}", at.x, at.y); };
  return fmt::format(R"(<polyline points="{}" {}/>)", joined(way, " ", point), more);
}

std::string counted_name(const std::string& name, std::size_t count) {
  return count > 1 ? fmt::format("{} × {}", name, count) : name;
}

}  // namespace

std::string picture_svg(const Report& report, Language language, std::size_t service) {
  const nines::Table table = table_of(report.topology);
  if (std::max(table.box.width, table.box.height) > kLargestPicture) return {};
  const Wording say(language);
  const Blame blame = blame_of(report, language, service);
  constexpr const char* kName = R"(class="name")";
  std::string out;
  for (const nines::Table::Column& column : table.columns) {
    const double share = blame.among(column.domains).share.value;
    out += rect_tag(column.box, column.depth % 2 == 0 ? "place" : "inner") +
           text_tag({column.box.x + 12, column.box.y + 18},
                    counted_name(column.name, column.domains.size()) +
                        (share < 0.01 ? "" : ": " + say.share(share)));
  }
  for (const nines::Table::Row& row : table.rows) {
    const double y = row.box.middle().y;
    if (row.group)
      out += rect_tag(row.box, "", 8) + text_tag({16, y}, shortened(row.key, 22), kName);
    const Cause cause = blame.among(row.parts);
    if (!(cause.share.value > 0)) continue;
    out += text_tag({row.box.right() + 64, y}, say.share(cause.share.value),
                    R"(class="name" text-anchor="end")");
    if (cause.share.value >= 0.01)
      out += text_tag({row.box.right() + 76, y}, shortened(cause.words, 36));
  }
  for (const nines::Table::Inner& inner : table.inners) {
    out += rect_tag(inner.box, "", 8) + text_tag({inner.box.x + 8, inner.box.y + 12},
                                                 report.topology.groups[inner.group].whole_name());
  }
  for (const Way& way : table.flows) out += line_tag(way, R"x(marker-end="url(#head)")x");
  for (const nines::Table::Line& line : table.lines) {
    if (!line.implied) {
      out += line_tag(line.way, line.connection.kind == Connection::Kind::link
                                    ? ""
                                    : R"(stroke-dasharray="4 3")");
    }
  }
  for (const Blame::Pair& pair : first_of(blame.pairs, 1)) {
    const auto first = table.card_of[pair.first];
    const auto second = table.card_of[pair.second];
    if (first && second && pair.share >= 0.01)
      out += line_tag(way_between(table, *first, *second), R"(class="heavy")");
  }
  for (const nines::Table::Card& card : table.cards) {
    double share = 0.0;
    for (const std::size_t part : card.parts) {
      if (const auto at = blame.of_component.find(part); at != blame.of_component.end())
        share = std::max(share, at->second.value);
    }
    out += fmt::format(
        R"(<g class="s{}"><title>{}: {}</title>{}{}</g>)", step_of_share(share), in_xml(card.name),
        say.share(share), rect_tag(card.box, ""),
        text_tag(card.box.middle(), counted_name(shortened(card.name, 26), card.parts.size()),
                 R"(text-anchor="middle")"));
    out += "\n";
  }
  const double width = table.box.width + kNotes;
  return fmt::format(R"(<svg class="drawing" viewBox="{} -4 {} {}" )"
                     R"(style="max-width: {}px; margin: auto" role="img" aria-label="{}">)",
                     table.box.x - 4, width, table.box.height + 8, width,
                     say("What takes it down", "중단 원인")) +
         kPictureStyle + out + "</svg>\n";
}

}  // namespace nines::cli
