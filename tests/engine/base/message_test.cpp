// Tests `Message`: what it translates, and what it leaves as it is.
#include "engine/base/message.hpp"

#include <stdexcept>

#include <gtest/gtest.h>

namespace nines::message_test {
namespace {

std::string in_german(const Message& message) {
  const auto translate = [](std::string_view pattern,
                            std::string_view context) -> std::string_view {
    if (pattern == "{} needs {}") return "{1} fehlt in {0}";
    if (pattern == "power") return context == "rate" ? "Leistung" : "Strom";
    return pattern;
  };
  return message.format({.translate = translate});
}

TEST(Messages, TranslateNestedMessagesButNotNames) {
  const Message message("{} needs {}", "power", Message("power"));
  EXPECT_EQ(message.english(), "power needs power");
  EXPECT_EQ(in_german(message), "Strom fehlt in power");
  EXPECT_EQ(in_german(verbatim("power")), "power");
  EXPECT_EQ(in_german(Message("power").in_context("rate")), "Leistung");
}

TEST(Messages, BracesInATextOrAnArgumentAreNotPlaceholders) {
  EXPECT_EQ(in_german("write {size: 1} or {}"), "write {size: 1} or {}");
  EXPECT_EQ(in_german({"{} needs {}", "{0}", Message("{")}), "{ fehlt in {0}");
}

TEST(Messages, SurviveBeingThrown) {
  const Error<std::runtime_error> error("power", "plug it in");
  EXPECT_STREQ(error.what(), "power\nhint: plug it in");
  EXPECT_EQ(in_german(message_of(error)), "Strom\nhint: plug it in");
}

}  // namespace
}  // namespace nines::message_test
