#include "app/shell/world_chip.h"

#include <QHelpEvent>
#include <QMenu>
#include <QToolTip>

#include "app/model/text/paxos_words.h"
#include "app/shell/run_files.h"

namespace qs::app {

using namespace Qt::StringLiterals;

QString WorldChip::bug() const {
    switch (m_run.index.setting().variant) {
        case ProtocolVariant::None:
            return {};
        case ProtocolVariant::EarlyAck:
            return tr("A bug is switched on: followers acknowledge a write before it is on their disks.");
        case ProtocolVariant::Notes:
            return tr("A bug is switched on: a promise does not tell what its acceptor has accepted.");
        case ProtocolVariant::Forgetful:
            return tr("A bug is switched on: acceptors forget their promises in a crash.");
        case ProtocolVariant::Half:
            return tr("A bug is switched on: half of the acceptors count as a quorum.");
    }
    return {};
}

WorldChip::WorldChip(const WindowFacts& facts, const Run& run, RunFiles& files) : m_facts(facts), m_run(run) {
    setObjectName(u"worldChip"_s);
    const int nodes = run.index.membership().all().size();
    setText(facts.capabilities.inMemory ? tr("Lab: ZAB, %n node(s)", nullptr, nodes)
                                        : tr("Servers: ZAB, %n node(s)", nullptr, nodes));
    const PaxosRules& roles = run.index.setting().paxos;
    if (!roles.all().empty())
        setText(roles.proposers == roles.acceptors ? tr("Lab: Paxos, %n node(s)", nullptr, nodes)
                                                   : tr("Lab: Paxos, three roles"));
    if (run.index.live().isLeaderless())
        setText(run.index.setting().store.isAlone() ? tr("Lab: AP store, %n node(s)", nullptr, nodes)
                                                    : tr("Lab: leaderless, %n node(s)", nullptr, nodes));
    if (!bug().isEmpty()) setText(tr("%1 - a bug is switched on").arg(text()));
    setAccessibleName(text());
    setPopupMode(QToolButton::InstantPopup);
    setFocusPolicy(Qt::TabFocus);
    auto* menu = new QMenu(this);
    for (const int voters : {3, 5, 7}) {
        menu->addAction(tr("A new Lab of &%n node(s)", nullptr, voters), &files,
                        [&files, voters] { files.beginLab(voters); });
    }
    menu->addAction(tr("A new Lab of &Paxos"), &files, &RunFiles::beginPaxos);
    menu->addSeparator();
    files.addBeginningsTo(*menu);
    setMenu(menu);
}

/// The tooltip says what the ensemble is doing at this moment, and what runs it.
bool WorldChip::event(QEvent* event) {
    if (event->type() != QEvent::ToolTip) return QToolButton::event(event);
    const TraceIndex& index = m_run.index;
    const QString kind = m_facts.capabilities.timeControl
                             ? tr("The nodes run in this process under virtual time. The same seed and the same "
                                  "commands give the same run.")
                             : tr("The nodes are server processes on this computer and run in real time.");
    const QString now = standingSentence(index);
    QToolTip::showText(static_cast<QHelpEvent*>(event)->globalPos(),
                       QStringList{now, m_facts.badge(), kind, bug()}.join(u"\n\n"_s).trimmed(), this);
    return true;
}

}  // namespace qs::app

#include "moc_world_chip.cpp"
