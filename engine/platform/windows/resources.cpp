#include "engine/platform/resources.hpp"

#include <algorithm>
#include <array>
#include <bit>

#include "engine/platform/windows/handle.hpp"

namespace nines::platform {

unsigned usable_cores() {
  DWORD_PTR of_process = 0;
  DWORD_PTR of_system = 0;
  GetProcessAffinityMask(GetCurrentProcess(), &of_process, &of_system);
  // The mask is 0 if the process spans several groups of 64 processors.
  if (of_process != 0) return static_cast<unsigned>(std::popcount(of_process));
  return std::max(1UL, GetActiveProcessorCount(ALL_PROCESSOR_GROUPS));
}

void reserve_heap(std::size_t /*bytes*/) {}  // large pages need a privilege

std::string describe_this_machine() {
  std::array<char, 256> name{};
  DWORD size = name.size();
  GetComputerNameA(name.data(), &size);
  return std::string(name.data()) + " Windows x86_64";
}

}  // namespace nines::platform
