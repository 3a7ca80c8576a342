#include "app/gui/tabs/debug/connect_string_bar.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QMenu>
#include <QPushButton>
#include <QToolButton>

#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/label.h"
#include "app/gui/views/common/connect_string_field.h"

namespace qs::tabs {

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

ConnectStringBar::ConnectStringBar(const model::ViewContext& context, const QString& host)
    : m_context(context),
      m_code(ui::makeToolButton(u"copyClientCode"_s, tr("Copy code"),
                                tr("Copy a command or code that connects to this ensemble"), this)) {
    auto* owner = ui::muted(ui::named(new ui::Label(tr("Simulator"), this), u"debugAddressOwner"_s));
    owner->setVisible(context.live.capabilities().isInMemory);
    auto* address = new views::ConnectStringField(context.live, host, u"debugAddress"_s);

    ui::addMenuTo(*m_code);
    connect(&context.live, &model::LiveStatus::connectionsChanged, this,
            [this, address] { fillCodeMenu(address->text()); });
    fillCodeMenu(address->text());

    ui::hbox(this, ui::NoMargins, {ui::Stretch{}, owner, {address, 1}, m_code})->setSpacing(8);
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

void ConnectStringBar::setOffersCode(bool offersCode) {
    m_code->setVisible(offersCode);
}

}  // namespace qs::tabs

#include "moc_connect_string_bar.cpp"
