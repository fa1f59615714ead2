#include "studies/report/format/korean.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <cstdint>

#include "engine/base/check.hpp"
#include "engine/base/utf8.hpp"
#include "nines_korean.hpp"

namespace nines::report {
namespace {

enum class FinalSound : unsigned char { vowel, l, other_consonant };

bool is_one_of(char c, std::string_view letters) { return letters.contains(c); }

/// Returns the sound in which a lower-case Latin word ends when a Korean reads it.
FinalSound final_sound_of_latin_word(std::string_view word) {
  // Exceptions to the last-letter rule: words read with a final consonant (앱, 인터넷, 컷, 버짓),
  // and acronyms read letter by letter (브이아이피, 티시피).
  constexpr std::array<std::string_view, 5> kAcronyms{"vip", "tcp", "udp", "isp", "ip"};
  if (word.ends_with("app") || word.ends_with("net") || word.ends_with("cut") || word == "budget")
    return FinalSound::other_consonant;
  if (word.empty() || std::ranges::count(kAcronyms, word) > 0) return FinalSound::vowel;
  const char last = word.back();
  if (is_one_of(last, "l178")) return FinalSound::l;
  const bool is_stop =
      is_one_of(last, "pbkc") && word.size() > 1 && is_one_of(word[word.size() - 2], "aeiouc");
  return is_stop || is_one_of(last, "mn036") || word.ends_with("ng") ? FinalSound::other_consonant
                                                                     : FinalSound::vowel;
}

FinalSound final_sound_of(std::string_view text) {
  constexpr std::uint32_t kFirstSyllable = 0xAC00;
  constexpr std::uint32_t kLastSyllable = 0xD7A3;
  constexpr std::size_t kSyllableBytes = 3;
  constexpr std::uint32_t kFinalCount = 28;  // 0: the syllable has no final consonant
  constexpr std::uint32_t kFinalL = 8;
  text = text.substr(0, text.find_last_not_of("'\")]}") + 1);
  if (text.size() >= kSyllableBytes) {
    std::size_t pos = text.size() - kSyllableBytes;
    const std::uint32_t c = decode_code_point(text, pos);
    if (c >= kFirstSyllable && c <= kLastSyllable) {
      const std::uint32_t final_consonant = (c - kFirstSyllable) % kFinalCount;
      if (final_consonant == 0) return FinalSound::vowel;
      return final_consonant == kFinalL ? FinalSound::l : FinalSound::other_consonant;
    }
  }
  std::string word;
  for (auto it = text.rbegin(); it != text.rend(); ++it) {
    const int c = static_cast<unsigned char>(*it);
    if (c > 0x7F || (std::isalnum(c) == 0 && c != '_')) break;
    word.insert(word.begin(), static_cast<char>(std::tolower(c)));
  }
  return final_sound_of_latin_word(word);
}

}  // namespace

const Catalogue& korean_catalogue() {
  static const Catalogue kCatalogue = [] {
    Catalogue catalogue;
    for (const auto& [context, english, korean] : kKoreanEntries) {
      const bool is_new = catalogue.try_emplace({context, english}, korean).second;
      CHECK(is_new, "korean.po has two entries for: {}", english);
    }
    catalogue.erase({"", ""});  // the file's header
    return catalogue;
  }();
  return kCatalogue;
}

std::string resolve_korean_particles(std::string korean) {
  struct Particle {
    std::string_view both_forms;               ///< as the catalogue writes them
    std::array<const char*, 3> form_by_sound;  ///< in the order of `FinalSound`
  };
  constexpr std::array<Particle, 6> kParticles{{{"이(가)", {"가", "이", "이"}},
                                                {"은(는)", {"는", "은", "은"}},
                                                {"을(를)", {"를", "을", "을"}},
                                                {"와(과)", {"와", "과", "과"}},
                                                {"(으)로", {"로", "로", "으로"}},
                                                {"(이)라", {"라", "이라", "이라"}}}};
  for (const auto& [both_forms, form_by_sound] : kParticles) {
    for (std::size_t at = 0; (at = korean.find(both_forms, at)) != std::string::npos;) {
      const FinalSound sound = final_sound_of(std::string_view(korean).substr(0, at));
      korean.replace(at, both_forms.size(), form_by_sound[static_cast<std::size_t>(sound)]);
    }
  }
  return korean;
}

}  // namespace nines::report
