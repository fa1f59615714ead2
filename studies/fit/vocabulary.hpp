// Which words name what in tables of lifetimes, in English, German and Korean.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace nines {

/// What a column may be.
enum class Role : unsigned char {
  life,      ///< a time until a failure, or until now
  repair,    ///< a time until it worked again
  entry,     ///< the age or the date at which observation began
  begun,     ///< the date from which it ran
  failed,    ///< the date on which it failed
  removed,   ///< the date on which it was taken away, or the end of a period
  restored,  ///< the date on which it worked again
  status,    ///< whether it has failed
  count      ///< how many such rows there are
};

/// How plainly the words of a heading name the role: 1 is plainest, 0 is not at all.
int rank_as(Role role, const std::vector<std::string>& words);
/// From this rank on a word says "time" or "start", and not of what.
constexpr int kVague = 6;

/// "age", "power-on hours", "time to failure": how long, and not when, as "failure time" may say.
bool names_a_length(const std::vector<std::string>& words);

/// "cost", "serial number": a number below such a heading is no time that was observed.
bool is_no_time(const std::vector<std::string>& words);
/// A heading such as "incident" or "severity": the periods of the table are outages.
bool is_about_outages(const std::vector<std::string>& words);
/// "running", "censored": yes means that it has not failed.
bool asks_whether_it_runs(const std::vector<std::string>& words);

/// "cens": yes means that it has not failed to some, and that it has to others.
bool leaves_open_who_runs(const std::vector<std::string>& words);

/// What a cell says of a component.
enum class Said : unsigned char { nothing, failed, runs, yes, no, unknown };
Said said_by(std::string_view cell);
/// Returns a cell of a status column in the form in which it is compared: folded, "1.00" as "1".
std::string status_word(std::string_view cell);

/// Returns whether a column may say which incidents are over: "status", "resolved", "ongoing".
bool names_incident_state(const std::vector<std::string>& heading);
/// Returns whether a cell of such a column says that its incident is over; nullopt: not known.
std::optional<bool> says_incident_is_over(const std::vector<std::string>& heading,
                                          std::string_view cell);
/// Returns whether a cell speaks of planned work: "maintenance", "scheduled reboot".
bool mentions_planned_work(std::string_view cell);

/// "Source: …", "* estimated": a remark below a table.
bool is_remark(std::string_view text);
/// "average", "max": a figure about the rows above it.
bool names_a_statistic(std::string_view text);

}  // namespace nines
