#include "app/model/znodes/subtree_import.h"

#include <algorithm>
#include <set>

#include "app/model/clients/gui_client.h"
#include "engine/zookeeper/tree/acl_text.h"

namespace qs::model {

namespace {

using ImportAction = ImportStep::Action;

/// The child that is created and deleted to raise a sequence counter. Both happen in one multi, so no client sees it.
constexpr std::string_view SequenceChildName = "quorumscope-import-sequence";

bool isPublic(const tree::AclList& acl) {
    return isOpenFor(acl, tree::AclPermission::Read);
}

/// Returns true if the source's ACL would not reveal the data that the znode had before the import.
bool hasNoOldSecret(const ImportedZnode& znode) {
    return znode.hasData || !znode.originalAcl || isPublic(znode.originalAcl);
}

/// Returns true if the znode's current ACL would not reveal the source's data.
bool mayReceiveData(const ImportedZnode& znode) {
    return znode.hasAcl || znode.isUnlocked || isPublic(znode.source->acl);
}

bool mayReceiveAcl(const ImportedZnode& znode) {
    return znode.hasData || (znode.isUnlocked && hasNoOldSecret(znode));
}

/// Returns how far the next request raises the znode's sequence counter. Requires: the counter is too low.
std::uint32_t nextSequenceIncrease(const ImportedZnode& znode) {
    const std::size_t pairBytes = 2 * multiOperationBytes(znode.path.size() + SequenceChildName.size());
    const std::size_t limit = std::clamp<std::size_t>(MaxMultiBytes / pairBytes, 1, MaxMultiOps / 2);
    return std::min(znode.source->sequence - znode.sequence, static_cast<std::uint32_t>(limit));
}

void putData(client::Request& request, const tree::Data& data) {
    request.data = *data;
    request.isDataNull = !data;
}

}  // namespace

SubtreeImport::SubtreeImport(std::shared_ptr<const SubtreeFile> file, const tree::Tree& destination,
                             const ImportOptions& options)
    : m_file(std::move(file)), m_plan(planImport(*m_file, destination, options)) {}

// --- Requests ---

std::optional<client::Request> SubtreeImport::nextRequest() {
    QS_CHECK(m_inFlightCount == 0);
    while (m_next < m_plan.steps.size() && skips(m_plan.steps[m_next]))
        advance(1);
    if (m_next == m_plan.steps.size()) return std::nullopt;

    if (fitsInMulti(m_plan.steps[m_next])) return packMulti();
    m_inFlightCount = 1;
    return requestFor(m_plan.steps[m_next]);
}

bool SubtreeImport::skips(const ImportStep& step) {
    const ImportedZnode& znode = m_plan.znodes[step.znode];
    if (znode.isLeftOut) return true;

    const auto refuse = [&](CopyDifference::Cause cause) {
        recordFailure(step, cause);
        return true;
    };
    switch (step.action) {
        case ImportAction::Create:
            if (znode.parent && m_plan.znodes[*znode.parent].isLeftOut)
                return refuse(CopyDifference::Cause::ParentLeftOut);
            return false;
        case ImportAction::Unlock:
            return !temporaryAcl(znode);
        case ImportAction::SetData:
            if (!mayReceiveData(znode)) return refuse(CopyDifference::Cause::WouldExposeNewData);
            return false;
        case ImportAction::RaiseSequence:
            return znode.sequence >= znode.source->sequence;
        case ImportAction::SetAcl:
            if (znode.hasAcl) return true;
            if (mayReceiveAcl(znode)) return false;
            recordFailure(step, CopyDifference::Cause::WouldExposeOldData);
            // The step restores the original ACL instead, unless that could expose the new data.
            return !znode.isUnlocked || znode.mayHaveData;
    }
    return false;
}

/// The multi of a command cannot specify an ACL or a type.
bool SubtreeImport::fitsInMulti(const ImportStep& step) const {
    const ImportedZnode& znode = m_plan.znodes[step.znode];
    if (znode.isLeftOut || znode.isOversized) return false;
    if (step.action == ImportAction::SetData) return mayReceiveData(znode);
    if (step.action != ImportAction::Create) return false;

    const SubtreeZnode& source = *znode.source;
    const bool hasParent = !znode.parent || !m_plan.znodes[*znode.parent].isLeftOut;
    const bool expires = source.kind == tree::ZnodeKind::Container || source.kind == tree::ZnodeKind::Ttl;
    return hasParent && !expires && *source.acl == *tree::openAcl();
}

client::Request SubtreeImport::packMulti() {
    const std::size_t limit = m_next < m_sendSinglyUntil ? 1 : MaxMultiOps;
    const std::size_t end = std::min(m_plan.steps.size(), m_next + limit);

    client::Request multi{.verb = client::Verb::Multi};
    std::size_t bytes = 0;
    for (std::size_t index = m_next; index < end && fitsInMulti(m_plan.steps[index]); ++index) {
        const ImportedZnode& znode = m_plan.znodes[m_plan.steps[index].znode];
        bytes += multiOperationBytes(znode.path.size() + znode.source->data.size());
        if (bytes > MaxMultiBytes && !multi.operations.empty()) break;
        multi.operations.push_back(requestFor(m_plan.steps[index]));
    }
    m_inFlightCount = multi.operations.size();
    return multi;
}

client::Request SubtreeImport::requestFor(const ImportStep& step) const {
    const ImportedZnode& znode = m_plan.znodes[step.znode];
    const SubtreeZnode& source = *znode.source;
    client::Request out{.verb = client::Verb::SetAcl, .path = znode.path};

    switch (step.action) {
        case ImportAction::Create:
            out.verb = client::Verb::Create;
            out.acl = temporaryAcl(znode).value_or(*source.acl);
            out.container = source.kind == tree::ZnodeKind::Container;
            out.ttlMs = source.ttlMs;
            if (!znode.isOversized) putData(out, source.data);
            break;
        case ImportAction::Unlock:
            out.acl = temporaryAcl(znode).value();
            out.version = znode.aversion;
            break;
        case ImportAction::SetData:
            out.verb = client::Verb::Set;
            out.version = znode.version;
            putData(out, source.data);
            break;
        case ImportAction::RaiseSequence:
            return sequenceRequest(znode);
        case ImportAction::SetAcl:
            out.acl = mayReceiveAcl(znode) ? *source.acl : *znode.originalAcl;
            out.version = znode.aversion;
            break;
    }
    return out;
}

client::Request SubtreeImport::sequenceRequest(const ImportedZnode& znode) {
    const std::string child = childPath(znode.path, SequenceChildName);
    client::Request multi{.verb = client::Verb::Multi};
    for (std::uint32_t count = nextSequenceIncrease(znode); count > 0; --count) {
        multi.operations.push_back({.verb = client::Verb::Create, .path = child});
        multi.operations.push_back({.verb = client::Verb::Delete, .path = child});
    }
    return multi;
}

std::optional<std::vector<tree::Acl>> SubtreeImport::temporaryAcl(const ImportedZnode& znode) const {
    if (!znode.needsUnlocking) return std::nullopt;

    // A session without an identity can only grant permissions to everyone.
    const bool hasSecret = !hasNoOldSecret(znode) || !isPublic(znode.source->acl);
    if (m_isAnonymous && hasSecret) return std::nullopt;

    // The source's entries are included even if they must not grant anything yet, so that the server rejects an invalid
    // one before the data is replaced.
    std::vector<tree::Acl> acl = *znode.source->acl;
    if (!hasNoOldSecret(znode)) {
        for (tree::Acl& entry : acl)
            entry.perms = 0;
    }
    acl.push_back(m_isAnonymous ? tree::openAcl()->front() : tree::Acl{tree::AllPermissions, "auth", ""});
    acl.push_back(unfinishedImportMarker());
    return acl;
}

// --- Results ---

void SubtreeImport::handleResult(tree::ErrorCode error) {
    QS_CHECK(m_inFlightCount > 0);
    if (error == client::ConnectionLoss) return handleLoss();
    if (error == client::OperationTimeout) {
        m_inFlightCount = 0;
        return stop();
    }
    if (error != tree::ErrorCode::Ok) return handleRejection(error);

    for (std::size_t index = m_next; index < m_next + m_inFlightCount; ++index)
        handleSuccess(m_plan.steps[index]);

    // Raising a counter may take many requests. skips() ends that step.
    const bool repeats = m_plan.steps[m_next].action == ImportAction::RaiseSequence;
    advance(repeats ? 0 : m_inFlightCount);
}

void SubtreeImport::handleSuccess(const ImportStep& step) {
    ImportedZnode& znode = m_plan.znodes[step.znode];
    bool isChange = true;
    switch (step.action) {
        case ImportAction::Create:
            znode.isUnlocked = temporaryAcl(znode).has_value();
            znode.hasAcl = !znode.isUnlocked;
            znode.hasData = !znode.isOversized;
            if (znode.parent) ++m_plan.znodes[*znode.parent].sequence;
            break;
        case ImportAction::Unlock:
            znode.isUnlocked = true;
            ++znode.aversion;
            isChange = false;
            break;
        case ImportAction::SetData:
            znode.hasData = true;
            break;
        case ImportAction::RaiseSequence:
            znode.sequence += nextSequenceIncrease(znode);
            break;
        case ImportAction::SetAcl:
            znode.hasAcl = mayReceiveAcl(znode);
            znode.isUnlocked = false;
            isChange = znode.hasAcl;
            break;
    }

    if (!isChange || std::exchange(znode.isWritten, true)) return;
    int& count = znode.originalAcl ? m_updatedCount : m_createdCount;
    ++count;
}

void SubtreeImport::handleRejection(tree::ErrorCode error) {
    if (m_inFlightCount > 1) {
        m_sendSinglyUntil = m_next + std::exchange(m_inFlightCount, 0);
        return;
    }

    const ImportStep& step = m_plan.steps[m_next];
    const bool unlocks = step.action == ImportAction::Create || step.action == ImportAction::Unlock;
    const bool usedAuthScheme = unlocks && m_plan.znodes[step.znode].needsUnlocking && !m_isAnonymous;
    if (usedAuthScheme && error == tree::ErrorCode::InvalidAcl) {
        m_isAnonymous = true;
        m_inFlightCount = 0;
        return;
    }

    recordFailure(step, CopyDifference::Cause::Rejected, error);
    advance(1);
}

/// A lost response stops the import, because a final ACL could prevent a repeated import from adding what is missing.
/// But a server also closes the connection if a request is too large, and a repeated import would stop there again.
void SubtreeImport::handleLoss() {
    const ImportStep& step = m_plan.steps[m_next];
    ImportedZnode& znode = m_plan.znodes[step.znode];
    if (step.action != ImportAction::SetData || !znode.isOversized) return stop();

    znode.mayHaveData = true;
    recordFailure(step, CopyDifference::Cause::Oversized);
    advance(1);
}

void SubtreeImport::stop() {
    const std::size_t firstUnsent = m_next + m_inFlightCount;
    std::set<std::size_t> parentsInDoubt;  // A create in flight may have raised their counters.
    for (; m_next < m_plan.steps.size(); advance(1)) {
        const ImportStep& step = m_plan.steps[m_next];
        const ImportedZnode& znode = m_plan.znodes[step.znode];
        const bool hasSequence = step.action == ImportAction::RaiseSequence && znode.sequence >= znode.source->sequence;
        const bool hasAcl = step.action == ImportAction::SetAcl && znode.hasAcl;
        if (hasSequence || hasAcl) continue;

        m_wasStopped = true;
        const bool isInFlight = m_next < firstUnsent;
        if (isInFlight && step.action == ImportAction::Create && znode.parent) parentsInDoubt.insert(*znode.parent);
        const bool isInDoubt = step.action == ImportAction::RaiseSequence && parentsInDoubt.contains(step.znode);
        using enum CopyDifference::Cause;
        recordFailure(step, isInFlight || isInDoubt ? OutcomeUnknown : Stopped);
    }
}

void SubtreeImport::recordFailure(const ImportStep& step, CopyDifference::Cause cause, tree::ErrorCode error) {
    using Aspect = CopyDifference::Aspect;
    switch (step.action) {
        case ImportAction::Create:
            return m_plan.addDifference(step.znode, Aspect::Znode, cause, error);
        case ImportAction::Unlock:
            return;  // The later steps may succeed anyway.
        case ImportAction::SetData:
            return m_plan.addDifference(step.znode, Aspect::Data, cause, error);
        case ImportAction::RaiseSequence:
            return m_plan.addDifference(step.znode, Aspect::Sequence, cause, error);
        case ImportAction::SetAcl:
            return m_plan.addDifference(step.znode, Aspect::Acl, cause, error);
    }
}

void SubtreeImport::advance(std::size_t stepCount) {
    m_next += stepCount;
    m_inFlightCount = 0;
    m_isAnonymous = false;
}

command::ClientRequest commandOf(const client::Request& request) {
    command::ClientRequest out;
    out.client = GuiClient::ClientName;
    out.verb = request.verb;
    out.path = request.path;
    out.data = request.data;
    out.version = request.version;
    out.container = request.container;
    out.ttlMs = request.ttlMs;

    const bool hasDefaultAcl = request.verb == client::Verb::Create && request.acl == *tree::openAcl();
    if (!hasDefaultAcl) out.acl = tree::formatAcl(request.acl);
    for (const client::Request& each : request.operations)
        out.parts.push_back({.verb = each.verb, .path = each.path, .data = each.data, .version = each.version});
    return out;
}

}  // namespace qs::model
