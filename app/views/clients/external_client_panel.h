// Panel for external clients. It shows the connect string, a code snippet for the selected client library, and the
// connected clients.
#pragma once

#include <QWidget>
#include <map>

#include "app/common/clients.h"

class QBoxLayout;
class QComboBox;
class QLabel;
class QTreeWidget;

namespace qs::app {

class CodeSnippetBox;

class ExternalClientPanel : public QWidget {
    Q_OBJECT
public:
    /// `host` is the ensemble's listen address.
    explicit ExternalClientPanel(const QString& host, QWidget* parent = nullptr);

    /// Updates the connect string. A node that is not listening keeps its last port in the string, because a client
    /// needs the address of every node to reconnect after a crash.
    void setEndpoints(const QList<ReplicaEndpoint>& endpoints);
    /// Sets the list of connected clients. `sessions` and `names` map connections to their session IDs and client
    /// names, where known.
    void setClients(const QList<ExternalClient>& clients, const std::map<ConnectionId, SessionId>& sessions = {},
                    const std::map<ConnectionId, QString>& names = {});

private:
    void addCopyableText(QBoxLayout& column, QWidget* head, CodeSnippetBox* text, const QString& tip);
    void updateSnippets();
    void updateClientList();

    const QString m_host;
    QList<ReplicaEndpoint> m_endpoints;  ///< Port 0 means that the node has never listened.
    QList<ExternalClient> m_clients;
    std::map<ConnectionId, SessionId> m_sessions;
    std::map<ConnectionId, QString> m_names;
    CodeSnippetBox* m_connectString;
    QComboBox* m_library;
    CodeSnippetBox* m_snippet;
    QLabel* m_noClients;
    QTreeWidget* m_list;
};

}  // namespace qs::app
