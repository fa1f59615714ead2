// Enforces the source layout: the order of the layers, where each third-party library may be
// included, header comments, and size limits.
#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>
#include <map>
#include <regex>
#include <set>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "tests/support/paths.hpp"

namespace {

namespace fs = std::filesystem;

const fs::path kSourceRoot = nines::test::source_path("");
// Lowest layer first. A file may include only its own layer and lower ones.
constexpr std::array<const char*, 5> kLayers{"engine", "models", "topologies", "studies", "gui"};

std::vector<fs::path> source_files(const char* folder) {
  std::vector<fs::path> out;
  if (!fs::exists(kSourceRoot / folder)) return out;
  for (const auto& entry : fs::recursive_directory_iterator(kSourceRoot / folder)) {
    const auto extension = entry.path().extension();
    if (extension == ".cpp" || extension == ".hpp") out.push_back(entry.path());
  }
  return out;
}

std::vector<std::string> read_lines(const fs::path& path) {
  std::ifstream file(path);
  std::vector<std::string> out;
  for (std::string line; std::getline(file, line);) out.push_back(line);
  return out;
}

int layer_index_of(const std::string& path) {
  for (std::size_t i = 0; i < kLayers.size(); ++i) {
    if (path.starts_with(std::string(kLayers[i]) + "/")) return static_cast<int>(i);
  }
  return -1;
}

TEST(Layers, IncludeOnlyTheSameOrLowerLayers) {
  const std::regex include("^ *# *include +[\"<]([^\">]+)[\">]");
  std::size_t checked = 0;
  for (const char* folder : kLayers) {
    for (const fs::path& path : source_files(folder)) {
      const std::string relative = fs::relative(path, kSourceRoot).string();
      for (const std::string& line : read_lines(path)) {
        std::smatch match;
        if (!std::regex_search(line, match, include)) continue;
        ++checked;
        const std::string included = match[1];
        EXPECT_LE(layer_index_of(included), layer_index_of(relative))
            << relative << " climbs to " << included;
        EXPECT_FALSE(included.starts_with("tests/")) << relative << " includes " << included;
        if (included.starts_with("Q") || included.find("Qt") == 0) {
          EXPECT_EQ(layer_index_of(relative), 4) << relative << " includes Qt";
        }
        if (included.starts_with("yaml-cpp")) {
          EXPECT_EQ(relative, "topologies/language/reader.cpp") << "includes " << included;
        }
        EXPECT_NE(included, "mpi.h") << relative << ": use mpi_api.hpp";
        if (included.starts_with("CLI/")) {
          EXPECT_TRUE(relative.starts_with("studies/interfaces/cli/"))
              << relative << " includes " << included;
        }
      }
    }
  }
  EXPECT_GT(checked, 100u);
}

TEST(PlatformLayer, AloneDependsOnTheSystem) {
  // Headers of C that are not those of a library, and the macros that name a system.
  const std::regex of_a_system(
      R"(^#include <(?!fmt/|yaml-cpp/|pybind11/|sqlite3|sleef|utf8proc|immintrin).*\.h>)"
      R"(|^#.*(WIN32|__linux|__GLIBC|__x86|__aarch|Q_OS_))");
  for (const char* folder : kLayers) {
    for (const fs::path& path : source_files(folder)) {
      if (path.string().contains("/engine/platform/")) continue;
      for (const std::string& line : read_lines(path))
        EXPECT_FALSE(line.starts_with('#') && std::regex_search(line, of_a_system)) << path << line;
    }
  }
}

std::string folder_of(const std::string& path) { return fs::path(path).parent_path().string(); }

/// Repeatedly removes folders that include no remaining folder. Only a cycle leaves some behind.
TEST(Folders, HaveNoIncludeCycles) {
  const std::regex include("^#include \"([^\"]+/[^\"]+)\"");
  std::map<std::string, std::set<std::string>> includes;
  for (const char* layer : kLayers) {
    for (const fs::path& path : source_files(layer)) {
      const std::string folder = folder_of(fs::relative(path, kSourceRoot).string());
      std::set<std::string>& dependencies = includes[folder];
      for (const std::string& line : read_lines(path)) {
        std::smatch match;
        if (std::regex_search(line, match, include)) dependencies.insert(folder_of(match[1]));
      }
      dependencies.erase(folder);
      EXPECT_FALSE(folder.starts_with("gui") && dependencies.contains("studies/interfaces/cli"))
          << path;
    }
  }
  EXPECT_GT(includes.size(), 40u);
  const auto is_remaining = [&](const std::string& folder) { return includes.contains(folder); };
  const auto is_leaf = [&](const auto& entry) {
    return std::ranges::none_of(entry.second, is_remaining);
  };
  while (std::erase_if(includes, is_leaf) > 0) {
  }
  EXPECT_TRUE(includes.empty()) << testing::PrintToString(includes);
}

TEST(Folders, OnlyThePublicInterfaceIsDirectlyInStudies) {
  for (const fs::path& path : source_files("studies")) {
    EXPECT_TRUE(path.parent_path().filename() != "studies" || path.stem() == "nines") << path;
  }
}

TEST(Folders, OfStudiesIncludeOnlyEarlierOnes) {
  const std::vector<std::string> order{"simulation", "sweeps", "planning",  "teaching",
                                       "records",    "report", "interfaces"};
  const std::regex include("^#include \"studies/(\\w+)/");
  for (auto folder = order.begin(); folder != order.end(); ++folder) {
    for (const fs::path& path : source_files(("studies/" + *folder).c_str())) {
      for (const std::string& line : read_lines(path)) {
        std::smatch match;
        if (!std::regex_search(line, match, include)) continue;
        EXPECT_NE(std::find(order.begin(), folder + 1, match[1].str()), folder + 1)
            << path << ": " << line;
      }
    }
  }
}

TEST(PageRenderers, KnowNoneOfTheProductsSubjects) {
  const std::regex include("^#include \"(.*)\"");
  const std::regex allowed(
      "(engine/base|studies/report/page|gui/(pages|style|charts))/.*|"
      "(studies/report/format/(localiser|mark\\w+|text|quantities|output_file)|"
      "studies/simulation/estimate/rows|topologies/layout/geometry)\\.hpp");
  const std::regex subject("^[^/]*(downtime|outage|objective|topology|failover|verdict|design)",
                           std::regex::icase);
  ASSERT_FALSE(source_files("studies/report/page").empty());
  for (const char* folder : {"studies/report/page", "gui/pages"}) {
    for (const fs::path& path : source_files(folder)) {
      for (const std::string& line : read_lines(path)) {
        std::smatch match;
        EXPECT_TRUE(!std::regex_search(line, match, include) ||
                    std::regex_match(match[1].str(), allowed))
            << path << ": " << line;
        EXPECT_FALSE(std::regex_search(line, subject)) << path << ": " << line;
      }
    }
  }
}

TEST(Headers, StartWithACommentAndHavePragmaOnce) {
  for (const char* folder : kLayers) {
    for (const fs::path& path : source_files(folder)) {
      const auto text = read_lines(path);
      if (path.extension() != ".hpp") continue;
      ASSERT_FALSE(text.empty()) << path;
      EXPECT_TRUE(text[0].starts_with("// ")) << path;
      EXPECT_TRUE(std::find(text.begin(), text.end(), "#pragma once") != text.end()) << path;
    }
  }
}

TEST(Lines, HaveAtMostAHundredColumns) {
  for (const char* folder : {"engine", "models", "topologies", "studies", "gui", "tests"}) {
    for (const fs::path& path : source_files(folder)) {
      std::size_t line_number = 0;
      for (const std::string& line : read_lines(path)) {
        ++line_number;
        const auto columns = std::count_if(line.begin(), line.end(), [](char c) {
          return (static_cast<unsigned char>(c) & 0xC0U) != 0x80U;
        });
        EXPECT_LE(columns, 100) << path << ":" << line_number;
      }
    }
  }
}

/// QTest macros do not fail a GoogleTest test, so a false assertion would pass silently.
TEST(GuiTests, UseNoQTestAssertions) {
  std::size_t checked = 0;
  for (const fs::path& path : source_files("tests/gui")) {
    std::size_t line_number = 0;
    for (const std::string& line : read_lines(path)) {
      ++line_number;
      for (const char* macro : {"QVERIFY", "QCOMPARE", "QTRY_", "QFAIL", "QSKIP"}) {
        EXPECT_EQ(line.find(macro), std::string::npos) << path << ":" << line_number;
      }
    }
    ++checked;
  }
  EXPECT_GT(checked, 3u);
}

TEST(TopologyLibraryFiles, EveryTopologyHasAnIntroductoryComment) {
  std::size_t count = 0;
  for (const auto& entry : fs::directory_iterator(kSourceRoot / "topologies/library")) {
    if (entry.path().extension() != ".yaml") continue;
    ++count;
    const auto text = read_lines(entry.path());
    std::size_t comments = 0;
    for (const std::string& line : text) comments += line.starts_with("# ") ? 1 : 0;
    // the schema line and at least one line of description
    EXPECT_GE(comments, 2u) << entry.path();
  }
  EXPECT_GE(count, 6u);
}

/// Returns the name of the function or method whose definition starts at `line`, or "" if none.
std::string function_name_at(const std::vector<std::string>& text, std::size_t line) {
  static const std::regex signature("^(?:  )?[A-Za-z][^(]*?(~?[A-Za-z_]+)\\(.*");
  static const std::regex non_function(
      "^ *(if|for|while|switch|else|do|return|case|namespace|class|struct|enum|static const)\\b.*");
  std::smatch match;
  if (!std::regex_match(text[line], match, signature) || std::regex_match(text[line], non_function))
    return {};
  for (std::size_t i = line; i < text.size() && !text[i].empty(); ++i) {
    if (text[i].ends_with(" {")) return match[1];
    if (text[i].ends_with(";") || text[i].ends_with("}")) break;
  }
  return {};
}

/// True for the readers, the document code and the editors. Studies and lessons have their own
/// keys.
bool may_look_up_keys(const std::string& path) {
  static const std::regex allowed(
      "topologies/(language|document|importing)/.*"
      "|topologies/loading/(build_topology|ineffective_keys|resolve|short_forms|stages|trim|types)"
      "\\.cpp"
      "|topologies/editing/operations/(alternatives|prices|quick_fixes|replication_edits)\\.cpp"
      "|gui/forms/short_property_form(_groups|_failures)?\\.cpp"
      "|studies/(sweeps/definition/(study|bounds|plain_numbers)|teaching/lesson/"
      "(read_lesson|homework))\\.cpp");
  return std::regex_match(path, allowed);
}

/// A misspelt key is silently absent, so all other code must use the specs of models/specs.
TEST(TopologyKeys, AreLookedUpByStringOnlyInReadersAndEditors) {
  const std::regex look_up(
      "[.>](has|is_invalid|is_explicit|has_or_invalid|number|number_or|numbers|count_or_share|"
      "distribution|text|name|names|tagged_names|boolean|map|table|chosen_alternative|"
      "values\\.(at|erase|find|contains))\\(\"|(source->|settings\\.)at\\(\"");
  for (const char* folder : kLayers) {
    for (const fs::path& path : source_files(folder)) {
      if (may_look_up_keys(fs::relative(path, kSourceRoot).string())) continue;
      for (const std::string& line : read_lines(path)) {
        EXPECT_FALSE(line.find("(\"") != std::string::npos && std::regex_search(line, look_up))
            << path << ": " << line;
      }
    }
  }
}

/// A command that called an estimator itself would leave out warnings, assumptions or rare causes.
TEST(Estimators, AreCalledOnlyByTheAssessment) {
  const std::regex allowed("studies/(simulation/(assessment|estimate|rare_events)|records)/.*");
  const std::regex estimator(
      "(^|[^.\\w])(estimate(_separately|_from_branches|_service|_group|_costs)?|warn_of_un(der|"
      "checked)\\w+)"
      "\\(");
  const std::regex output(
      "gui/.*|studies/(interfaces|report|teaching/lesson|planning/(review|purchase)|nines\\.).*");
  std::size_t calls = 0;
  for (const char* folder : {"studies", "gui"}) {
    for (const fs::path& path : source_files(folder)) {
      const std::string relative = fs::relative(path, kSourceRoot).string();
      for (const std::string& line : read_lines(path)) {
        if (line.find("estimate") == std::string::npos && line.find("warn_of") == std::string::npos)
          continue;
        EXPECT_FALSE(line.find("interim_estimates") != std::string::npos &&
                     std::regex_match(relative, output))
            << relative << ": " << line;
        if (line.starts_with("CREATE TABLE") || !std::regex_search(line, estimator)) continue;
        ++calls;
        EXPECT_TRUE(std::regex_match(relative, allowed)) << relative << ": " << line;
      }
    }
  }
  EXPECT_GT(calls, 10u);
}

TEST(SizeLimits, HoldForFilesAndFunctions) {
  std::size_t checked = 0;
  for (const char* folder : kLayers) {
    for (const fs::path& path : source_files(folder)) {
      const std::vector<std::string> text = read_lines(path);
      EXPECT_LE(text.size(), 700u) << path;
      for (std::size_t i = 0; i < text.size(); ++i) {
        const std::string name = function_name_at(text, i);
        if (name.empty()) continue;
        const std::string end = text[i].starts_with(" ") ? "  }" : "}";
        std::size_t last = i;
        while (last < text.size() && !text[last].starts_with(end)) ++last;
        ++checked;
        EXPECT_TRUE(last - i < 70)
            << path << ":" << i + 1 << ": " << name << " has " << last - i + 1 << " lines";
      }
    }
  }
  EXPECT_GT(checked, 1500u);
}

}  // namespace
