// The first window: ways to begin, examples with their nines, and what was open lately.
#pragma once

#include <optional>
#include <vector>

#include <QListWidget>
#include <QScrollArea>

#include "gui/style/poster_controls.hpp"
#include "gui/style/style.hpp"
#include "gui/style/texts.hpp"
#include "gui/work/task.hpp"

namespace nines::gui {

class StartPage final : public QScrollArea {
  Q_OBJECT
 public:
  explicit StartPage(QWidget* parent = nullptr);
  void show_recent(const QStringList& paths);
  bool is_busy() const { return task_.running(); }

 Q_SIGNALS:
  /// An action of the main window: "new", "open", "import", "page-lessons".
  void asked(const QString& action);
  void open_file(const QString& path);
  void forget_file(const QString& path);
  void open_topology(const QString& name);

 protected:
  void changeEvent(QEvent* event) override;
  void showEvent(QShowEvent* event) override;
  void resizeEvent(QResizeEvent* event) override;

 private:
  struct Example {
    QString name;
    QString (*title)() = nullptr;
    Card* card = nullptr;
    QPixmap picture = {};
    std::optional<double> unavailability = {};  ///< once it has been simulated
  };
  QLayout* make_ways();
  QLayout* make_examples();
  static void compose(Poster& poster, Example& example);
  void simulate();
  void name_examples();
  void fit();

  Texts texts_;
  Task task_;
  std::vector<Example> examples_;
  QWidget* column_;
  Caption* recent_title_;
  QListWidget* recent_;
};

}  // namespace nines::gui
