// Connects to an ensemble the way `quorumscope connect` does and reads one znode. Prints the connection status that
// the GUI would show, one line per change, followed by the data.
//
// inspect_external ADDRESS PATH [AUTHORITIES [CERTIFICATE KEY]] (uses TLS if AUTHORITIES is given)
//
// Exit status: 0 if the znode was read, 1 if it was not read within ten seconds, 2 if a TLS file is unusable.
#include <QCoreApplication>
#include <QTextStream>

#include "app/client/remote_client.h"
#include "app/client/tls_files.h"

using namespace qs;
using namespace qs::client;
using namespace qs::net;

int main(int argc, char** argv) {
    QCoreApplication program(argc, argv);
    const QStringList arguments = QCoreApplication::arguments();
    QTextStream out(stdout);
    std::optional<TlsOptions> tls;
    if (arguments.size() > 3) {
        const TlsLoadResult loaded = loadTls({true, arguments.value(3), arguments.value(4), arguments.value(5)}, {});
        if (!loaded.error.isEmpty()) {
            out << loaded.error << '\n';
            return 2;
        }
        tls = loaded.tls;
    }
    RemoteClient client(client::parseConnectString(arguments.value(1).toStdString()).value(), tls);
    QObject::connect(&client, &RemoteClient::stateChanged, &client, [&] {
        out << client.statusText() << '\n' << Qt::flush;
    });
    client::Request request;
    request.path = arguments.value(2).toStdString();
    client.sendRequest(request, &client, [&](const client::Response& response) {
        const QString problem = failureReason(response);
        out << (problem.isEmpty() ? QString::fromStdString(response.data) : problem) << '\n';
        QCoreApplication::exit(problem.isEmpty() ? 0 : 1);
    });
    return QCoreApplication::exec();
}
