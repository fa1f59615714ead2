#include "topologies/importing/terraform/document.hpp"

#include <algorithm>
#include <cstdint>

#include "topologies/importing/common/text_outline.hpp"
#include "topologies/importing/terraform/plan.hpp"

namespace nines::terraform {
namespace {

constexpr std::size_t kHeadLength = 4096;
constexpr const char* kPlanHint =
    "run 'terraform plan -out tfplan', then 'terraform show -json tfplan > plan.json'";

bool has_text(std::string_view text, std::string_view part) { return text.contains(part); }

/// Returns the offset of the JSON, after any byte order mark. The wrapper of the GitHub action
/// setup-terraform prints the command on a line before the output.
std::size_t json_offset(std::string_view text) {
  std::size_t offset = text.starts_with("\xEF\xBB\xBF") ? 3 : 0;
  if (text.substr(offset).starts_with("[command]")) offset = text.find('\n');
  return std::min(text.find_first_not_of(" \t\r\n", offset), text.size());
}

Json parse_json(const SourceText& source) {
  const std::string_view text = source.text();
  const std::size_t begin = json_offset(text);
  // That wrapper also prints lines after the output.
  const std::size_t end = text.starts_with("[command]") ? text.find("\n::debug::") : text.size();
  const std::string_view json = text.substr(begin, end - begin);
  try {
    Json document = Json::parse(json);
    if (is_nested_too_deeply(document)) throw PlanError("the JSON is nested too deeply");
    return document;
  } catch (const Json::out_of_range&) {
    throw PlanError("the JSON has a number that is too large",
                    "import the unedited output of 'terraform show -json'");
  } catch (const Json::parse_error& error) {  // its own message quotes the text, with any password
    const std::size_t offset = std::clamp<std::size_t>(error.byte, 1, json.size() + 1) - 1;
    const auto [line, column] = source.position(static_cast<std::uint32_t>(begin + offset));
    if (offset == json.size()) {
      throw PlanError(Message("the JSON is cut off at line {}, column {}", line, column),
                      "write the file again with 'terraform show -json'");
    }
    throw PlanError(Message("invalid JSON at line {}, column {}", line, column),
                    "import the unedited output of 'terraform show -json'");
  }
}

void check_document(const Json& document) {
  const Json& version = member_of(document, "format_version");
  const std::string number = version.is_number() ? version.dump() : std::string(text_of(version));
  const std::string major = number.substr(0, number.find('.'));
  if (!version.is_null() && major != "0" && major != "1") {
    throw PlanError("this 'format_version' is not supported; expected 0.x or 1.x",
                    "write the file with Terraform 1.x or OpenTofu 1.x");
  }
  if (flag_of(member_of(document, "errored")).value_or(false))
    throw PlanError("the plan is incomplete, because 'terraform plan' failed", kPlanHint);
}

}  // namespace

FileFormat detect_file_format(std::string_view text) {
  if (text.starts_with("PK\x03\x04"))  // a zip archive
    return has_text(text, "tfplan") ? FileFormat::binary_plan : FileFormat::other;
  text.remove_prefix(json_offset(text));
  if (!text.starts_with('{')) {
    const bool is_printed_plan =
        has_text(text, " will perform the following actions:") && has_text(text, "\nPlan: ");
    if (is_printed_plan) return FileFormat::plan_text;
    // Other output may have been captured before the JSON. The parser then reports its line.
    const std::string_view head = text.substr(0, kHeadLength);
    const bool has_json_later = has_text(head, "\n{") && has_text(head, "\"format_version\"") &&
                                has_text(head, "\"terraform_version\"");
    return has_json_later ? FileFormat::show_json : FileFormat::other;
  }
  const OutermostKeys keys(text);
  if (keys.has("@module") && (has_text(text, "\"terraform.ui\"") || has_text(text, "\"tofu.ui\"")))
    return FileFormat::json_log;
  if (keys.has_any({"format_version", "planned_values", "resource_changes"}))
    return FileFormat::show_json;
  if (keys.has("lineage") || (keys.has("terraform_version") && keys.has("version")))
    return FileFormat::state_file;
  // With sorted keys, a truncated plan may have only `configuration`.
  const bool has_module =
      keys.has_any({"values", "configuration"}) && has_text(text, "\"root_module\"");
  return has_module || keys.has("terraform_version") ? FileFormat::show_json : FileFormat::other;
}

Json parse_document(const SourceText& source) {
  switch (detect_file_format(source.text())) {
    case FileFormat::state_file:
      throw PlanError("this is Terraform's own state file, which has an internal format",
                      "run 'terraform show -json > state.json', and import that file");
    case FileFormat::binary_plan:
      throw PlanError("this is a binary Terraform plan",
                      "run 'terraform show -json FILE > plan.json', and import that file");
    case FileFormat::json_log:
      throw PlanError("this is the log of 'terraform plan -json', which has no attribute values",
                      kPlanHint);
    case FileFormat::plan_text:
      throw PlanError("this is a Terraform plan as text, not as JSON", kPlanHint);
    case FileFormat::show_json:
    case FileFormat::other:
      break;
  }
  Json document = parse_json(source);
  check_document(document);
  return document;
}

}  // namespace nines::terraform
