// Tests how formats are recognised, how files and folders are collected, and how settings differ.
#include "topologies/importing/input_format.hpp"

#include <filesystem>
#include <fstream>
#include <string>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "tests/support/files.hpp"
#include "topologies/document/library.hpp"
#include "topologies/importing/config_changes.hpp"
#include "topologies/importing/config_files.hpp"
#include "topologies/importing/import.hpp"

namespace nines {
namespace {

constexpr const char* kSmallProxy = "listen web\n  bind :80\n  server a 10.0.0.1:80 check\n";
constexpr const char* kSmallManifest = "apiVersion: v1\nkind: Service\nmetadata: {name: web}\n";
constexpr const char* kSmallCompose = "services:\n  web:\n    image: web:1\n";

/// Writes the files, given by relative path and text, and the folders that they need.
void fill_folder(const test::TempDir& folder,
                 const std::vector<std::pair<std::string, std::string>>& files) {
  for (const auto& [name, text] : files) {
    std::filesystem::create_directories((folder.path() / name).parent_path());
    std::ofstream(folder / name) << text;
  }
}

std::string errors_of_importing(const std::vector<std::string>& paths) {
  const ImportResult result = import_files(paths);
  EXPECT_EQ(result.topology_yaml, "");
  return format_diagnostics(result);
}

TEST(InputFormats, AreRecognisedFromTheText) {
  using enum InputFormat;
  const std::vector<std::pair<InputFormat, std::string>> samples{
      {empty, "# nothing\n---\r\n\n"},
      {topology, "title: x\nnines: 1\nkind: node\napiVersion: 3\n"},
      {topology, R"({"title": "apiVersion: v1", "nines": 1})"},
      {topology, "  nines : 1\n  listen here\n"},
      {topology, "components: {}\nservices:\n  web:\n    image: x\n"},
      {topology, "nines-study: 1\n"},
      {haproxy, kSmallProxy},
      {keepalived, "vrrp_instance a {\n  virtual_router_id 1\n}\n"},
      {kubernetes, kSmallManifest},
      {kubernetes, "apiVersion: v1\nkind: ConfigMap\ndata:\n  t.yaml: |\n    nines: 1\n"},
      {kubernetes, "apiVersion: v1\ndata:\n  haproxy.cfg: |\n    listen web\n"},
      {kubernetes, R"({"apiVersion":"v1","items":[{"metadata":{"labels":{"nines":"1)"},
      {terraform, R"({"format_version":"1.2","terraform_version":"1.9.0","variables":{"a)"},
      {helm_chart, "apiVersion: v2\nname: shop\nversion: 0.1.0\n"},
      {helm_values, "replicaCount: 2\npassword: x\n"},
      {kustomization, "apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization\n"},
      {terraform_source, "terraform {\n  backend \"s3\" {}\n}\n"},
      {ansible, "[web]\nweb-1 zone=a\n"},
      {ansible, R"({"_meta": {"hostvars": {}}})"},
      {compose, kSmallCompose},
      {mysql, "[client]\nport=3306\n[mysqld]\nserver-id = 1\n"},
      {nginx, "upstream app {\n  server a:80;\n}\n"},
      {nomad, "job \"shop\" {\n}\n"},
      {patroni, "scope: db\npostgresql:\n  listen: 0.0.0.0:5432\n"},
      {unknown, "[editor]\nwidth = 100\n"},
      {unknown, "groups:\n- name: alerts\n"}};
  for (const auto& [format, text] : samples) EXPECT_EQ(detect_format(text), format) << text;
}

TEST(InputFormats, TakeNoBundledTopologyForAConfiguration) {
  for (const std::string& name : library_topology_names())
    EXPECT_FALSE(is_configuration(test::file_contents(library_topology_path(name)))) << name;
}

TEST(InputFormats, ThatAreNotSupportedAreRefusedByNameWithoutQuotingTheFile) {
  EXPECT_EQ(format_diagnostics(import_configuration("a.yml", kSmallCompose)),
            "a.yml: error: a Docker Compose file cannot be imported\n"
            "hint: write the topology by hand; `nines list` has examples to start from\n");
  const std::string unknown = format_diagnostics(import_configuration("env", "TOKEN=hunter2\n"));
  EXPECT_TRUE(unknown.starts_with("env: error: unrecognised file format")) << unknown;
  EXPECT_EQ(unknown.find("hunter2"), std::string::npos);
}

TEST(ConfigFolders, AreReadInNameOrderAndEachFileOnce) {
  const test::TempDir folder;
  fill_folder(folder, {{"b.yaml", kSmallManifest},
                       {"a/z.YML", kSmallManifest},
                       {".git/c.yaml", kSmallManifest},
                       {"README.md", kSmallManifest}});
  std::filesystem::create_directory_symlink(folder.path(), folder / "a/loop");
  std::filesystem::create_symlink(folder / "b.yaml", folder / "c.yaml");
  std::vector<std::string> paths;
  for (const ConfigFile& file : read_config_files({folder.path(), folder / "b.yaml"}).files)
    paths.push_back(file.source.path());
  EXPECT_EQ(paths, (std::vector{folder / "a/z.YML", folder / "b.yaml"}));
}

TEST(ConfigFolders, NameTheSkippedFilesThatMayMatter) {
  const test::TempDir folder;
  fill_folder(folder, {{"compose.yaml", kSmallCompose},
                       {"empty.yaml", "# none\n"},
                       {"haproxy.cfg", kSmallProxy},
                       {"imported.yaml", "nines: 1\n"}});
  const ImportResult result = import_files({folder.path()});
  EXPECT_NE(result.topology_yaml, "");
  ASSERT_EQ(result.summary.not_read.size(), 1U);
  EXPECT_EQ(result.summary.not_read[0].english(), "compose.yaml (a Docker Compose file)");
  // A file that the user names is meant to be read.
  EXPECT_NE(errors_of_importing({folder / "haproxy.cfg", folder / "compose.yaml"}).find("Compose"),
            std::string::npos);
}

TEST(ConfigFolders, ThatAnotherToolMustRenderAreRefusedWithItsCommand) {
  const test::TempDir folder;
  fill_folder(folder, {{"chart/Chart.yaml", "apiVersion: v2\nname: shop\nversion: 1.0.0\n"},
                       {"chart/templates/web.yaml", kSmallManifest},
                       {"base/kustomization.yaml", "resources: [web.yaml]\n"},
                       {"base/web.yaml", kSmallManifest},
                       {"infra/main.tf", "resource \"aws_instance\" \"web\" {\n}\n"},
                       {"models/shop.yaml", "nines: 1\n"}});
  for (const auto& [name, advice] : std::vector<std::pair<std::string, std::string>>{
           {"chart", "helm template " + folder / "chart"},
           {"base", "kubectl kustomize " + folder / "base"},
           {"infra", "terraform show -json"},
           {"models", "the folder has no configuration"}}) {
    const std::string errors = errors_of_importing({folder / name});
    EXPECT_NE(errors.find(advice), std::string::npos) << errors;
  }
}

TEST(ConfigFiles, ThatAKeepalivedConfIncludesNeedNoBlockOfTheirOwn) {
  const test::TempDir folder;
  fill_folder(folder, {{"keepalived.conf",
                        "vrrp_instance door {\n  virtual_router_id 7\n  include role.conf\n}\n"},
                       {"role.conf", "priority 150\n"}});
  const ImportResult result = import_files({folder.path()});
  EXPECT_NE(result.topology_yaml.find("[150, 149]"), std::string::npos) << result.topology_yaml;
  EXPECT_TRUE(result.summary.not_read.empty());
}

TEST(ConfigFiles, ThatCannotBeJoinedAreAnError) {
  const test::TempDir folder;
  fill_folder(folder, {{"a.cfg", kSmallProxy}, {"b.cfg", kSmallProxy}, {"c.yaml", kSmallManifest}});
  EXPECT_NE(errors_of_importing({folder / "a.cfg", folder / "c.yaml"})
                .find("a Kubernetes manifest cannot be imported together with an HAProxy"),
            std::string::npos);
  EXPECT_NE(errors_of_importing({folder / "a.cfg", folder / "b.cfg"}).find("several HAProxy files"),
            std::string::npos);
}

TEST(ConfigFiles, OverTheLimitAreRefusedUnread) {
  const test::TempDir folder;
  fill_folder(folder, {{"a.yaml", kSmallManifest}, {"b.yaml", kSmallManifest}});
  std::filesystem::resize_file(folder / "b.yaml", kMaxImportBytes - 1);
  EXPECT_NE(errors_of_importing({folder.path()}).find("(limit: 32 MB in all)"), std::string::npos);
  std::filesystem::resize_file(folder / "b.yaml", 100'000'000);
  EXPECT_EQ(errors_of_importing({folder / "b.yaml"}),
            folder / "b.yaml: error: the file is too large to import (limit: 32 MB)\n");
}

TEST(ConfigChanges, IgnoreOrderAndTellWhatHappenedToEachObject) {
  using enum ConfigChange::Kind;
  const std::vector<ConfigChange> changes = find_config_changes({{"web", "calls", "db"},
                                                                 {"web", "calls", "cache"},
                                                                 {"web", "replicas", "2"},
                                                                 {"db", "replicas", "1"},
                                                                 {"old", "replicas", "1", false}},
                                                                {{"web", "replicas", "1"},
                                                                 {"web", "calls", "cache"},
                                                                 {"web", "calls", "db"},
                                                                 {"db", "replicas", "1", false},
                                                                 {"new", "replicas", "1"}});
  std::vector<std::pair<ConfigChange::Kind, std::string>> found;
  found.reserve(changes.size());
  for (const ConfigChange& change : changes) found.emplace_back(change.kind, change.object);
  ASSERT_EQ(found,
            (decltype(found){
                {changed, "web"}, {no_longer_simulated, "db"}, {removed, "old"}, {added, "new"}}));
  EXPECT_EQ(changes[0].key + changes[0].before + changes[0].after, "replicas21");
  EXPECT_FALSE(changes[2].is_simulated);
}

}  // namespace
}  // namespace nines
