#include "app/gui/views/znodes/browser/tree_page.h"

#include <QAction>
#include <QHeaderView>
#include <QPainter>
#include <QResizeEvent>
#include <QScrollBar>
#include <QStackedWidget>
#include <QTreeView>
#include <algorithm>
#include <functional>
#include <utility>

#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/style/event_watcher.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/views/znodes/editor/find_bar.h"
#include "app/model/znodes/subtree.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

constexpr int MinWidth = 220;  ///< Minimum page width in pixels, which fits names nested four levels deep.
constexpr int MinRows = 3;     ///< Minimum number of visible rows.

/// Maximum number of rows selected by one action. Qt iterates over all selected cells on every layout change.
constexpr int MaxSelectedRows = 1000;

/// A tree view that scrolls sideways to deeply nested rows, and limits how many rows can be selected at once. All
/// rows must have the same height.
class ZnodeTreeView : public QTreeView {
public:
    explicit ZnodeTreeView(std::function<void()> onLimitExceeded) : m_onLimitExceeded(std::move(onLimitExceeded)) {
        constexpr int Indentation = 18;
        setItemDelegate(new ZnodeRowDelegate(this));
        setIndentation(ui::scaled(Indentation));
        setExpandsOnDoubleClick(false);
        setRootIsDecorated(false);
        setHeaderHidden(true);
        header()->setStretchLastSection(false);
        header()->setResizeContentsPrecision(0);  // Measures only the visible rows.
        connect(this, &QTreeView::collapsed, this, [this] {
            m_widestRow = 0;
            fitColumn();
        });
    }

    void selectAll() override {
        const int pixelsPerStep = verticalScrollMode() == ScrollPerItem ? rowPixels() : 1;
        const int height = verticalScrollBar()->maximum() * pixelsPerStep + viewport()->height();
        if (exceedsLimit(height)) return m_onLimitExceeded();
        QTreeView::selectAll();
    }

protected:
    void drawRow(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        const Theme theme = ui::themeOf(palette());
        const bool isChanged = index.data(ZnodeRow::Role).value<ZnodeRow>().isChanged;
        if (isChanged) painter->fillRect(0, option.rect.y(), width(), option.rect.height(), theme.okTint);

        // The values and badges would be illegible on the accent color.
        QStyleOptionViewItem tinted = option;
        tinted.palette.setColor(QPalette::Highlight, theme.selectionBackground);
        tinted.palette.setColor(QPalette::HighlightedText, theme.text);
        QTreeView::drawRow(painter, tinted, index);
    }

    /// Only the selection shows where the keyboard focus is.
    void focusInEvent(QFocusEvent* event) override {
        QTreeView::focusInEvent(event);
        const bool isByTab = event->reason() == Qt::TabFocusReason || event->reason() == Qt::BacktabFocusReason;
        if (isByTab) selectionModel()->select(currentIndex(), QItemSelectionModel::Select);
    }

    void resizeEvent(QResizeEvent* event) override {
        const bool hasWidthChanged = std::exchange(m_measuredWidth, width()) != width();
        if (hasWidthChanged) m_widestRow = 0;  // Long names are elided to the new width.
        QTreeView::resizeEvent(event);
    }

    void updateGeometries() override {
        fitColumn();
        QTreeView::updateGeometries();
    }

    void scrollContentsBy(int dx, int dy) override {
        QTreeView::scrollContentsBy(dx, dy);
        fitColumn();
        if (dx != 0) viewport()->update();  // The badges stay at the edge of the view.
    }

    void rowsAboutToBeRemoved(const QModelIndex& parent, int first, int last) override {
        m_widestRow = 0;
        QTreeView::rowsAboutToBeRemoved(parent, first, last);
    }

    void setSelection(const QRect& rect, QItemSelectionModel::SelectionFlags command) override {
        if (!exceedsLimit(rect.normalized().height())) return QTreeView::setSelection(rect, command);
        selectionModel()->select(currentIndex(), QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
        m_onLimitExceeded();
    }

private:
    void fitColumn() {
        m_widestRow = std::max(m_widestRow, sizeHintForColumn(0));
        setColumnWidth(0, std::max(m_widestRow, viewport()->width()));
    }
    int rowPixels() const { return std::max(1, rowHeight(model()->index(0, 0))); }
    bool exceedsLimit(int pixels) const { return pixels / rowPixels() > MaxSelectedRows; }

    std::function<void()> m_onLimitExceeded;
    int m_widestRow = 0;      ///< Scrolling never reduces it, so that the scroll bar does not flicker.
    int m_measuredWidth = 0;  ///< The width of the view for which m_widestRow holds.
};

}  // namespace

TreePage::TreePage(QWidget* parent)
    : ZnodeBrowser(new TraceZnodeSource, new ZnodeTreeView([this] { reportSelectionLimit(); }), parent),
      m_empty(ui::muted(ui::wrappingLabel(m_stack))) {
    m_view->setObjectName(u"znodeTree"_s);
    m_view->setMinimumHeight(fontMetrics().height() * MinRows);
    for (QTreeView* view : {m_view, m_results}) {
        ui::showActionsInContextMenu(*view);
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
    connect(m_view->verticalScrollBar(), &QScrollBar::actionTriggered, this, [this] {
        m_keepCurrentVisible = false;
        noteBrowsing();
    });
    ui::onEvent(m_view, QEvent::KeyPress, [this] { noteBrowsing(); });
    ui::onEvent(m_view->viewport(), QEvent::MouseButtonPress, [this] { noteBrowsing(); });

    connect(m_view, &QTreeView::expanded, this,
            [this](const QModelIndex& row) { m_collapsed.erase(m_model->pathOf(row)); });
    connect(m_view, &QTreeView::collapsed, this, [this](const QModelIndex& row) {
        m_collapsed.insert(m_model->pathOf(row));
        if (!row.parent().isValid()) m_view->expand(row);  // The root has no arrow that would expand it again.
    });
}

void TreePage::noteBrowsing() {
    constexpr int BrowsingMs = 10'000;  // How long after the last input the user counts as browsing.
    m_standStill.setRemainingTime(BrowsingMs);
}

void TreePage::revealChange(std::string_view path) {
    constexpr int MaxExpandedChildren = 1000;  // Listing more children is slow, and pushes everything else far away.
    constexpr int ReadingMs = 2000;            // Under load, the tree would otherwise never stand still.
    if (m_view->underMouse() || m_find->isVisible() || !m_standStill.hasExpired()) return;

    QModelIndex row = m_model->indexOf("/");
    for (std::size_t depth = 1; row.isValid() && depth <= tree::pathDepth(path); ++depth) {
        const std::string parent = m_model->pathOf(row);
        const std::string child(tree::ancestorAtDepth(path, depth));
        if (!source().find(child)) break;

        const bool mayExpand =
            !m_collapsed.contains(parent) && source().find(parent)->childCount <= MaxExpandedChildren;
        if (!m_view->isExpanded(row) && !mayExpand) break;
        row = m_model->loadPath(child);
    }
    if (!row.parent().isValid()) return;

    const int position = m_view->verticalScrollBar()->value();
    m_view->scrollTo(row);  // Also expands the ancestors.
    if (m_view->verticalScrollBar()->value() != position) m_standStill.setRemainingTime(ReadingMs);
}

void TreePage::reportSelectionLimit() {
    emit statusMessage(tr("You can select at most %1 znodes at a time. To include all children, select their parent.")
                           .arg(MaxSelectedRows));
}

void TreePage::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    const int lost = event->oldSize().height() - height();
    const QRect row = lost > 0 ? m_view->visualRect(m_view->currentIndex()) : QRect();
    const bool wasVisible = row.isValid() && row.top() >= 0 && row.top() < m_view->viewport()->height() + lost;
    if (wasVisible) m_view->scrollTo(m_view->currentIndex());
}

/// Expands all znodes of a small tree, except those that the user has collapsed.
void TreePage::expandSmallTree() {
    constexpr std::size_t MaxZnodes = 30;  // About one screen of rows.
    if (source().tree().size() > MaxZnodes) return;

    source().tree().forEachFrom("/", [this](std::string_view name, const tree::Znode& znode) {
        const std::string path(name);
        const bool isWanted = znode.childCount > 0 && !model::isReservedPath(path) && !m_collapsed.contains(path);
        if (isWanted) m_view->expand(m_model->loadPath(path));
        return true;
    });
}

void TreePage::removeFrames() {
    m_view->setFrameShape(QFrame::NoFrame);
    m_results->setFrameShape(QFrame::NoFrame);
    m_find->setContentsMargins(12, 0, 12, 0);
}

void TreePage::addContextActions(const QList<QAction*>& actions) {
    m_view->addActions(actions);
    m_results->addActions(actions);
}

void TreePage::setTrees(const tree::Tree& tree, const std::optional<tree::Tree>& other) {
    const bool wasEmpty = m_model->rowCount() == 0;
    source().setTrees(tree, other);
    if (wasEmpty) m_view->expand(m_model->index(0, 0));

    expandSmallTree();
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
    noteBrowsing();
    return true;
}

void TreePage::scrollToCurrent() {
    m_keepCurrentVisible = m_model->isLoadingPages();
    if (m_view->currentIndex().isValid()) m_view->scrollTo(m_view->currentIndex());
}

void TreePage::selectIfVisible(const std::string& path) {
    if (path.empty() || path == currentPath()) return;
    const QModelIndex index = m_model->loadPath(path);
    if (index.isValid()) m_view->setCurrentIndex(index);
}

void TreePage::makeRootCurrent() {
    m_view->selectionModel()->setCurrentIndex(m_model->index(0, 0), QItemSelectionModel::NoUpdate);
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
    m_find->open(FindBar::Mode::Filter, toQString(m_folder));
}

bool TreePage::isFiltering() const {
    return m_find->isVisible() && m_find->mode() == FindBar::Mode::Filter;
}

void TreePage::applyFilter() {
    if (!isFiltering()) return;

    m_model->setFilter(m_folder, m_find->text());
    const QModelIndex row = m_model->loadPath(m_folder);
    if (row.isValid()) m_view->expand(row);
    showFilterCount();
}

void TreePage::showFilterCount() {
    if (!isFiltering()) return;

    const tree::Znode* folder = source().find(m_folder);
    const int all = folder ? folder->childCount : 0;
    m_find->setStatus(tr("%1 of %n child(ren)", nullptr, all).arg(m_model->filteredChildCount()), false);
}

void TreePage::closeFind() {
    const std::string selected = currentPath();
    m_model->setFilter({}, {});
    if (m_model->rowCount() > 0) {
        showTree();
    } else {
        m_search->clear();
    }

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

}  // namespace qs::views

#include "moc_tree_page.cpp"
