#include "app/workspaces/debug/connect_string_bar.h"

#include <QPushButton>
#include <algorithm>
#include <set>

#include "app/ui/style/fonts.h"
#include "app/ui/widgets/builders.h"
#include "app/ui/widgets/code_snippet_box.h"
#include "app/ui/widgets/label.h"

namespace qs::app {

using namespace Qt::StringLiterals;

ConnectStringBar::ConnectStringBar(const ViewContext& context, const QString& host, QWidget* parent)
    : QWidget(parent), m_context(context), m_host(host), m_address(new CodeSnippetBox(this)), m_count(new Label(this)) {
    auto* text = muted(new Label(tr("Connect your program to"), this));
    m_address->setObjectName(u"debugAddress"_s);
    m_address->setAccessibleName(text->text());
    m_address->setPlaceholderText(tr("not listening"));
    m_address->setLineWrapMode(QPlainTextEdit::NoWrap);
    m_count->setObjectName(u"programCount"_s);
    auto* row =
        hbox(this, {16, 0, 16, 0},
             {text, {m_address, 1}, m_address->makeCopyButton(tr("Copy the connect string")), Spacer{}, m_count});
    row->setSpacing(12);
    refresh();
}

void ConnectStringBar::refresh() {
    setFixedHeight(scaled(Height));
    if (m_context.live.capabilities().isReadOnly) hide();  // Nothing can connect to a recording.
    m_endpoints = withLastKnownPorts(m_context.live.endpoints(), m_endpoints);
    const QString address = connectString(m_endpoints, m_host);
    if (m_address->toPlainText() != address) m_address->setPlainText(address);
    const int letters = std::max<int>(static_cast<int>(address.size()), 24) + 3;
    m_address->setMaximumWidth(letters * m_address->fontMetrics().horizontalAdvance(u'0'));
    std::set<SessionId> sessions;  // an isolated client may briefly have two connections for one session
    for (const auto& [connection, client] : m_context.run.index.clients())
        if (client.isExternal && client.session) sessions.insert(client.session);
    const auto programs = static_cast<int>(sessions.size());
    m_count->setText(programs == 0 ? tr("No programs connected") : tr("%n program(s) connected", nullptr, programs));
}

}  // namespace qs::app

#include "moc_connect_string_bar.cpp"
