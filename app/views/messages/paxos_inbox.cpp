#include "app/views/messages/paxos_inbox.h"

#include <QCheckBox>

#include "app/ui/style/fonts.h"
#include "app/ui/widgets/builders.h"
#include "app/ui/widgets/label.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr int CompactBelowHeight = 560;  ///< Below this height, a list with a footer uses compact rows.

}  // namespace

PaxosInbox::PaxosInbox(const ViewContext& context, QWidget* parent)
    : InboxPanel(context.run.index, context.run.viewState, context.live, InboxModel::Grouping::None, parent),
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
    const bool isManual = m_live.speedSetting().manualDelivery;
    m_manualDelivery->setChecked(isManual);
    // Challenges start with manual delivery, so they show the switch only while manual delivery is off.
    m_manualDelivery->setVisible(!m_isAutoPlay && !(m_hasFooter && isManual));
    const int messages = m_model.messageCount();
    m_count->setText(messages == 0 ? tr("No messages in flight.") : tr("%n message(s) in flight", nullptr, messages));
}

void PaxosInbox::addFooter(QWidget* footer) {
    m_column->addWidget(footer);
    m_hasFooter = true;
    refreshControls();
}

void PaxosInbox::setMessagesVisible(bool on) {
    m_count->setVisible(on);
    m_list->setVisible(on);
    m_column->setStretchFactor(m_list, on ? 1 : 0);
}

void PaxosInbox::hideManualDeliverySwitch() {
    m_isAutoPlay = true;
    refreshControls();
}

void PaxosInbox::resizeEvent(QResizeEvent* event) {
    m_list->setCompactRows(m_hasFooter && height() < scaled(CompactBelowHeight));
    QWidget::resizeEvent(event);
}

}  // namespace qs::app

#include "moc_paxos_inbox.cpp"
