#include "app/views/messages/paxos_inbox.h"

#include <QCheckBox>

#include "app/ui/style/type.h"
#include "app/ui/widgets/builders.h"
#include "app/ui/widgets/label.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr int LowInbox = 560;  ///< below this height, the messages and a part below them need low rows

}  // namespace

PaxosInbox::PaxosInbox(const Context& context, QWidget* parent)
    : InboxPanel(context.run.index, context.run.state, context.live, InboxModel::Grouping::None, parent),
      m_live(context.live),
      m_count(named(new Label(this), u"inboxCount"_s)),
      m_list(new MessageList(context, m_model, this)) {
    m_count->setForegroundRole(QPalette::PlaceholderText);
    m_column->addWidget(m_count);
    m_column->addWidget(m_list, 1);
    setFocusProxy(m_list);
    refreshNow();
}

void PaxosInbox::refreshControls() {
    const bool byHand = m_live.speedSetting().byHand;
    m_byHand->setChecked(byHand);
    // A challenge uses manual delivery, so it needs the switch only to turn manual delivery back on.
    m_byHand->setVisible(!m_isPlayed && !(m_hasPart && byHand));
    const int messages = m_model.messageCount();
    m_count->setText(messages == 0 ? tr("No messages in flight.") : tr("%n message(s) in flight", nullptr, messages));
}

void PaxosInbox::addBelow(QWidget* part) {
    m_column->addWidget(part);
    m_hasPart = true;
    refreshControls();
}

void PaxosInbox::showMessages(bool on) {
    m_count->setVisible(on);
    m_list->setVisible(on);
    m_column->setStretchFactor(m_list, on ? 1 : 0);
}

void PaxosInbox::hideByHand() {
    m_isPlayed = true;
    refreshControls();
}

void PaxosInbox::resizeEvent(QResizeEvent* event) {
    m_list->setLowRows(m_hasPart && height() < scaled(LowInbox));
    QWidget::resizeEvent(event);
}

}  // namespace qs::app

#include "moc_paxos_inbox.cpp"
