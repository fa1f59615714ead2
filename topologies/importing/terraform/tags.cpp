// Reads the tags with which users correct the import.
#include "topologies/importing/terraform/reading.hpp"

namespace nines::terraform {

const Corrections& Reading::corrections_of(const std::string& address) const {
  static const Corrections none;
  const auto found = corrections.find(address);
  return found == corrections.end() ? none : found->second;
}

void read_tags(Reading& reading) {
  for (const Resource& resource : reading.resources.all()) {
    const auto read = [&](std::string_view key, std::string_view value) {
      if (resource.is_data || !key.starts_with("nines/")) return;
      // The instances of a block are one set of servers, whose address has no key.
      const std::string block =
          resource.key.empty()
              ? resource.address
              : resource.address.substr(0, resource.address.size() - resource.key.size() - 2);
      for (const std::string& address : {resource.address, block}) {
        const Message error = reading.corrections[address].read(
            std::string(key), std::string(value), resource.address);
        if (!error.empty()) throw PlanError(Message("{}: {}", resource.address, error));
      }
    };
    for (const auto& [key, value] : members_of(member_of(*resource.values, "tags")))
      read(key, text_of(value));
    for (const Json& tag : elements_of(member_of(*resource.values, "tag")))  // Auto Scaling groups
      read(text_of(member_of(tag, "key")), text_of(member_of(tag, "value")));
  }
}

}  // namespace nines::terraform
