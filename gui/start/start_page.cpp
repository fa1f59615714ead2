#include "gui/start/start_page.hpp"

#include <cmath>

#include <QDateTime>
#include <QDir>
#include <QEvent>
#include <QFileInfo>
#include <QVBoxLayout>

#include "gui/start/library_view.hpp"
#include "gui/style/flow_layout.hpp"
#include "gui/style/icons.hpp"
#include "gui/style/words.hpp"
#include "studies/run/simulate.hpp"
#include "topologies/loading/load.hpp"

namespace nines::gui {
namespace {

constexpr int kWidest = 1040;
constexpr QSize kWay{248, 80};
constexpr QSize kExample{336, 288};
constexpr int kFoot = 80;  // of an example, below its picture

void compose_recent(Poster& poster, const QModelIndex& row) {
  const QFileInfo file(row.data(Qt::UserRole).toString());
  const double third = poster.width() / 3;
  const Poster::Ink soft{TypeSize::text, &Theme::faint};
  const auto cut = [](const QString& words, double width) {
    return QFontMetricsF(font_of(TypeSize::text))
        .elidedText(words, Qt::ElideMiddle, width - kSpace);
  };
  poster.rule({-kSpace, -6}, poster.width() + 2 * kSpace);
  poster.write(cut(file.fileName(), third), file.exists() ? Poster::Ink{} : soft, {}, third);
  const QString home = QDir::homePath() + "/";
  const QString folder =
      file.filePath().startsWith(home) ? "~" + file.path().mid(home.size() - 1) : file.path();
  poster.write(cut(QDir::toNativeSeparators(folder), third), soft, {third, 0}, third);
  poster.write(file.exists() ? file.lastModified().date().toString(Qt::ISODate)
                             : StartPage::tr("not found; a click removes it"),
               soft, {2 * third, 0}, third);
}

}  // namespace

StartPage::StartPage(QWidget* parent) : QScrollArea(parent) {
  auto* question = new Caption(TypeSize::sentence);
  question->setWordWrap(true);
  auto* examples_title = new Caption(TypeSize::room, Weight::bold);
  recent_title_ = new Caption(TypeSize::room, Weight::bold);
  recent_ = new QListWidget;
  recent_->setObjectName("recent");
  recent_->setResizeMode(QListView::Adjust);
  recent_->viewport()->setAutoFillBackground(false);
  new PosterRows(compose_recent, *recent_);
  column_ = new QWidget;
  auto* column = new QVBoxLayout(column_);
  column->setContentsMargins(0, 4 * kSpace, 0, 2 * kSpace);
  column->setSpacing(kSpace);
  column->addWidget(question);
  column->addSpacing(kSpace);
  column->addLayout(make_ways());
  column->addSpacing(3 * kSpace);
  column->addWidget(examples_title);
  column->addLayout(make_examples());
  column->addSpacing(2 * kSpace);
  column->addWidget(recent_title_);
  column->addWidget(recent_);
  column->addStretch();
  setFrameShape(QFrame::NoFrame);
  setWidgetResizable(true);
  setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  setWidget(new QWidget);
  widget()->setBackgroundRole(QPalette::AlternateBase);
  auto* middle = new QHBoxLayout(widget());
  middle->setContentsMargins(0, 0, 0, 0);
  middle->addWidget(column_);
  texts_.set([this, question, examples_title] {
    question->setText(tr("How many nines will it have?"));
    recent_title_->setText(tr("Recent files"));
    recent_->setAccessibleName(tr("Recent files"));
    examples_title->setText(tr("Or begin with an example"));
    name_examples();
  });
  const auto open = [this](const QListWidgetItem* item) {
    const QString path = item->data(Qt::UserRole).toString();
    QFileInfo::exists(path) ? Q_EMIT open_file(path) : Q_EMIT forget_file(path);
  };
  connect(recent_, &QListWidget::itemClicked, this, open);
  connect(recent_, &QListWidget::itemActivated, this, open);
  show_recent({});
}

QLayout* StartPage::make_ways() {
  auto* ways = new FlowLayout(2 * kSpace);
  const auto add = [&](const char* action, const char* icon_name, QString (*words)(),
                       QString (*more)()) {
    const bool is_main = ways->count() == 0;
    auto* card =
        new Card(kWay, is_main ? Card::Fill::accent : Card::Fill::surface, [=](Poster& poster) {
          const auto color = is_main ? &Theme::on_accent : &Theme::text;
          add_icon(poster, icon_name, {16, 28, 24, 24}, color);
          const double y = poster
                               .write(words(), {TypeSize::text, color, Weight::bold}, {56, 21},
                                      poster.width() - 60)
                               .bottom();
          poster.write(more(), {TypeSize::note, is_main ? color : &Theme::faint}, {56, y},
                       poster.width() - 60);
        });
    card->setObjectName(QStringLiteral("begin-") + action);
    texts_.set([card, words] { card->setText(words()); });
    connect(card, &Card::clicked, this, [this, action] { Q_EMIT asked(action); });
    ways->addWidget(card);
  };
  add(
      "new", "new", [] { return tr("Draw a topology"); },
      [] { return tr("Start on an empty canvas"); });
  add(
      "open", "open", [] { return tr("Open a file"); },
      [] { return tr("A topology, as YAML or JSON"); });
  add(
      "import", "import", [] { return tr("Import a configuration"); },
      [] { return tr("A haproxy.cfg"); });
  add(
      "page-lessons", "lesson", [] { return tr("Take a lesson"); },
      [] { return tr("Guess, then watch it fail"); });
  return ways;
}

/// The same web site, from one machine to several layers.
QLayout* StartPage::make_examples() {
  auto* row = new FlowLayout(2 * kSpace);
  examples_ = {{"one-server", [] { return tr("One server"); }},
               {"active-standby", [] { return tr("Two servers, one takes over"); }},
               {"web-shop", [] { return tr("Web shop, two of everything"); }}};
  for (Example& example : examples_) {
    example.card = new Card(kExample, Card::Fill::surface,
                            [&example](Poster& poster) { compose(poster, example); });
    example.card->setObjectName("example-" + example.name);
    connect(example.card, &Card::clicked, this,
            [this, name = example.name] { Q_EMIT open_topology(name); });
    row->addWidget(example.card);
  }
  return row;
}

void StartPage::compose(Poster& poster, Example& example) {
  const QRectF box(4, 4, kExample.width() - 8, kExample.height() - kFoot - 8);
  if (example.picture.isNull())
    example.picture = library_picture(example.name, poster.theme(), box.size().toSize());
  poster.picture(box, [box, picture = example.picture](QPainter& painter) {
    painter.setRenderHint(QPainter::SmoothPixmapTransform);
    painter.drawPixmap(box, picture, picture.rect());
  });
  const double y = kExample.height() - kFoot;
  poster.rule({1, y}, poster.width() - 2);
  const double below = poster
                           .write(example.title(), {TypeSize::text, &Theme::text, Weight::bold},
                                  {80, y + 14}, poster.width() - 88)
                           .bottom();
  if (!example.unavailability) return;
  poster.write(QString::number(-std::log10(*example.unavailability), 'f', 1), {TypeSize::sentence},
               {16, y + 10}, 60);
  poster.write(tr("nines"), {TypeSize::note, &Theme::faint}, {16, y + 46}, 60);
  poster.write(tr("down %1 a year").arg(duration(std::round(*example.unavailability * kYear_s))),
               {TypeSize::text, &Theme::faint}, {80, below}, poster.width() - 88);
}

void StartPage::changeEvent(QEvent* event) {
  const QEvent::Type type = event->type();
  if (type == QEvent::LanguageChange) texts_.again();
  if (type == QEvent::LanguageChange || type == QEvent::PaletteChange ||
      type == QEvent::FontChange) {
    for (Example& example : examples_) example.picture = {};
    fit();
  }
  QScrollArea::changeEvent(event);
}

void StartPage::resizeEvent(QResizeEvent* event) {
  QScrollArea::resizeEvent(event);
  fit();
}

void StartPage::fit() {
  column_->setFixedWidth(
      std::max(scaled(kExample.width()), std::min(scaled(kWidest), width() - 8 * kSpace)));
  recent_->setFixedHeight(recent_->count() * scaled(kControlHeight) + 2);
}

void StartPage::showEvent(QShowEvent* event) {
  QScrollArea::showEvent(event);
  if (!examples_.front().unavailability && !task_.running()) simulate();
}

void StartPage::show_recent(const QStringList& paths) {
  recent_->clear();
  for (const QString& path : paths) {
    auto* item = new QListWidgetItem(QFileInfo(path).fileName(), recent_);
    item->setData(Qt::UserRole, path);
    item->setToolTip(QDir::toNativeSeparators(path));
  }
  recent_title_->setVisible(recent_->count() > 0);
  recent_->setVisible(recent_->count() > 0);
  fit();
}

void StartPage::simulate() {
  std::vector<std::string> names;
  for (const Example& example : examples_) names.push_back(utf8(example.name));
  task_.start([this, names](const std::atomic<bool>& cancelled) {
    std::vector<double> found;
    for (const std::string& name : names) {
      const Loaded loaded = load_topology_file(library_path(name));
      Campaign campaign = campaign_for(*loaded.topology);
      campaign.sampling = Sampling::as_needed;
      campaign.interrupted = &cancelled;
      const Estimates estimates = nines::simulate(*loaded.topology, campaign).estimates;
      if (cancelled) return Task::Done();
      found.push_back(estimates.services.front().unavailability.value);
    }
    return Task::Done([this, found] {
      for (std::size_t i = 0; i < found.size(); ++i) examples_[i].unavailability = found[i];
      name_examples();
    });
  });
}

void StartPage::name_examples() {
  for (const Example& example : examples_) {
    const QString nines = example.unavailability
                              ? QString::number(-std::log10(*example.unavailability), 'f', 1)
                              : QStringLiteral("…");
    example.card->setText(tr("%1 nines").arg(nines) + ": " + example.title());
  }
}

}  // namespace nines::gui
