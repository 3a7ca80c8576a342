#include "app/views/messages/paxos_inbox_panel.h"

#include <QCheckBox>

#include "app/ui/style/fonts.h"
#include "app/ui/widgets/builders.h"
#include "app/ui/widgets/label.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

/// If the panel has a footer and is shorter than this many pixels, the message list uses compact rows.
constexpr int CompactBelowHeight = 560;

}  // namespace

PaxosInboxPanel::PaxosInboxPanel(const model::ViewContext& context, QWidget* parent)
    : InboxPanel(context.run.index, context.run.viewState, context.live, InboxModel::Grouping::None, parent),
      m_live(context.live),
      m_count(ui::muted(ui::named(new ui::Label(this), u"inboxCount"_s))),
      m_list(new PaxosMessageList(context, m_model, this)) {
    m_column->addWidget(m_count);
    m_column->addWidget(m_list, 1);
    setFocusProxy(m_list);
    refreshNow();
}

void PaxosInboxPanel::refreshControls() {
    const bool isManual = m_live.speedSetting().manualDelivery;
    m_manualDelivery->setChecked(isManual);
    // A panel with a footer belongs to a challenge. Challenges start in manual delivery, so the switch is needed only
    // if manual delivery has been turned off.
    m_manualDelivery->setVisible(!m_isAutoPlay && !(m_hasFooter && isManual));
    const int messages = m_model.messageCount();
    m_count->setText(messages == 0 ? tr("No messages in flight.") : tr("%n message(s) in flight", nullptr, messages));
}

void PaxosInboxPanel::addFooter(QWidget* footer) {
    m_column->addWidget(footer);
    m_hasFooter = true;
    refreshControls();
}

void PaxosInboxPanel::setMessagesVisible(bool on) {
    m_count->setVisible(on);
    m_list->setVisible(on);
    m_column->setStretchFactor(m_list, on ? 1 : 0);
}

void PaxosInboxPanel::hideManualDeliverySwitch() {
    m_isAutoPlay = true;
    refreshControls();
}

void PaxosInboxPanel::resizeEvent(QResizeEvent* event) {
    m_list->setCompactRows(m_hasFooter && height() < ui::scaled(CompactBelowHeight));
    QWidget::resizeEvent(event);
}

}  // namespace qs::views

#include "moc_paxos_inbox_panel.cpp"
