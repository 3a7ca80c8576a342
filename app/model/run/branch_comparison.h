// A second run that is shown beside the current branch: another branch, or another protocol under the same commands.
// Its cursor follows the position that the current branch displays, and its trace is searched for the first difference.
// The owner supplies that trace.
#pragma once

#include "app/model/run/view_context.h"

namespace qs::model {

class BranchComparison : public QObject {
    Q_OBJECT
public:
    struct Difference {
        Cursor position;  ///< A position in the current branch.
        QString text;     ///< A sentence that says what each branch does there, or empty if that is unknown.
    };

    /// `currentRun` and `currentStatus` belong to the current branch, and must outlive this object.
    BranchComparison(const Run& currentRun, LiveStatus& currentStatus, std::size_t branch);

    /// `settings` describes the ensemble of `rival`.
    BranchComparison(const Run& currentRun, LiveStatus& currentStatus, RivalProtocol rival,
                     const trace::EnsembleSettings& settings);

    /// Exactly one of these is set.
    std::optional<std::size_t> branch() const { return m_branch; }
    std::optional<RivalProtocol> rival() const { return m_rival; }
    /// Returns the heading of the current or of the other run, such as "B: Multi-Paxos".
    QString labelOf(bool isCurrent) const;
    /// Records a command that the rival could not execute. From the first such `time` on, the runs are not compared.
    void noteRefusal(VirtualTime time, const QString& command);
    /// Returns the context for the views of the other branch. Its sink accepts no commands.
    ViewContext context() { return {m_run, m_sink, m_status}; }
    /// Returns nullopt while the branches are identical up to the end of the current one.
    const std::optional<Difference>& firstDifference() const { return m_difference; }
    /// Says how the data and the invariants of the runs differ at the playhead.
    QString outcome() const;
    /// Describes the first difference between two branches, or says since when two protocols have had their leaders.
    QString summary() const;

signals:
    /// Emitted when outcome() or summary() may have changed.
    void changed();

private:
    BranchComparison(const Run& currentRun, LiveStatus& currentStatus, const trace::EnsembleSettings& settings);
    QString currentLetter() const;
    QString otherLetter() const;
    /// Requires: exactly one of the runs violates an invariant.
    QString violatorLetter() const;
    QString rivalSummary() const;
    void followDisplayedZnode();
    void followCursor();
    void followViewOptions();
    void findDifference();
    void findUnrepeatableCommand();
    void stopComparing(VirtualTime time, const QString& reason);
    std::optional<Difference> describeDifference(std::uint64_t seq) const;

    const Run& m_current;
    const LiveStatus& m_currentStatus;
    std::optional<std::size_t> m_branch;
    std::optional<RivalProtocol> m_rival;
    VirtualTime m_incomparableFrom = VirtualTime::never();
    QString m_incomparableReason;
    std::uint64_t m_examinedSeq = 0;  ///< The last record that findUnrepeatableCommand() has read.
    Run m_run;
    LiveStatus m_status;
    ReadOnlySink m_sink;
    std::uint64_t m_equalUpTo = 0;  ///< The traces are known to be equal up to this record.
    std::optional<Difference> m_difference;
};

}  // namespace qs::model
