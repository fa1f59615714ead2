#include "gui/studies/study_job.hpp"

#include <algorithm>

#include <QElapsedTimer>
#include <QFileInfo>

#include "engine/base/text.hpp"
#include "gui/style/formatting.hpp"
#include "studies/simulation/run/runner.hpp"
#include "studies/sweeps/study_scheduler.hpp"
#include "topologies/language/reader.hpp"

namespace nines::gui {

bool is_study_or_store(const QString& path) {
  if (!QFileInfo(path).isFile() || !QFileInfo(path).isReadable()) return false;
  if (is_sqlite_file(to_utf8(path))) return true;
  std::string text = read_text_file(to_utf8(path), kMaxDocumentBytes).text;
  Diagnostics ignored;
  return text.contains("nines-study") &&
         parse_yaml(SourceText("", std::move(text)), ignored).find("nines-study") != nullptr;
}

StudyJob::StudyJob() {
  constexpr int kRereadInterval_ms = 10'000;
  reread_timer_.setSingleShot(true);
  reread_timer_.setInterval(kRereadInterval_ms);
  connect(&reread_timer_, &QTimer::timeout, this, &StudyJob::read_store);
  connect(&task_, &BackgroundTask::running_changed, this, &StudyJob::changed);
  connect(&task_, &BackgroundTask::failed, this, [this](const QString& message) {
    error_ = message;
    if (!study_ && results_) reread_timer_.start();  // its writer may hold a lock
    Q_EMIT changed();
  });
}

void StudyJob::reset() {
  stop();
  reread_timer_.stop();
  study_.reset();
  results_.reset();
  error_.clear();
  Q_EMIT changed();
}

void StudyJob::run(LoadedStudy study) {
  reset();
  study_ = std::make_shared<const LoadedStudy>(std::move(study));
  folder_ = std::make_shared<QTemporaryDir>();
  store_path_ = folder_->filePath("results.db");
  resume();
}

void StudyJob::watch(const QString& store_path) {
  reset();
  store_path_ = store_path;
  read_store();
}

BackgroundTask::Completion StudyJob::deliver(StoredResults results) {
  return [this, shared = std::make_shared<const StoredResults>(std::move(results))] {
    results_ = shared;
    error_.clear();
    if (!study_ && shared->done_count() < shared->statuses.size()) reread_timer_.start();
    Q_EMIT changed();
  };
}

void StudyJob::read_store() {
  task_.start([this, path = to_utf8(store_path_)](const std::atomic<bool>& cancelled) {
    Store store = Store::open(path, Store::Access::read);
    return deliver(read_stored_results(store, cancelled));
  });
}

void StudyJob::resume() {
  stop_requested_ = std::make_shared<std::atomic<bool>>();
  // The task holds the folder, which must outlive its store.
  task_.start([this, study = study_, folder = folder_, path = store_path_,
               stop = stop_requested_](const std::atomic<bool>& cancelled) {
    if (!study->study) throw std::runtime_error(format_study_errors(*study));
    Store store = QFileInfo::exists(path) ? Store::open(to_utf8(path), Store::Access::write)
                                          : Store::create(to_utf8(path), *study, {});
    DesignCache designs(*study);
    QElapsedTimer clock;
    clock.start();
    qint64 next_update_ms = 0;
    StudyScheduler scheduler(designs, &store, {}, [&](const StudyProgress&) {
      const qint64 now_ms = clock.elapsed();
      if (now_ms < next_update_ms) return;
      const BackgroundTask::Completion show = deliver(read_stored_results(store, cancelled));
      QMetaObject::invokeMethod(
          this,
          [this, stop, show] {
            if (!*stop && is_running()) show();
          },
          Qt::QueuedConnection);
      // Reading holds up the simulation, so it gets at most a tenth of the time.
      next_update_ms = now_ms + std::max<qint64>(500, 10 * (clock.elapsed() - now_ms));
    });
    run_scheduler(scheduler, {0, &*stop});
    return deliver(read_stored_results(store, cancelled));
  });
}

}  // namespace nines::gui
