#include "app/views/znodes/browser/tree_page.h"

#include <QAction>
#include <QHeaderView>
#include <QResizeEvent>
#include <QScrollBar>
#include <QStackedWidget>
#include <QTreeView>
#include <QVBoxLayout>
#include <algorithm>
#include <functional>

#include "app/ui/style/type.h"
#include "app/ui/widgets/label.h"
#include "app/views/znodes/browser/steady_rows.h"
#include "app/views/znodes/editor/find_bar.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr int NameWidth = 175;      ///< in pixels, if the data stand beside the names
constexpr int MarkWidth = 96;       ///< in pixels
constexpr int WidthWithData = 320;  ///< least width of the page, to be scaled, in which names leave room for data
constexpr int LeastWidth = 220;     ///< in pixels: room for names at the fourth level
constexpr int LeastRows = 3;        ///< the header among them

/// Most rows that one deed highlights. Qt goes through all highlighted cells at each change of the layout.
constexpr int MostHighlighted = 1000;

/// Requires: all rows have one height.
class LimitedView : public QTreeView {
public:
    LimitedView(std::function<void()> refused, QWidget* parent) : QTreeView(parent), m_refused(std::move(refused)) {}

    void selectAll() override {
        const int pixelsPerStep = verticalScrollMode() == ScrollPerItem ? rowPixels() : 1;
        const int height = verticalScrollBar()->maximum() * pixelsPerStep + viewport()->height();
        isTooHigh(height) ? m_refused() : QTreeView::selectAll();
    }

protected:
    void setSelection(const QRect& rect, QItemSelectionModel::SelectionFlags command) override {
        if (!isTooHigh(rect.normalized().height())) return QTreeView::setSelection(rect, command);
        selectionModel()->select(currentIndex(), QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
        m_refused();
    }

private:
    int rowPixels() const { return std::max(1, rowHeight(model()->index(0, 0))); }
    bool isTooHigh(int pixels) const { return pixels / rowPixels() > MostHighlighted; }

    std::function<void()> m_refused;
};

}  // namespace

TreePage::TreePage(QWidget* parent)
    : QWidget(parent),
      m_model(new ZnodeTreeModel(this)),
      m_search(new SubtreeSearch(this)),
      m_find(new FindBar(this)),
      m_stack(new QStackedWidget(this)),
      m_view(new LimitedView([this] { sayTooMany(); }, m_stack)),
      m_results(makeHitList(*m_search, m_stack)),
      m_empty(new Label(m_stack)) {
    makeView();
    makeResults();
    m_empty->setAlignment(Qt::AlignCenter);
    m_empty->setWordWrap(true);
    m_empty->setForegroundRole(QPalette::PlaceholderText);
    m_stack->addWidget(m_view);
    m_stack->addWidget(m_results);
    m_stack->addWidget(m_empty);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(4);
    column->addWidget(m_find);
    column->addWidget(m_stack, 1);
    connect(m_find, &FindBar::asked, this, &TreePage::find);
    connect(m_find, &FindBar::stopAsked, m_search, &SubtreeSearch::cancel);
    connect(m_find, &FindBar::closed, this, &TreePage::closeFind);
    connect(m_find, &FindBar::leftDown, this, &TreePage::leaveFind);
    connect(m_search, &SubtreeSearch::progressed, this, &TreePage::showFound);
    connect(m_model, &ZnodeTreeModel::listed, this, [this] {
        if (m_keepsInSight) showCurrent();
        showFound();
    });
    connect(m_view->verticalScrollBar(), &QScrollBar::actionTriggered, this, [this] { m_keepsInSight = false; });
    setMinimumWidth(LeastWidth);
}

void TreePage::makeView() {
    m_view->setObjectName(u"znodeTree"_s);
    m_view->setAccessibleName(tr("Znodes"));
    // When the chosen znode is deleted, its parent is chosen. This must run before the view looks for a neighbour.
    connect(m_model, &QAbstractItemModel::rowsAboutToBeRemoved, this,
            [this](const QModelIndex& parent, int first, int last) {
                QModelIndex at = m_view->currentIndex().siblingAtColumn(0);
                while (at.isValid() && at.parent() != parent)
                    at = at.parent();
                if (at.isValid() && parent.isValid() && at.row() >= first && at.row() <= last)
                    m_view->setCurrentIndex(parent);
            });
    setModelWithSteadyRows(*m_view, *m_model);
    m_view->setUniformRowHeights(true);
    m_view->setTextElideMode(Qt::ElideMiddle);
    m_view->setMinimumHeight(fontMetrics().height() * LeastRows);
    m_view->setContextMenuPolicy(Qt::ActionsContextMenu);
    m_view->header()->setStretchLastSection(true);
    m_view->header()->resizeSection(ZnodeTreeModel::Name, NameWidth);
    m_view->setColumnHidden(ZnodeTreeModel::Marked, true);
    m_view->setSelectionMode(QAbstractItemView::ExtendedSelection);
    connect(m_view->selectionModel(), &QItemSelectionModel::currentChanged, this, &TreePage::pathChanged);
    connect(m_view->selectionModel(), &QItemSelectionModel::selectionChanged, this, &TreePage::pathChanged);
    connect(m_view, &QTreeView::activated, this, &TreePage::activated);
}

void TreePage::sayTooMany() {
    emit said(tr("At most %1 znodes can be highlighted at once. For all children, choose their parent.")
                  .arg(MostHighlighted));
}

void TreePage::makeResults() {
    m_results->setContextMenuPolicy(Qt::ActionsContextMenu);
    m_results->setSelectionMode(QAbstractItemView::ExtendedSelection);
    connect(m_results->selectionModel(), &QItemSelectionModel::currentChanged, this, &TreePage::pathChanged);
    connect(m_results->selectionModel(), &QItemSelectionModel::selectionChanged, this, &TreePage::pathChanged);
    connect(m_results, &QTreeView::activated, this, [this](const QModelIndex& row) {
        goTo(row.data(SubtreeSearch::PathRole).toString().toStdString());
        m_view->setFocus();
    });
}

void TreePage::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    fitColumns();
    const int lost = event->oldSize().height() - height();
    const QRect row = lost > 0 ? m_view->visualRect(m_view->currentIndex()) : QRect();
    const bool wasInSight = row.isValid() && row.top() >= 0 && row.top() < m_view->viewport()->height() + lost;
    if (wasInSight) m_view->scrollTo(m_view->currentIndex());
}

/// Names come first where room is short: the data of the chosen znode stand below the tree in any case.
void TreePage::fitColumns() {
    const bool comparing = m_model->comparing();
    const bool hasData = width() >= scaled(WidthWithData) * (comparing ? 2 : 1);
    QHeaderView& header = *m_view->header();
    if (hasData && header.isSectionHidden(ZnodeTreeModel::Content))
        header.resizeSection(ZnodeTreeModel::Name, NameWidth);
    m_view->setColumnHidden(ZnodeTreeModel::Marked, !comparing);
    m_view->setColumnHidden(ZnodeTreeModel::Content, !hasData);
    if (!comparing) return;
    header.resizeSection(ZnodeTreeModel::Marked, scaled(MarkWidth));
    const int room = width() - m_view->verticalScrollBar()->sizeHint().width() - 2 * m_view->frameWidth();
    header.resizeSection(ZnodeTreeModel::Name,
                         (hasData ? room / 2 : room) - contentsMargins().right() - scaled(MarkWidth));
}

void TreePage::addActions(const QList<QAction*>& actions) {
    m_view->addActions(actions);
    m_results->addActions(actions);
}

void TreePage::setTrees(const tree::Tree& tree, const std::optional<tree::Tree>& other) {
    const bool first = m_model->rowCount() == 0;
    m_model->setTrees(tree, other);
    if (other.has_value() == m_view->isColumnHidden(ZnodeTreeModel::Marked)) fitColumns();
    if (first) m_view->expand(m_model->index(0, 0));
    if (m_stack->currentWidget() == m_empty) m_stack->setCurrentWidget(m_view);
    if (m_find->isVisible() && m_find->mode() == FindBar::Mode::Filter) showFound();
}

void TreePage::clear(const QString& why) {
    m_model->clear();
    m_empty->setText(why);
    m_stack->setCurrentWidget(m_empty);
}

std::string TreePage::path() const {
    const QModelIndex hit = m_stack->currentWidget() == m_results ? m_results->currentIndex() : QModelIndex();
    return hit.isValid() ? hit.data(SubtreeSearch::PathRole).toString().toStdString()
                         : m_model->pathOf(m_view->currentIndex());
}

std::vector<std::string> TreePage::highlighted() const {
    const bool isList = m_stack->currentWidget() == m_results && m_results->currentIndex().isValid();
    std::vector<std::string> out;
    const QModelIndexList rows = (isList ? m_results : m_view)->selectionModel()->selectedRows();
    for (const QModelIndex& row : rows)
        out.push_back(isList ? row.data(SubtreeSearch::PathRole).toString().toStdString() : m_model->pathOf(row));
    return out;
}

QStringList TreePage::soughtInData() const {
    return m_stack->currentWidget() == m_results ? m_search->soughtInData() : QStringList();
}

void TreePage::chooseNone() {
    m_view->setCurrentIndex({});
    m_view->clearSelection();
}

bool TreePage::goTo(const std::string& path) {
    if (!m_model->find(path)) return false;
    QModelIndex index = m_model->indexOf(path);
    if (!index.isValid() || m_stack->currentWidget() == m_results) {
        m_find->hide();
        closeFind();
        index = m_model->indexOf(path);
    }
    if (!index.isValid()) return false;
    m_view->setCurrentIndex(index);
    showCurrent();
    return true;
}

void TreePage::showCurrent() {
    m_keepsInSight = m_model->isListing();
    if (m_view->currentIndex().isValid()) m_view->scrollTo(m_view->currentIndex());
}

void TreePage::follow(const std::string& path) {
    if (path.empty() || path == this->path()) return;
    const QModelIndex index = m_model->indexOf(path);
    if (index.isValid()) m_view->setCurrentIndex(index);
}

void TreePage::focusTree() {
    m_view->setFocus(Qt::ShortcutFocusReason);
}

/// Path of the znode whose children the filter is for: the chosen znode if it is expanded, else its parent.
std::string TreePage::folder() const {
    const QModelIndex current = m_view->currentIndex().siblingAtColumn(0);
    if (!current.isValid()) return "/";
    const bool open = m_view->isExpanded(current) && m_model->rowCount(current) > 0;
    if (open || !current.parent().isValid()) return m_model->pathOf(current);
    return m_model->pathOf(current.parent());
}

void TreePage::openFilter() {
    if (m_model->rowCount() == 0) return;
    if (m_stack->currentWidget() == m_results) closeFind();
    m_folder = folder();
    m_find->open(FindBar::Mode::Filter, QString::fromStdString(m_folder));
}

void TreePage::openSearch() {
    if (m_model->rowCount() == 0) return;
    m_model->setFilter({}, {});
    m_find->open(FindBar::Mode::Search, {});
}

void TreePage::find() {
    if (!m_find->isVisible()) return;
    if (m_find->mode() == FindBar::Mode::Filter) {
        filter(m_find->text());
    } else {
        search(m_find->text());
    }
}

void TreePage::filter(const QString& text) {
    m_model->setFilter(m_folder, text);
    const QModelIndex row = m_model->indexOf(m_folder);
    if (row.isValid()) m_view->expand(row);
    showFound();
}

void TreePage::search(const QString& text) {
    if (text.trimmed().isEmpty()) {
        m_search->clear();
        m_stack->setCurrentWidget(m_view);
    } else {
        m_search->start(m_model->tree(), text, m_find->inData());
        m_stack->setCurrentWidget(m_results);
    }
    showFound();
}

void TreePage::showFound() {
    if (!m_find->isVisible()) return;
    if (m_find->mode() == FindBar::Mode::Filter) {
        const tree::Znode* folder = m_model->find(m_folder);
        const int all = folder ? folder->childCount : 0;
        m_find->setState(tr("%1 of %n child(ren)", nullptr, all).arg(m_model->filteredCount()), false);
        return;
    }
    m_find->setState(m_search->stateInWords(), m_search->running());
}

void TreePage::closeFind() {
    const std::string chosen = path();
    m_model->setFilter({}, {});
    if (m_model->rowCount() > 0) m_stack->setCurrentWidget(m_view);
    m_search->clear();
    follow(chosen);
    m_view->setFocus();
    showCurrent();
}

/// Moves the keyboard focus to the first match.
void TreePage::leaveFind() {
    if (m_stack->currentWidget() == m_results) {
        if (m_search->rowCount() == 0) return search(m_find->text());  // the tree may have changed since
        m_results->setFocus();
        m_results->setCurrentIndex(m_search->index(0, 0));
        return;
    }
    const QModelIndex folder = m_model->indexOf(m_folder);
    const QModelIndex first = m_model->index(0, 0, folder);
    m_view->setFocus();
    if (first.isValid()) m_view->setCurrentIndex(first);
}

void TreePage::goToDifference(bool forward) {
    const TreeDiff& diff = m_model->comparison().diff();
    const int next = forward ? diff.next(path()) : diff.previous(path());
    if (next >= 0 && goTo(diff.all().at(static_cast<std::size_t>(next)).path)) focusTree();
}

}  // namespace qs::app

#include "moc_tree_page.cpp"
