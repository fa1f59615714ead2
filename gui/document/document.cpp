#include "gui/document/document.hpp"

#include <stdexcept>

#include <QCryptographicHash>
#include <QFile>
#include <QFileInfo>
#include <QSaveFile>
#include <QUndoCommand>

#include "topologies/editing/operations/editable_document.hpp"

namespace nines::gui {
namespace {

/// Converts CRLF line endings to LF. Returns true if there were any.
bool remove_carriage_returns(std::string& text) {
  const std::size_t old_size = text.size();
  for (std::size_t pos = 0; (pos = text.find("\r\n", pos)) != std::string::npos;)
    text.erase(pos, 1);
  return text.size() != old_size;
}

}  // namespace

/// An undo command that replaces one contiguous range of the text.
class TextEditCommand final : public QUndoCommand {
 public:
  TextEditCommand(Document& document, const QString& description, const std::string& before,
                  const std::string& after, QString merge_key)
      : document_(document), merge_key_(std::move(merge_key)) {
    setText(description);
    std::size_t prefix_length = 0;
    while (prefix_length < before.size() && prefix_length < after.size() &&
           before[prefix_length] == after[prefix_length])
      ++prefix_length;
    std::size_t suffix_length = 0;
    while (suffix_length < before.size() - prefix_length &&
           suffix_length < after.size() - prefix_length &&
           before[before.size() - 1 - suffix_length] == after[after.size() - 1 - suffix_length]) {
      ++suffix_length;
    }
    offset_ = prefix_length;
    removed_text_ = before.substr(prefix_length, before.size() - prefix_length - suffix_length);
    added_text_ = after.substr(prefix_length, after.size() - prefix_length - suffix_length);
    timestamp_ms_ = document.now_ms();
  }

  int id() const override { return merge_key_.isEmpty() ? -1 : 1; }

  bool mergeWith(const QUndoCommand* other) override {
    const auto& next = *static_cast<const TextEditCommand*>(other);
    if (next.merge_key_ != merge_key_) return false;
    constexpr qint64 kMergeWindow_ms = 1500;
    if (next.timestamp_ms_ - timestamp_ms_ > kMergeWindow_ms) return false;
    if (merge_key_ == kTypingMergeKey) {
      // Typing merges word by word: a space or newline starts a new command. Consecutive deletions
      // merge too.
      const bool continues_word =
          next.removed_text_.empty() && next.offset_ == offset_ + added_text_.size() &&
          !added_text_.empty() && next.added_text_.find_first_of(" \n") == std::string::npos;
      const bool continues_deletion = added_text_.empty() && next.added_text_.empty() &&
                                      next.offset_ <= offset_ + 1 &&
                                      next.offset_ + next.removed_text_.size() + 1 >= offset_;
      if (!continues_word && !continues_deletion) return false;
    }
    // To merge, undo `next` (already applied) and this command on a copy, and diff the two texts.
    const std::string after = document_.text();
    std::string original = after;
    original.replace(next.offset_, next.added_text_.size(), next.removed_text_);
    original.replace(offset_, added_text_.size(), removed_text_);
    const TextEditCommand merged(document_, text(), original, after, merge_key_);
    offset_ = merged.offset_;
    removed_text_ = merged.removed_text_;
    added_text_ = merged.added_text_;
    setObsolete(removed_text_ == added_text_);
    timestamp_ms_ = next.timestamp_ms_;
    return true;
  }

  void undo() override { replace_text_at_offset(added_text_.size(), removed_text_); }
  void redo() override { replace_text_at_offset(removed_text_.size(), added_text_); }

  static constexpr const char* kTypingMergeKey = "typing";

 private:
  void replace_text_at_offset(std::size_t length, const std::string& replacement) {
    std::string text = document_.text();
    text.replace(offset_, length, replacement);
    document_.set_text(std::move(text));
  }

  Document& document_;
  QString merge_key_;
  std::size_t offset_ = 0;
  std::string removed_text_;
  std::string added_text_;
  qint64 timestamp_ms_ = 0;
};

Document::Document(QObject* parent) : QObject(parent), load_result_{SourceText("", "")} {
  displayed_topology_ = std::make_shared<Topology>();
  new_document();
}

std::string Document::directory() const {
  return path_.isEmpty() ? std::string() : QFileInfo(path_).absolutePath().toStdString();
}

QString Document::name() const {
  if (!path_.isEmpty()) return QFileInfo(path_).fileName();
  return name_.isEmpty() ? tr("untitled") : name_;
}

void Document::reset(std::string text, const QString& path, const QString& name,
                     bool starts_modified, LoadResult* preloaded) {
  Q_EMIT about_to_open();
  path_ = path;
  file_hash_at_last_load_or_save_ = current_file_hash();
  name_ = name;
  opened_as_modified_ = starts_modified;
  displayed_topology_ = std::make_shared<Topology>();
  undo_stack_.clear();
  undo_stack_.setClean();
  uses_crlf_ = remove_carriage_returns(text);
  const bool can_reuse_parse = preloaded != nullptr && !uses_crlf_;
  can_reuse_parse ? set_load_result(std::move(*preloaded)) : set_text(std::move(text));
  Q_EMIT path_changed();
  Q_EMIT opened();
}

void Document::new_document() { reset("", {}, {}, false); }

void Document::open(const QString& path) {
  const QString absolute_path = QFileInfo(path).absoluteFilePath();
  LoadResult loaded = load_topology_file(absolute_path.toStdString());
  reset(loaded.source.text(), absolute_path, {}, false, &loaded);
}

void Document::open_text_as_modified(const QString& text, const QString& path, const QString& name,
                                     const QByteArray& base_file_hash) {
  reset(text.toStdString(), path, name, true);
  file_hash_at_last_load_or_save_ = base_file_hash;
}

void Document::open_imported(LoadResult topology, const QString& name) {
  reset(topology.source.text(), {}, name, true, &topology);
}

void Document::reload() {
  // Hash the file before reading it, so that a write between the two shows as an external change.
  const QByteArray current_hash = current_file_hash();
  std::string file_text = load_topology_file(path_.toStdString()).source.text();
  uses_crlf_ = remove_carriage_returns(file_text);
  if (file_text != text())
    undo_stack_.push(new TextEditCommand(*this, tr("Reload"), text(), file_text, {}));
  file_hash_at_last_load_or_save_ = current_hash;
  opened_as_modified_ = false;
  undo_stack_.setClean();
  Q_EMIT path_changed();
}

void Document::open_text_as_unmodified(const QString& text, const QString& name) {
  reset(text.toStdString(), {}, name, false);
}

void Document::save(const QString& path) {
  QSaveFile file(path);
  std::string out = text();
  if (uses_crlf_) {
    for (std::size_t pos = 0; (pos = out.find('\n', pos)) != std::string::npos; pos += 2) {
      out.insert(pos, 1, '\r');
    }
  }
  const auto size = static_cast<qint64>(out.size());
  if (!file.open(QIODevice::WriteOnly) || file.write(out.data(), size) != size || !file.commit()) {
    throw std::runtime_error((path + ": " + file.errorString()).toStdString());
  }
  const std::string old_directory = directory();
  path_ = QFileInfo(path).absoluteFilePath();
  file_hash_at_last_load_or_save_ = current_file_hash();
  opened_as_modified_ = false;
  undo_stack_.setClean();
  if (directory() != old_directory) set_text(text());  // reparse to resolve relative paths
  Q_EMIT path_changed();
}

QByteArray Document::current_file_hash() const {
  QFile file(path_);
  if (path_.isEmpty() || !file.open(QIODevice::ReadOnly)) return {};
  QCryptographicHash hash(QCryptographicHash::Sha256);
  hash.addData(&file);
  return hash.result();
}

bool Document::is_modified_on_disk() const {
  const QByteArray current_hash = current_file_hash();
  return !current_hash.isEmpty() && current_hash != file_hash_at_last_load_or_save_;
}

bool Document::apply_edit(const QString& description,
                          const std::function<bool(EditableDocument&)>& edit,
                          const QString& merge_key) {
  EditableDocument edited(text());
  const std::optional<std::string> new_text =
      edited.is_valid_yaml() && edit(edited) ? edited.text() : std::nullopt;
  if (!new_text) {
    Q_EMIT edit_rejected(description);
    return false;
  }
  if (*new_text == text()) return false;
  undo_stack_.push(new TextEditCommand(*this, description, text(), *new_text, merge_key));
  return true;
}

void Document::replace_text(const QString& description, const std::string& yaml) {
  std::string new_text = yaml;
  remove_carriage_returns(new_text);
  if (new_text != text())
    undo_stack_.push(new TextEditCommand(*this, description, text(), new_text, {}));
}

void Document::set_text_from_editor(const std::string& typed_text) {
  if (typed_text == text()) return;
  undo_stack_.push(new TextEditCommand(*this, tr("Typing"), text(), typed_text,
                                       TextEditCommand::kTypingMergeKey));
}

void Document::set_text(std::string text) {
  const std::string file = path_.isEmpty() ? name().toStdString() : path_.toStdString();
  set_load_result(load_topology(file, std::move(text), directory()));
}

void Document::set_load_result(LoadResult loaded) {
  load_result_ = std::move(loaded);
  const bool is_blank = load_result_.root.kind == YamlValue::Kind::null &&
                        load_result_.source.text().find_first_not_of(" \n") == std::string::npos;
  is_valid_yaml_ = load_result_.root.kind == YamlValue::Kind::map || is_blank;
  if (load_result_.topology) {
    displayed_topology_ = load_result_.topology;
  } else if (load_result_.partial_topology) {
    displayed_topology_ = std::make_shared<const Topology>(*load_result_.partial_topology);
  } else if (is_blank) {
    displayed_topology_ = std::make_shared<const Topology>();
  }
  if (is_valid_yaml_)
    component_positions_ = compute_free_layout_positions(*displayed_topology_, load_result_.root);
  Q_EMIT changed();
}

}  // namespace nines::gui
