#include "gui/work/export.hpp"
#include "gui/style/words.hpp"

#include <stdexcept>

#include <QDir>
#include <QFileInfo>
#include <QPainter>

#include "gui/charts/draw.hpp"
#include "gui/work/task.hpp"
#include "studies/run/simulate.hpp"
#include "topologies/loading/load.hpp"

namespace nines::gui {

void save_diagram(Diagram& diagram, const QString& path, const QString& title) {
  const QRectF box({}, diagram.drawn().size() + QSizeF(60, 60));
  save_picture(path, box.size().toSize(), title, [&](QPainter& painter) {
    painter.fillRect(box, diagram.theme().surface);
    diagram.paint_into(painter, box, 1.0);
  });
}

void export_charts(const QString& path, const QString& folder, const Theme& theme) {
  const Loaded loaded = load_topology_file(path.toStdString());
  if (!loaded.topology) throw std::runtime_error(render(loaded.diagnostics, loaded.source));
  if (!QDir().mkpath(folder)) {
    throw std::runtime_error((folder + ": cannot be made").toStdString());
  }
  Campaign campaign = campaign_for(*loaded.topology);
  campaign.charted_services = SIZE_MAX;
  const RunResult result = simulate(*loaded.topology, campaign);
  for (std::size_t s = 0; s < result.estimates.services.size(); ++s) {
    const ServiceEstimates& service = result.estimates.services[s];
    QString prefix = folder + "/";
    if (result.estimates.services.size() > 1) {
      prefix += text(service.name).replace('/', '-') + "-";
    }
    for (const Chart& chart : charts_of(result, s)) {
      for (const char* ending : {".png", ".svg", ".pdf", ".csv"}) {
        save_chart(chart, theme, prefix + text(chart.key) + ending);
      }
    }
  }
  Diagram diagram;
  diagram.set_theme(theme);
  diagram.draw({loaded.topology, positions_of(*loaded.topology, loaded.root)});
  for (const char* ending : {".png", ".svg", ".pdf"}) {
    save_diagram(diagram, folder + "/topology" + ending, QFileInfo(path).fileName());
  }
}

}  // namespace nines::gui
