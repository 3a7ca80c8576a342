#include "engine/analysis/incidents/disk_monitor.h"

#include <algorithm>

namespace qs::analysis {

namespace {

/// A disk shows that it is slow only when something is written.
constexpr VirtualTime MaxDiskPause = VirtualTime::ofMs(5000);
constexpr std::size_t MaxTriggers = 65'536;
/// The weight of an fsync in the moving average is one in this number.
constexpr std::int64_t AverageDivisor = 8;

}  // namespace

DiskMonitor::DiskMonitor(const trace::EnsembleSettings& settings, const ProcessMonitor& processes, SymptomSink& sink)
    : m_settings(settings), m_processes(processes), m_slowDisks(sink, MaxDiskPause) {}

trace::EventTypeSet DiskMonitor::eventTypes() {
    using namespace trace;
    return EventTypeSet::of<MessageSent, MessageReceived, TxnLogged, SlotProposed, EntriesAppended, NodeKilled,
                            TraceGap>() |
           fsyncEvents();
}

void DiskMonitor::apply(const trace::Record& record) {
    const auto submit = [&](std::uint64_t position) { m_disks[record.node].writes.push_back({position, record.at}); };
    if (const auto* sent = trace::as<trace::MessageSent>(record)) {
        if (!sent->slot()) return;

        const MessageType& type = typeOf(sent->kind);
        const bool answersAccept = type.subject == MessageSubject::OneSlot || type.isRefusal;
        if (answersAccept) m_disks[record.node].unansweredSince = VirtualTime::never();
    } else if (const auto* received = trace::as<trace::MessageReceived>(record)) {
        onReceived(record, received->kind);
    } else if (reportsFsync(record)) {
        onDurable(record);
    } else if (const auto* logged = trace::as<trace::TxnLogged>(record)) {
        submit(logged->zxid.value);
    } else if (const auto* proposed = trace::as<trace::SlotProposed>(record)) {
        submit(proposed->slot);
    } else if (const auto* appended = trace::as<trace::EntriesAppended>(record)) {
        submit(appended->first);
    } else if (isOneOf<trace::NodeKilled, trace::TraceGap>(record.event)) {
        Disk& disk = m_disks[record.node];
        disk.writes.clear();
        disk.unansweredSince = VirtualTime::never();
    }
}

void DiskMonitor::onReceived(const trace::Record& record, MessageKind kind) {
    // A Multi-Paxos observer learns a proposal without voting for it.
    const MessagePurpose purpose = typeOf(kind).purpose;
    const bool isAccept = purpose == MessagePurpose::Proposal && typeOf(kind).subject == MessageSubject::OneSlot &&
                          m_settings.membership.voters.contains(record.node);
    if (!isAccept && purpose != MessagePurpose::Vote && purpose != MessagePurpose::Sync) return;

    Disk& disk = m_disks[record.node];
    if (disk.triggers.size() == MaxTriggers) disk.triggers.pop_front();
    disk.triggers.push_back({record.seq, record.at});
    if (isAccept) disk.unansweredSince = std::min(disk.unansweredSince, record.at);
}

VirtualTime DiskMonitor::takeSubmission(Disk& disk, const trace::Record& record) {
    const auto* persisted = trace::as<trace::Persisted>(record);
    const auto* accepted = trace::as<trace::SlotAccepted>(record);
    std::uint64_t position = accepted ? accepted->slot : 0;
    if (persisted && persisted->what == trace::PersistedKind::Txn) position = persisted->zxid.value;

    VirtualTime out = VirtualTime::never();
    for (; !disk.writes.empty() && disk.writes.front().position <= position; disk.writes.pop_front())
        out = std::min(out, disk.writes.front().at);

    // Writes become durable in order, so those that precede this one's trigger have been replaced or abandoned.
    for (; !disk.triggers.empty() && disk.triggers.front().seq <= record.cause; disk.triggers.pop_front())
        if (disk.triggers.front().seq == record.cause) out = std::min(out, disk.triggers.front().at);
    while (!disk.writes.empty() && !out.isNever() && disk.writes.front().at < out)
        disk.writes.pop_front();
    return out;
}

void DiskMonitor::onDurable(const trace::Record& record) {
    Disk& disk = m_disks[record.node];
    const VirtualTime submitted = takeSubmission(disk, record);
    const VirtualTime previousEnd = std::exchange(disk.lastFsyncEnd, record.at);
    disk.unansweredSince = VirtualTime::never();
    if (record.at == previousEnd) return;  // One fsync makes many writes durable.

    const VirtualTime start = std::max({submitted, previousEnd, m_processes.workingSince(record.node)});
    if (start.isNever()) return;

    const VirtualTime duration = record.at - start;
    disk.longestInSample = std::max(disk.longestInSample.value_or(duration), duration);
    if (duration < SlowStepTime) {
        disk.usual.us += disk.usual == VirtualTime{} ? duration.us : (duration.us - disk.usual.us) / AverageDivisor;
        disk.delays.addShortDelay();
        return;
    }

    SlowDisk& slow = addSlowFsync(record.node, start, record.at, record.at);
    if (disk.delays.addLongDelay(duration, record.at) && seesFsyncs()) slow.mayBeStall = false;
}

SlowDisk& DiskMonitor::addSlowFsync(NodeId node, VirtualTime start, VirtualTime end, VirtualTime now) {
    SlowDisk& slow = m_slowDisks.add(node, node, start, end);
    if (slow.longest == VirtualTime{}) slow.usual = m_disks[node].usual;
    slow.longest = std::max(slow.longest, now - start);

    const VirtualTime silence = m_processes.lastSilenceWithin(node, start, now);
    if (seesFsyncs() && !DelaySeries::explains(silence, now - start)) slow.mayBeStall = false;
    return slow;
}

void DiskMonitor::check(VirtualTime now) {
    for (const auto& [node, disk] : m_disks) {
        VirtualTime submitted = disk.unansweredSince;
        if (!disk.writes.empty()) submitted = std::min(submitted, disk.writes.front().at);

        const VirtualTime start = std::max({submitted, disk.lastFsyncEnd, m_processes.workingSince(node)});
        if (!start.isNever() && now - start >= SlowStepTime) addSlowFsync(node, start, VirtualTime::never(), now);
    }
    m_slowDisks.flush(now);
}

std::vector<Sample::Fsync> DiskMonitor::takeFsyncTimes() {
    std::vector<Sample::Fsync> out;
    for (auto& [node, disk] : m_disks)
        if (const auto longest = std::exchange(disk.longestInSample, std::nullopt)) out.push_back({node, *longest});
    return out;
}

}  // namespace qs::analysis
