#include "app/workspaces/debug/connect_string_bar.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QMenu>
#include <QPushButton>
#include <QToolButton>
#include <set>

#include "app/ui/style/fonts.h"
#include "app/ui/widgets/builders.h"
#include "app/ui/widgets/label.h"
#include "app/views/common/connect_string_field.h"

namespace qs::workspaces {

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

}  // namespace

ConnectStringBar::ConnectStringBar(const model::ViewContext& context, const QString& host, QWidget* parent)
    : QWidget(parent),
      m_context(context),
      m_code(ui::makeToolButton(u"copyClientCode"_s, tr("Copy code"),
                                tr("Copy a command or code that connects to this ensemble"), this)),
      m_count(new ui::Label(this)) {
    auto* text = ui::muted(new ui::Label(tr("Connect your program to"), this));
    auto* address = new views::ConnectStringField(context.live, host, u"debugAddress"_s);
    m_count->setObjectName(u"programCount"_s);

    m_code->setMenu(new QMenu(m_code));
    m_code->menu()->setToolTipsVisible(true);
    ui::openMenuOnPress(*m_code);
    connect(&context.live, &model::LiveStatus::connectionsChanged, this,
            [this, address] { fillCodeMenu(address->text()); });
    fillCodeMenu(address->text());

    auto* row = ui::hbox(this, {16, 0, 16, 0}, {text, {address, 1}, m_code, ui::Spacer{}, m_count});
    row->setSpacing(12);
    refresh();
}

void ConnectStringBar::fillCodeMenu(const QString& address) {
    m_code->setEnabled(!address.isEmpty());
    m_code->menu()->clear();
    for (const ClientSnippet& snippet : clientSnippets(address)) {
        QAction* action = m_code->menu()->addAction(snippet.library, this, [this, snippet] {
            QGuiApplication::clipboard()->setText(snippet.code);
            emit m_context.live.noticePosted(tr("Copied the code for %1.").arg(snippet.library));
        });
        action->setToolTip(snippet.code);
    }
}

void ConnectStringBar::refresh() {
    setFixedHeight(ui::scaled(Height));
    if (m_context.live.capabilities().isReadOnly) hide();  // Nothing can connect to a recording.
    std::set<SessionId> sessions;  // an isolated client may briefly have two connections for one session
    for (const auto& [connection, client] : m_context.run.index.clients())
        if (client.isExternal && client.session) sessions.insert(client.session);
    const auto programs = static_cast<int>(sessions.size());
    m_count->setText(programs == 0 ? tr("No programs connected") : tr("%n program(s) connected", nullptr, programs));
}

}  // namespace qs::workspaces

#include "moc_connect_string_bar.cpp"
