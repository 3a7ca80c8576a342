#include "app/gui/tabs/clusters/data_directory/data_directory_window.h"

#include <QHeaderView>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QShortcut>
#include <QSplitter>
#include <QTableView>
#include <QToolTip>

#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/common/strings/translation.h"
#include "app/gui/tabs/clusters/data_directory/historical_tree_view.h"
#include "app/gui/tabs/clusters/data_directory/txn_list_model.h"
#include "app/gui/ui/widgets/background_task.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/elided_label.h"
#include "app/gui/ui/widgets/file_dialog.h"
#include "app/gui/ui/widgets/window_placement.h"
#include "app/model/store/znode_text.h"
#include "engine/zookeeper/tree/placeholder_txn.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

namespace {

constexpr Zxid NewestZxid{UINT64_MAX};

}  // namespace

DataDirectoryWindow::DataDirectoryWindow(const QString& path, const HistoryLimits& limits)
    : m_maxBytes((static_cast<std::size_t>(limits.memoryMiB) << 20U) * 3 / 4),
      m_summary(ui::named(new ui::ElidedLabel(this), u"directorySummary"_s)),
      m_addDirectory(ui::named(new QPushButton(tr("Choose &directory..."), this), u"addDirectory"_s)),
      m_problems(ui::named(new QPlainTextEdit(this), u"directoryProblems"_s)),
      m_body(new QWidget(this)) {
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Data directory - Quorumscope"));

    m_problems->setReadOnly(true);
    m_problems->setAccessibleName(tr("Problems in the files"));
    m_problems->hide();
    m_layout = ui::vbox(this, {ui::hbox({{m_summary, 1}, m_addDirectory}), m_problems, {m_body, 1}});

    connect(m_addDirectory, &QPushButton::clicked, this, &DataDirectoryWindow::promptForDirectory);
    connect(new QShortcut(QKeySequence::Close, this), &QShortcut::activated, this, &QWidget::close);

    resize(QSize(1200, 760).boundedTo(ui::maxSizeOnScreen(*this)));
    load({path}, NewestZxid);
}

void DataDirectoryWindow::load(const QStringList& paths, Zxid zxid) {
    delete m_task;
    const auto read = [this, paths, zxid, maxBytes = m_maxBytes](const ui::BackgroundTask::Progress& progress) {
        return [this, paths, zxid, contents = cluster::DirectoryContents::read(paths, {maxBytes, zxid, progress})] {
            if (!contents) return showProblems(QStringList{translated(contents.error())} + m_contentProblems);

            m_paths = paths;
            showContents(*contents);
            showTxn(m_contents->history.indexOf(zxid));
        };
    };

    m_task = new ui::BackgroundTask(tr("Open"), tr("Reading %1").arg(abbreviated(paths.last())), *this, read);
    m_task->setParent(this);
}

void DataDirectoryWindow::promptForDirectory() {
    ui::chooseFile(this, {ui::FileRequest::Directory, m_addDirectory->text().remove(u'&')},
                   [this](const QString& path) { load(m_paths + QStringList{path}, NewestZxid); });
}

void DataDirectoryWindow::showProblems(const QStringList& problems) {
    constexpr qsizetype MaxLines = 4;

    m_problems->setPlainText(problems.join(u'\n'));
    m_problems->setVisible(!problems.isEmpty());
    const auto lines = static_cast<int>(std::clamp<qsizetype>(problems.size(), 2, MaxLines));
    m_problems->setFixedHeight(lines * fontMetrics().lineSpacing() + 16);
}

void DataDirectoryWindow::showContents(const cluster::DirectoryContentsPtr& contents) {
    const std::string path = m_treeView ? m_treeView->selectedPath() : "/";
    const QString filter = m_filter ? m_filter->text() : QString();
    delete m_body;
    destroyAsync(std::exchange(m_contents, contents));

    QStringList directories{contents->snapshotPath, contents->logDirectory};
    directories.removeAll(QString());
    directories.removeDuplicates();
    m_summary->setText(tr("%1 (read-only)").arg(directories.join(u", ")));
    setWindowTitle(tr("%1 - Quorumscope").arg(abbreviated(directories.first())));

    QStringList problems;
    const bool lacksLogs = contents->logDirectory.isEmpty();
    const bool lacksSnapshots = contents->snapshotPath.isEmpty();
    if (lacksLogs) problems << tr("There are no transaction logs here. If the server has a dataLogDir, add it.");
    if (lacksSnapshots) problems << tr("There are no snapshots here. If this is a dataLogDir, add the dataDir.");
    m_addDirectory->setText(lacksLogs ? tr("Add data&LogDir...") : tr("Add dataDi&r..."));
    m_addDirectory->setVisible(lacksLogs || lacksSnapshots);

    for (const Error& problem : contents->history.problems)
        problems << translated(problem);
    if (!problems.isEmpty()) problems.prepend(tr("This history may be partial."));
    m_contentProblems = problems;
    showProblems(problems);

    auto* splitter = new QSplitter(Qt::Vertical, this);
    m_body = splitter;
    m_treeView = new HistoricalTreeView(contents, splitter);
    ui::addPanes(*splitter, {createTxnList()});
    splitter->setHandleWidth(8);
    splitter->setSizes({3000, 2000});
    m_layout->addWidget(splitter, 1);

    // Queued, because the zxid may be in a part of the history that replaces the view.
    connect(m_treeView, &HistoricalTreeView::zxidActivated, this, &DataDirectoryWindow::goToZxid, Qt::QueuedConnection);
    connect(m_treeView, &HistoricalTreeView::sessionActivated, this,
            [this](SessionId session) { m_filter->setText(toQString(session)); });

    m_treeView->selectPath(path);
    m_filter->setText(filter);
}

QWidget* DataDirectoryWindow::createTxnList() {
    auto* page = new QWidget;
    m_txns = new TxnListModel(m_contents, page);
    m_txnView = ui::named(new QTableView(page), u"directoryTxns"_s);
    m_txnView->setAccessibleName(tr("Transactions"));
    m_txnView->setModel(m_txns);
    m_txnView->setSelectionBehavior(QAbstractItemView::SelectRows);
    ui::setUpPlainTable(*m_txnView, QAbstractItemView::SingleSelection);

    m_txnView->verticalHeader()->setDefaultSectionSize(fontMetrics().height() + 6);
    m_txnView->horizontalHeader()->setStretchLastSection(true);

    int column = 0;
    for (const QString& sample :
         {u"00:0000000 (0x0000000000)"_s, model::timestampText(1, false), u"0x0000000000000000"_s})
        m_txnView->setColumnWidth(column++, fontMetrics().horizontalAdvance(sample + u"0000"_s));

    ui::vbox(page, ui::NoMargins, {createTxnTools(page), {m_txnView, 1}});

    connect(m_txns, &QAbstractItemModel::modelReset, this, &DataDirectoryWindow::selectShownTxn);
    connect(m_txnView->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            [this](const QItemSelection& rows) {
                if (rows.isEmpty()) return;

                const std::size_t selected = m_txns->txnIndexAt(rows.first().top());
                if (selected != m_txnIndex) showTxn(selected);
            });

    return page;
}

QLayout* DataDirectoryWindow::createTxnTools(QWidget* parent) {
    const storage::DirectoryHistory& history = m_contents->history;
    auto* count = ui::named(new ui::Label(parent), u"txnCount"_s);
    const auto isLogged = [](const tree::TxnPtr& txn) { return !tree::isPlaceholder(*txn); };

    const auto showCount = [this, count, total = static_cast<int>(std::ranges::count_if(history.txns, isLogged))] {
        const int rows = m_txns->rowCount();
        count->setText(m_filter->text().trimmed().isEmpty() ? tr("%n transaction(s)", nullptr, total)
                                                            : tr("%1 of %n transaction(s)", nullptr, total).arg(rows));
    };

    m_filter = ui::named(new QLineEdit(parent), u"txnFilter"_s);
    ui::setUpFilterField(*m_filter, tr("Filter by path, type, session ID or time"));
    connect(m_filter, &QLineEdit::textChanged, m_txns, &TxnListModel::setFilter);
    connect(m_txns, &QAbstractItemModel::modelReset, count, showCount);
    showCount();

    auto* zxid = ui::named(new QLineEdit(parent), u"goToZxid"_s);
    zxid->setPlaceholderText(tr("Go to zxid"));
    zxid->setAccessibleName(zxid->placeholderText());
    connect(zxid, &QLineEdit::returnPressed, this, [this, zxid] {
        if (const auto parsed = parseZxid(zxid->text().trimmed().toStdString())) return goToZxid(*parsed);
        QToolTip::showText(zxid->mapToGlobal(zxid->rect().bottomLeft()),
                           tr("Enter a zxid such as 1:5 or 0x100000005."));
    });

    const auto pageButton = [&](const QString& text, bool isNeeded, Zxid target) {
        auto* button = new QPushButton(text, parent);
        button->setVisible(isNeeded);
        button->setToolTip(tr("Only a part of the history fits in the memory budget"));
        connect(button, &QPushButton::clicked, this, [this, target] { load(m_paths, target); });
        return button;
    };
    return ui::hbox({count,
                     pageButton(tr("Load &earlier"), history.hasEarlierTxns, history.txns.front()->zxid),
                     pageButton(tr("Load la&ter"), history.hasLaterTxns, history.txns.back()->zxid),
                     {m_filter, 3},
                     {zxid, 1}});
}

void DataDirectoryWindow::goToZxid(Zxid zxid) {
    const storage::DirectoryHistory& history = m_contents->history;
    const bool isOutside = (history.hasEarlierTxns && zxid < history.txns.front()->zxid) ||
                           (history.hasLaterTxns && zxid > history.txns.back()->zxid);
    if (isOutside) return load(m_paths, zxid);

    showTxn(history.indexOf(zxid));
    if (const Zxid shown = history.txns.at(m_txnIndex)->zxid; shown != zxid)
        QToolTip::showText(m_txnView->mapToGlobal(QPoint()),
                           tr("These files do not contain zxid %1. Showing %2 instead.")
                               .arg(model::longZxidText(zxid), model::longZxidText(shown)));
}

void DataDirectoryWindow::showTxn(std::size_t index) {
    m_txnIndex = index;
    m_treeView->showTreeAfter(index);
    selectShownTxn();
}

void DataDirectoryWindow::selectShownTxn() {
    const QModelIndex row = m_txns->index(m_txns->rowOf(m_txnIndex), 0);
    if (!row.isValid()) return m_txnView->clearSelection();

    m_txnView->setCurrentIndex(row);
    // Deferred, because a new view does not have its size yet.
    QTimer::singleShot(0, m_txnView, [view = m_txnView] { view->scrollTo(view->currentIndex()); });
}

}  // namespace qs::tabs

#include "moc_data_directory_window.cpp"
