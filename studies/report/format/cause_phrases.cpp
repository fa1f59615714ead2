#include "studies/report/format/cause_phrases.hpp"

#include <algorithm>

#include "studies/report/format/text.hpp"

namespace nines::report {

std::string downtime_phase_text(const Localiser& i18n, DowntimePhase phase,
                                const std::string& subject) {
  switch (phase) {
    case DowntimePhase::none:
      break;
    case DowntimePhase::detection:
      return i18n("{} failure detection", "{} 고장 감지", subject);
    case DowntimePhase::failover:
      return i18n("{} failover", "{} 장애 조치", subject);
    case DowntimePhase::manual_failover:
      return i18n("{} manual failover", "{} 수동 장애 조치", subject);
    case DowntimePhase::failback:
      return i18n("{} failback", "{} 페일백", subject);
    case DowntimePhase::return_to_service:
      return i18n("{} return to service", "{} 서비스 복귀 대기", subject);
    case DowntimePhase::fail_open:
      return i18n("{} failing open", "{} 페일 오픈", subject);
    case DowntimePhase::failed_checks:
      return i18n("{} failed health checks", "{} 헬스 체크 실패", subject);
    case DowntimePhase::no_quorum:
      return i18n("{} quorum loss", "{} 쿼럼 상실", subject);
    case DowntimePhase::fencing:
      return i18n("{} waiting for a fence device", "{} 펜스 장치 대기", subject);
    case DowntimePhase::failover_dependency:
      return i18n("{} failover waiting for a dependency", "{} 장애 조치의 의존 대상 대기", subject);
    case DowntimePhase::no_eligible_standby:
      return i18n("{} without a standby that may take over", "{} 승격 가능한 대기 구성원 없음",
                  subject);
    case DowntimePhase::failed_master:
      return i18n("{} keeping the virtual IP on a failed member",
                  "{} 고장 난 구성원이 가상 IP 보유", subject);
    case DowntimePhase::no_majority:
      return i18n("{} majority loss", "{} 과반 상실", subject);
    case DowntimePhase::election:
      return i18n("{} leader election", "{} 리더 선출", subject);
    case DowntimePhase::restore:
      return i18n("{} restore from backup", "{} 백업 복원", subject);
    case DowntimePhase::recovery:
      return i18n("{} recovery", "{} 복구", subject);
    case DowntimePhase::rebuild:
      return i18n("{} rebuild", "{} 재구축", subject);
    case DowntimePhase::resync:
      return i18n("{} resync", "{} 재동기화", subject);
    case DowntimePhase::newest_replica:
      return i18n("{} waiting for its newest replica", "{} 최신 복제본 대기", subject);
    case DowntimePhase::replica_timeout:
      return i18n("{} waiting for a lost replica", "{} 응답 없는 복제본 대기", subject);
    case DowntimePhase::log_full:
      return i18n("{} replication log full", "{} 복제 로그 가득 참", subject);
    case DowntimePhase::queue_full:
      return i18n("{} full", "{} 가득 참", subject);
    case DowntimePhase::paused:
      return i18n("{} paused", "{} 일시 정지", subject);
    case DowntimePhase::overload:
      return i18n("{} overload", "{} 과부하", subject);
    case DowntimePhase::restart:
      return i18n("{} restart", "{} 재시작", subject);
    case DowntimePhase::bad_deployment:
      return i18n("bad deployments of {}", "{} 잘못된 배포", subject);
    case DowntimePhase::start:
      return i18n("{} startup", "{} 시작", subject);
    case DowntimePhase::maintenance:
      return i18n("{} maintenance", "{} 계획된 작업", subject);
  }
  return subject;
}

std::string incident_phase_text(const Localiser& i18n, IncidentPhase phase) {
  if (phase == IncidentPhase::unnoticed) return i18n("not yet detected", "인지 전");
  if (phase == IncidentPhase::awaiting_response)
    return i18n("waiting for on-call", "당직 응답 대기");
  return phase == IncidentPhase::diagnosis ? i18n("diagnosis", "원인 파악 중")
                                           : i18n("repair", "수리 중");
}

BuiltInCategory built_in_category(const CauseCategory& category) {
  if (category.is_mode_name) return BuiltInCategory::none;
  if (category.name == "releases") return BuiltInCategory::deployments;
  if (category.name == "load") return BuiltInCategory::load;
  if (category.name == "people") return BuiltInCategory::human_error;
  if (category.name == "planned work") return BuiltInCategory::maintenance;
  return category.name == "experiments" ? BuiltInCategory::experiments : BuiltInCategory::none;
}

std::string built_in_category_text(const Localiser& i18n, const CauseCategory& category) {
  const BuiltInCategory kind = built_in_category(category);
  if (kind == BuiltInCategory::deployments) return i18n("deployments", "배포");
  if (kind == BuiltInCategory::load) return i18n("overload", "과부하");
  if (kind == BuiltInCategory::human_error) return i18n("human error", "작업 실수");
  if (kind == BuiltInCategory::maintenance) return i18n("maintenance", "계획된 작업");
  return kind == BuiltInCategory::experiments ? i18n("experiments", "실험") : "";
}

std::string capitalise_unless_element_name(const std::string& text, const Topology& topology,
                                           Language language) {
  const std::string first_word = text.substr(0, text.find_first_of(" ,:("));
  const auto is_named = [&](const auto& entry) { return entry.declared_name() == first_word; };
  const bool is_name = std::ranges::any_of(topology.components, is_named) ||
                       std::ranges::any_of(topology.groups, is_named);
  return is_name || language == Language::korean ? text : capitalise(text);
}

}  // namespace nines::report
