// A page: what a command has to say, without any layout. A command builds one, already translated,
// and a renderer draws it: see renderers.hpp, and gui/pages for the screen.
//
// Renderers know nothing of availability, designs or costs, and escape all text. The only markup in
// a text is `backticks` around code.
#pragma once

#include <any>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "studies/report/format/localiser.hpp"
#include "studies/report/page/chart.hpp"

namespace nines::report {

enum class Tone : unsigned char { plain, good, warning, bad, strong, faint };

/// A sentence, or a cell of a table.
struct Text {
  Text() = default;
  Text(const char* text) : words(text) {}
  Text(std::string text, Tone emphasis = Tone::plain, std::string remark = {})
      : words(std::move(text)), tone(emphasis), note(std::move(remark)) {}

  bool empty() const { return words.empty() && note.empty(); }

  std::string words;
  Tone tone = Tone::plain;
  std::string note;  ///< set off from the words, as a confidence interval is; without parentheses
};

/// Something that the reader can do. Files and the terminal show the command, the GUI a button.
struct Action {
  std::string command = {};  ///< never wrapped, so that it can be pasted; empty: only in the GUI
  std::string button = {};   ///< the label of the button; empty: the GUI shows the command
  std::any request = {};     ///< what the GUI hands to the owner of the page on a click
  enum class Look : unsigned char { normal, primary, link };
  Look look = Look::normal;
  std::string name = {};  ///< identifies the button, for tests; empty: it is numbered
};

struct LabelledLine {
  std::string label;  ///< consecutive lines with the same label show it once
  Text text;
  std::vector<Action> actions = {};
};
using LabelledLines = std::vector<LabelledLine>;

/// The few figures that a page leads with. Where there is room, they are large and side by side.
struct Figures {
  struct Figure {
    std::string label;
    Text value;
  };
  std::vector<Figure> figures;
};

struct Table {
  enum class Align : unsigned char { left, right };
  struct Column {
    std::string title;
    Align align = Align::right;
    bool has_signs = false;  ///< on screen, a good, warning or bad cell gets the sign of its tone
  };
  struct Row {
    std::vector<Text> cells;           ///< missing cells at the end are empty
    std::optional<double> share = {};  ///< from 0 to 1, drawn as a bar after the cells

    std::vector<Action> actions = {};
    double former_share = 0.0;  ///< on screen, a dashed outline extends the bar to it
  };
  std::vector<Column> columns;
  std::vector<Row> rows = {};
  bool fills_width = false;  ///< on screen, the columns spread over all the room
};

struct BulletList {
  std::vector<Text> items;
};

/// Text whose lines and spaces matter, such as a file or commands.
struct Listing {
  std::string text;
};

/// A drawing that only HTML shows. Unlike all other text of a page, it is not escaped.
struct Picture {
  std::string svg;
};

struct Section;
/// A `Text` is a paragraph. The terminal and Markdown leave out charts, so a figure that matters
/// must also be in a sentence or a table.
using Block =
    std::variant<Text, LabelledLines, Figures, Table, BulletList, Listing, Chart, Picture, Section>;

struct Section {
  enum class Placement : unsigned char {
    below,
    beside,  ///< consecutive such sections share a row, where there is room
    folded,  ///< closed until the reader opens it, where the medium can do that
  };

  /// Appends `block`, without what says nothing: an empty block or section, and the columns of a
  /// table that have only empty cells.
  Section& add(Block block);

  std::string title = {};
  std::string note = {};  ///< a subtitle
  Placement placement = Placement::below;
  std::vector<Block> blocks = {};  ///< use `add`
};

struct Page : Section {
  explicit Page(Language page_language, std::string page_title = {}, std::string subtitle = {})
      : Section{std::move(page_title), std::move(subtitle)}, language(page_language) {}

  Language language;
};

}  // namespace nines::report
