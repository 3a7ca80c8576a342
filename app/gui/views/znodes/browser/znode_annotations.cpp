#include "app/gui/views/znodes/browser/znode_annotations.h"

#include <algorithm>

#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/gui/views/znodes/browser/tree_diff.h"
#include "app/model/store/txn_text.h"
#include "app/model/text/protocol_presenter.h"

namespace qs::views {

using namespace Qt::StringLiterals;

std::optional<Zxid> ZnodeAnnotations::recentWrite() const {
    if (!m_index.nodes().contains(m_shown)) return std::nullopt;

    const model::NodeState& node = m_index.node(m_shown);
    const bool isRecent = node.lastAppliedTxn && m_index.now() - node.lastAppliedAt < model::NewValueDuration;
    return isRecent ? std::optional(node.lastAppliedZxid) : std::nullopt;
}

bool ZnodeAnnotations::refresh(NodeId shown, const tree::Tree& tree) {
    m_shown = shown;
    m_shownZxid = tree.lastZxid();
    std::map<NodeId, tree::Tree> others;
    for (const auto& [id, node] : m_index.nodes()) {
        // A restarted node has its data on disk, but applies its log only after it has joined a leader.
        const bool isLoaded = node.isServing || node.lastAppliedZxid >= m_index.tables().zxid(node.lastCommittedTxn);
        if (!node.isAlive || !isLoaded) continue;

        const tree::Tree other = model::effectiveTreeOf(m_index, node);
        if (!haveSameFingerprint(other, tree)) others.emplace(id, other);
    }

    const auto isSame = [](const auto& a, const auto& b) {
        return a.first == b.first && haveSameFingerprint(a.second, b.second);
    };
    const bool haveWatchesChanged = m_watches.refresh();
    const bool hasChanged =
        haveWatchesChanged || isHighlightStale() || !std::ranges::equal(others, m_otherTrees, isSame);
    m_otherTrees = std::move(others);
    m_recentWrite = recentWrite();
    return hasChanged;
}

/// A parent is highlighted too, because the child may be deleted or collapsed.
bool ZnodeAnnotations::isChanged(const std::string& path, const tree::Znode& znode) const {
    return znode.mzxid == m_recentWrite || (path != "/" && znode.pzxid == m_recentWrite);
}

QString ZnodeAnnotations::ownerOf(const tree::Znode& znode) const {
    return abbreviated(model::clientListName(znode.owner, m_clients.requests));
}

QList<ZnodeBadge> ZnodeAnnotations::replicaBadges(const std::string& path, const tree::Znode& znode) const {
    QStringList lines;
    bool areAllBehind = true;
    for (const auto& [id, tree] : m_otherTrees) {
        const tree::Znode* other = tree.find(path);
        if (other && other->data == znode.data) continue;

        areAllBehind &= tree.lastZxid() < m_shownZxid;
        lines << (other ? tr("Node %1 has %2.").arg(toQString(id), model::TxnText::describeData(other->data))
                        : tr("Node %1 does not have this znode.").arg(toQString(id)));
    }
    if (lines.isEmpty()) return {};

    const QString count = QString::number(lines.size());
    return {{.kind = ZnodeBadge::Kind::Difference,
             .text = (areAllBehind ? tr("%1 behind") : tr("%1 different")).arg(count),
             .shortText = u'\u2260' + count,
             .details = lines.join(u'\n')}};
}

QList<ZnodeBadge> ZnodeAnnotations::watchBadges(const std::string& path) const {
    constexpr std::size_t MaxNames = 5;
    const std::set<SessionId> sessions = m_watches.watchersOf(path);
    if (sessions.empty()) return {};

    const auto nameOf = [this](SessionId session) {
        return abbreviated(model::clientListName(session, m_clients.requests));
    };
    const QString count = QString::number(sessions.size());
    const QString names =
        sessions.size() > MaxNames ? tr("%1 clients").arg(count) : toStringList(sessions, nameOf).join(u", "_s);
    return {{.kind = ZnodeBadge::Kind::Watch,
             .text = count,
             .shortText = count,
             .details = tr("Watched by %1.").arg(names)}};
}

}  // namespace qs::views
