// The report of a purchase: one page for the person who signs, and two that defend it.
#pragma once

#include <string>

#include "studies/purchase/purchase.hpp"
#include "studies/report/summary/wording.hpp"

namespace nines::cli {

/// One HTML file for A4 and for screens: no script, nothing from a network. `command` makes the
/// report again; it may be empty.
std::string purchase_html(const Purchase& purchase, Language language, const std::string& command);

enum class Drawings : unsigned char { with, without };

/// The first page alone, to stand at the top of another page that has `first_page_style`.
std::string first_page_html(const Purchase& purchase, Language language, Drawings drawings);
const char* first_page_style();

}  // namespace nines::cli
