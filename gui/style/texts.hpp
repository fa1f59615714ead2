// Texts that follow the language: each is set by a function that is called again when that changes.
#pragma once

#include <functional>
#include <vector>

#include <QString>

namespace nines::gui {

/// Words in the language of the moment.
using Words = std::function<QString()>;

class Texts {
 public:
  void set(std::function<void()> text) {
    text();
    texts_.push_back(std::move(text));
  }
  void again() const {
    for (const auto& text : texts_) text();
  }

 private:
  std::vector<std::function<void()>> texts_;
};

}  // namespace nines::gui
