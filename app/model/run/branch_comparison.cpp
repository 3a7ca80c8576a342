#include "app/model/run/branch_comparison.h"

#include "app/common/plain_text.h"
#include "app/common/slow_motion.h"
#include "app/model/store/text.h"
#include "app/model/text/paxos_text.h"
#include "app/model/text/record_text.h"

namespace qs::app {

namespace {

/// Returns the text of the command that the record issues, or null if it is another kind of record.
const std::string* issuedCommandAt(const RecordStore& records, std::uint64_t seq) {
    const auto* issued = trace::as<trace::CommandIssued>(records.at(seq));
    return issued ? &records.tables().text(issued->text) : nullptr;
}

/// The simulator is deterministic, so two branches can diverge only at a command. Other details need no comparison.
bool haveSameRecord(const RecordStore& a, const RecordStore& b, std::uint64_t seq) {
    const trace::Record& one = a.at(seq);
    const trace::Record& other = b.at(seq);
    if (one.at != other.at || one.node != other.node || one.event.index() != other.event.index()) return false;
    return !issuedCommandAt(a, seq) || *issuedCommandAt(a, seq) == *issuedCommandAt(b, seq);
}

/// Says what a branch does at `time`, or next. `seq` is the first record that the branches do not share.
QString nextStepText(const Run& run, std::size_t branch, std::uint64_t seq, VirtualTime time) {
    constexpr VirtualTime Lookahead = VirtualTime::ofMs(100);
    constexpr qsizetype MaxLength = 48;
    const RecordStore& records = run.index.records();
    const QString letter = BranchState::letterOf(branch);
    for (; seq <= records.lastSeq() && records.at(seq).at <= time + Lookahead; ++seq) {
        const trace::Record& record = records.at(seq);
        if (const std::string* command = issuedCommandAt(records, seq)) {
            const QString pattern = record.at == time ? BranchComparison::tr("%1 runs \"%2\"")
                                                      : BranchComparison::tr("%1 runs \"%2\" later");
            return pattern.arg(letter, abbreviated(toQString(*command), MaxLength));
        }
        if (!record.node || slow_motion::isHeartbeatOrTimerRecord(record)) continue;
        return BranchComparison::tr("in %1, node %2 %3")
            .arg(letter, nodeDisplayName(record.node, records.tables()),
                 abbreviated(RecordText::describe(record, records.tables(), &run.clients), MaxLength));
    }
    return BranchComparison::tr("%1 does not").arg(letter);
}

}  // namespace

BranchComparison::BranchComparison(const Run& currentRun, LiveStatus& currentStatus, std::size_t branch)
    : m_current(currentRun),
      m_currentStatus(currentStatus),
      m_branch(branch),
      m_run(currentRun.index.settings()),
      m_sink(tr("Switch to this branch to change it.")) {
    for (const TraceIndex* index : {&currentRun.index, &std::as_const(m_run).index})
        connect(index, &TraceIndex::updated, this, &BranchComparison::findDifference);
    connect(&currentRun.index, &TraceIndex::cursorChanged, this, &BranchComparison::followCursor);
    connect(&currentStatus, &LiveStatus::displayTimeChanged, this, &BranchComparison::followCursor);
    const auto followAppearance = [this] { m_status.setAppearance(m_currentStatus.appearance()); };
    connect(&currentStatus, &LiveStatus::appearanceChanged, this, followAppearance);
    for (const auto signal :
         {&ViewState::selectionChanged, &ViewState::messageFilterChanged, &ViewState::mainViewChanged})
        connect(&currentRun.viewState, signal, this, &BranchComparison::followViewOptions);
    followAppearance();
    followViewOptions();
}

void BranchComparison::followViewOptions() {
    const ViewState& state = m_current.viewState;
    m_run.viewState.displayZnode(state.displayedZnode());
    m_run.viewState.setPingsShown(state.arePingsShown());
    m_run.viewState.setSequenceDiagramShown(state.isSequenceDiagramShown());
    m_run.viewState.setLogCollapsed(state.isLogCollapsed());
}

void BranchComparison::followCursor() {
    const TraceIndex& index = m_current.index;
    Cursor cursor{index.isLive() ? std::max(index.now(), m_currentStatus.displayTime()) : index.now()};
    // Several records can have the same time, so follow the record while the branches share it.
    const std::uint64_t seq = index.shownState().seq();
    if (!index.isLive() && seq <= m_equalUpTo && index.records().at(seq).at == cursor.time) cursor.recordSeq = seq;
    if (m_run.viewState.cursor() == cursor && !m_run.index.isLive()) return;
    m_run.viewState.setCursor(cursor);
    m_run.seekToCursor();
    m_status.setDisplayTime(cursor.time);
}

void BranchComparison::findDifference() {
    const RecordStore& a = m_current.index.records();
    const RecordStore& b = m_run.index.records();
    std::uint64_t seq = std::max({m_equalUpTo + 1, a.firstSeq(), b.firstSeq()});
    // A difference remains valid while its records are not in memory.
    const bool isInMemory = seq == m_equalUpTo + 1 && !m_current.index.hasLaterHistory();
    if (m_difference && !isInMemory) return followCursor();
    const QString before = summary();
    const std::uint64_t last = std::min(a.lastSeq(), b.lastSeq());
    for (; seq <= last && haveSameRecord(a, b, seq); ++seq)
        m_equalUpTo = seq;
    if (seq == m_equalUpTo + 1) {
        m_difference = describeDifference(seq);
    } else if (seq <= last) {
        m_difference = Difference{{a.at(seq).at}, {}};
    }
    followCursor();
    if (summary() != before) emit differenceChanged();
}

std::optional<BranchComparison::Difference> BranchComparison::describeDifference(std::uint64_t seq) const {
    const RecordStore& a = m_current.index.records();
    const RecordStore& b = m_run.index.records();
    // A trace that ends here differs only if the other one continues with a command that is already due.
    const auto isDue = [seq](const RecordStore& records, const TraceIndex& ended) {
        return issuedCommandAt(records, seq) && records.at(seq).at <= ended.liveState().now();
    };
    if (!a.contains(seq) && !isDue(b, m_current.index)) return std::nullopt;
    if (!b.contains(seq) && !isDue(a, m_run.index)) return std::nullopt;
    const auto timeIn = [seq](const RecordStore& records) {
        return records.contains(seq) ? records.at(seq).at : VirtualTime::never();
    };
    const VirtualTime time = std::min(timeIn(a), timeIn(b));
    const bool isInCurrent = timeIn(a) == time;
    QString first = nextStepText(m_current, m_currentStatus.branches().current(), seq, time);
    QString second = nextStepText(m_run, m_branch, seq, time);
    if (!isInCurrent || !issuedCommandAt(a, seq)) std::swap(first, second);  // Name the cause first.
    std::uint64_t last = seq;  // The position includes the immediate effects, so that the difference is visible.
    while (a.at(last + 1).cause >= seq && a.at(last + 1).at == time)
        ++last;
    return Difference{{time, isInCurrent ? last : 0}, tr("%1, while %2.").arg(first, second)};
}

QString BranchComparison::summary() const {
    if (!m_difference) return tr("The branches are identical so far.");
    const QString time = toQString(m_difference->position.time);
    if (m_difference->text.isEmpty()) return tr("The first difference is before %1.").arg(time);
    return tr("First difference at %1: %2").arg(time, m_difference->text);
}

}  // namespace qs::app

#include "moc_branch_comparison.cpp"
