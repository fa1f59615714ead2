// Explains in a headline and a few sentences what is happening to a service, and why.
#pragma once

#include "studies/teaching/playback/playback.hpp"

namespace nines {

struct Situation {
  TraceLine::Tone tone = TraceLine::Tone::good;
  Message headline = {};
  std::vector<Message> sentences = {};  ///< never empty
};

/// `view` and `traffic` are those of the playback's current state.
Situation describe_situation(const Playback& playback, std::size_t service,
                             const Playback::SystemView& view, const Traffic& traffic);

/// Returns "db-1 failed" or "flash-sale started".
Message describe_injection(const Playback::Injection& injection);

}  // namespace nines
