// What the health checks of a haproxy.cfg ask, and which servers pass them.
#pragma once

#include <string>
#include <vector>

#include "topologies/importing/haproxy_words.hpp"

namespace nines {

/// `option httpchk` and its like, with the rules of `http-check` and `tcp-check`.
struct HaproxyCheck {
  /// connection: also where no option is given. tls: `ssl-hello-chk`.
  enum class By : unsigned char { connection, tcp, tls, http, protocol, database };
  By by = By::connection;
  std::string option;  ///< the word after `option`; empty: none is given
  std::string path;    ///< by HTTP; else empty
  std::string port;    ///< `http-check connect port`
  std::string sent;    ///< by `tcp-check`, in lower case and without blanks
  struct Expected {
    bool denied = false;  ///< "!"
    bool status = false;  ///< by its code, not by its text
    std::string text;     ///< in small letters, without blanks and quotes
  };
  std::vector<Expected> expected;
  bool connects = false;  ///< a rule says how
  bool over_tls = false;  ///< by such a rule

  /// `option NAME …`, of which the name stands at a place of the line. False: it is no check.
  bool take_option(const ConfigLine& line, std::size_t at);
  /// `http-check …` and `tcp-check …`.
  void take_rule(const ConfigLine& line);
  /// Returns whether HAProxy applies a rule: only under the option of its kind (HAProxy 2.6).
  bool applies(const ConfigLine& rule) const;

  /// other: a product that is no database, such as Vault or a mail server.
  enum class Product : unsigned char {
    unknown,
    postgresql,
    mysql,
    galera,
    redis,
    mongodb,
    sql_server,
    other
  };
  /// Returns the product that the check is written for.
  Product product() const;

  /// Which members of a cluster pass. active: the only one that works, of a service; primary: the
  /// one that takes the writes, of a database.
  enum class Passes : unsigned char { all, primary, active, replicas };
  /// `port`: where the servers are checked, if not where they serve.
  Passes passes(const std::string& port) const;
};

}  // namespace nines
