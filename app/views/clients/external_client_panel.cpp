#include "app/views/clients/external_client_panel.h"

#include <QComboBox>
#include <QHeaderView>
#include <QPushButton>
#include <QTreeWidget>
#include <utility>

#include "app/ui/widgets/builders.h"
#include "app/ui/widgets/code_snippet_box.h"
#include "app/ui/widgets/label.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

struct ClientSnippet {
    QString library;  ///< The name of the client library or tool, such as "zkCli.sh".
    QString code;     ///< Code or a shell command that is ready to paste.
};

/// Returns one snippet per client library, with `connect` as the connect string.
QList<ClientSnippet> clientSnippets(const QString& connect) {
    return {
        {u"zkCli.sh"_s, u"zkCli.sh -server %1"_s.arg(connect)},
        {u"Python kazoo"_s,
         u"from kazoo.client import KazooClient\nzk = KazooClient(hosts='%1')\nzk.start()"_s.arg(connect)},
        {u"Java"_s, u"new ZooKeeper(\"%1\", 10000, event -> {});"_s.arg(connect)},
        {u"Curator"_s,
         u"CuratorFrameworkFactory.newClient(\n    \"%1\",\n    new ExponentialBackoffRetry(1000, 3)).start();"_s.arg(
             connect)},
        {u"C client"_s, u"cli_mt %1"_s.arg(connect)},
    };
}

QString sessionText(const std::map<ConnectionId, SessionId>& sessions, ConnectionId connection) {
    const auto found = sessions.find(connection);
    if (found == sessions.end() || !found->second) return ExternalClientPanel::tr("no session yet");
    return QString::fromStdString(toString(found->second));
}

}  // namespace

ExternalClientPanel::ExternalClientPanel(const QString& host, QWidget* parent)
    : QWidget(parent),
      m_host(host),
      m_connectString(named(new CodeSnippetBox(this), u"connectString"_s)),
      m_library(named(new QComboBox(this), u"clientLibrary"_s)),
      m_snippet(named(new CodeSnippetBox(this), u"clientLine"_s)),
      m_noClients(named(wrappingLabel(this), u"noClients"_s)),
      m_list(named(new QTreeWidget(this), u"clientList"_s)) {
    auto* column = vbox(this, {16, 8, 6, 16}, {});  // leave space for the scroll bar on the right
    column->setSpacing(8);
    auto* name = muted(new Label(tr("Connect string"), this));
    m_connectString->setAccessibleName(name->text());
    addCopyableText(*column, name, m_connectString, tr("Copy the connect string"));
    m_library->setAccessibleName(tr("Client library"));
    for (const ClientSnippet& line : clientSnippets(QString()))
        m_library->addItem(line.library);
    m_snippet->setAccessibleName(tr("Connection snippet"));
    addCopyableText(*column, m_library, m_snippet, tr("Copy the snippet"));
    connect(m_library, &QComboBox::currentIndexChanged, this, &ExternalClientPanel::updateSnippets);

    m_noClients->setText(
        tr("No external clients are connected. Run the zkCli.sh or C client command in a terminal, or paste a library "
           "snippet into your code."));
    m_list->setAccessibleName(tr("Connected clients"));
    m_list->setHeaderLabels({tr("Client"), tr("Node"), tr("Session")});
    m_list->setRootIsDecorated(false);
    m_list->setUniformRowHeights(true);
    m_list->header()->setSectionResizeMode(0, QHeaderView::ResizeToContents);
    m_list->header()->setSectionResizeMode(1, QHeaderView::ResizeToContents);
    column->addWidget(m_noClients);
    column->addWidget(m_list, 1);
    column->addStretch();
    updateSnippets();
    updateClientList();
}

/// Adds `text` below a header row that contains `head` and a Copy button.
void ExternalClientPanel::addCopyableText(QBoxLayout& column, QWidget* head, CodeSnippetBox* text, const QString& tip) {
    column.addLayout(hbox({{head, 1}, text->makeCopyButton(tip)}));
    showAsCode(*text);
    text->setPlaceholderText(tr("not listening"));
    column.addWidget(text);
}

void ExternalClientPanel::setEndpoints(const QList<ReplicaEndpoint>& endpoints) {
    const QList<ReplicaEndpoint> known = withLastKnownPorts(endpoints, m_endpoints);
    if (std::exchange(m_endpoints, known) != known) updateSnippets();
}

void ExternalClientPanel::setClients(const QList<ExternalClient>& clients,
                                     const std::map<ConnectionId, SessionId>& sessions,
                                     const std::map<ConnectionId, QString>& names) {
    if (clients == m_clients && sessions == m_sessions && names == m_names) return;
    m_clients = clients;
    m_sessions = sessions;
    m_names = names;
    updateClientList();
}

void ExternalClientPanel::updateSnippets() {
    const QString connect = connectString(m_endpoints, m_host);
    m_connectString->setPlainText(connect);
    m_snippet->setPlainText(connect.isEmpty() ? QString() : clientSnippets(connect).at(m_library->currentIndex()).code);
}

void ExternalClientPanel::updateClientList() {
    m_list->clear();
    for (const ExternalClient& client : m_clients) {
        const QString node = QString::fromStdString(toString(client.node));
        const auto name = m_names.find(client.connection);
        const QString address = client.address.isEmpty() ? tr("unknown") : client.address;
        const QString who = name == m_names.end() ? address : name->second;
        auto* row = new QTreeWidgetItem(m_list, {who, node, sessionText(m_sessions, client.connection)});
        row->setToolTip(0, client.address);
    }
    m_noClients->setVisible(m_clients.isEmpty());
    m_list->setVisible(!m_clients.isEmpty());
}

}  // namespace qs::app

#include "moc_external_client_panel.cpp"
