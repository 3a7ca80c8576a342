#include "app/workspaces/remote/remote_finder.h"

#include <QStackedWidget>
#include <QTreeView>
#include <QVBoxLayout>

#include "app/views/znodes/editor/find_bar.h"
#include "app/workspaces/remote/remote_search.h"
#include "engine/client/session/connect_string.h"

namespace qs::app {

RemoteFinder::RemoteFinder(RemoteClient& client, const std::string& chroot, QWidget* tree, QWidget* parent)
    : QWidget(parent),
      m_chroot(chroot),
      m_search(new RemoteSearch(client, this)),
      m_bar(new FindBar(this)),
      m_stack(new QStackedWidget(this)),
      m_tree(tree),
      m_hits(makeHitList(*m_search, m_stack)) {
    m_stack->addWidget(m_tree);
    m_stack->addWidget(m_hits);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(m_bar);
    column->addWidget(m_stack, 1);
    connect(m_bar, &FindBar::closed, this, [this] {
        showTree();
        m_tree->setFocus();
        emit closed();
    });
    connect(m_bar, &FindBar::asked, this, &RemoteFinder::followText);
    connect(m_bar, &FindBar::startAsked, this, &RemoteFinder::start);
    connect(m_bar, &FindBar::stopAsked, m_search, &RemoteSearch::cancel);
    connect(m_bar, &FindBar::leftDown, this, [this] {
        m_stack->currentWidget()->setFocus();
        if (m_search->rowCount() > 0) m_hits->setCurrentIndex(m_search->index(0, 0));
    });
    connect(m_search, &RemoteSearch::progressed, this, &RemoteFinder::showState);
    connect(m_hits->selectionModel(), &QItemSelectionModel::currentRowChanged, this, [this](const QModelIndex& hit) {
        if (!hit.isValid()) return;
        emit hitChosen(hit.data(RemoteSearch::PathRole).toString().toStdString(), m_search->soughtInData());
    });
}

void RemoteFinder::open() {
    const QSignalBlocker quiet(m_bar);  // a running search goes on
    m_bar->open(FindBar::Mode::Subtree, topInWords());
    showState();
}

void RemoteFinder::setTop(const std::string& path) {
    m_top = path;
    m_bar->setFolder(topInWords());
}

void RemoteFinder::showTree() {
    m_isStarted = false;
    m_stack->setCurrentWidget(m_tree);
    m_search->clear();
}

QString RemoteFinder::topInWords() const {
    return QString::fromStdString(client::withChroot(m_chroot, m_top));
}

void RemoteFinder::start() {
    m_isStarted = true;
    m_search->start(m_top, m_bar->text(), m_bar->inData());
    m_hits->setColumnHidden(RemoteSearch::Content, !m_bar->inData());
    m_stack->setCurrentWidget(m_hits);
}

/// Other words stop the search. Its hits stay until the next one begins.
void RemoteFinder::followText() {
    m_isStarted = false;
    m_search->cancel();
    showState();
}

void RemoteFinder::showState() {
    m_bar->setState(m_isStarted ? (m_search->stateInWords() + u' ' + m_search->gapsInWords()).trimmed()
                                : tr("Enter starts it. The server is asked for each znode."),
                    m_search->running());
}

}  // namespace qs::app

#include "moc_remote_finder.cpp"
