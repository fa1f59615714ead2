#include "studies/records/event_kinds.hpp"

#include <algorithm>

#include "engine/base/lists.hpp"
#include "studies/records/statuses.hpp"
#include "topologies/language/text_folding.hpp"

namespace nines {

bool marks_planned_work(const RecordColumn& column, std::string_view cell) {
  const StatusCellMeaning meaning = classify_status_cell(cell);
  if (meaning == StatusCellMeaning::yes || meaning == StatusCellMeaning::no) {
    std::vector<std::string> name = column.words;
    std::erase_if(name, [](const std::string& word) {
      return has_any_word({word},
                          {"is", "was", "in", "work", "window", "outage", "downtime", "flag"});
    });
    if (meaning == StatusCellMeaning::no)
      return has_any_word({join(name, "")}, {"unplanned", "unscheduled", "ungeplant"});
    return !name.empty() && std::ranges::all_of(name, mentions_maintenance);
  }
  const std::vector<std::string> words = split_folded_words(cell);
  return mentions_maintenance(cell) &&
         !has_any_word(words, {"failed", "failure", "crash", "crashed", "overran", "after"}) &&
         (std::ranges::count(cell, ' ') < 2 ||
          (words.size() < 5 && std::ranges::count_if(words, mentions_maintenance) > 1));
}

bool marks_void_ticket(const RecordColumn& column, std::string_view cell) {
  const bool is_flag = classify_status_cell(cell) == StatusCellMeaning::yes;
  std::vector<std::string> words = is_flag ? column.words : split_folded_words(cell);
  std::erase_if(words, [](const std::string& word) {
    return has_any_word({word}, {"closed", "resolved", "as", "is"});
  });
  const std::vector phrase{join(words, "")};
  // Elsewhere, it may be an order or a claim that was cancelled.
  const bool is_of_ticket =
      is_flag || column.role == ColumnRole::status || column.role == ColumnRole::cause ||
      has_any_word(column.words,
                   {"resolution", "disposition", "type", "category", "code", "typ", "art"});
  return has_any_word(phrase, {"falsepositive", "falsealarm", "fehlalarm", "오탐"}) ||
         (is_of_ticket && has_any_word(phrase, {"cancelled", "canceled", "duplicate", "storniert",
                                                "duplikat", "취소", "중복"}));
}

bool mentions_maintenance(std::string_view cell) {
  const std::vector<std::string> words = split_folded_words(cell);
  return has_any_word(words, {"planned", "scheduled", "maintenance", "preventive", "geplant",
                              "geplante", "wartung", "점검", "정기점검", "계획작업", "계획여부"}) &&
         !has_any_word(words, {"not", "non", "no", "unplanned", "unscheduled", "emergency",
                               "corrective", "nicht", "ungeplant", "ungeplante", "긴급"});
}

bool mentions_test(std::string_view cell) {
  return has_any_word(split_folded_words(cell),
                      {"test", "drill", "exercise", "false", "duplicate", "cancelled", "canceled",
                       "testalarm", "테스트", "훈련"}) &&
         classify_status_cell(cell) == StatusCellMeaning::unknown;
}

}  // namespace nines
