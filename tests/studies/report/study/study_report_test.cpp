// Tests that HTML reports are self-contained files and that a browser can render them.
#include <array>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <regex>
#include <set>
#include <string>

#include <sys/wait.h>

#include <gtest/gtest.h>

#include "tests/support/files.hpp"
#include "tests/support/paths.hpp"

namespace {

namespace fs = std::filesystem;
using nines::test::file_contents;

const std::string kNinesProgram = nines::test::nines_executable_path();
const fs::path kStudyFilesDirectory = nines::test::source_path("tests/studies/files");

struct CommandResult {
  int exit_code = -1;
  std::string output;
};

CommandResult run_shell(const std::string& command) {
  CommandResult result;
  FILE* pipe = popen((command + " 2>&1").c_str(), "r");
  std::array<char, 65536> buffer{};
  while (const std::size_t n = fread(buffer.data(), 1, buffer.size(), pipe)) {
    result.output.append(buffer.data(), n);
  }
  const int status = pclose(pipe);
  result.exit_code = WIFEXITED(status) ? WEXITSTATUS(status) : -1;
  return result;
}

class HtmlReport : public testing::Test {
 protected:
  void SetUp() override {
    // A one-at-a-time sweep of two factors, with prices, so that the report has every chart type.
    std::ofstream(folder_ / "study.yaml")
        << "nines-study: 1\ntitle: Which <of> these & those?\ntopology: "
        << (kStudyFilesDirectory / "pair.yaml").string()
        << "\nfactors:\n  repair: {path: types.server.failures.crash.mttr, values: [1h, 16h]}\n"
           "  price: {path: types.server.cost, values: [{buy: 9000 USD}]}\n"
           "sweep: one_at_a_time\nruns: 640\n";
  }
  std::string temp_path(const std::string& name) const { return folder_ / name; }
  std::string make_study_report() {
    const CommandResult run_result =
        run_shell(kNinesProgram + " study run " + temp_path("study.yaml") + " --store " +
                  temp_path("x.db") + " --quiet");
    EXPECT_EQ(run_result.exit_code, 0) << run_result.output;
    // Only `nines` is installed, as on a server.
    fs::copy_file(kNinesProgram, temp_path("nines"));
    const CommandResult report_result =
        run_shell("PATH=/nowhere " + temp_path("nines") + " study report " + temp_path("x.db") +
                  " -o " + temp_path("x.html"));
    EXPECT_EQ(report_result.exit_code, 0) << report_result.output;
    EXPECT_EQ(report_result.output, temp_path("x.html") + "\n");
    return file_contents(temp_path("x.html"));
  }
  nines::test::TempDir folder_;
};

std::multiset<std::string> regex_captures(const std::string& text, const std::string& pattern) {
  std::multiset<std::string> found;
  const std::regex regex(pattern);
  for (std::sregex_iterator m(text.begin(), text.end(), regex), end; m != end; ++m) {
    found.insert((*m)[1]);
  }
  return found;
}

TEST_F(HtmlReport, IsSelfContainedAndHasAllCharts) {
  const std::string html = make_study_report();
  // The report has no external resources or scripts. Its only URLs are XML namespaces.
  for (const std::string& address : regex_captures(html, "(https?://[^\"'<> ]*)")) {
    EXPECT_TRUE(address.starts_with("http://www.w3.org/")) << address;
  }
  EXPECT_EQ(html.find("<script"), std::string::npos);
  EXPECT_EQ(html.find("<link"), std::string::npos);
  EXPECT_EQ(html.find("<img"), std::string::npos);
  EXPECT_NE(html.find("<h1>Which &lt;of&gt; these &amp; those?</h1>"), std::string::npos);
  const auto titles = regex_captures(html, "<figcaption>([^<]+)");
  for (const char* study_chart : {"Cost versus downtime", "Effect of each factor on downtime"})
    EXPECT_EQ(titles.count(study_chart), 1u) << study_chart;
  for (const char* design_chart :
       {"Convergence of the availability estimate", "Yearly downtime", "Causes of downtime"})
    EXPECT_EQ(titles.count(design_chart), 4u) << design_chart;
  EXPECT_GE(regex_captures(html, "(<text )").size(), 6 * titles.size());
  EXPECT_NE(html.find("nines study run "), std::string::npos);
}

TEST_F(HtmlReport, RunCommandNeedsNoOtherProgramAndMatchesItsJson) {
  fs::copy_file(kNinesProgram, temp_path("nines"));
  const CommandResult run_result =
      run_shell("PATH=/nowhere " + temp_path("nines") + " run " +
                (kStudyFilesDirectory / "pair.yaml").string() +
                " --runs 640 --json --quiet --report " + temp_path("run.html"));
  ASSERT_EQ(run_result.exit_code, 0) << run_result.output;
  const std::string html = file_contents(temp_path("run.html"));
  EXPECT_NE(html.find("<title>Pair</title>"), std::string::npos);
  EXPECT_NE(html.find("--runs 640 --json --quiet --report"), std::string::npos);
  EXPECT_EQ(regex_captures(html, "aria-label=\"(Convergence)").size(), 1u);
  // The report's table shows the same outage rate as the JSON output of the same command.
  const auto value =
      regex_captures(run_result.output, "\"outages_per_year\": \\{\\s*\"value\": ([0-9.]+)");
  ASSERT_EQ(value.size(), 1u);
  const std::string rounded = value.begin()->substr(0, 4);
  EXPECT_NE(html.find("<td class=\"right\"><span>" + rounded), std::string::npos) << rounded;
}

TEST_F(HtmlReport, SOFTWARE_RendersAndPrintsInChromium) {
  if (run_shell("command -v chromium").exit_code != 0) GTEST_SKIP() << "there is no chromium";
  const std::string html = make_study_report();
  const std::string browser =
      "chromium --headless --no-sandbox --disable-gpu --hide-scrollbars "
      "--user-data-dir=" +
      temp_path("profile") + " ";
  const std::string page = "file://" + temp_path("x.html");
  const CommandResult dom = run_shell(browser + "--dump-dom " + page + " 2>/dev/null");
  EXPECT_NE(dom.output.find("Which &lt;of&gt; these &amp; those?"), std::string::npos);
  EXPECT_EQ(regex_captures(dom.output, "(<figure>)").size(),
            regex_captures(html, "(<svg )").size());
  EXPECT_NE(dom.output.find("Effect of each factor on downtime"), std::string::npos);
  run_shell(browser + "--window-size=1100,1600 --screenshot=" + temp_path("light.png") + " " +
            page);
  run_shell(browser +
            "--blink-settings=preferredColorScheme=0 --window-size=1100,1600 --screenshot=" +
            temp_path("dark.png") + " " + page);
  run_shell(browser + "--no-pdf-header-footer --print-to-pdf=" + temp_path("x.pdf") + " " + page);
  const std::string light = file_contents(temp_path("light.png"));
  const std::string dark = file_contents(temp_path("dark.png"));
  EXPECT_GT(light.size(), 40'000u);
  EXPECT_GT(dark.size(), 40'000u);
  EXPECT_NE(light, dark);
  const std::string pdf = file_contents(temp_path("x.pdf"));
  EXPECT_TRUE(pdf.starts_with("%PDF"));
  EXPECT_GT(pdf.size(), 40'000u);
}

TEST_F(HtmlReport, CanBeKoreanAndWithoutCharts) {
  make_study_report();
  const std::string html = run_shell(kNinesProgram + " study report " + temp_path("x.db") +
                                     " --no-figures --language ko -o -")
                               .output;
  EXPECT_TRUE(html.contains("<h2>재현 방법</h2>")) << html;
  EXPECT_FALSE(html.contains("<figure"));
}

}  // namespace
