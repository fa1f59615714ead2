// Gets the results of the Studies page in the background: runs a study, or watches a store.
#pragma once

#include <atomic>
#include <memory>

#include <QTemporaryDir>
#include <QTimer>

#include "gui/work/task.hpp"
#include "studies/planning/plan/stored_results.hpp"

namespace nines::gui {

/// True for a study file or a result store.
bool is_study_or_store(const QString& path);

class StudyJob final : public QObject {
  Q_OBJECT
 public:
  StudyJob();
  ~StudyJob() override { stop(); }

  /// Runs `study` into a temporary store.
  void run(LoadedStudy study);
  /// Reads a store, and again whenever it is due while it is unfinished. Never writes to it.
  void watch(const QString& store_path);
  void stop() { *stop_requested_ = true; }
  void resume();

  bool is_running() const { return task_.is_running(); }
  /// Returns null if a store is being watched.
  const LoadedStudy* own_study() const { return study_.get(); }
  const QString& store_path() const { return store_path_; }
  const std::shared_ptr<const StoredResults>& results() const { return results_; }
  const QString& error() const { return error_; }

 Q_SIGNALS:
  void changed();

 private:
  void reset();
  void read_store();
  BackgroundTask::Completion deliver(StoredResults results);

  std::shared_ptr<const LoadedStudy> study_;
  std::shared_ptr<QTemporaryDir> folder_;
  QString store_path_;
  QString error_;
  std::shared_ptr<const StoredResults> results_;
  std::shared_ptr<std::atomic<bool>> stop_requested_ = std::make_shared<std::atomic<bool>>();
  QTimer reread_timer_;
  BackgroundTask task_;
};

}  // namespace nines::gui
