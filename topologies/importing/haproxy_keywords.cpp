// Configuration Manuals 1.4 to 3.4, chapters 3, 4.1 and 5.2.
#include "topologies/importing/haproxy_keywords.hpp"

#include <functional>
#include <iterator>
#include <set>
#include <sstream>

namespace nines {
namespace {

using WordSet = std::set<std::string, std::less<>>;

WordSet words_of(const std::string& text) {
  std::istringstream words(text);
  return {std::istream_iterator<std::string>(words), {}};
}

}  // namespace

bool is_harmless_keyword(const std::string& word) {
  static const WordSet words = words_of(
      "acl-file backlog be-unpublished bind-process block capture clitcpka-cnt clitcpka-idle "
      "clitcpka-intvl clitimeout compression crt declare description email-alert error-log-format "
      "errorfile errorfiles errorloc errorloc302 errorloc303 external-check filter "
      "filter-sequence force-be-switch force-persist fullconn grace guid hash-balance-factor "
      "hash-preserve-affinity http-after-response http-error http-request http-response http-reuse "
      "http-send-name-header id ignore-persist load-server-state-from-file log log-format "
      "log-format-sd log-steps log-tag max-keep-alive-queue max-session-srv-conns maxconn monitor "
      "monitor-net monitor-uri quic-initial rate-limit redirect reqadd reqallow reqdel reqdeny "
      "reqiallow reqidel reqideny reqipass reqirep reqisetbe reqitarpit reqpass reqrep reqsetbe "
      "reqtarpit rspadd rspdel rspdeny rspidel rspideny rspirep rsprep server-state-file-name "
      "source srvtcpka-cnt srvtcpka-idle srvtcpka-intvl stats stick-table tcp-request tcp-response "
      "transparent unique-id-format unique-id-header use-server");
  return words.contains(word);
}

AllowedSections sections_of_keyword(const std::string& keyword) {
  static const WordSet of_backends = words_of(
      "balance contimeout cookie default-server hash-type http-check persist redispatch retries "
      "retry-on srvtimeout tcp-check");
  static const WordSet options_of_backends = words_of(
      "allbackups external-check httpchk ldap-check mysql-check pgsql-check redis-check redispatch "
      "smtpchk spop-check ssl-hello-chk tcp-check");
  static const WordSet timeouts_of_backends = words_of("check connect server tunnel");
  static const WordSet of_backends_alone =
      words_of("appsession dispatch server server-template stick");
  const std::string second = keyword.substr(keyword.find(' ') + 1);
  if (of_backends.contains(keyword) ||
      (keyword.starts_with("option ") && options_of_backends.contains(second)) ||
      (keyword.starts_with("timeout ") && timeouts_of_backends.contains(second))) {
    return {.frontend = false};
  }
  if (of_backends_alone.contains(keyword)) return {.defaults = false, .frontend = false};
  if (keyword == "bind" || keyword == "use_backend") return {.defaults = false, .backend = false};
  return {.backend = keyword != "default_backend"};
}

int values_of_harmless_option(const std::string& word) {
  static const WordSet none = words_of(
      "allow-0rtt check-reuse-pool check-send-proxy check-sni-auto check-via-socks4 force-sslv3 "
      "force-tlsv10 force-tlsv11 force-tlsv12 force-tlsv13 no-agent-check no-check-reuse-pool "
      "no-check-send-proxy no-check-sni-auto no-renegotiate no-send-proxy no-send-proxy-v2 "
      "no-send-proxy-v2-ssl no-send-proxy-v2-ssl-cn no-sni-auto no-ssl-reuse no-sslv3 no-tfo "
      "no-tls-tickets no-tlsv10 no-tlsv11 no-tlsv12 no-tlsv13 no-verifyhost non-stick renegotiate "
      "send-proxy send-proxy-v2 send-proxy-v2-ssl send-proxy-v2-ssl-cn sni-auto ssl-reuse stick "
      "strict-maxconn tfo tls-tickets");
  // `slowstart` matters only to members that are nearly full, and capacities are in no such file.
  static const WordSet one = words_of(
      "agent-addr agent-inter agent-port agent-send alpn ca-file cc check-alpn "
      "check-pool-conn-name check-proto check-sni ciphers ciphersuites client-sigalgs crl-file crt "
      "curves guid hash-key id idle-ping init-addr init-state interface ktls log-bufsize log-proto "
      "max-reuse maxconn maxqueue minconn namespace npn on-marked-up pool-conn-name pool-low-conn "
      "pool-max-conn pool-purge-delay proto proxy-v2-options quic-cc-algo redir resolve-net "
      "resolve-opts resolve-prefer resolvers shard sigalgs slowstart sni socks4 source ssl-max-ver "
      "ssl-min-ver tcp-md5sig tcp-ut usesrc verify verifyhost ws");
  return none.contains(word) ? 0 : one.contains(word) ? 1 : -1;
}

bool is_other_section(const std::string& word) {
  static const WordSet words = words_of(
      "acme backends cache crt-list crt-store fcgi-app global http-errors log-forward log-profile "
      "mailers namespace_list peers program resolvers ring spoe-agent spoe-group spoe-message "
      "traces "
      "userlist");
  return words.contains(word);
}

}  // namespace nines
