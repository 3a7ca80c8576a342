#include "app/gui/tabs/clusters/data_directory/historical_tree_view.h"

#include <QCheckBox>
#include <QHeaderView>
#include <QPushButton>
#include <QShortcut>
#include <QSplitter>
#include <QTabWidget>
#include <QToolButton>
#include <QTreeView>

#include "app/common/strings/plain_error.h"
#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/common/strings/translation.h"
#include "app/gui/tabs/clusters/data_directory/txn_list_model.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/widgets/background_task.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/views/znodes/actions/subtree_actions.h"
#include "app/gui/views/znodes/browser/history_model.h"
#include "app/gui/views/znodes/browser/path_bar.h"
#include "app/gui/views/znodes/browser/stat_view.h"
#include "app/gui/views/znodes/browser/tree_page.h"
#include "app/gui/views/znodes/editor/znode_editor.h"
#include "app/model/store/znode_text.h"
#include "app/model/znodes/subtree_file.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

namespace {

Result<void> saveSubtree(const QString& file, const tree::Tree& tree, const std::string& path) {
    const Result<model::SubtreeFile> subtree = model::exportSubtree(tree, path, {.isTraced = true});
    QS_TRY(subtree);
    if (!subtree->unreadablePaths.empty()) return plainError(model::unreadableLines(*subtree).first());

    const Result<QByteArray> bytes = model::serializeSubtree(*subtree);
    QS_TRY(bytes);
    return model::saveExport(file, *bytes);
}

}  // namespace

HistoricalTreeView::HistoricalTreeView(cluster::DirectoryContentsPtr contents, QWidget* parent)
    : QWidget(parent),
      m_contents(std::move(contents)),
      m_result([this] { showResult(); }),
      m_position(ui::named(ui::wrappingLabel(this), u"treePosition"_s)),
      m_tree(new views::TreePage(this)),
      m_pathBar(new views::PathBar([this]() -> const tree::Tree& { return m_tree->source().tree(); }, this)),
      m_details(ui::named(new QTabWidget(this), u"znodeDetails"_s)),
      m_data(new views::ZnodeEditor(this)),
      m_stat(new views::StatView(this)),
      m_history(new views::HistoryModel(m_contents->tables, this)),
      m_export(ui::named(new QPushButton(tr("E&xport subtree..."), this), u"exportSubtree"_s)) {
    m_data->setReadOnly(tr("A data directory is opened read-only."));
    m_details->setDocumentMode(true);
    m_details->addTab(m_data, tr("&Data"));
    m_details->addTab(m_stat, tr("St&at"));
    m_details->addTab(createHistoryPage(), tr("Histor&y"));

    auto* search = ui::makeToolButton(u"znodeSearch"_s, {}, tr("Search all znodes (Ctrl+Shift+F)"), this);
    search->setIcon(ui::lineIcon(ui::Icon::Search));
    search->setAccessibleName(search->toolTip());
    search->setShortcut(QKeySequence(u"Ctrl+Shift+F"_s));

    auto* browser = new QWidget(this);
    ui::vbox(browser, ui::NoMargins, {ui::hbox({{m_pathBar, 1}, search}), {m_tree, 1}});
    auto* splitter = new QSplitter(this);
    ui::addPanes(*splitter, {browser, m_details});
    splitter->setHandleWidth(8);
    splitter->setSizes({2000, 4000});
    ui::vbox(this, ui::NoMargins, {ui::hbox({{m_position, 1}, m_export}), {splitter, 1}});

    connect(m_export, &QPushButton::clicked, this, [this] {
        views::SubtreeActions::chooseExportFile(this, toQString(m_path),
                                                std::bind_front(&HistoricalTreeView::exportTo, this));
    });
    connect(search, &QToolButton::clicked, m_tree, &views::TreePage::openSearch);
    connect(new QShortcut(QKeySequence(u"Ctrl+L"_s), this), &QShortcut::activated, this, [this] {
        m_pathBar->selectAll();
        m_pathBar->setFocus();
    });
    connect(m_pathBar, &views::PathBar::pathEntered, this, &HistoricalTreeView::selectPath);
    connect(m_pathBar, &views::PathBar::escapePressed, m_tree, &views::TreePage::focusTree);
    connect(m_tree, &views::TreePage::currentPathChanged, this, [this] {
        if (!m_tree->currentPath().empty()) m_path = m_tree->currentPath();
        showDetails();
    });
    connect(m_details, &QTabWidget::currentChanged, this, &HistoricalTreeView::showDetails);
    connect(m_stat, &views::StatView::zxidClicked, this, &HistoricalTreeView::zxidActivated);
    connect(m_stat, &views::StatView::sessionClicked, this, &HistoricalTreeView::sessionActivated);
}

QWidget* HistoricalTreeView::createHistoryPage() {
    auto* page = new QWidget(this);
    auto* summary = ui::named(ui::wrappingLabel(page), u"historySummary"_s);
    auto* children = new QCheckBox(tr("Show &children"), page);
    auto* view = ui::named(new QTreeView(page), u"znodeHistory"_s);
    view->setAccessibleName(tr("Znode history"));
    view->setModel(m_history);
    view->setRootIsDecorated(false);
    view->setUniformRowHeights(true);

    const auto fit = [view](int column, const QString& sample) {
        view->setColumnWidth(column, view->fontMetrics().horizontalAdvance(sample + u"0000"_s));
    };
    fit(views::HistoryModel::ZxidColumn, u"00:000000"_s);
    fit(views::HistoryModel::Time, model::timestampText(1, false));
    fit(views::HistoryModel::Change, u"00000000000000000000"_s);
    fit(views::HistoryModel::Author, u"0x0000000000000000"_s);
    view->header()->moveSection(views::HistoryModel::Value, views::HistoryModel::Author);
    ui::vbox(page, {0, 4, 0, 0}, {ui::hbox({{summary, 1}, children}), {view, 1}});

    connect(children, &QCheckBox::toggled, m_history, &views::HistoryModel::setIncludeChildren);
    connect(m_history, &views::HistoryModel::scanProgressed, this, [this, summary] {
        const int count = m_history->rowCount();
        if (m_history->isScanning()) {
            summary->setText(tr("%n change(s) so far...", nullptr, count));
        } else if (m_contents->history.hasGaps) {
            summary->setText(tr("%n change(s). The logs have gaps, so others may be missing.", nullptr, count));
        } else {
            summary->setText(tr("%n change(s) in the transactions below", nullptr, count));
        }
    });
    connect(view->selectionModel(), &QItemSelectionModel::selectionChanged, this, [this](const QItemSelection& rows) {
        if (!rows.isEmpty()) emit zxidActivated(m_contents->tables.zxid(m_history->txnAt(rows.first().top())));
    });

    return page;
}

void HistoricalTreeView::showTreeAfter(std::size_t index) {
    m_result.submit(true, [contents = m_contents, index] {
        return TreeAtZxid{contents->history.txns.at(index)->zxid, contents->history.treeAfter(index)};
    });
}

void HistoricalTreeView::showResult() {
    using enum storage::TreeAccuracy;
    const auto& [zxid, state] = *m_result.result();
    const QString position = model::longZxidText(zxid);
    const QSignalBlocker blocker(m_tree);

    if (!state) {
        m_position->setText(tr("The tree after zxid %1 is unknown, because no snapshot precedes it.").arg(position));
        m_tree->clear({});
        return showDetails();
    }

    QStringList text{tr("The tree after zxid %1 has %n znode(s).", nullptr, int(state->tree.size())).arg(position)};
    if (state->accuracy == FuzzySnapshot)
        text << tr("It also contains later changes, because the server was writing a snapshot at the time.");
    if (state->accuracy == AfterGap) text << tr("It may be wrong, because earlier transactions are missing.");
    if (state->accuracy == DigestMismatch)
        text << tr("It may be wrong: its digest differs from the one that the server logged.");
    m_position->setText(joinSentences(text));

    if (!state->tree.find(m_path)) m_tree->clearSelection();
    m_tree->setTrees(state->tree, std::nullopt);
    m_tree->selectIfVisible(m_path);
    showDetails();
}

void HistoricalTreeView::selectPath(const std::string& path) {
    m_path = path;
    if (!m_tree->goToPath(path)) m_tree->clearSelection();
    showDetails();
}

void HistoricalTreeView::exportTo(const QString& file) {
    const auto save = [this, file, path = m_path, tree = m_tree->source().tree()](const ui::BackgroundTask::Progress&) {
        const Result<void> saved = saveSubtree(file, tree, path);
        return [this, saved] {
            if (!saved.ok()) ui::showWarning(this, tr("Export failed"), translated(saved.error()));
        };
    };
    (new ui::BackgroundTask(tr("Export"), tr("Writing %1").arg(abbreviated(file)), *this, save))->setParent(this);
}

void HistoricalTreeView::showDetails() {
    const bool isKnown = m_result.result() && m_result.result()->state;
    const tree::Znode* znode = isKnown ? m_tree->source().find(m_path) : nullptr;

    m_pathBar->showPath(toQString(m_path));
    m_export->setEnabled(znode && !model::isReservedPath(m_path));
    m_data->setHistoricalZnode(m_path, znode);
    m_details->setTabEnabled(m_details->indexOf(m_data), isKnown || !m_result.result());
    m_stat->setZnode(isKnown ? m_path : std::string(), znode);
    m_history->setPathAndHead(m_path, {static_cast<std::uint32_t>(m_contents->history.txns.size())});
}

}  // namespace qs::tabs

#include "moc_historical_tree_view.cpp"
