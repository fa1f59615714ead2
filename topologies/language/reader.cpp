#include "topologies/language/reader.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <sstream>

#include <fmt/format.h>
#include <yaml-cpp/eventhandler.h>
#include <yaml-cpp/exceptions.h>
#include <yaml-cpp/parser.h>

#include "topologies/language/quantity.hpp"
#include "topologies/language/spelled.hpp"
#include "topologies/language/typos.hpp"

namespace nines {
namespace {

/// yaml-cpp 0.7 ends a plain text within {…} or […] at a question mark, though YAML 1.2 (7.3.3)
/// does not. It reads this byte in its place, which UTF-8 does not have.
constexpr char kForQuestionMark = '\xFF';

std::string without_question_marks(std::string text) {
  constexpr std::size_t kTellEncoding = 4;  // the first bytes, to the library
  for (std::size_t at = kTellEncoding; (at = text.find('?', at)) != std::string::npos; ++at) {
    if (std::string_view(" \t\r\n[{,").find(text[at - 1]) == std::string_view::npos)
      text[at] = kForQuestionMark;
  }
  return text;
}

/// Thrown to stop the parser where going on makes no sense.
struct GaveUp {
  Diagnostic why;
};

/// The first byte that is not UTF-8, or the size.
std::size_t first_bad_byte(std::string_view text) {
  std::size_t i = 0;
  while (i < text.size()) {
    const auto lead = static_cast<unsigned char>(text[i]);
    std::size_t more = 0;
    if (lead < 0x80) {
      more = 0;
    } else if (lead >= 0xC2 && lead < 0xE0) {
      more = 1;
    } else if (lead >= 0xE0 && lead < 0xF0) {
      more = 2;
    } else if (lead >= 0xF0 && lead < 0xF5) {
      more = 3;
    } else {
      return i;
    }
    for (std::size_t k = 1; k <= more; ++k) {
      if (i + k >= text.size() || (static_cast<unsigned char>(text[i + k]) & 0xC0U) != 0x80U) {
        return i;
      }
    }
    i += more + 1;
  }
  return text.size();
}

class TreeBuilder final : public YAML::EventHandler {
 public:
  TreeBuilder(const Source& source, Diagnostics& diagnostics)
      : source_(source), diagnostics_(diagnostics) {}

  Node take() { return std::move(root_); }

  void OnDocumentStart(const YAML::Mark&) override {}
  void OnDocumentEnd() override {}

  void OnNull(const YAML::Mark& mark, YAML::anchor_t anchor) override {
    Node node;
    node.place = written_null(mark);
    add(std::move(node), anchor);
  }

  void OnAlias(const YAML::Mark& mark, YAML::anchor_t anchor) override {
    const auto it = anchored_.find(anchor);
    if (it == anchored_.end()) {
      throw GaveUp{{from(mark), "an alias inside the value that it stands for", {}}};
    }
    Node copy = it->second.node;
    nodes_ += it->second.size;
    repeated_ += it->second.size;
    if (repeated_ > kMostRepeated) {
      throw GaveUp{{from(mark), fmt::format("aliases repeat more than {} values", kMostRepeated),
                    "write ranges of components, like web-[1..1000], instead of single ones"}};
    }
    add(std::move(copy), 0);
  }

  void OnScalar(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                const std::string& value) override {
    Node node;
    node.kind = Node::Kind::scalar;
    node.text = value;
    std::ranges::replace(node.text, kForQuestionMark, '?');
    node.quoted = tag == "!";
    node.place = scalar_place(mark, node.text, node.quoted);
    last_ = {node.place, node.quoted, expects_key(),
             stack_.empty() ? 0 : stack_.back().node.place.begin};
    if (const auto wrong = misread(source_, last_)) throw GaveUp{*wrong};
    // A folded text has a last line break, which means nothing.
    while (node.text.ends_with('\n')) node.text.pop_back();
    if (tag != "?" && tag != "!" && !tag.empty()) refuse_tag(clamp(mark.pos));
    count(1, mark);
    add(std::move(node), anchor);
  }

  void OnSequenceStart(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                       YAML::EmitterStyle::value) override {
    open(Node::Kind::sequence, mark, tag, anchor);
  }
  void OnSequenceEnd() override { close(); }
  void OnMapStart(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                  YAML::EmitterStyle::value) override {
    open(Node::Kind::map, mark, tag, anchor);
  }
  void OnMapEnd() override { close(); }

  Place from(const YAML::Mark& mark) const {
    const auto begin = mark.is_null() ? last_end_ : clamp(mark.pos);
    return {begin, begin};
  }

  /// Where the library stopped, with what it had read.
  Stopped stopped(const YAML::Exception& error) const {
    return {from(error.mark).begin, error.msg, last_};
  }

 private:
  struct Open {
    Node node;
    YAML::anchor_t anchor = 0;
    bool has_key = false;
    Node key;
    std::vector<MapEntry> merged;  ///< of the maps under '<<'
    std::size_t nodes_before = 0;
    std::map<std::string, std::uint32_t> seen;  ///< keys of a large map, and where they stand
  };
  struct Anchored {
    Node node;
    std::size_t size = 0;
  };

  bool expects_key() const {
    return !stack_.empty() && stack_.back().node.kind == Node::Kind::map && !stack_.back().has_key;
  }

  std::uint32_t clamp(int position) const {
    return static_cast<std::uint32_t>(
        std::clamp<std::int64_t>(position, 0, static_cast<std::int64_t>(source_.text().size())));
  }

  Place written_null(const YAML::Mark& mark) const {
    Place place = from(mark);
    const std::string_view rest = std::string_view(source_.text()).substr(place.begin);
    for (const std::string_view word : {"~", "null", "Null", "NULL"}) {
      if (rest.starts_with(word)) {
        place.end = place.begin + static_cast<std::uint32_t>(word.size());
        return place;
      }
    }
    // Nothing is written: point behind the key.
    return {last_end_, last_end_};
  }

  /// The library tells where a scalar begins, not where it ends: that is found in the text.
  Place scalar_place(const YAML::Mark& mark, const std::string& value, bool quoted) const {
    const std::string& text = source_.text();
    std::uint32_t begin = clamp(mark.pos);
    if (begin < text.size() && text[begin] == '&') {  // an anchor stands before it
      begin = clamp(static_cast<int>(std::min(text.find_first_of(" \n", begin), text.size())));
      begin = clamp(static_cast<int>(std::min(text.find_first_not_of(" \n", begin), text.size())));
    }
    std::uint32_t i = begin;
    const auto size = static_cast<std::uint32_t>(text.size());
    if (i < size && (text[i] == '"' || text[i] == '\'')) {
      const char quote = text[i++];
      while (i < size) {
        if (quote == '"' && text[i] == '\\') {
          i += 2;
        } else if (text[i] == quote) {
          if (quote == '\'' && i + 1 < size && text[i + 1] == quote) {
            i += 2;
            continue;
          }
          return {begin, i + 1};
        } else {
          ++i;
        }
      }
      return {begin, size};
    }
    if (!quoted && text.compare(begin, value.size(), value) == 0) {
      return {begin, begin + static_cast<std::uint32_t>(value.size())};
    }
    // A plain scalar over several lines, or a block scalar: match word by word.
    for (const char c : value) {
      if (c == ' ' || c == '\n' || c == '\t') continue;
      while (i < size && text[i] != c) ++i;
      if (i < size) ++i;
    }
    return {begin, std::min(i, size)};
  }

  void refuse_tag(std::uint32_t begin) {
    const std::string& text = source_.text();
    const std::size_t end = std::min(text.find_first_of(" \n", begin), text.size());
    diagnostics_.add({begin, static_cast<std::uint32_t>(end)}, "a YAML tag; the language has none",
                     "leave it out");
  }

  void count(std::size_t nodes, const YAML::Mark& mark) {
    nodes_ += nodes;
    if (nodes_ > kMostNodes) {
      throw GaveUp{{from(mark), fmt::format("more than {} values", kMostNodes),
                    "write ranges of components, like web-[1..1000], instead of single ones"}};
    }
  }

  void open(Node::Kind kind, const YAML::Mark& mark, const std::string& tag,
            YAML::anchor_t anchor) {
    if (stack_.size() >= kDeepest) {
      throw GaveUp{{from(mark), fmt::format("nested deeper than {} levels", kDeepest), {}}};
    }
    Open opened;
    opened.nodes_before = nodes_;
    count(1, mark);
    opened.node.kind = kind;
    opened.node.place = from(mark);
    opened.anchor = anchor;
    if (tag != "?" && tag != "!" && !tag.empty()) refuse_tag(opened.node.place.begin);
    stack_.push_back(std::move(opened));
  }

  void close() {
    Open closed = std::move(stack_.back());
    stack_.pop_back();
    Node& node = closed.node;
    if (!closed.merged.empty()) take_merged(closed);
    node.place.end = std::max(node.place.begin, last_end_);
    const std::string& text = source_.text();
    std::size_t first = node.place.begin;
    if (first < text.size() && text[first] == '&') {  // an anchor stands before it
      first = text.find_first_not_of(" \n", text.find_first_of(" \n", first));
    }
    if (first < text.size() && (text[first] == '{' || text[first] == '[')) {
      // Flow style: up to the closing bracket, past what may stand before it.
      std::uint32_t i = std::max(node.place.end, static_cast<std::uint32_t>(first) + 1);
      while (i < text.size() && text[i] != '}' && text[i] != ']') {
        if (text[i] == '#') {
          while (i < text.size() && text[i] != '\n') ++i;
        } else {
          ++i;
        }
      }
      node.place.end = std::min(i + 1, static_cast<std::uint32_t>(text.size()));
    }
    last_end_ = node.place.end;
    nested_size_ = nodes_ - closed.nodes_before;
    add(std::move(node), closed.anchor);
  }

  void add(Node node, YAML::anchor_t anchor) {
    if (node.kind == Node::Kind::scalar || node.kind == Node::Kind::null) {
      last_end_ = std::max(last_end_, node.place.end);
      nested_size_ = 1;
    }
    if (anchor != 0) anchored_[anchor] = {node, nested_size_};
    if (stack_.empty()) {
      root_ = std::move(node);
      return;
    }
    Open& parent = stack_.back();
    if (parent.node.kind == Node::Kind::sequence) {
      std::vector<Node>& items = parent.node.items;
      if (items.empty() || !belongs_to(items.back(), node)) items.push_back(std::move(node));
    } else if (!parent.has_key) {
      parent.key = std::move(node);
      parent.has_key = true;
    } else {
      parent.has_key = false;
      insert(parent, std::move(node));
    }
  }

  /// Where a key stands already.
  static std::optional<std::uint32_t> place_of(Open& map, const std::string& key) {
    constexpr std::size_t kFew = 16;  // most maps have no more, and are looked through
    const std::vector<MapEntry>& entries = map.node.entries;
    if (entries.size() < kFew) {
      const auto at = std::find_if(entries.begin(), entries.end(),
                                   [&](const MapEntry& entry) { return entry.key.text == key; });
      return at == entries.end() ? std::nullopt : std::optional(at->key.place.begin);
    }
    for (std::size_t i = map.seen.size(); i < entries.size(); ++i) {
      map.seen.emplace(entries[i].key.text, entries[i].key.place.begin);
    }
    const auto at = map.seen.find(key);
    return at == map.seen.end() ? std::nullopt : std::optional(at->second);
  }

  /// Keys that a map has from others, before its own.
  static void take_merged(Open& map) {
    std::vector<MapEntry> own = std::move(map.node.entries);
    map.node.entries.clear();
    const auto has = [](const std::vector<MapEntry>& entries, const std::string& key) {
      return std::any_of(entries.begin(), entries.end(),
                         [&](const MapEntry& entry) { return entry.key.text == key; });
    };
    for (MapEntry& entry : map.merged) {
      if (has(own, entry.key.text) || has(map.node.entries, entry.key.text)) continue;
      map.node.entries.push_back(std::move(entry));
    }
    std::move(own.begin(), own.end(), std::back_inserter(map.node.entries));
  }

  /// <<: *web, or <<: [*web, *large]: their keys are this map's, where it has none of its own
  /// (yaml.org/type/merge.html).
  void merge(Open& map, const Node& value) {
    if (value.kind == Node::Kind::null) return;
    const std::vector<Node> one{value};
    const std::vector<Node>& all = value.kind == Node::Kind::sequence ? value.items : one;
    for (const Node& each : all) {
      if (each.kind != Node::Kind::map) {
        diagnostics_.add(map.key.place,
                         fmt::format("'<<' is {}; expected an alias of a map, or a list of them",
                                     each.described()));
        return;
      }
      for (const MapEntry& entry : each.entries) {
        map.merged.push_back(entry);
        map.merged.back().key.place = map.key.place;
      }
    }
  }

  static std::ptrdiff_t open_parentheses(const std::string& text) {
    return std::count(text.begin(), text.end(), '(') - std::count(text.begin(), text.end(), ')');
  }

  /// weibull(shape=1.3, mean=4y) inside {…} or […]: the comma is YAML's, and cuts the law in two.
  bool belongs_to(Node& before, const Node& rest) {
    if (before.kind != Node::Kind::scalar || before.quoted || rest.quoted) return false;
    if (rest.kind != Node::Kind::scalar || open_parentheses(before.text) <= 0) return false;
    before.text += " " + rest.text;
    before.place.end = rest.place.end;
    if (open_parentheses(before.text) == 0) {
      diagnostics_.add(before.place, "a comma between arguments; expected a space",
                       "write " + before.text);
    }
    return true;
  }

  /// {capacity: 12,000/min}: the same of a number.
  bool goes_on(Node& before, const Node& rest) {
    if (before.kind != Node::Kind::scalar || before.quoted || rest.quoted) return false;
    if (rest.text.empty() || !is_digit(rest.text[0]) ||
        number_length(before.text) != before.text.size()) {
      return false;
    }
    const bool is_share = rest.text.find('%') != std::string::npos;
    const auto whole = without_separators(before.text + "," + rest.text, is_share);
    if (!whole) return false;
    before.text = *whole;
    before.place.end = rest.place.end;
    diagnostics_.add(before.place, "a comma inside a number", "write " + before.text);
    return true;
  }

  /// "kind:node" is one word to YAML, with nothing behind it.
  void part(Node& key, Node& value) {
    const std::size_t length = key_without_space(key.text);
    if (key.quoted || value.kind != Node::Kind::null || value.place.end > value.place.begin ||
        length == 0 || source_.at(key.place) != key.text) {
      return;
    }
    const Diagnostic wrong = missing_space(source_, key.place);
    diagnostics_.add(wrong.place, wrong.message, wrong.hint);
    value.kind = Node::Kind::scalar;
    value.text = key.text.substr(length);
    value.place = {key.place.begin + static_cast<std::uint32_t>(length), key.place.end};
    key.text.resize(length - 1);
    key.place.end = value.place.begin - 1;
  }

  void insert(Open& map, Node value) {
    Node& key = map.key;
    if (key.kind != Node::Kind::scalar) {
      if (key.kind == Node::Kind::null && value.kind == Node::Kind::null) return;  // {a: 1, }
      diagnostics_.add(key.place, fmt::format("a key is {}; expected a name", key.described()));
      return;
    }
    if (key.text == "<<" && !key.quoted) return merge(map, value);
    if (value.kind == Node::Kind::null && !map.node.entries.empty() &&
        (belongs_to(map.node.entries.back().value, key) ||
         goes_on(map.node.entries.back().value, key))) {
      return;
    }
    part(key, value);
    if (const std::optional<std::uint32_t> before = place_of(map, key.text)) {
      diagnostics_.add(key.place, fmt::format("duplicate key '{}'; line {} has it already",
                                              key.text, source_.position(*before).line));
      return;
    }
    map.node.entries.push_back({std::move(key), std::move(value)});
  }

  const Source& source_;
  Diagnostics& diagnostics_;
  Node root_;
  std::vector<Open> stack_;
  std::map<YAML::anchor_t, Anchored> anchored_;
  std::size_t nodes_ = 0;
  std::size_t repeated_ = 0;  ///< by aliases
  std::size_t nested_size_ = 0;
  std::uint32_t last_end_ = 0;
  Scalar last_;
};

/// The first document that says something. Marks of others mean nothing, where those are empty.
Node read_first(YAML::Parser& parser, std::optional<TreeBuilder>& builder, const Source& source,
                Diagnostics& diagnostics) {
  Node root;
  int empty = 0;
  while (parser.HandleNextDocument(builder.emplace(source, diagnostics))) {
    Node next = builder->take();
    if (next.kind == Node::Kind::null) {
      if (root.kind == Node::Kind::null) root.place = next.place;
      // At a comma outside of {…} and […] the library finds nothing, again and again.
      constexpr int kMostEmpty = 1'000;
      if (++empty <= kMostEmpty) continue;
      const std::size_t at = source.text().find_first_not_of(" \t\r\n", root.place.end);
      const auto place = static_cast<std::uint32_t>(std::min(at, source.text().size() - 1));
      throw GaveUp{{{place, place + 1}, "nothing can stand here; expected a key", {}}};
    }
    if (root.kind == Node::Kind::null) {
      root = std::move(next);
      continue;
    }
    const std::size_t before = source.text().rfind("\n---", next.place.begin);
    if (before == std::string::npos || before < root.place.end) {
      const std::optional<Diagnostic> wrong = wrong_indent(source, next.place.begin);
      throw GaveUp{wrong.value_or(Diagnostic{next.place, "text behind the document", {}})};
    }
    const auto mark = static_cast<std::uint32_t>(before + 1);
    diagnostics.add({mark, next.place.end}, "a second YAML document; expected one", "leave it out");
    break;
  }
  return root;
}

}  // namespace

Node read_document(const Source& source, Diagnostics& diagnostics) {
  const std::string& text = source.text();
  if (text.size() > kMostBytes) {
    diagnostics.add(
        {0, 0}, fmt::format("the file has {} bytes; at most {} are read", text.size(), kMostBytes));
    return {};
  }
  if (const std::size_t zero = text.find('\0'); zero != std::string::npos) {
    const auto at = static_cast<std::uint32_t>(zero);
    diagnostics.add({at, at}, "a zero byte: this is not a text file");
    return {};
  }
  if (const std::size_t bad = first_bad_byte(text); bad != text.size()) {
    const auto at = static_cast<std::uint32_t>(bad);
    diagnostics.add({at, at}, "a byte that is not UTF-8", "save the file in the encoding UTF-8");
    return {};
  }

  std::optional<TreeBuilder> builder;
  std::istringstream stream(without_question_marks(text));
  try {
    YAML::Parser parser(stream);
    return read_first(parser, builder, source, diagnostics);
  } catch (const GaveUp& gave_up) {
    diagnostics.add(gave_up.why.place, gave_up.why.message, gave_up.why.hint);
  } catch (const YAML::Exception& error) {
    const Diagnostic why =
        builder ? explained(source, builder->stopped(error)) : explained(source, {0, error.msg});
    diagnostics.add(why.place, why.message, why.hint);
  }
  return {};
}

}  // namespace nines
