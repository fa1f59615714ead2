#include "gui/document/document.hpp"

#include <stdexcept>

#include <QCryptographicHash>
#include <QFile>
#include <QFileInfo>
#include <QSaveFile>
#include <QUndoCommand>

namespace nines::gui {
namespace {

/// Turns each \r\n into \n, and returns whether there was one.
bool remove_carriage_returns(std::string& text) {
  const std::size_t before = text.size();
  for (std::size_t at = 0; (at = text.find("\r\n", at)) != std::string::npos;) text.erase(at, 1);
  return text.size() != before;
}

}  // namespace

/// A stretch of the text is replaced by another.
class TextChange final : public QUndoCommand {
 public:
  TextChange(Document& document, const QString& what, const std::string& before,
             const std::string& after, QString merge)
      : document_(document), merge_(std::move(merge)) {
    setText(what);
    std::size_t head = 0;
    while (head < before.size() && head < after.size() && before[head] == after[head]) ++head;
    std::size_t tail = 0;
    while (tail < before.size() - head && tail < after.size() - head &&
           before[before.size() - 1 - tail] == after[after.size() - 1 - tail]) {
      ++tail;
    }
    at_ = head;
    removed_ = before.substr(head, before.size() - head - tail);
    added_ = after.substr(head, after.size() - head - tail);
    done_ms_ = document.now_ms();
  }

  int id() const override { return merge_.isEmpty() ? -1 : 1; }

  bool mergeWith(const QUndoCommand* other) override {
    const auto& next = *static_cast<const TextChange*>(other);
    if (next.merge_ != merge_) return false;
    constexpr qint64 kPause_ms = 1500;
    if (next.done_ms_ - done_ms_ > kPause_ms) return false;
    if (merge_ == kTyping) {
      // One word after the other; a blank or a new line begins another command. Letters that are
      // deleted one after the other come back together.
      const bool goes_on = next.removed_.empty() && next.at_ == at_ + added_.size() &&
                           !added_.empty() && next.added_.find_first_of(" \n") == std::string::npos;
      const bool deletes_on = added_.empty() && next.added_.empty() && next.at_ <= at_ + 1 &&
                              next.at_ + next.removed_.size() + 1 >= at_;
      if (!goes_on && !deletes_on) return false;
    }
    // From before this to after that: both are known, since that has just been done.
    const std::string after = document_.text();
    std::string between = after;
    between.replace(next.at_, next.added_.size(), next.removed_);
    between.replace(at_, added_.size(), removed_);
    const TextChange both(document_, text(), between, after, merge_);
    at_ = both.at_;
    removed_ = both.removed_;
    added_ = both.added_;
    setObsolete(removed_ == added_);
    done_ms_ = next.done_ms_;
    return true;
  }

  void undo() override { splice(added_.size(), removed_); }
  void redo() override { splice(removed_.size(), added_); }

  static constexpr const char* kTyping = "typing";

 private:
  void splice(std::size_t length, const std::string& by) {
    std::string text = document_.text();
    text.replace(at_, length, by);
    document_.set_text(std::move(text));
  }

  Document& document_;
  QString merge_;
  std::size_t at_ = 0;
  std::string removed_;
  std::string added_;
  qint64 done_ms_ = 0;
};

Document::Document(QObject* parent) : QObject(parent), loaded_{Source("", "")} {
  shown_ = std::make_shared<Topology>();
  start_new();
}

std::string Document::directory() const {
  return path_.isEmpty() ? std::string() : QFileInfo(path_).absolutePath().toStdString();
}

QString Document::name() const {
  if (!path_.isEmpty()) return QFileInfo(path_).fileName();
  return name_.isEmpty() ? tr("untitled") : name_;
}

void Document::put(std::string text, const QString& path, const QString& name, bool taken,
                   Loaded* read) {
  Q_EMIT opening();
  path_ = path;
  on_disk_ = fingerprint();
  name_ = name;
  taken_ = taken;
  shown_ = std::make_shared<Topology>();
  stack_.clear();
  stack_.setClean();
  windows_lines_ = remove_carriage_returns(text);
  const bool as_read = read != nullptr && !windows_lines_;
  as_read ? show(std::move(*read)) : set_text(std::move(text));
  Q_EMIT path_changed();
  Q_EMIT opened();
}

void Document::start_new() { put("", {}, {}, false); }

void Document::open(const QString& path) {
  const QString whole = QFileInfo(path).absoluteFilePath();
  Loaded loaded = load_topology_file(whole.toStdString());
  put(loaded.source.text(), whole, {}, false, &loaded);
}

void Document::take(const QString& text, const QString& path, const QString& name,
                    const QByteArray& based_on) {
  put(text.toStdString(), path, name, true);
  on_disk_ = based_on;
}

void Document::reload() {
  // Before the file is read, so that a change in between is noticed later.
  const QByteArray now = fingerprint();
  std::string read = load_topology_file(path_.toStdString()).source.text();
  windows_lines_ = remove_carriage_returns(read);
  if (read != text()) stack_.push(new TextChange(*this, tr("Reload"), text(), read, {}));
  on_disk_ = now;
  taken_ = false;
  stack_.setClean();
  Q_EMIT path_changed();
}

void Document::copy(const QString& text, const QString& name) {
  put(text.toStdString(), {}, name, false);
}

void Document::save(const QString& path) {
  QSaveFile file(path);
  std::string out = text();
  if (windows_lines_) {
    for (std::size_t at = 0; (at = out.find('\n', at)) != std::string::npos; at += 2) {
      out.insert(at, 1, '\r');
    }
  }
  const auto size = static_cast<qint64>(out.size());
  if (!file.open(QIODevice::WriteOnly) || file.write(out.data(), size) != size || !file.commit()) {
    throw std::runtime_error((path + ": " + file.errorString()).toStdString());
  }
  const std::string before = directory();
  path_ = QFileInfo(path).absoluteFilePath();
  on_disk_ = fingerprint();
  taken_ = false;
  stack_.setClean();
  if (directory() != before) set_text(text());  // files that it names are looked up beside it
  Q_EMIT path_changed();
}

QByteArray Document::fingerprint() const {
  QFile file(path_);
  if (path_.isEmpty() || !file.open(QIODevice::ReadOnly)) return {};
  QCryptographicHash hash(QCryptographicHash::Sha256);
  hash.addData(&file);
  return hash.result();
}

bool Document::is_changed_outside() const {
  const QByteArray now = fingerprint();
  return !now.isEmpty() && now != on_disk_;
}

bool Document::change(const QString& what, const std::function<bool(DocumentEdit&)>& edit,
                      const QString& merge) {
  DocumentEdit change(text());
  if (!change.readable() || !edit(change) || !change.readable()) {
    Q_EMIT refused(what);
    return false;
  }
  if (change.text() == text()) return false;
  stack_.push(new TextChange(*this, what, text(), change.text(), merge));
  return true;
}

void Document::type(const std::string& typed) {
  if (typed == text()) return;
  stack_.push(new TextChange(*this, tr("Typing"), text(), typed, TextChange::kTyping));
}

void Document::set_text(std::string text) {
  const std::string file = path_.isEmpty() ? name().toStdString() : path_.toStdString();
  show(load_topology(file, std::move(text), directory()));
}

void Document::show(Loaded loaded) {
  loaded_ = std::move(loaded);
  const bool empty = loaded_.root.kind == Node::Kind::null &&
                     loaded_.source.text().find_first_not_of(" \n") == std::string::npos;
  readable_ = loaded_.root.kind == Node::Kind::map || empty;
  if (loaded_.topology) {
    shown_ = loaded_.topology;
  } else if (loaded_.draft) {
    shown_ = std::make_shared<const Topology>(*loaded_.draft);
  } else if (empty) {
    shown_ = std::make_shared<const Topology>();
  }
  if (readable_) positions_ = positions_of(*shown_, loaded_.root);
  Q_EMIT changed();
}

}  // namespace nines::gui
