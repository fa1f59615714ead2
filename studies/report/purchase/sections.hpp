// The parts of the report of a purchase. Each returns HTML; empty: the part has nothing to say.
#pragma once

#include "studies/report/purchase/phrasing.hpp"
#include "studies/report/summary/headline.hpp"

namespace nines::cli::sheet {

/// A heading and its paragraphs. If the page is too full, paragraphs beyond `fewest` may go.
struct Section {
  std::string heading;
  std::vector<std::string> paragraphs = {};
  std::size_t fewest = 100;
};

// answer.cpp
struct Answer {
  std::string headline;
  std::vector<std::string> sentences;
  std::string figures = {};
};
Answer answer_in_words(const Phrasing& p);
/// The headline, one or two sentences, and four figures or the designs that are level.
std::string answer_html(const Phrasing& p);
/// The objectives that a design misses, each with its figure.
std::vector<std::string> missed_objectives(const Phrasing& p, const Candidate& design);
/// "down 6 min a year", "overloaded 92 days a year".
std::string down_a_year(const Phrasing& p, const Candidate& design);
/// The year of the lead with most downtime; 0 if the years are alike.
std::size_t worst_year(const Phrasing& p);

// alternatives.cpp
Section why_not_less(const Phrasing& p);
Section what_more_buys(const Phrasing& p);

// risks.cpp
/// Of the lead, largest first. The words are plain text.
std::vector<Cause> causes_of_lead(const Phrasing& p);
Section what_takes_it_down(const Phrasing& p);
/// Of a single design: its downtime without each of its largest causes.
Section what_would_help(const Phrasing& p);
Section what_remains(const Phrasing& p);
/// The load at the end against what the design carries; empty: the load does not grow.
std::string load_against_capacity(const Phrasing& p, const Candidate& design);

// basis.cpp
Section what_it_rests_on(const Phrasing& p);
/// What a topology could say and this one does not: a few words, and a sentence.
std::vector<std::pair<std::string, std::string>> left_out(const Phrasing& p);

// charts.cpp
std::string cost_against_downtime(const Phrasing& p);
std::string hundred_years(const Phrasing& p);
std::string cost_by_year(const Phrasing& p);
std::string downtime_by_cause(const Phrasing& p);

// defence.cpp
/// A table; the columns from `first_figure` to before `end_of_figures` stand at the right.
std::string table_html(const std::vector<std::string>& heads, const std::string& rows,
                       std::size_t first_figure = 0, std::size_t end_of_figures = 0);
std::string assumptions_html(const Phrasing& p);
std::string designs_html(const Phrasing& p);
std::string method_html(const Phrasing& p, const std::string& command);

}  // namespace nines::cli::sheet
