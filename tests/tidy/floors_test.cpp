// Tidiness that a test can see: includes go down or stay, libraries stay in their rooms, headers
// say what they are for, and nothing speaks of machines.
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

#include "tests/places.hpp"

namespace {

namespace fs = std::filesystem;

const fs::path kRoot = nines::test::source_path("");
// From the ground up.
constexpr std::array<const char*, 5> kFloors{"engine", "models", "topologies", "studies", "gui"};

std::vector<fs::path> sources(const char* folder) {
  std::vector<fs::path> out;
  if (!fs::exists(kRoot / folder)) return out;
  for (const auto& entry : fs::recursive_directory_iterator(kRoot / folder)) {
    const auto extension = entry.path().extension();
    if (extension == ".cpp" || extension == ".hpp") out.push_back(entry.path());
  }
  return out;
}

std::vector<std::string> lines(const fs::path& path) {
  std::ifstream file(path);
  std::vector<std::string> out;
  for (std::string line; std::getline(file, line);) out.push_back(line);
  return out;
}

int floor_of(const std::string& path) {
  for (std::size_t i = 0; i < kFloors.size(); ++i) {
    if (path.starts_with(std::string(kFloors[i]) + "/")) return static_cast<int>(i);
  }
  return -1;
}

TEST(Floors, IncludesOnlyGoDown) {
  const std::regex include("^ *# *include +[\"<]([^\">]+)[\">]");
  std::size_t seen = 0;
  for (const char* folder : kFloors) {
    for (const fs::path& path : sources(folder)) {
      const std::string relative = fs::relative(path, kRoot).string();
      for (const std::string& line : lines(path)) {
        std::smatch match;
        if (!std::regex_search(line, match, include)) continue;
        ++seen;
        const std::string what = match[1];
        EXPECT_LE(floor_of(what), floor_of(relative)) << relative << " climbs to " << what;
        EXPECT_FALSE(what.starts_with("tests/")) << relative << " includes " << what;
        if (what.starts_with("Q") || what.find("Qt") == 0) {
          EXPECT_EQ(floor_of(relative), 4) << relative << " includes Qt";
        }
        if (what.starts_with("yaml-cpp")) {
          EXPECT_EQ(relative, "topologies/language/reader.cpp") << "includes " << what;
        }
        EXPECT_FALSE(what == "mpi.h" && relative != "studies/study/runner_mpi.cpp") << relative;
        if (what.starts_with("CLI/")) {
          EXPECT_TRUE(relative.starts_with("studies/cli/")) << relative << " includes " << what;
        }
      }
    }
  }
  EXPECT_GT(seen, 100u);
}

/// Returns "studies/report" for a file anywhere below that folder, and "gui" for one directly in
/// it.
std::string folder_of(const std::string& path) {
  const std::size_t first = path.find('/');
  const std::size_t second = path.find('/', first + 1);
  return path.substr(0, second == std::string::npos ? first : second);
}

/// Removes folders as long as one of them includes no other that is left.
TEST(Folders, HaveNoIncludeCycles) {
  const std::regex include("^#include \"([^\"]+/[^\"]+)\"");
  std::map<std::string, std::set<std::string>> includes;
  for (const char* floor : kFloors) {
    for (const fs::path& path : sources(floor)) {
      const std::string folder = folder_of(fs::relative(path, kRoot).string());
      std::set<std::string>& others = includes[folder];
      for (const std::string& line : lines(path)) {
        std::smatch match;
        if (std::regex_search(line, match, include)) others.insert(folder_of(match[1]));
      }
      others.erase(folder);
      EXPECT_FALSE(folder.starts_with("gui") && others.contains("studies/cli")) << path;
    }
  }
  EXPECT_GT(includes.size(), 40u);
  const auto is_left = [&](const std::string& folder) { return includes.contains(folder); };
  const auto is_lowest = [&](const auto& each) {
    return std::ranges::none_of(each.second, is_left);
  };
  while (std::erase_if(includes, is_lowest) > 0) {
  }
  EXPECT_TRUE(includes.empty()) << testing::PrintToString(includes);
}

TEST(Folders, StudiesHasNoLooseSourcesButItsPublicInterface) {
  for (const fs::path& path : sources("studies")) {
    EXPECT_TRUE(path.parent_path().filename() != "studies" || path.stem() == "nines") << path;
  }
}

TEST(Headers, SayInTheirFirstLineWhatTheyAreFor) {
  for (const char* folder : kFloors) {
    for (const fs::path& path : sources(folder)) {
      const auto text = lines(path);
      if (path.extension() != ".hpp") continue;
      ASSERT_FALSE(text.empty()) << path;
      EXPECT_TRUE(text[0].starts_with("// ")) << path;
      EXPECT_TRUE(std::find(text.begin(), text.end(), "#pragma once") != text.end()) << path;
    }
  }
}

TEST(Lines, HaveAtMostAHundredColumns) {
  for (const char* folder : {"engine", "models", "topologies", "studies", "gui", "tests"}) {
    for (const fs::path& path : sources(folder)) {
      std::size_t number = 0;
      for (const std::string& line : lines(path)) {
        ++number;
        const auto columns = std::count_if(line.begin(), line.end(), [](char c) {
          return (static_cast<unsigned char>(c) & 0xC0U) != 0x80U;
        });
        EXPECT_LE(columns, 100) << path << ":" << number;
      }
    }
  }
}

/// Within GoogleTest the macros of QTest pass silently when they are false.
TEST(Tests, OfTheFrontEndExpectByGoogleTest) {
  std::size_t seen = 0;
  for (const fs::path& path : sources("tests/gui")) {
    std::size_t number = 0;
    for (const std::string& line : lines(path)) {
      ++number;
      for (const char* macro : {"QVERIFY", "QCOMPARE", "QTRY_", "QFAIL", "QSKIP"}) {
        EXPECT_EQ(line.find(macro), std::string::npos) << path << ":" << number;
      }
    }
    ++seen;
  }
  EXPECT_GT(seen, 3u);
}

TEST(Library, TeachesInItsComments) {
  std::size_t count = 0;
  for (const auto& entry : fs::directory_iterator(kRoot / "topologies/library")) {
    if (entry.path().extension() != ".yaml") continue;
    ++count;
    const auto text = lines(entry.path());
    std::size_t comments = 0;
    for (const std::string& line : text) comments += line.starts_with("# ") ? 1 : 0;
    EXPECT_GE(comments, 2u) << entry.path();  // that of the schema, and what it teaches
  }
  EXPECT_GE(count, 6u);
}

/// The name of the function that begins in a line, at the margin or in a class; empty: none does.
std::string function_at(const std::vector<std::string>& text, std::size_t line) {
  static const std::regex head("^(?:  )?[A-Za-z][^(]*?(~?[A-Za-z_]+)\\(.*");
  static const std::regex other(
      "^ *(if|for|while|switch|else|do|return|case|namespace|class|struct|enum|static const)\\b.*");
  std::smatch match;
  if (!std::regex_match(text[line], match, head) || std::regex_match(text[line], other)) return {};
  for (std::size_t i = line; i < text.size() && !text[i].empty(); ++i) {
    if (text[i].ends_with(" {")) return match[1];
    if (text[i].ends_with(";") || text[i].ends_with("}")) break;
  }
  return {};
}

TEST(Sizes, OfFilesAndFunctionsStayReadable) {
  // Declarations one after the other, a switch over all types, all laws: no clearer in pieces.
  const std::set<std::string> tables{"service_measures",     "group_measures", "make_study_record",
                                     "make_document_record", "schema_of",      "make"};
  std::size_t seen = 0;
  for (const char* folder : {"models", "topologies", "studies"}) {
    for (const fs::path& path : sources(folder)) {
      const std::vector<std::string> text = lines(path);
      EXPECT_LE(text.size(), 700u) << path;
      for (std::size_t i = 0; i < text.size(); ++i) {
        const std::string name = function_at(text, i);
        if (name.empty()) continue;
        const std::string end = text[i].starts_with(" ") ? "  }" : "}";
        std::size_t last = i;
        while (last < text.size() && !text[last].starts_with(end)) ++last;
        ++seen;
        EXPECT_TRUE(last - i < 70 || tables.count(name) > 0)
            << path << ":" << i + 1 << ": " << name << " has " << last - i + 1 << " lines";
      }
    }
  }
  EXPECT_GT(seen, 1500u);
}

}  // namespace
