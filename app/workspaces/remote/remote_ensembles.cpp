#include "app/workspaces/remote/remote_ensembles.h"

#include "app/workspaces/remote/connect_dialog.h"

namespace qs::app {

RemoteEnsembles::~RemoteEnsembles() {
    blockSignals(true);
    for (const QPointer<RemoteEnsemblePage>& page : std::as_const(m_pages))
        delete page;
}

RemoteEnsemblePage* RemoteEnsembles::find(const QString& address) const {
    for (const QPointer<RemoteEnsemblePage>& page : m_pages)
        if (page && page->connection().address == address) return page;
    return nullptr;
}

void RemoteEnsembles::connectTo(const QString& address, QWidget* parent) {
    if (find(address)) return emit showRequested(address);
    const SavedConnection connection = connectionFor(address);
    if (!connection.tls.enabled) return open(connection, std::nullopt);
    if (const TlsLoadResult loaded = loadTls(connection.tls, {}); loaded.error.isEmpty())
        return open(connection, loaded.tls);
    ConnectDialog* dialog = makeDialog(parent);
    dialog->setConnection(connection);
    dialog->open();
    dialog->accept();  // validates the TLS files and shows the resulting error
}

void RemoteEnsembles::showConnectDialog(QWidget* parent) {
    makeDialog(parent)->open();
}

ConnectDialog* RemoteEnsembles::makeDialog(QWidget* parent) {
    auto* dialog = new ConnectDialog(parent);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &QDialog::accepted, this, [this, dialog] { open(dialog->connection(), dialog->tlsOptions()); });
    return dialog;
}

/// Replaces an existing page for the same address, because the settings may have changed.
void RemoteEnsembles::open(const SavedConnection& connection, const std::optional<TlsOptions>& tls) {
    RemoteEnsemblePage* previous = find(connection.address);
    if (!previous || previous->close()) {
        m_pages.removeIf([previous](const QPointer<RemoteEnsemblePage>& page) { return !page || page == previous; });
        m_pages << new RemoteEnsemblePage(connection, tls);
        connect(m_pages.last(), &QObject::destroyed, this, &RemoteEnsembles::pageClosed, Qt::QueuedConnection);
        saveConnection(connection);
    }
    emit showRequested(connection.address);
}

bool RemoteEnsembles::closeAll() {
    return std::ranges::all_of(QList(m_pages), [this](const QPointer<RemoteEnsemblePage>& page) {
        if (!page) return true;
        const QString address = page->connection().address;
        if (page->close()) return true;
        emit showRequested(address);
        return false;
    });
}

}  // namespace qs::app

#include "moc_remote_ensembles.cpp"
