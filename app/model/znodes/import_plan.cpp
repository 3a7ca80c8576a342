#include "app/model/znodes/import_plan.h"

#include <algorithm>
#include <set>
#include <tuple>
#include <unordered_map>

namespace qs::model {

namespace {

/// ZooKeeper's default jute.maxbuffer, less an allowance for the header, a chroot and a temporary ACL.
constexpr std::size_t MaxCreateBytes = 0xfffff - 1024;

/// Servers remove duplicate entries, and the order of the entries has no effect.
bool haveSameEntries(const std::vector<tree::Acl>& a, const std::vector<tree::Acl>& b) {
    const auto setOf = [](const std::vector<tree::Acl>& acl) {
        std::set<std::tuple<std::string_view, std::string_view, std::int32_t>> out;
        for (const tree::Acl& entry : acl)
            out.emplace(entry.scheme, entry.id, entry.perms);
        return out;
    };
    return a == b || setOf(a) == setOf(b);
}

class ImportPlanner {
public:
    ImportPlanner(const SubtreeFile& file, const tree::Tree& destination, const ImportOptions& options)
        : m_file(file), m_destination(destination), m_options(options), m_work(file.znodes.size()) {}

    ImportPlan plan() && {
        addZnodes();
        for (std::size_t index = 0; index < m_work.size(); ++index)
            compare(index);
        limitSequenceIncreases();
        addSteps();
        return std::move(m_plan);
    }

private:
    using Action = ImportStep::Action;
    using Aspect = CopyDifference::Aspect;
    using Cause = CopyDifference::Cause;

    /// What one znode of the file needs.
    struct Work {
        bool isUnreadable = false;  ///< The existing znode or one of its ancestors cannot be read.
        bool creates = false;
        bool setsData = false;
        bool setsAcl = false;
        bool checksSequence = false;  ///< The counter is lower than the source's before the import.
        std::uint32_t newChildCount = 0;
        std::uint64_t sequenceIncrease = 0;  ///< What the counter lacks after the new children have been created.
    };

    void addZnodes() {
        std::unordered_map<std::string_view, std::size_t> indexOf;
        for (const SubtreeZnode& source : m_file.znodes) {
            ImportedZnode znode{.path = resolvePath(m_options.target, source.path), .source = &source};
            const std::string_view path = source.path;
            if (!path.empty()) znode.parent = indexOf.at(path.substr(0, path.rfind('/')));
            indexOf.emplace(path, m_plan.znodes.size());
            m_plan.znodes.push_back(std::move(znode));
        }

        for (const std::string& path : m_file.unreadablePaths) {
            m_plan.znodes.push_back({.path = resolvePath(m_options.target, path)});
            m_plan.addDifference(m_plan.znodes.size() - 1, Aspect::Znode, Cause::NotExported);
        }
    }

    /// Returns why the import must not write the znode, or nullopt if it may.
    std::optional<Cause> obstacleTo(const ImportedZnode& znode, const tree::Znode* existing) const {
        const SubtreeZnode& source = *znode.source;
        if (m_options.access.reserves(znode.path)) return Cause::ReservedPath;
        if (znode.parent && m_work[*znode.parent].isUnreadable) return Cause::UnreadableDestination;
        if (znode.parent && m_plan.znodes[*znode.parent].isLeftOut) return Cause::ParentLeftOut;
        if (existing && existing->acl == tree::unknownAcl()) return Cause::UnreadableDestination;
        if (existing && existing->kind == tree::ZnodeKind::Ephemeral) return Cause::EphemeralDestination;

        if (source.kind == tree::ZnodeKind::Ephemeral) return Cause::EphemeralSource;
        if (m_options.access.isTraced && !hasTextForm(*source.acl)) return Cause::AclInCommand;
        return std::nullopt;
    }

    void compare(std::size_t index) {
        ImportedZnode& znode = m_plan.znodes[index];
        const SubtreeZnode& source = *znode.source;
        const tree::Znode* existing = m_destination.find(znode.path);

        if (const std::optional<Cause> obstacle = obstacleTo(znode, existing)) {
            const bool isSameEphemeral = obstacle == Cause::EphemeralDestination && source.kind == existing->kind &&
                                         source.data == existing->data && haveSameEntries(*source.acl, *existing->acl);
            if (!isSameEphemeral) m_plan.addDifference(index, Aspect::Znode, *obstacle);
            znode.isLeftOut = true;
            m_work[index].isUnreadable = obstacle == Cause::UnreadableDestination;
            return;
        }

        if (existing) {
            compareContent(index, *existing);
            compareKind(index, *existing);
        } else {
            planCreation(index);
        }

        if (source.quota && source.quota != quotaOf(m_destination, znode.path))
            m_plan.addDifference(index, Aspect::Quota, Cause::QuotaNotImported);
    }

    bool losesNull(const SubtreeZnode& source) const { return m_options.access.isTraced && !source.data; }

    void planCreation(std::size_t index) {
        ImportedZnode& znode = m_plan.znodes[index];
        const SubtreeZnode& source = *znode.source;
        const std::size_t overhead = znode.path.size() + aclBytes(*source.acl);
        znode.isOversized = source.data.size() > 0 && source.data.size() + overhead > MaxCreateBytes;

        m_work[index].creates = true;
        m_work[index].setsData = znode.isOversized;
        if (znode.parent) ++m_work[*znode.parent].newChildCount;
        if (losesNull(source)) m_plan.addDifference(index, Aspect::Data, Cause::NullInCommand);
    }

    static std::size_t aclBytes(const std::vector<tree::Acl>& acl) {
        constexpr std::size_t FixedBytes = 12;  // The permissions and two lengths.
        std::size_t out = 0;
        for (const tree::Acl& entry : acl)
            out += FixedBytes + entry.scheme.size() + entry.id.size();
        return out;
    }

    void compareContent(std::size_t index, const tree::Znode& existing) {
        ImportedZnode& znode = m_plan.znodes[index];
        const SubtreeZnode& source = *znode.source;
        znode.originalAcl = existing.acl;
        znode.version = existing.version;
        znode.aversion = existing.aversion;
        znode.sequence = static_cast<std::uint32_t>(existing.cversion);
        znode.isOversized = source.data.size() + znode.path.size() > MaxCreateBytes;

        // An interrupted import has left this znode half written, so there is nothing to preserve.
        const bool isUnfinished = std::ranges::contains(*existing.acl, unfinishedImportMarker());
        const bool overwrites = m_options.overwrites || isUnfinished;

        const bool isSameData = existing.data == source.data;
        znode.hasData = isSameData || (losesNull(source) && existing.data.size() == 0);
        m_work[index].setsData = !znode.hasData && overwrites;
        if (!znode.hasData && !overwrites) {
            m_plan.addDifference(index, Aspect::Data, Cause::NotOverwritten);
        } else if (!isSameData && losesNull(source)) {
            m_plan.addDifference(index, Aspect::Data, Cause::NullInCommand);
        }

        znode.hasAcl = haveSameEntries(*existing.acl, *source.acl);
        if (znode.hasAcl) return;
        const bool isHidden =
            !m_options.access.isTraced && haveSameEntries(*existing.acl, tree::maskDigests(*source.acl));
        if (isHidden) return m_plan.addDifference(index, Aspect::Acl, Cause::HiddenAcl);
        if (!overwrites) return m_plan.addDifference(index, Aspect::Acl, Cause::NotOverwritten);
        m_work[index].setsAcl = true;
    }

    void compareKind(std::size_t index, const tree::Znode& existing) {
        const SubtreeZnode& source = *m_plan.znodes[index].source;
        if (!m_options.access.isTraced) {
            const bool expires = source.kind == tree::ZnodeKind::Container || source.kind == tree::ZnodeKind::Ttl;
            if (expires) m_plan.addDifference(index, Aspect::Kind, Cause::HiddenKind);
            return;
        }

        if (!m_file.hasKinds) return;
        const std::int64_t ttlMs = existing.kind == tree::ZnodeKind::Ttl ? existing.ttlMs() : 0;
        if (existing.kind != source.kind || ttlMs != source.ttlMs)
            m_plan.addDifference(index, Aspect::Kind, Cause::FixedKind);
    }

    /// Restores the counters with the smallest increases first, so that as few as possible exceed the limit.
    void limitSequenceIncreases() {
        std::vector<std::pair<std::uint64_t, std::size_t>> increases;
        for (std::size_t index = 0; index < m_work.size(); ++index) {
            const ImportedZnode& znode = m_plan.znodes[index];
            if (znode.isLeftOut || znode.sequence >= znode.source->sequence) continue;
            const std::uint32_t lacking = znode.source->sequence - znode.sequence;
            increases.emplace_back(lacking - std::min(lacking, m_work[index].newChildCount), index);
        }
        std::ranges::sort(increases);

        std::uint64_t total = 0;
        for (const auto& [increase, index] : increases) {
            total += increase;
            if (total > MaxSequenceIncrease) {
                m_plan.addDifference(index, Aspect::Sequence, Cause::SequenceTooHigh);
                continue;
            }
            m_work[index].checksSequence = true;
            m_work[index].sequenceIncrease = increase;
            m_plan.sequenceIncrease = total;
        }
    }

    static bool needsUnlocking(const ImportedZnode& znode, const Work& work) {
        const bool deletesChildren = work.sequenceIncrease > 0;
        const bool createsChildren = deletesChildren || work.newChildCount > 0;
        const auto denies = [](const tree::AclList& acl, bool isNeeded, tree::AclPermission permission) {
            return isNeeded && !isOpenFor(acl, permission);
        };

        // An existing znode whose ACL stays in place is never unlocked.
        if (!work.creates && !work.setsAcl) return false;
        const tree::AclList& acl = work.creates ? znode.source->acl : znode.originalAcl;
        const bool mustProtectFirst =
            !work.creates && denies(znode.source->acl, work.setsData, tree::AclPermission::Read);
        return mustProtectFirst || denies(acl, work.setsData, tree::AclPermission::Write) ||
               denies(acl, createsChildren, tree::AclPermission::Create) ||
               denies(acl, deletesChildren, tree::AclPermission::Delete);
    }

    /// A znode gets its final ACL right after its last descendant, so that few znodes are unlocked at a time. Other
    /// counters are checked at the end, so that consecutive creates can share a multi.
    void addSteps() {
        std::vector<std::size_t> lastDescendant(m_work.size());
        for (std::size_t index = m_work.size(); index-- > 0;) {
            lastDescendant[index] = std::max(lastDescendant[index], index);
            if (const auto parent = m_plan.znodes[index].parent)
                lastDescendant[*parent] = std::max(lastDescendant[*parent], lastDescendant[index]);
        }

        for (std::size_t index = 0; index < m_work.size(); ++index) {
            addOpeningSteps(index);
            for (std::optional<std::size_t> done = index; done && lastDescendant[*done] == index;
                 done = m_plan.znodes[*done].parent) {
                if (!m_work[*done].setsAcl) continue;
                if (m_work[*done].checksSequence) m_plan.steps.push_back({*done, Action::RaiseSequence});
                m_plan.steps.push_back({*done, Action::SetAcl});
            }
        }

        for (std::size_t index = 0; index < m_work.size(); ++index) {
            const Work& work = m_work[index];
            if (work.checksSequence && !work.setsAcl) m_plan.steps.push_back({index, Action::RaiseSequence});
        }
    }

    void addOpeningSteps(std::size_t index) {
        ImportedZnode& znode = m_plan.znodes[index];
        Work& work = m_work[index];
        znode.needsUnlocking = needsUnlocking(znode, work);
        if (znode.needsUnlocking) work.setsAcl = true;

        if (work.creates) {
            m_plan.steps.push_back({index, Action::Create});
        } else if (znode.needsUnlocking) {
            m_plan.steps.push_back({index, Action::Unlock});
        }
        if (work.setsData) m_plan.steps.push_back({index, Action::SetData});
    }

    const SubtreeFile& m_file;
    const tree::Tree& m_destination;
    const ImportOptions& m_options;
    std::vector<Work> m_work;  ///< One element for each znode of the file.
    ImportPlan m_plan;
};

}  // namespace

bool isOpenFor(const tree::AclList& acl, tree::AclPermission permission) {
    return tree::permits(acl, permission, {});
}

tree::Acl unfinishedImportMarker() {
    return {.perms = 0, .scheme = "digest", .id = "quorumscope-import:unfinished"};
}

void ImportPlan::addDifference(std::size_t znode, CopyDifference::Aspect aspect, CopyDifference::Cause cause,
                               tree::ErrorCode error) {
    if (znodes[znode].isLeftOut) return;

    if (aspect == CopyDifference::Aspect::Znode) {
        znodes[znode].isLeftOut = true;
        // Aspect::Znode is the first aspect, so this erases all other differences of the znode.
        differences.erase(differences.lower_bound({znode, aspect}), differences.lower_bound({znode + 1, aspect}));
    }
    differences.insert_or_assign({znode, aspect}, CopyDifference{znodes[znode].path, aspect, cause, error});
}

ImportPlan planImport(const SubtreeFile& file, const tree::Tree& destination, const ImportOptions& options) {
    return ImportPlanner(file, destination, options).plan();
}

}  // namespace qs::model
