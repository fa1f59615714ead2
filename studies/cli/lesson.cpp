// nines lesson: tries a lesson, marks homework, and packs a lesson into one file.
#include "studies/cli/lesson.hpp"

#include <algorithm>
#include <filesystem>

#include "engine/base/interrupted.hpp"
#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "studies/cli/interruption.hpp"
#include "studies/cli/options.hpp"
#include "studies/estimate/rows.hpp"
#include "studies/report/lesson/words.hpp"
#include "studies/report/output.hpp"
#include "studies/report/text.hpp"
#include "topologies/language/reader.hpp"

namespace nines::cli {
namespace {

struct LessonOptions {
  std::string lesson;
  std::vector<std::string> files;
  unsigned step = 0;  ///< from 1; 0: not given
  std::string output;
  Look look;
};

/// A name that is no file is that of a lesson that comes with nines, or its number.
std::string lesson_path(const std::string& name) {
  if (std::filesystem::exists(name)) return name;
  for (const std::string& path : lesson_paths("en")) {
    const std::string stem = std::filesystem::path(path).stem().string();
    if (stem == name || stem.starts_with(name + "-")) return path;
  }
  return name;
}

std::string judged(const Paint& paint, bool is_good, const std::string& text) {
  return is_good ? paint.good("✓") + " " + text : paint.bad("✗") + " " + text;
}

std::string goal_lines(const LessonWords& words, const Marking& marking, const Paint& paint) {
  std::string out;
  for (const auto& [text, met] : words.goals(&marking))
    out += "      " + (met ? judged(paint, *met, text) : "- " + text) + "\n";
  return out;
}

/// Prints what the class will be told in a step. False: the step cannot be taught.
bool try_step(const LessonStep& step, Language language, const Paint& paint) {
  const LessonWords words(step, language);
  const Marking solved = marked_solution(step, interrupted());
  bool is_good = !solved.seen.is_nothing && (solved.is_right || !step.is_scored());
  std::string out;
  const auto add = [&](const char* label, const std::string& text) {
    if (!text.empty())
      out += fmt::format("   {:<12}{}\n", label, wrapped(text, 84, std::string(15, ' ')));
  };
  add("asked", step.question);
  if (step.deed == Deed::design) {
    const Marking given = marked(step, {.design = step.design->text}, interrupted());
    out += "   as it is given\n" + goal_lines(words, given, paint);
    if (step.other) out += "   the solution\n" + goal_lines(words, solved, paint);
    is_good = !given.is_right && (solved.is_right || !step.other);
    add("problem", given.is_right ? "the given design meets all goals already"
                   : is_good      ? ""
                                  : "the solution misses a goal");
    if (!step.other) add("note", "without a 'solution' nothing shows that the goals can be met");
  } else {
    if (step.deed != Deed::find) add("seen", words.shown(solved.seen));
    add(is_good ? "right" : "problem", is_good ? words.solution(solved.seen)
                                       : is_exercise(step.deed)
                                           ? "the topology has nothing of the kind"
                                           : "no answer is right");
  }
  std::string told = words.explanation(solved.seen);
  std::ranges::replace(told, '\n', ' ');
  add("explanation", told);
  if (!interrupted()) fmt::print("{}", out);
  return is_good;
}

int try_lesson(const Lesson& lesson, const Look& look) {
  const Paint paint(look);
  fmt::print("{}\n", paint.bold(lesson.title));
  std::vector<std::string> bad;
  for (std::size_t i = 0; i < lesson.steps.size() && !interrupted(); ++i) {
    fmt::print("\n{}. {}\n", i + 1, paint.bold(lesson.steps[i].title));
    if (!try_step(lesson.steps[i], language_of(lesson), paint))
      bad.push_back(std::to_string(i + 1));
  }
  if (interrupted()) return interrupted_exit_code();
  fmt::print("\n{}\n", judged(paint, bad.empty(),
                              bad.empty() ? "each step can be taught"
                                          : "to mend: step " + joined(bad, ", ")));
  return bad.empty() ? kDone : kAnswerIsNo;
}

/// The exercise for which a topology is handed in.
std::size_t design_step(const Lesson& lesson, unsigned asked) {
  std::vector<std::string> numbers;
  for (std::size_t i = 0; i < lesson.steps.size(); ++i) {
    if (lesson.steps[i].deed == Deed::design) numbers.push_back(std::to_string(i + 1));
  }
  if (numbers.empty()) throw UsageError("no step of the lesson asks for a design");
  if (asked == 0 && numbers.size() == 1) return std::stoul(numbers.front()) - 1;
  if (contains(numbers, std::to_string(asked))) return asked - 1;
  throw UsageError(
      fmt::format("--step must name a step that asks for a design: {}", joined(numbers, ", ")));
}

class Marker {
 public:
  Marker(const Lesson& lesson, const LessonOptions& options)
      : lesson_(lesson), options_(options), paint_(options.look), known_(lesson.steps.size()) {}

  /// Prints the marks of a file, or keeps their rows. False: a step is not right.
  bool mark(const std::string& file) {
    Homework homework{"", std::vector<Attempt>(lesson_.steps.size())};
    std::optional<std::size_t> only;
    if (is_homework(file)) {
      homework = read_homework(lesson_, file);
    } else {
      only = design_step(lesson_, options_.step);
      homework.attempts[*only] = {.design = read_text_file(file, kMostBytes).text, .checks = 1};
    }
    Markings markings(lesson_.steps.size());
    for (std::size_t i = 0; i < markings.size(); ++i) {
      if (!lesson_.steps[i].is_scored() || (only && i != only)) continue;
      const std::optional<Marking>& known = known_[i];
      markings[i] = known_[i] =
          marked(lesson_.steps[i], homework.attempts[i], interrupted(), known ? &*known : nullptr);
    }
    if (interrupted()) throw Interrupted();
    Score score = score_of(lesson_, homework, markings);
    if (only) score.of = 1;
    std::string out = fmt::format(
        "{}{}: {} of {}\n", paint_.bold(file),
        homework.name.empty() ? "" : " (" + shortened(printable(homework.name), 60) + ")",
        score.points, score.of);
    for (std::size_t i = 0; i < markings.size(); ++i) {
      const std::optional<Marking>& marking = markings[i];
      if (!marking || !counts(lesson_.steps[i], marking)) continue;
      out += step_text(i, homework.attempts[i], *marking, only.has_value());
      add_row(Row()
                  .add("file", file)
                  .add("name", homework.name)
                  .add("score", score.points)
                  .add("of", score.of),
              i, homework.attempts[i], *marking);
    }
    if (!options_.look.csv) fmt::print("{}", out);
    return score.points == score.of;
  }

  const std::vector<Row>& rows() const { return rows_; }

 private:
  /// What a pupil has typed sends no commands to the terminal of the teacher.
  static std::string printable(std::string text) {
    std::ranges::replace_if(
        text, [](unsigned char c) { return c < ' '; }, ' ');
    return text;
  }

  std::string step_text(std::size_t i, const Attempt& attempt, const Marking& marking,
                        bool is_alone) const {
    const LessonStep& step = lesson_.steps[i];
    const LessonWords words(step, Language::english);
    const std::string answer = words.answered(attempt, marking);
    const std::string effort = is_alone ? "" : words.effort(attempt);
    const std::string line = fmt::format("{}. {}: {}{}", i + 1, step.title,
                                         answer.empty() ? "not done" : printable(answer),
                                         effort.empty() ? "" : " (" + effort + ")");
    return "  " + judged(paint_, earns_point(attempt, marking), line) + "\n" +
           (step.deed == Deed::design && !answer.empty() ? goal_lines(words, marking, paint_) : "");
  }

  void add_row(Row row, std::size_t i, const Attempt& attempt, const Marking& marking) {
    const LessonStep& step = lesson_.steps[i];
    const LessonWords words(step, Language::english);
    const std::string answer = words.answered(attempt, marking);
    std::vector<std::string> missed;
    for (const auto& [text, met] : words.goals(&marking)) {
      if (met == false && !answer.empty()) missed.push_back(text);
    }
    row.add("step", i + 1)
        .add("right", earns_point(attempt, marking) ? 1 : 0)
        .add("answer", answer);
    row.add("checks", attempt.checks)
        .add("hints", attempt.hints)
        .add("saw_solution", attempt.saw_solution ? 1 : 0);
    for (const char* key : {"availability", "parts", "points", "price"}) {
      const auto value = marking.seen.numbers.find(key);
      row.add(std::string_view(key) == "points" ? "single_points" : key,
              step.deed == Deed::design && value != marking.seen.numbers.end() ? Json(value->second)
                                                                               : Json());
    }
    row.add("missed", joined(missed, "; "));
    if (rows_.empty()) rows_.push_back(row);  // for the head
    rows_.push_back(std::move(row));
  }

  const Lesson& lesson_;
  const LessonOptions& options_;
  Paint paint_;
  Markings known_;  ///< by step: of the file before
  std::vector<Row> rows_;
};

int check_lesson(const Lesson& lesson, const LessonOptions& options) {
  if (options.files.empty()) {
    if (options.look.csv || options.step > 0)
      throw UsageError("--csv and --step need files to mark");
    return try_lesson(lesson, options.look);
  }
  take_time_to_stop();
  Marker marker(lesson, options);
  int code = kDone;
  for (const std::string& file : options.files) {
    try {
      if (!marker.mark(file)) code = std::max<int>(code, kAnswerIsNo);
    } catch (const UsageError&) {
      throw;
    } catch (const Interrupted&) {
      code = interrupted_exit_code();
      break;
    } catch (const std::exception& error) {  // one damaged file does not end the marking of a class
      const std::string_view why = error.what();
      say("{}{}", why, why.ends_with('\n') ? "" : "\n");
      code = kBadInput;
    }
  }
  if (options.look.csv && !marker.rows().empty()) fmt::print("{}", csv_of(marker.rows()));
  return code;
}

int with_lesson(const std::string& name, const std::function<int(const Lesson&)>& use) {
  Lesson lesson;
  try {
    lesson = read_lesson(lesson_path(name));
  } catch (const std::invalid_argument& problems) {
    say("{}", problems.what());
    return kBadInput;
  }
  return use(lesson);
}

}  // namespace

int validate_lesson(const std::string& file, bool quiet) {
  return with_lesson(file, [&](const Lesson& lesson) {
    if (!quiet)
      fmt::print("{}: good: a lesson of {}\n", file, counted(lesson.steps.size(), "step"));
    return int{kDone};
  });
}

void add_lesson(Command& program) {
  auto options = std::make_shared<LessonOptions>();
  Command lesson = program.command("lesson", "Try a lesson, mark homework, pack a lesson");
  lesson.require_command();
  lesson.footer("Example:\n  nines lesson check school-lesson.yaml\n");
  Command check =
      lesson.command("check", "Mark homework; without any, try each step of the lesson");
  check.footer(
      "Examples:\n  nines lesson check school-lesson.yaml\n"
      "  nines lesson check school-lesson.yaml homework/*.yaml --csv\n");
  check.option("lesson", options->lesson, "A file, or the number of a lesson that comes with nines")
      .required();
  check.option("files", options->files, "Homework that was handed in, or topologies");
  check.option("--step", options->step, "Number of the exercise that the topologies are for")
      .between(1U, 1'000'000U);
  check.flag("--csv", options->look.csv, "Print the marks as CSV");
  add_color(check, options->look);
  check.action([options] {
    return with_lesson(options->lesson,
                       [&](const Lesson& read) { return check_lesson(read, *options); });
  });
  Command pack = lesson.command("pack", "Write a lesson with its topologies and pictures inside");
  pack.footer("Example:\n  nines lesson pack school-lesson.yaml --output for-the-class.yaml\n");
  pack.option("lesson", options->lesson, "A file, or the number of a lesson that comes with nines")
      .required();
  pack.option("--output,-o", options->output, "Write the lesson there, not to standard output");
  pack.action([options] {
    check_output(options->output, {options->lesson});
    return with_lesson(options->lesson, [&](const Lesson& read) {
      write_output(options->output, packed(read));
      return int{kDone};
    });
  });
}

}  // namespace nines::cli
