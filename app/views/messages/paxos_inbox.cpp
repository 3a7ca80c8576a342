#include "app/views/messages/paxos_inbox.h"

#include <QCheckBox>
#include <QVBoxLayout>

#include "app/ui/style/type.h"
#include "app/ui/widgets/label.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr int LettersRefreshMs = 100;
constexpr int LowInbox = 560;  ///< below this height, the messages and a part below them need low rows

}  // namespace

PaxosInbox::PaxosInbox(const Context& context, QWidget* parent)
    : QWidget(parent),
      m_context(context),
      m_byHand(new QCheckBox(tr("&By hand: each message waits for you"), this)),
      m_count(new Label(this)),
      m_list(new MessageList(context, this)),
      m_column(new QVBoxLayout(this)) {
    m_byHand->setObjectName(u"inboxByHand"_s);
    m_count->setObjectName(u"inboxCount"_s);
    m_count->setForegroundRole(QPalette::PlaceholderText);
    m_column->setContentsMargins(16, 0, 16, 16);
    m_column->addWidget(m_byHand);
    m_column->addWidget(m_count);
    m_column->addWidget(m_list, 1);
    setFocusProxy(m_list);
    m_soon.setSingleShot(true);
    m_soon.setInterval(LettersRefreshMs);
    connect(&m_soon, &QTimer::timeout, this, &PaxosInbox::refreshNow);
    connect(&context.run.index, &TraceIndex::updated, this, [this] {
        if (isVisible() && !m_soon.isActive()) m_soon.start();
    });
    connect(&context.run.index, &TraceIndex::momentChanged, this, &PaxosInbox::refreshNow);
    connect(&context.run.state, &ViewState::filterChanged, this, &PaxosInbox::refreshNow);
    connect(&context.live, &LiveFacts::timeChanged, this, &PaxosInbox::refreshByHand);
    connect(&context.live, &LiveFacts::refreshAsked, this, &PaxosInbox::refreshNow);
    connect(m_byHand, &QCheckBox::clicked, &context.live, &LiveFacts::byHandAsked);
    refreshNow();
}

void PaxosInbox::refreshNow() {
    m_list->refresh();
    refreshByHand();
    const int messages = m_list->messages().messages();
    m_count->setText(messages == 0 ? tr("No message is under way.") : tr("%n message(s) under way", nullptr, messages));
}

/// A challenge is played by hand. There the switch is only needed to return to that.
void PaxosInbox::refreshByHand() {
    const bool byHand = m_context.live.pace().byHand;
    m_byHand->setChecked(byHand);
    m_byHand->setVisible(!m_isPlayed && !(m_hasPart && byHand));
}

void PaxosInbox::addBelow(QWidget* part) {
    m_column->addWidget(part);
    m_hasPart = true;
    refreshByHand();
}

void PaxosInbox::showMessages(bool on) {
    m_count->setVisible(on);
    m_list->setVisible(on);
    m_column->setStretchFactor(m_list, on ? 1 : 0);
}

void PaxosInbox::hideByHand() {
    m_isPlayed = true;
    refreshByHand();
}

void PaxosInbox::resizeEvent(QResizeEvent* event) {
    m_list->setLowRows(m_hasPart && height() < scaled(LowInbox));
    QWidget::resizeEvent(event);
}

void PaxosInbox::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    refreshNow();
}

}  // namespace qs::app

#include "moc_paxos_inbox.cpp"
