// The connect string of the ensemble, with a button that copies it. Nodes that are down remain in the string.
#pragma once

#include <QCoreApplication>
#include <QWidget>

#include "app/model/run/live_status.h"

class QMenu;

namespace qs::ui {
class CodeSnippetBox;
}

namespace qs::views {

class ConnectStringField : public QWidget {
    Q_DECLARE_TR_FUNCTIONS(ConnectStringField)
public:
    /// `host` is the ensemble's listen address. `name` becomes the object name of the text box.
    ConnectStringField(const model::LiveStatus& live, QString host, const QString& name);

    /// Returns the connect string, which is empty if no node has listened yet.
    QString text() const { return connectString(m_endpoints, m_host); }

private:
    void refresh();

    const model::LiveStatus& m_live;
    const QString m_host;
    QList<ReplicaEndpoint> m_endpoints;  ///< An endpoint's port is 0 if its node has never opened a client port.
    ui::CodeSnippetBox* m_address;
    QWidget* m_copy;
};

/// Adds an item that copies the connect string and posts it as a notice. The item is hidden while no node is listening.
void addCopyConnectStringAction(QMenu& menu, model::LiveStatus& live, const QString& host);

}  // namespace qs::views
