#include "app/workspaces/debug/connect_string_bar.h"

#include <QPushButton>
#include <set>

#include "app/ui/style/fonts.h"
#include "app/ui/widgets/builders.h"
#include "app/ui/widgets/label.h"
#include "app/views/common/connect_string_field.h"

namespace qs::app {

using namespace Qt::StringLiterals;

ConnectStringBar::ConnectStringBar(const ViewContext& context, const QString& host, QWidget* parent)
    : QWidget(parent), m_context(context), m_count(new Label(this)) {
    auto* text = muted(new Label(tr("Connect your program to"), this));
    auto* address = new ConnectStringField(context.live, host, u"debugAddress"_s);
    m_count->setObjectName(u"programCount"_s);
    auto* row = hbox(this, {16, 0, 16, 0}, {text, {address, 1}, Spacer{}, m_count});
    row->setSpacing(12);
    refresh();
}

void ConnectStringBar::refresh() {
    setFixedHeight(scaled(Height));
    if (m_context.live.capabilities().isReadOnly) hide();  // Nothing can connect to a recording.
    std::set<SessionId> sessions;  // an isolated client may briefly have two connections for one session
    for (const auto& [connection, client] : m_context.run.index.clients())
        if (client.isExternal && client.session) sessions.insert(client.session);
    const auto programs = static_cast<int>(sessions.size());
    m_count->setText(programs == 0 ? tr("No programs connected") : tr("%n program(s) connected", nullptr, programs));
}

}  // namespace qs::app

#include "moc_connect_string_bar.cpp"
