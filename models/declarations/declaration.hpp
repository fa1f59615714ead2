// Declarations: everything that is said about a key or a kind, once. The reader, its messages, the
// JSON Schema, the forms of the front end and the reference manual are all made from these.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "models/declarations/settings.hpp"
#include "models/declarations/units.hpp"

namespace nines {

struct Record;

/// What a value may be.
enum class Type : unsigned char {
  quantity,   ///< a number with a unit of `dimension`
  law,        ///< a distribution of a duration; a bare duration is a deterministic one
  mean,       ///< a duration, short for an exponential law of that mean
  count,      ///< a whole number
  how_many,   ///< a whole number of members, a percentage of them, or `all`
  number,     ///< a pure number
  numbers,    ///< a list of pure numbers
  word,       ///< one of `words`
  text,       ///< anything
  truth,      ///< true or false
  hours,      ///< a stretch of the day: 08:00-20:00
  days,       ///< a day of the week or a stretch of them: mon-fri
  names,      ///< one name or pattern, or a list of them, of what `refers_to` says
  bundles,    ///< names, or maps from one of `words` to names, or a list of both
  record,     ///< a map with the keys of `record`
  choice,     ///< one key of `record` with its own map, or that key by itself as a word
  list,       ///< a list of maps with the keys of `record`
  table,      ///< a map from names of the user's to `record`
  positions,  ///< where the front end draws things: a map from names to pairs of numbers
  any,        ///< whatever stands there: who reads it looks at the document
};

/// One key: its type, range, default and meaning.
struct Parameter {
  std::string key;
  Type type = Type::text;
  std::string help;  ///< one sentence

  Dimension dimension = Dimension::duration;
  double low = 0.0;  ///< smallest value, in SI units
  double high = 1e300;
  bool low_open = false;   ///< the smallest value itself is refused
  bool high_open = false;  ///< the largest value itself is refused
  std::vector<std::string> words;
  std::string refers_to;
  bool single = false;     ///< of names: exactly one
  bool by_people = false;  ///< of a law: somebody of a crew may have to do it
  bool is_touch = false;   ///< people or the load bring it about: `--untouched` leaves it out
  std::shared_ptr<const Record> record;

  bool required = false;
  std::string default_text;    ///< as one would write it; empty: none
  std::string default_source;  ///< where the default comes from
  std::string today;           ///< not empty: this is an older form of that key of the same map
  std::string later;           ///< not empty: not supported yet, and what it needs

  // What a key may say of itself besides, each behind its maker.
  Parameter by_default(std::string text, std::string source) &&;
  Parameter above_zero() &&;
  Parameter needed() &&;
  Parameter touching() &&;
  Parameter older_form_of(std::string other) &&;
  Parameter one() &&;        ///< of names
  Parameter for_crews() &&;  ///< of a law
};

/// A map with declared keys.
struct Record {
  std::string name;  ///< "failure mode"
  std::string help;
  std::vector<Parameter> parameters;
  /// Of each set exactly one key must be given.
  std::vector<std::vector<std::string>> exactly_one_of = {};
};

const Parameter* find_parameter(const Record& record, const std::string& key);

// The usual makers; the first is of any type that needs no more.
Parameter parameter(std::string key, Type type, std::string help);
Parameter language_version(std::string key, std::string help);
Parameter later_key(std::string key, std::string why);
Parameter quantity(std::string key, Dimension dimension, std::string help);
/// A whole number from 1 to `high`; the default and where it comes from may be empty.
Parameter count(std::string key, double high, std::string default_text, std::string default_source,
                std::string help);
Parameter law_of_time(std::string key, std::string help);
/// None of them may be meant, unless it is `above_zero`.
Parameter how_many(std::string key, std::string help);
/// Which parts: names, patterns and sets of components, links, domains and groups.
Parameter selection(std::string key, std::string help);
/// Who: the name of a crew. A law that is `for_crews` names one with `by(…)`.
Parameter who(std::string key, std::string help);
Parameter word(std::string key, std::vector<std::string> words, std::string help);
Parameter truth(std::string key, std::string help);
Parameter numbers(std::string key, std::string help);
Parameter names(std::string key, std::string refers_to, std::string help);
Parameter bundles(std::string key, std::string refers_to, std::vector<std::string> words,
                  std::string help);
Parameter table(std::string key, std::shared_ptr<const Record> record, std::string help);
Parameter record_of(std::string key, std::shared_ptr<const Record> record, std::string help);
/// The same of a record that is called like its key.
Parameter record_of(std::string key, std::vector<Parameter> parameters, std::string help);
/// One of several things, each with settings of its own.
Parameter choice_of(std::string key, std::string name, std::vector<Parameter> choices,
                    std::string help);
Parameter list_of(std::string key, std::shared_ptr<const Record> record, std::string help);

}  // namespace nines
