#include "engine/analysis/incidents/disk_monitor.h"

#include <algorithm>

namespace qs::analysis {

namespace {

/// A disk shows that it is slow only when something is written.
constexpr VirtualTime MaxDiskPause = VirtualTime::ofMs(5000);
/// The precision of the times of earlier records, and how many are kept. That is at least two minutes.
constexpr VirtualTime TimestampInterval{500};
constexpr std::size_t MaxTimestamps = 240'000;
/// The weight of an fsync in the moving average is one in this number.
constexpr std::int64_t AverageDivisor = 8;
/// An acceptor answers an outdated proposal without a write, but a leader repeats a proposal that gets no answer.
constexpr int MinUnansweredAccepts = 3;

}  // namespace

DiskMonitor::DiskMonitor(const ProcessMonitor& processes, SymptomSink& sink)
    : m_processes(processes), m_slowDisks(sink, MaxDiskPause) {}

void DiskMonitor::apply(const trace::Record& record) {
    if (m_timestamps.empty() || record.at - m_timestamps.back().at >= TimestampInterval) {
        if (m_timestamps.size() == MaxTimestamps) m_timestamps.pop_front();
        m_timestamps.push_back({record.seq, record.at});
    }

    if (reportsFsync(record)) {
        onDurable(record);
    } else if (isOneOf<trace::TxnLogged, trace::SlotProposed, trace::EntriesAppended>(record.event)) {
        Disk& disk = m_disks[record.node];
        disk.waitingSince = std::min(disk.waitingSince, record.at);
    } else if (isOneOf<trace::MessageSent, trace::MessageReceived>(record.event)) {
        onProposalTraffic(record);
    } else if (isOneOf<trace::NodeKilled, trace::TraceGap>(record.event)) {
        m_disks[record.node].waitingSince = VirtualTime::never();
    }
}

/// A Multi-Paxos acceptor has no record for the submission of its vote.
void DiskMonitor::onProposalTraffic(const trace::Record& record) {
    const auto* sent = trace::as<trace::MessageSent>(record);
    if (sent && (sent->kind == MessageKind::Accepted || sent->kind == MessageKind::Reject))
        m_disks[record.node].acceptCount = 0;

    const auto* received = trace::as<trace::MessageReceived>(record);
    if (!received || received->kind != MessageKind::Accept) return;

    Disk& disk = m_disks[record.node];
    if (++disk.acceptCount == MinUnansweredAccepts) disk.waitingSince = std::min(disk.waitingSince, record.at);
}

VirtualTime DiskMonitor::timeOf(std::uint64_t seq) const {
    const auto later = std::ranges::upper_bound(m_timestamps, seq, {}, &Timestamp::seq);
    return later == m_timestamps.begin() ? VirtualTime::never() : std::prev(later)->at;
}

void DiskMonitor::onDurable(const trace::Record& record) {
    Disk& disk = m_disks[record.node];
    const VirtualTime waitingSince = std::exchange(disk.waitingSince, VirtualTime::never());
    const VirtualTime previousEnd = std::exchange(disk.lastFsyncEnd, record.at);
    disk.acceptCount = 0;
    if (record.at == previousEnd) return;  // One fsync makes many writes durable.

    const VirtualTime submitted = std::min(waitingSince, timeOf(record.cause));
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
    if (disk.delays.addLongDelay(duration, record.at)) slow.mayBeStall = false;
}

SlowDisk& DiskMonitor::addSlowFsync(NodeId node, VirtualTime start, VirtualTime end, VirtualTime now) {
    SlowDisk& slow = m_slowDisks.add(node, node, start, end);
    if (slow.longest == VirtualTime{}) slow.usual = m_disks[node].usual;
    slow.longest = std::max(slow.longest, now - start);

    const VirtualTime silence = m_processes.lastSilenceWithin(node, start, now);
    if (!DelaySeries::explains(silence, now - start)) slow.mayBeStall = false;
    return slow;
}

void DiskMonitor::check(VirtualTime now) {
    for (const auto& [node, disk] : m_disks) {
        const VirtualTime start = std::max(disk.waitingSince, m_processes.workingSince(node));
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
