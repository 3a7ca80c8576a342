#include "app/views/znodes/browser/tree_page.h"

#include <QAction>
#include <QHeaderView>
#include <QResizeEvent>
#include <QScrollBar>
#include <QStackedWidget>
#include <QTreeView>
#include <algorithm>
#include <functional>

#include "app/ui/style/fonts.h"
#include "app/ui/widgets/builders.h"
#include "app/views/znodes/editor/find_bar.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr int NameWidth = 175;        ///< Width of the name column in pixels while the data column is visible.
constexpr int MarkWidth = 96;         ///< Width of the Difference column in pixels.
constexpr int MinWidthForData = 320;  ///< Minimum unscaled page width for showing the data column.
constexpr int MinWidth = 220;         ///< Minimum page width in pixels, which fits names nested four levels deep.
constexpr int MinRows = 3;            ///< Minimum number of visible rows, including the header.

/// Maximum number of rows selected by one action. Qt iterates over all selected cells on every layout change.
constexpr int MaxSelectedRows = 1000;

/// A tree view that limits how many rows can be selected at once. All rows must have the same height.
class LimitedSelectionView : public QTreeView {
public:
    explicit LimitedSelectionView(std::function<void()> onLimitExceeded)
        : m_onLimitExceeded(std::move(onLimitExceeded)) {}

    void selectAll() override {
        const int pixelsPerStep = verticalScrollMode() == ScrollPerItem ? rowPixels() : 1;
        const int height = verticalScrollBar()->maximum() * pixelsPerStep + viewport()->height();
        exceedsLimit(height) ? m_onLimitExceeded() : QTreeView::selectAll();
    }

protected:
    void setSelection(const QRect& rect, QItemSelectionModel::SelectionFlags command) override {
        if (!exceedsLimit(rect.normalized().height())) return QTreeView::setSelection(rect, command);
        selectionModel()->select(currentIndex(), QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
        m_onLimitExceeded();
    }

private:
    int rowPixels() const { return std::max(1, rowHeight(model()->index(0, 0))); }
    bool exceedsLimit(int pixels) const { return pixels / rowPixels() > MaxSelectedRows; }

    std::function<void()> m_onLimitExceeded;
};

}  // namespace

TreePage::TreePage(QWidget* parent)
    : ZnodeBrowser(new TraceZnodeSource, new LimitedSelectionView([this] { reportSelectionLimit(); }), parent),
      m_empty(muted(wrappingLabel(m_stack))) {
    m_view->setObjectName(u"znodeTree"_s);
    m_view->setTextElideMode(Qt::ElideMiddle);
    m_view->setMinimumHeight(fontMetrics().height() * MinRows);
    m_view->header()->setStretchLastSection(true);
    m_view->header()->resizeSection(TraceZnodeSource::NameColumn, NameWidth);
    m_view->setColumnHidden(TraceZnodeSource::DifferenceColumn, true);
    for (QTreeView* view : {m_view, m_results}) {
        showActionsInContextMenu(*view);
        view->setSelectionMode(QAbstractItemView::ExtendedSelection);
        connect(view->selectionModel(), &QItemSelectionModel::currentChanged, this, &TreePage::currentPathChanged);
        connect(view->selectionModel(), &QItemSelectionModel::selectionChanged, this, &TreePage::currentPathChanged);
    }
    m_empty->setAlignment(Qt::AlignCenter);
    m_stack->addWidget(m_empty);
    layout()->setSpacing(4);
    setMinimumWidth(MinWidth);

    connect(m_view, &QTreeView::activated, this, &TreePage::activated);
    connect(m_results, &QTreeView::activated, this, [this](const QModelIndex& row) {
        goToPath(m_search->pathOf(row));
        m_view->setFocus();
    });
    connect(this, &ZnodeBrowser::currentAboutToBeRemoved, this, [this](const QModelIndex& parentRow) {
        if (parentRow.isValid()) m_view->setCurrentIndex(parentRow);
    });
    connect(this, &ZnodeBrowser::findBarClosed, this, &TreePage::closeFind);
    connect(m_find, &FindBar::queryChanged, this, &TreePage::applyFilter);
    connect(m_find, &FindBar::focusResultsRequested, this, &TreePage::focusFirstMatch);
    connect(m_model, &ZnodeTreeModel::pagesLoaded, this, [this] {
        if (m_keepCurrentVisible) scrollToCurrent();
        showFilterCount();
    });
    connect(m_view->verticalScrollBar(), &QScrollBar::actionTriggered, this, [this] { m_keepCurrentVisible = false; });
}

void TreePage::reportSelectionLimit() {
    emit statusMessage(tr("You can select at most %1 znodes at a time. To include all children, select their parent.")
                           .arg(MaxSelectedRows));
}

void TreePage::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    fitColumns();
    const int lost = event->oldSize().height() - height();
    const QRect row = lost > 0 ? m_view->visualRect(m_view->currentIndex()) : QRect();
    const bool wasVisible = row.isValid() && row.top() >= 0 && row.top() < m_view->viewport()->height() + lost;
    if (wasVisible) m_view->scrollTo(m_view->currentIndex());
}

/// Sizes the columns. The name column takes priority when space is tight, because the selected znode's data is also
/// shown below the tree.
void TreePage::fitColumns() {
    const bool comparing = source().isComparing();
    const bool hasData = width() >= scaled(MinWidthForData) * (comparing ? 2 : 1);
    QHeaderView& header = *m_view->header();
    if (hasData && header.isSectionHidden(TraceZnodeSource::DataColumn))
        header.resizeSection(TraceZnodeSource::NameColumn, NameWidth);
    m_view->setColumnHidden(TraceZnodeSource::DifferenceColumn, !comparing);
    m_view->setColumnHidden(TraceZnodeSource::DataColumn, !hasData);
    if (!comparing) return;
    header.resizeSection(TraceZnodeSource::DifferenceColumn, scaled(MarkWidth));
    const int available = width() - m_view->verticalScrollBar()->sizeHint().width() - 2 * m_view->frameWidth();
    header.resizeSection(TraceZnodeSource::NameColumn,
                         (hasData ? available / 2 : available) - contentsMargins().right() - scaled(MarkWidth));
}

void TreePage::addContextActions(const QList<QAction*>& actions) {
    m_view->addActions(actions);
    m_results->addActions(actions);
}

void TreePage::setTrees(const tree::Tree& tree, const std::optional<tree::Tree>& other) {
    const bool first = m_model->rowCount() == 0;
    source().setTrees(tree, other);
    if (other.has_value() == m_view->isColumnHidden(TraceZnodeSource::DifferenceColumn)) fitColumns();
    if (first) m_view->expand(m_model->index(0, 0));
    if (m_stack->currentWidget() == m_empty) m_stack->setCurrentWidget(m_view);
    showFilterCount();
}

void TreePage::clear(const QString& message) {
    source().clear();
    m_empty->setText(message);
    m_stack->setCurrentWidget(m_empty);
}

std::string TreePage::currentPath() const {
    const QModelIndex hit = isShowingResults() ? m_results->currentIndex() : QModelIndex();
    return hit.isValid() ? m_search->pathOf(hit) : m_model->pathOf(m_view->currentIndex());
}

std::vector<std::string> TreePage::selectedPaths() const {
    const bool isList = isShowingResults() && m_results->currentIndex().isValid();
    std::vector<std::string> out;
    const QModelIndexList rows = (isList ? m_results : m_view)->selectionModel()->selectedRows();
    for (const QModelIndex& row : rows)
        out.push_back(isList ? m_search->pathOf(row) : m_model->pathOf(row));
    return out;
}

void TreePage::clearSelection() {
    m_view->setCurrentIndex({});
    m_view->clearSelection();
}

bool TreePage::goToPath(const std::string& path) {
    if (!source().find(path)) return false;
    QModelIndex index = m_model->loadPath(path);
    if (!index.isValid() || isShowingResults()) {
        m_find->hide();
        closeFind();
        index = m_model->loadPath(path);
    }
    if (!index.isValid()) return false;
    m_view->setCurrentIndex(index);
    scrollToCurrent();
    return true;
}

void TreePage::scrollToCurrent() {
    m_keepCurrentVisible = m_model->isLoadingPages();
    if (m_view->currentIndex().isValid()) m_view->scrollTo(m_view->currentIndex());
}

void TreePage::selectIfVisible(const std::string& path) {
    if (path.empty() || path == this->currentPath()) return;
    const QModelIndex index = m_model->loadPath(path);
    if (index.isValid()) m_view->setCurrentIndex(index);
}

void TreePage::focusTree() {
    m_view->setFocus(Qt::ShortcutFocusReason);
}

/// Returns the znode whose children the filter applies to: the current znode if it is expanded, or else its parent.
std::string TreePage::folder() const {
    const QModelIndex current = m_view->currentIndex().siblingAtColumn(0);
    if (!current.isValid()) return "/";
    const bool open = m_view->isExpanded(current) && m_model->rowCount(current) > 0;
    if (open || !current.parent().isValid()) return m_model->pathOf(current);
    return m_model->pathOf(current.parent());
}

void TreePage::openFilter() {
    if (m_model->rowCount() == 0) return;
    if (isShowingResults()) closeFind();
    m_folder = folder();
    m_find->open(FindBar::Mode::Filter, QString::fromStdString(m_folder));
}

void TreePage::applyFilter() {
    if (!m_find->isVisible() || m_find->mode() != FindBar::Mode::Filter) return;
    m_model->setFilter(m_folder, m_find->text());
    const QModelIndex row = m_model->loadPath(m_folder);
    if (row.isValid()) m_view->expand(row);
    showFilterCount();
}

void TreePage::showFilterCount() {
    if (!m_find->isVisible() || m_find->mode() != FindBar::Mode::Filter) return;
    const tree::Znode* folder = source().find(m_folder);
    const int all = folder ? folder->childCount : 0;
    m_find->setStatus(tr("%1 of %n child(ren)", nullptr, all).arg(m_model->filteredChildCount()), false);
}

void TreePage::closeFind() {
    const std::string selected = currentPath();
    m_model->setFilter({}, {});
    m_model->rowCount() > 0 ? showTree() : m_search->clear();
    selectIfVisible(selected);
    m_view->setFocus();
    scrollToCurrent();
}

void TreePage::focusFirstMatch() {
    if (isShowingResults()) return;
    const QModelIndex folder = m_model->loadPath(m_folder);
    const QModelIndex first = m_model->index(0, 0, folder);
    m_view->setFocus();
    if (first.isValid()) m_view->setCurrentIndex(first);
}

void TreePage::goToDifference(bool forward) {
    const TreeDiff& diff = source().comparison().diff();
    const int next = forward ? diff.nextDifferenceIndex(currentPath()) : diff.previousDifferenceIndex(currentPath());
    if (next >= 0 && goToPath(diff.differences().at(static_cast<std::size_t>(next)).path)) focusTree();
}

}  // namespace qs::app

#include "moc_tree_page.cpp"
