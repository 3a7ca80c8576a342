// Lines of code or shell that connect the usual ZooKeeper client libraries to the ensemble, for the user to copy.
#pragma once

#include <QList>
#include <QString>

namespace qs::app {

struct ClientLine {
    QString library;  ///< name of the client library or tool, like "zkCli.sh"
    QString line;     ///< code or shell command, ready to paste
};

/// One line per client library, with `connect` as the connect string.
QList<ClientLine> clientLines(const QString& connect);

}  // namespace qs::app
