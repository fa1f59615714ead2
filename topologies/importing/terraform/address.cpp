#include "topologies/importing/terraform/address.hpp"

#include <algorithm>
#include <cctype>
#include <charconv>

#include <fmt/format.h>

#include "engine/base/hash.hpp"

namespace nines::terraform {
namespace {

constexpr std::size_t kMaxStepLength = 100;
constexpr std::string_view kDigits = "0123456789";

std::string printable_step(std::string_view text) {
  const auto is_plain = [](char c) {
    const auto byte = static_cast<unsigned char>(c);
    return byte >= 0x80 || std::isalnum(byte) != 0 || std::string_view("_-./: ").contains(c);
  };
  if (text.size() <= kMaxStepLength && std::ranges::all_of(text, is_plain) && !text.contains("://"))
    return std::string(text);
  return fmt::format("key-{:08x}", stable_hash(text) >> 32);
}

/// Returns the offset of the quote that ends the string whose text begins at `begin`.
std::size_t closing_quote(std::string_view text, std::size_t begin) {
  std::size_t at = begin;
  while (at < text.size() && text[at] != '"') at += text[at] == '\\' ? 2U : 1U;
  return std::min(at, text.size());
}

}  // namespace

std::vector<AddressStep> split_address(std::string_view address) {
  std::vector<AddressStep> steps;
  while (!address.empty()) {
    std::size_t end = 1;
    if (address.starts_with("[\"")) {
      end = closing_quote(address, 2);
      steps.push_back({fmt::format("\"{}\"", printable_step(address.substr(2, end - 2))), true});
      end += 2;
    } else if (address.front() == '[') {
      end = std::min(address.find(']'), address.size());
      steps.push_back({printable_step(address.substr(1, end - 1)), true});
      ++end;
    } else if (address.front() != '.') {
      end = address.find_first_of(".[");
      steps.push_back({printable_step(address.substr(0, end)), false});
    }
    address.remove_prefix(std::min(end, address.size()));
  }
  return steps;
}

std::string join_address(std::span<const AddressStep> steps) {
  std::string address;
  for (const AddressStep& step : steps) {
    if (step.is_key) {
      address += fmt::format("[{}]", step.text);
    } else {
      address.append(address.empty() ? "" : ".").append(step.text);
    }
  }
  return address;
}

std::optional<std::size_t> count_index(std::string_view key) {
  std::size_t value = 0;
  const auto [end, error] = std::from_chars(key.data(), key.data() + key.size(), value);
  if (error != std::errc() || end != key.data() + key.size()) return std::nullopt;
  return value;
}

bool is_address_before(std::string_view a, std::string_view b) {
  while (!a.empty() && !b.empty()) {
    const std::size_t digits_a = std::min(a.find_first_not_of(kDigits), a.size());
    const std::size_t digits_b = std::min(b.find_first_not_of(kDigits), b.size());
    if (digits_a > 0 && digits_b > 0 && digits_a != digits_b) return digits_a < digits_b;
    const std::size_t length = std::max<std::size_t>(std::min(digits_a, digits_b), 1);
    if (const int order = a.compare(0, length, b, 0, length); order != 0) return order < 0;
    a.remove_prefix(length);
    b.remove_prefix(length);
  }
  return a.size() < b.size();
}

}  // namespace nines::terraform
