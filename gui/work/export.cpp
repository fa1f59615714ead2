#include "gui/work/export.hpp"
#include "gui/style/formatting.hpp"

#include <algorithm>
#include <cstdio>
#include <stdexcept>

#include <QDir>
#include <QFileInfo>
#include <QPainter>

#include "gui/charts/chart_view.hpp"
#include "gui/work/configuration_path.hpp"
#include "gui/work/task.hpp"
#include "studies/simulation/estimate/period.hpp"
#include "studies/simulation/run/simulate.hpp"
#include "topologies/importing/import.hpp"
#include "topologies/loading/load.hpp"

namespace nines::gui {
namespace {

/// Prints the warnings of an import to standard error, and throws its errors.
LoadResult load_or_import_topology(const QString& path) {
  if (!is_configuration_path(path)) return load_topology_file(to_utf8(path));
  const ImportResult imported = import_files({to_utf8(path)});
  if (imported.topology_yaml.empty()) throw std::runtime_error(format_diagnostics(imported));
  std::fputs(format_diagnostics(imported).c_str(), stderr);
  return load_imported_topology(imported);
}

}  // namespace

void save_diagram(Diagram& diagram, const QString& path, const QString& title) {
  const QRectF box({}, diagram.content_rect().size() + QSizeF(60, 60));
  save_picture(path, box.size().toSize(), title, [&](QPainter& painter) {
    painter.fillRect(box, diagram.theme().panel_background);
    diagram.paint_into(painter, box, 1.0);
  });
}

void simulate_and_export_charts(const QString& path, const QString& folder, const Theme& theme,
                                report::Overwrite overwrite) {
  const LoadResult loaded = load_or_import_topology(path);
  if (!loaded.topology) throw std::runtime_error(format_diagnostics(loaded.errors, loaded.source));
  if (!QDir().mkpath(folder)) {
    throw std::runtime_error((folder + ": cannot create the directory").toStdString());
  }
  const auto check = [&](const QString& file) {
    report::check_output(to_utf8(file),
                         file.endsWith(".csv") ? report::kChartData : report::kPicture, overwrite,
                         {to_utf8(path)});
  };
  QStringList diagram_files;
  for (const char* extension : {".png", ".svg", ".pdf"})
    check(diagram_files.emplace_back(folder + "/topology" + extension));
  Campaign campaign = default_campaign(*loaded.topology);
  campaign.charted_service_count = SIZE_MAX;
  const CampaignResult result = simulate(*loaded.topology, campaign);
  // Which charts there are depends on the result. Nothing is written until all names are free.
  std::vector<std::pair<QString, Chart>> chart_files;
  for (std::size_t s = 0; s < result.estimates.services.size(); ++s) {
    const ServiceEstimates& service = result.estimates.services[s];
    QString prefix = folder + "/";
    if (result.estimates.services.size() > 1) {
      prefix += to_qstring(service.name).replace('/', '-') + "-";
    }
    for (const Chart& chart :
         report::make_result_charts(*loaded.topology, result, ui_language(), s)) {
      for (const char* extension : {".png", ".svg", ".pdf", ".csv"}) {
        const QString file = prefix + to_qstring(chart.file_stem) + extension;
        check(file);
        chart_files.emplace_back(file, chart);
      }
    }
  }
  for (const auto& [file, chart] : chart_files) save_chart(chart, theme, file);
  Diagram diagram;
  diagram.set_theme(theme);
  diagram.set_content(
      {loaded.topology, compute_free_layout_positions(*loaded.topology, loaded.root)});
  for (const QString& file : diagram_files) save_diagram(diagram, file, QFileInfo(path).fileName());
  for (const QFileInfo& file : QDir(folder).entryInfoList(QDir::Files)) {
    const QString name = folder + "/" + file.fileName();
    if (file.suffix() == "csv" && !report::would_replace_work(to_utf8(name), report::kChartData) &&
        std::ranges::count(chart_files, name, &std::pair<QString, Chart>::first) == 0)
      std::fprintf(stderr, "%s and its pictures are from an earlier export\n", qPrintable(name));
  }
}

}  // namespace nines::gui
