#include "app/gui/views/sessions/session_list.h"

#include <QHeaderView>
#include <QMenu>
#include <algorithm>

#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/widgets/builders.h"

namespace qs::views {

namespace {

/// A tooltip or a menu with more paths would not fit on a small screen.
constexpr qsizetype MaxListedPaths = 24;

QStringList pathsAt(const QModelIndex& cell) {
    return cell.data(SessionRow::PathsRole).toStringList();
}

}  // namespace

QStringList SessionRow::titles() {
    return {tr("Client"), tr("Server", "a node"), tr("Session"), tr("Ephemerals")};
}

QVariant SessionRow::data(int column, int role) const {
    if (role != Qt::DisplayRole && role != Qt::ToolTipRole && role != PathsRole) return {};

    if (column != EphemeralsColumn) {
        if (role == PathsRole) return {};

        return QStringList{name, server, toQString(id)}.value(column);
    }

    // A short path often identifies the client, whereas a lock's path ends in a long sequence number.
    QStringList paths = ephemerals;
    std::ranges::stable_sort(paths, {}, &QString::size);
    if (role == PathsRole) return paths;

    const qsizetype limit = role == Qt::ToolTipRole ? MaxListedPaths : 1;
    const QString listed = paths.mid(0, limit).join(u'\n');
    const auto more = static_cast<int>(paths.size() - limit);
    return more > 0 ? tr("%1 and %n more", nullptr, more).arg(listed) : listed;
}

SessionList::SessionList(QAbstractItemModel* sessions) {
    setAccessibleName(tr("Sessions"));
    setModel(sessions);
    ui::padCells(*this);
    setAlternatingRowColors(true);
    setUniformRowHeights(true);
    setRootIsDecorated(false);
    setFrameShape(QFrame::NoFrame);
    setAllColumnsShowFocus(true);
    setTextElideMode(Qt::ElideMiddle);
    setContextMenuPolicy(Qt::CustomContextMenu);

    header()->setStretchLastSection(false);
    header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    header()->setSectionResizeMode(SessionRow::EphemeralsColumn, QHeaderView::Stretch);

    connect(this, &QTreeView::customContextMenuRequested, this, &SessionList::openMenu);
    connect(this, &QTreeView::clicked, this, &SessionList::goToFirstPath);
    connect(this, &QTreeView::activated, this,
            [this](const QModelIndex& cell) { goToFirstPath(cell.siblingAtColumn(SessionRow::EphemeralsColumn)); });
}

void SessionList::goToFirstPath(const QModelIndex& cell) {
    const QStringList paths = pathsAt(cell);
    if (!paths.isEmpty()) emit znodeRequested(paths.first());
}

void SessionList::openMenu(QPoint position) {
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);

    const QStringList paths = pathsAt(currentIndex().siblingAtColumn(SessionRow::EphemeralsColumn));
    for (const QString& path : paths.mid(0, MaxListedPaths))
        menu->addAction(tr("Go to %1").arg(toButtonText(path)), this, [this, path] { emit znodeRequested(path); });

    if (menu->isEmpty()) return menu->deleteLater();
    menu->popup(viewport()->mapToGlobal(position));
}

}  // namespace qs::views

#include "moc_session_list.cpp"
