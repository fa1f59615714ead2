// Tests that each summary's `fields` list, used to merge, store and load it, is complete.
#include <gtest/gtest.h>

#include "models/measures/summary_bytes.hpp"

namespace nines::test::summary_test {
namespace {

struct FieldSizeCounter {
  std::size_t* bytes;
  std::uint64_t layout = kSummaryLayout;
  template <class Field>
  void operator()(const Field&) const {
    *bytes += sizeof(Field);
  }
  void maximum(double field) const { (*this)(field); }
};

template <class Summary>
std::size_t bytes_missing_from_field_list() {
  std::size_t bytes = 0;
  const Summary summary;
  Summary::fields(FieldSizeCounter{&bytes}, summary);
  return sizeof(Summary) - bytes;
}

TEST(Summaries, FieldListCoversEveryMember) {
  EXPECT_EQ(bytes_missing_from_field_list<ServiceSummary>(),
            sizeof(ServiceSummary::unobserved_outage_s));  // set after the runs, not stored
  EXPECT_EQ(bytes_missing_from_field_list<GroupSummary>(), 0U);
  EXPECT_EQ(bytes_missing_from_field_list<CostSummary>(), 0U);
}

}  // namespace
}  // namespace nines::test::summary_test
