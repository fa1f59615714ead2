// Keeps the functions that set a widget's texts, and calls them again when the language changes.
#pragma once

#include <functional>
#include <vector>

#include <QString>

namespace nines::gui {

/// A function that returns a text in the current UI language.
using TranslatableText = std::function<QString()>;

class Retranslator {
 public:
  void add_text_setter(std::function<void()> setter) {
    setter();
    setters_.push_back(std::move(setter));
  }
  void retranslate() const {
    for (const auto& setter : setters_) setter();
  }

 private:
  std::vector<std::function<void()>> setters_;
};

}  // namespace nines::gui
