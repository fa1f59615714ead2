// libFuzzer target for the topology reader; see round_trip.hpp.
#include <cstdint>

#include "tests/fuzz/round_trip.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string text(reinterpret_cast<const char*>(data), size);
  if (!nines::test::find_round_trip_bug(text).empty()) __builtin_trap();
  return 0;
}
