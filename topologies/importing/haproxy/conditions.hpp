// Evaluates the conditional blocks of a haproxy.cfg: `.if feature(OPENSSL) && !defined(TEST)`.
//
// Assumes a recent standard build of HAProxy, with no custom environment variables set.
#pragma once

#include "engine/base/message.hpp"
#include "topologies/importing/haproxy/lexer.hpp"

namespace nines {

struct IfDirectiveResult {
  bool is_true = false;
  /// A warning if the result is a guess about HAProxy's build or environment; otherwise empty.
  Message assumption_warning;
};

/// Evaluates the condition of a `.if` or `.elif` line.
IfDirectiveResult evaluate_haproxy_condition(const ConfigLine& line);

}  // namespace nines
