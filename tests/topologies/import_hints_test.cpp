// Each hint of an import can be typed as it stands, and then there is nothing more to say.
#include <filesystem>
#include <regex>
#include <sstream>

#include "tests/files.hpp"
#include "tests/places.hpp"
#include "tests/topologies/imported.hpp"

namespace nines::test::import_hints_test {
namespace {

/// One for each hint, or more.
const std::vector<std::string>& configurations() {
  static const std::vector<std::string> all{
      // Checks
      "frontend in\n bind :80\n use_backend one if { path /1 }\n default_backend two\n"
      "backend one\n mode http\n server a 10.0.0.1:80\n server b 10.0.0.2:80\n"
      "backend two\n mode http\n server a 10.0.0.1:80\n server b 10.0.0.2:80\n",
      "listen web\n bind :80\n mode http\n server a 10.0.0.1:80 check\n server b 10.0.0.2:80 "
      "check\n",
      "listen web\n bind :443\n server a 10.0.0.1:443 check\n server b 10.0.0.2:443 check\n",
      "listen db\n bind :3306\n server a 10.0.0.1:3306 check\n server b 10.0.0.2:3306 check\n",
      "listen db\n bind :5432\n server a 10.0.0.1:5432 check\n server b 10.0.0.2:5432 check\n",
      "listen db\n bind :6379\n server a 10.0.0.1:6379 check\n server b 10.0.0.2:6379 check\n",
      "listen web\n bind :80\n option tcp-check\n tcp-check expect string x\n"
      " server a 10.0.0.1:80 check\n server b 10.0.0.2:80\n",
      "frontend in\n bind :80\n use_backend far if { nbsrv(near) lt 1 }\n default_backend near\n"
      "backend near\n server a 10.0.0.1:80\nbackend far\n server b 10.0.0.2:80\n",
      "listen web\n bind :80\n balance uri\n server a 10.0.0.1:80\n",
      "listen web\n bind :80\n http-check expect status 200\n server a 10.0.0.1:80\n",
      // Databases
      "listen db\n bind :3306\n option mysql-check\n server a 10.0.0.1:3306 check\n"
      " server b 10.0.0.2:3306 check backup\n server c 10.0.0.3:3306 check backup\n",
      "listen db\n bind :3306\n timeout server 30m\n option mysql-check\n"
      " server a 10.0.0.1:3306 check\n server b 10.0.0.2:3306 check\n",
      // Names and values
      "frontend in\n bind :80\n default_backend page\nbackend pages\n server a 10.0.0.1:80\n",
      "defaults shop\n mode http\nlisten web from shops\n bind :80\n server a 10.0.0.1:80\n",
      "listen web\n bind :80\n timeout connect 15min\n server a 10.0.0.1:80\n",
      "listen web\n bind :80\n timeout connect 1.5s\n server a 10.0.0.1:80\n",
      "listen web\n bind :80\n timeout connect 5 s\n server a 10.0.0.1:80\n",
      "listen web\n bind :80\n timeout connect \"$PATIENCE\"\n server a 10.0.0.1:80\n",
      "listen web\n bind :80\n retries \"${TRIES}\"\n server a 10.0.0.1:80\n",
      "listen web\n bind :80\n server b 10.0.0.2:80\n option httpchk\n.if feature(QUIC)\n"
      " server a 10.0.0.1:80\n.endif\n",
      "listen web\n bind :80\n server a 10.0.0.1:80\n.if defined(X)\n server b 10.0.0.2:80\n"
      " option httpchk\n.endif\n"};
  return all;
}

/// "'a', 'b' and 'c'".
std::vector<std::string> names_in(const std::string& list) {
  static const std::regex name("'([^']*)'");
  std::vector<std::string> names;
  for (std::sregex_iterator it(list.begin(), list.end(), name), end; it != end; ++it) {
    names.push_back((*it)[1]);
  }
  return names;
}

/// The file with a line at the end of some sections, or with words behind their servers.
std::string with_words(const std::string& text, const std::string& words,
                       const std::vector<std::string>& sections, bool behind_servers) {
  std::istringstream in(text);
  std::string out;
  bool inside = false;
  for (std::string line; std::getline(in, line);) {
    const bool begins = line[0] != ' ' && line[0] != '.';
    if (begins) {
      const std::string name = line.substr(line.find(' ') + 1);
      inside = std::find(sections.begin(), sections.end(), name) != sections.end();
    }
    const bool is_server = line.rfind(" server ", 0) == 0;
    out += line;
    if (inside && behind_servers && is_server) out.append(" ").append(words);
    out += '\n';
    if (inside && begins && !behind_servers) out.append(" ").append(words).append("\n");
  }
  return out;
}

/// The topology with a line in place of the group of that name.
std::string with_group(const std::string& topology, const std::string& line) {
  const std::string head = "\n  " + line.substr(0, line.find(':') + 1) + "\n";
  const std::size_t from = topology.find(head);
  EXPECT_NE(from, std::string::npos) << line;
  std::size_t end = from + head.size();
  while (topology.compare(end, 4, "    ") == 0) end = topology.find('\n', end) + 1;
  return topology.substr(0, from) + "\n  " + line + "\n" + topology.substr(end);
}

/// What the hint says is done. None: it was in the topology, which is good.
std::optional<std::string> typed(const Imported& result, const Diagnostic& diagnostic) {
  const std::string text = result.source.text();
  std::smatch match;
  const std::string& hint = diagnostic.hint;
  if (std::regex_match(hint, match, std::regex("write (.+) in the topology"))) {
    const std::string topology = with_group(result.topology, match[1]);
    EXPECT_TRUE(load_topology("imported.yaml", topology, {}).topology) << topology;
    return std::nullopt;
  }
  if (std::regex_match(hint, match, std::regex("write (.+) behind the servers of ('.+')"))) {
    return with_words(text, match[1], names_in(match[2]), true);
  }
  if (std::regex_match(hint, match, std::regex("write (.+) in ('.+')"))) {
    return with_words(text, match[1], names_in(match[2]), false);
  }
  EXPECT_TRUE(std::regex_match(hint, match, std::regex("write (.+?)( to have it \\w+)?"))) << hint;
  const Place place = diagnostic.place;
  return text.substr(0, place.begin) + match[1].str() + text.substr(place.end);
}

TEST(ImportHints, CanBeTypedAsTheyStand) {
  std::string hints;
  for (const std::string& text : configurations()) {
    const Imported result = imported(text);
    bool any = false;
    for (const Diagnostic& diagnostic : result.diagnostics) {
      if (diagnostic.hint.empty()) continue;
      any = true;
      hints += diagnostic.hint + "\n";
      const std::optional<std::string> better = typed(result, diagnostic);
      if (!better) continue;
      const std::string left = problems_of(*better);
      EXPECT_EQ(left.find(diagnostic.message), std::string::npos) << *better << left;
      EXPECT_EQ(left.find("error"), std::string::npos) << *better << left;
    }
    EXPECT_TRUE(any) << text << problems_of(text);
  }
  // None is missing here: each text in the code that begins like a hint has come.
  for (const auto& file :
       std::filesystem::directory_iterator(source_path("topologies/importing"))) {
    const std::string code = content(file.path());
    static const std::regex literal("\"(write (?:[^\"\\\\]|\\\\.)*)\"");
    for (std::sregex_iterator it(code.begin(), code.end(), literal), end; it != end; ++it) {
      std::string begins = (*it)[1].str().substr(0, (*it)[1].str().find('{'));
      begins = std::regex_replace(begins, std::regex("\\\\\""), "\"");
      EXPECT_NE(hints.find(begins), std::string::npos) << begins;
    }
  }
}

}  // namespace
}  // namespace nines::test::import_hints_test
