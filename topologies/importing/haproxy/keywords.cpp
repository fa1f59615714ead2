// The keywords are from HAProxy's Configuration Manuals 1.4 to 3.4, sections 3, 4.1 and 5.2.
#include "topologies/importing/haproxy/keywords.hpp"

#include <algorithm>
#include <functional>
#include <initializer_list>
#include <iterator>
#include <set>
#include <sstream>

namespace nines {
namespace {

using KeywordSet = std::set<std::string, std::less<>>;

KeywordSet split_keywords(const std::string& text) {
  std::istringstream stream(text);
  return {std::istream_iterator<std::string>(stream), {}};
}

}  // namespace

bool is_ignored_directive(const std::string& keyword) {
  static const KeywordSet keywords = split_keywords(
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
  return keywords.contains(keyword);
}

bool may_hold_secret(std::string_view text) {
  std::string lower(text);
  for (char& c : lower) c = static_cast<char>(c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c);
  const auto has = [&](const char* word) { return lower.contains(word); };
  const bool has_credentials = has("@") && lower.find(':') < lower.rfind('@');
  return has_credentials ||
         std::ranges::any_of(
             std::initializer_list<const char*>{
                 "auth", "pass", "pwd", "secret", "token", "key", "credential", "bearer", "basic",
                 "user", "hdr", "header", "-check send", "\\r\\n", "setenv", "set-var", "://", "?"},
             has);
}

AllowedSections allowed_sections(const std::string& keyword) {
  static const KeywordSet backend_directives = split_keywords(
      "balance contimeout cookie default-server hash-type http-check persist redispatch retries "
      "retry-on srvtimeout tcp-check");
  static const KeywordSet backend_options = split_keywords(
      "allbackups external-check httpchk ldap-check mysql-check pgsql-check redis-check redispatch "
      "smtpchk spop-check ssl-hello-chk tcp-check");
  static const KeywordSet backend_timeouts = split_keywords("check connect server tunnel");
  static const KeywordSet backend_only_directives =
      split_keywords("appsession dispatch server server-template stick");
  const std::string second_token = keyword.substr(keyword.find(' ') + 1);
  if (backend_directives.contains(keyword) ||
      (keyword.starts_with("option ") && backend_options.contains(second_token)) ||
      (keyword.starts_with("timeout ") && backend_timeouts.contains(second_token))) {
    return {.frontend = false};
  }
  if (backend_only_directives.contains(keyword)) return {.defaults = false, .frontend = false};
  if (keyword == "bind" || keyword == "use_backend") return {.defaults = false, .backend = false};
  return {.backend = keyword != "default_backend"};
}

int ignored_server_option_arity(const std::string& keyword) {
  static const KeywordSet no_argument = split_keywords(
      "allow-0rtt check-reuse-pool check-send-proxy check-sni-auto check-via-socks4 force-sslv3 "
      "force-tlsv10 force-tlsv11 force-tlsv12 force-tlsv13 no-agent-check no-check-reuse-pool "
      "no-check-send-proxy no-check-sni-auto no-renegotiate no-send-proxy no-send-proxy-v2 "
      "no-send-proxy-v2-ssl no-send-proxy-v2-ssl-cn no-sni-auto no-ssl-reuse no-sslv3 no-tfo "
      "no-tls-tickets no-tlsv10 no-tlsv11 no-tlsv12 no-tlsv13 no-verifyhost non-stick renegotiate "
      "send-proxy send-proxy-v2 send-proxy-v2-ssl send-proxy-v2-ssl-cn sni-auto ssl-reuse stick "
      "strict-maxconn tfo tls-tickets");
  // `slowstart` is ignored: it matters only near capacity, which a haproxy.cfg does not state.
  static const KeywordSet one_argument = split_keywords(
      "agent-addr agent-inter agent-port agent-send alpn ca-file cc check-alpn "
      "check-pool-conn-name check-proto check-sni ciphers ciphersuites client-sigalgs crl-file crt "
      "curves guid hash-key id idle-ping init-addr init-state interface ktls log-bufsize log-proto "
      "max-reuse maxconn maxqueue minconn namespace npn on-marked-up pool-conn-name pool-low-conn "
      "pool-max-conn pool-purge-delay proto proxy-v2-options quic-cc-algo redir resolve-net "
      "resolve-opts resolve-prefer resolvers shard sigalgs slowstart sni socks4 source ssl-max-ver "
      "ssl-min-ver tcp-md5sig tcp-ut usesrc verify verifyhost ws");
  return no_argument.contains(keyword) ? 0 : one_argument.contains(keyword) ? 1 : -1;
}

bool is_ignored_section(const std::string& keyword) {
  static const KeywordSet keywords = split_keywords(
      "acme backends cache crt-list crt-store fcgi-app global http-errors log-forward log-profile "
      "mailers namespace_list peers program resolvers ring spoe-agent spoe-group spoe-message "
      "traces "
      "userlist");
  return keywords.contains(keyword);
}

}  // namespace nines
