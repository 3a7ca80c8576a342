#include "app/gui/views/znodes/browser/trace_znode_source.h"

#include <QTimer>
#include <algorithm>
#include <utility>

#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/views/znodes/browser/znode_annotations.h"
#include "app/gui/views/znodes/editor/data_format.h"
#include "app/model/store/time_slice.h"
#include "app/model/znodes/subtree.h"
#include "engine/zookeeper/tree/acl.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

/// Combines the two replicas' versions of a znode. One of `a` and `b` may be null.
ZnodeSource::Entry combinedEntry(std::string_view name, const tree::Znode* a, const tree::Znode* b) {
    return {std::string(name), std::max(a ? a->mzxid : Zxid{}, b ? b->mzxid : Zxid{}),
            std::max(a ? a->childCount : 0, b ? b->childCount : 0)};
}

bool isProtected(const tree::Znode& znode) {
    return !tree::permits(znode.acl, tree::AclPermission::Read, {});
}

struct Child {
    std::string_view name;
    const tree::Znode* znode;
};

/// Returns up to one page of children plus the first child of the next page. The results point into `tree`.
std::vector<Child> childrenFrom(const tree::Tree& tree, const std::string& path, const std::string& from) {
    std::vector<Child> out;
    const std::string prefix = model::childPath(path, {});
    tree.forEachFrom(prefix + from, [&](std::string_view child, const tree::Znode& znode) {
        // Skip the root, which is the only znode that can appear in the range of its own children.
        if (child == path) return true;
        if (!child.starts_with(prefix) || child.find('/', prefix.size()) != std::string_view::npos) return false;

        out.push_back({child.substr(prefix.size()), &znode});
        return out.size() <= ZnodeSource::MaxEntriesPerPage;
    });
    return out;
}

/// Walks a snapshot of a tree on the GUI thread, one time slice per event loop iteration.
class SnapshotWalk : public model::ZnodeWalk {
public:
    SnapshotWalk(const tree::Tree& tree, const std::string& root, QObject* parent)
        : model::ZnodeWalk(parent), m_tree(tree), m_root(root), m_next(root) {
        QTimer::singleShot(0, this, &SnapshotWalk::step);
    }

private:
    void step() {
        const model::TimeSlice slice;
        const std::size_t levels = tree::pathDepth(m_root);
        bool isPaused = false;
        m_tree.forEachFrom(std::exchange(m_next, {}), [&](std::string_view path, const tree::Znode& znode) {
            isPaused = m_isStopped || slice.hasExpired();
            m_next = path;
            const bool isInSubtree = levels == 0 || tree::ancestorAtDepth(path, levels) == m_root;
            if (!isPaused && isInSubtree) emit znodeVisited(m_next, znode, std::ssize(*znode.data));
            return !isPaused;
        });

        if (m_isStopped) return;
        if (!isPaused) return emit finished({});
        QTimer::singleShot(0, this, &SnapshotWalk::step);
        emit progressChanged();
    }

    const tree::Tree m_tree;
    const std::string m_root;
    std::string m_next;  ///< The path at which the next step resumes.
};

}  // namespace

TraceZnodeSource::TraceZnodeSource() {
    connect(&m_comparison, &TreeComparison::changed, this, &ZnodeSource::appearanceChanged);
}

void TraceZnodeSource::setTrees(const tree::Tree& tree, const std::optional<tree::Tree>& other) {
    const bool isUpdate = std::exchange(m_hasTree, true) && m_other.has_value() == other.has_value();
    const bool isUnchanged =
        isUpdate && haveSameFingerprint(m_tree, tree) && (!other || haveSameFingerprint(*m_other, *other));
    if (!isUnchanged) {
        const tree::Tree before = std::exchange(m_tree, tree);
        const std::optional<tree::Tree> otherBefore = std::exchange(m_other, other);
        if (!isUpdate) {
            emit entriesChanged({}, false);
        } else if (reportChanges(before, tree) && other) {
            reportChanges(*otherBefore, *other);
        }
    }

    if (other) {
        m_comparison.compare(tree, *other);
    } else {
        m_comparison.clear();
    }
}

bool TraceZnodeSource::reportChanges(const tree::Tree& before, const tree::Tree& now) {
    std::vector<std::string> paths;
    // Count the visited znodes to limit the traversal. Trees from different replicas share no structure, so comparing
    // them would visit every znode.
    std::size_t seen = 0;
    now.forEachDifference(before, [&](std::string_view path, const tree::Znode* was, const tree::Znode* is) {
        if (!was || !is || was->mzxid != is->mzxid || was->childCount != is->childCount) paths.emplace_back(path);
        return ++seen <= MaxEntriesPerPage;
    });

    emit entriesChanged(paths, seen <= MaxEntriesPerPage);
    return seen <= MaxEntriesPerPage;
}

void TraceZnodeSource::clear() {
    m_hasTree = false;
    emit entriesChanged({}, false);
    m_tree = tree::Tree();
    m_other.reset();
    m_comparison.clear();
}

void TraceZnodeSource::setReplicaNames(const QString& here, const QString& there) {
    if (here != m_here || there != m_there) m_comparison.clear();
    m_here = here;
    m_there = there;
}

const tree::Znode* TraceZnodeSource::find(std::string_view path) const {
    const tree::Znode* here = m_tree.find(path);
    return here || !m_other ? here : m_other->find(path);
}

std::optional<ZnodeSource::Entry> TraceZnodeSource::entry(const std::string& path) const {
    const tree::Znode* here = m_tree.find(path);
    const tree::Znode* there = m_other ? m_other->find(path) : nullptr;
    if (!m_hasTree || (!here && !there)) return std::nullopt;
    return combinedEntry(znodeName(path), here, there);
}

std::optional<ZnodeSource::Page> TraceZnodeSource::children(const std::string& path, const std::string& from) {
    const std::vector<Child> here = childrenFrom(m_tree, path, from);
    const std::vector<Child> there = m_other ? childrenFrom(*m_other, path, from) : std::vector<Child>();

    // Merge the two sorted lists.
    Page page;
    auto a = here.begin();
    auto b = there.begin();
    while (a != here.end() || b != there.end()) {
        const bool isHere = a != here.end() && (b == there.end() || a->name <= b->name);
        const bool isThere = b != there.end() && (a == here.end() || b->name <= a->name);
        const std::string_view name = isHere ? a->name : b->name;
        if (page.entries.size() == MaxEntriesPerPage) return Page{std::move(page.entries), std::string(name)};

        const tree::Znode* left = isHere ? a++->znode : nullptr;
        const tree::Znode* right = isThere ? b++->znode : nullptr;
        page.entries.push_back(combinedEntry(name, left, right));
    }
    return page;
}

model::ZnodeWalk* TraceZnodeSource::startWalk(const std::string& root, bool, QObject* parent) {
    return new SnapshotWalk(m_tree, root, parent);
}

QStringList TraceZnodeSource::columnTitles() const {
    return {tr("Znode")};
}

QVariant TraceZnodeSource::data(const std::string& path, int, int role) const {
    constexpr qsizetype MaxShownLength = 2000;  // A name can have a million characters.
    if (role == Qt::DisplayRole) return abbreviated(percentDecoded(toQString(znodeName(path))), MaxShownLength);

    const bool isDescription = role == Qt::ToolTipRole || role == Qt::AccessibleDescriptionRole;
    if (!isDescription && role != Qt::DecorationRole && role != ZnodeRow::Role) return {};

    const tree::Znode* znode = find(path);
    if (!znode) return {};
    if (isDescription) return describe(path, *znode);
    if (role == ZnodeRow::Role) return QVariant::fromValue(rowOf(path, *znode));
    return isProtected(*znode) ? QVariant(ui::lineIcon(ui::Icon::Lock)) : QVariant();
}

ZnodeRow TraceZnodeSource::rowOf(const std::string& path, const tree::Znode& znode) const {
    ZnodeRow row{.value = preview(path, znode), .badges = lifetimeBadges(znode)};
    if (const QString mark = markText(path); !mark.isEmpty())
        row.badges.append({.kind = ZnodeBadge::Kind::Difference, .text = mark, .shortText = mark.first(1)});
    if (const auto size = subtreeSizeOf(path))
        row.badges.append({.kind = ZnodeBadge::Kind::Plain,
                           .text = size->text(),
                           .shortText = model::SubtreeSizes::Size{0, size->bytes}.text()});
    if (!m_annotations) return row;

    if (!m_other) row.badges += m_annotations->replicaBadges(path, znode);
    row.badges += m_annotations->watchBadges(path);
    row.isChanged = m_annotations->isChanged(path, znode);
    return row;
}

QList<ZnodeBadge> TraceZnodeSource::lifetimeBadges(const tree::Znode& znode) const {
    const auto badge = [](const QString& text, const QString& shortText) {
        return QList<ZnodeBadge>{{.kind = ZnodeBadge::Kind::Plain, .text = text, .shortText = shortText}};
    };
    switch (znode.kind) {
        case tree::ZnodeKind::Persistent:
            break;
        case tree::ZnodeKind::Container:
            return badge(tr("container"), tr("container"));
        case tree::ZnodeKind::Ttl:
            return badge(tr("TTL"), tr("TTL"));
        case tree::ZnodeKind::Ephemeral:
            if (!m_annotations) return badge(tr("ephemeral"), tr("ephemeral"));
            return badge(tr("owner: %1").arg(m_annotations->ownerOf(znode)), m_annotations->ownerOf(znode));
    }
    return {};
}

/// Says as text everything that the row shows, or has no room for.
QString TraceZnodeSource::describe(const std::string& path, const tree::Znode& znode) const {
    const ZnodeRow row = rowOf(path, znode);
    QStringList lines{isProtected(znode) ? tr("%1  (protected)").arg(pathToolTip(path)) : pathToolTip(path)};
    if (!row.value.isEmpty()) lines << row.value;
    for (const ZnodeBadge& badge : row.badges)
        lines << (badge.details.isEmpty() ? badge.text : badge.details);
    return lines.join(u'\n');
}

QString TraceZnodeSource::markText(const std::string& path) const {
    switch (m_comparison.diff().kindOf(path)) {
        case DifferenceKind::OnlyLeft:
            return tr("+ only on %1").arg(m_here);
        case DifferenceKind::OnlyRight:
            return tr("\u2212 only on %1").arg(m_there);
        case DifferenceKind::Data:
            return tr("\u2260 data");
        case DifferenceKind::Acl:
            return tr("\u2260 ACL");
        case DifferenceKind::Stat:
            return tr("\u2260 versions");
        case DifferenceKind::None:
            break;
    }
    const int below = m_comparison.diff().differenceCountBelow(path);
    return below > 0 ? tr("\u2193 %n below", nullptr, below) : QString();
}

QString TraceZnodeSource::preview(const std::string& path, const tree::Znode& znode) const {
    QString here = dataPreviewText(znode.data, u"\""_s);
    const tree::Znode* there = m_other ? m_other->find(path) : nullptr;
    if (!there || m_comparison.diff().kindOf(path) != DifferenceKind::Data) return here;
    return tr("%1 | %2").arg(here, dataPreviewText(there->data, u"\""_s));
}

}  // namespace qs::views

#include "moc_trace_znode_source.cpp"
