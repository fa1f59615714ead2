// Adds the Library page to the main window.
#include "gui/main_window.hpp"
#include "gui/start/library_page.hpp"
#include "gui/style/formatting.hpp"
#include "topologies/document/library.hpp"

namespace nines::gui {

void MainWindow::add_library_page() {
  library_page_ = new LibraryPage;
  page_tabs_->addTab(library_page_, {});
  retranslator_.add_text_setter(
      [this] { page_tabs_->setTabText(static_cast<int>(Page::library), tr("Library")); });
  connect(library_page_, &LibraryPage::open_topology_requested, this,
          &MainWindow::open_library_topology);
  connect(library_page_, &LibraryPage::compare_topology_requested, this,
          [this](const QString& name) {
            compare_page_->add_design_from_file(to_qstring(library_topology_path(to_utf8(name))));
            show_page(Page::compare);
          });
}

}  // namespace nines::gui
