// Hashes for naming random streams and identifying inputs; the same on every machine and build.
#pragma once

#include <bit>
#include <cstdint>
#include <string_view>

namespace nines {

/// The finaliser of SplitMix64 (Steele, Lea, Flood 2014): a bijection that mixes all bits.
[[gnu::always_inline]] constexpr std::uint64_t hash_mix(std::uint64_t x) {
  x += 0x9e3779b97f4a7c15ULL;
  x = (x ^ (x >> 30)) * 0xbf58476d1ce4e5b9ULL;
  x = (x ^ (x >> 27)) * 0x94d049bb133111ebULL;
  return x ^ (x >> 31);
}

[[gnu::always_inline]] constexpr std::uint64_t hash_mix(std::uint64_t a, std::uint64_t b) {
  return hash_mix(hash_mix(a) ^ b);
}

/// Maps the top 52 bits k to (k + 1/2) / 2^52, which is exact and strictly between 0 and 1.
constexpr double to_uniform(std::uint64_t bits) {
  return std::bit_cast<double>((bits >> 12) | 0x3FF0000000000000ULL) - 0x1.fffffffffffffp-1;
}

/// Returns the FNV-1a hash (Fowler, Noll, Vo) of `text`, passed through `hash_mix`.
constexpr std::uint64_t stable_hash(std::string_view text) {
  std::uint64_t hash = 0xcbf29ce484222325ULL;
  for (const char c : text) {
    hash = (hash ^ static_cast<unsigned char>(c)) * 0x100000001b3ULL;
  }
  return hash_mix(hash);
}

}  // namespace nines
