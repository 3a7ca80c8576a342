#include "app/gui/tabs/learn/move_text.h"

#include <QCoreApplication>
#include <algorithm>

#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/model/text/paxos_text.h"
#include "app/model/text/site_text.h"
#include "engine/trace/command/command.h"

namespace qs::tabs {

namespace {

/// Describes a command whose nodes are numbers. An empty result means that there is no phrase for the command.
class MoveText {
    Q_DECLARE_TR_FUNCTIONS(MoveText)
public:
    explicit MoveText(const trace::Tables& tables) : m_tables(tables) {}

    QString operator()(const command::Kill& move) const { return tr("crash %1").arg(phraseOf(move.nodes)); }
    QString operator()(const command::PowerOff& move) const { return tr("power off %1").arg(phraseOf(move.nodes)); }
    QString operator()(const command::Restart& move) const { return tr("restart %1").arg(phraseOf(move.nodes)); }
    QString operator()(const command::HealAll&) const { return tr("heal all links"); }
    QString operator()(const command::Deliver& move) const { return tr("deliver %1").arg(phraseOf(move.messages)); }
    QString operator()(const command::Drop& move) const { return tr("drop %1").arg(phraseOf(move.messages)); }

    QString operator()(const command::Duplicate& move) const { return tr("duplicate %1").arg(phraseOf(move.messages)); }

    QString operator()(const command::FireTimer& move) const {
        return tr("fire the %1 timer of %2").arg(toQString(move.timer), phraseOf(move.nodes));
    }

    QString operator()(const command::Propose& move) const {
        return tr("propose %1 at %2").arg(abbreviated(toQString(move.value)), phraseOf(move.nodes));
    }

    QString operator()(const command::SetFault& move) const {
        const bool starts = move.fault.on;
        if (move.fault.kind == FaultKind::Frozen)
            return (starts ? tr("freeze %1") : tr("thaw %1")).arg(phraseOf(move.from));
        if (move.fault.kind == FaultKind::Hold && !move.bidirectional)
            return (starts ? tr("hold %1") : tr("release %1")).arg(phraseOf(move.messages()));
        if (move.fault.kind != FaultKind::Cut || !move.bidirectional) return {};

        const QString others = phraseOf(move.to, move.from);
        if (others.isEmpty()) return {};
        return (starts ? tr("cut %1 off from %2") : tr("reconnect %1 to %2")).arg(phraseOf(move.from), others);
    }

    QString operator()(const command::ClientRequest& move) const {
        const QString client = toQString(move.client);
        const QString path = abbreviated(toQString(move.path));
        if (move.verb == command::ClientVerb::Get) return tr("read %1 as %2").arg(path, client);
        if (move.verb != command::ClientVerb::Set && move.verb != command::ClientVerb::Create) return {};
        return tr("write \"%1\" to %2 as %3").arg(abbreviated(toQString(move.data)), path, client);
    }

    QString operator()(const command::SetSites& move) const {
        if (move.sites.empty()) return tr("remove the sites");

        QStringList parts;
        for (const Site& site : move.sites.list)
            if (!site.nodes.empty())
                parts << tr("%1 in %2").arg(model::nodesPhrase(site.nodes, m_tables), model::siteName(site));
        return tr("place %1").arg(parts.join(tr("; ")));
    }

    QString operator()(const auto&) const { return {}; }

    static QString nameOf(MoveKind kind) {
        switch (kind) {
            case MoveKind::Crash:
                return tr("crash, freeze or restart nodes");
            case MoveKind::Cut:
                return tr("cut or heal links");
            case MoveKind::Delay:
                return tr("delay or deliver messages");
            case MoveKind::Drop:
                return tr("drop messages");
            case MoveKind::Timer:
                return tr("fire timers");
            case MoveKind::Request:
                return tr("send requests");
            case MoveKind::Client:
                return tr("disrupt clients");
            case MoveKind::Place:
                return tr("move nodes between sites");
            case MoveKind::Other:
                return tr("change disks, clocks or members");
        }
        return {};
    }

private:
    QString phraseOf(const command::NodeSelection& nodes, const command::NodeSelection& excluded = {}) const {
        NodeSet out;
        for (const command::NodeSelector& each : nodes.set)
            if (each.node && !std::ranges::contains(excluded.set, each)) out.insert(each.node);
        return out.empty() ? QString() : model::nodesPhrase(out, m_tables);
    }

    QString phraseOf(const command::MessageSelector& messages) const {
        const QString kind = messages.kind ? toQString(*messages.kind) : tr("messages");
        const QString pattern = messages.bidirectional ? tr("%1 between %2 and %3") : tr("%1 from %2 to %3");
        return pattern.arg(kind, phraseOf(messages.from), phraseOf(messages.to));
    }

    const trace::Tables& m_tables;
};

}  // namespace

QString describeMove(const LessonMove& move, const trace::Tables& tables) {
    const auto parsed = command::parse(move.command);
    const QString phrase =
        parsed ? std::visit(MoveText(tables), static_cast<const command::CommandVariant&>(*parsed)) : QString();
    return phrase.isEmpty() ? abbreviated(toQString(move.command)) : phrase;
}

QString describeAllowedMoves(const TaskOptions& options) {
    if (options.allowedMoves == TaskOptions().allowedMoves)
        return MoveText::tr("Allowed: anything but changing disks, clocks or members.");

    const QStringList names = toStringList(options.allowedMoves, MoveText::nameOf);
    return MoveText::tr("Allowed: %1.").arg(names.join(MoveText::tr(", ")));
}

}  // namespace qs::tabs
