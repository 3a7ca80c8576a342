// The branches of a simulated run, as the views see them. A view emits a request signal, and the window carries it out.
#pragma once

#include <QObject>
#include <optional>
#include <vector>

#include "engine/base/branch_header.h"

namespace qs::model {

class BranchComparison;

/// The time at which `branch` was forked from its parent.
struct BranchFork {
    VirtualTime time;
    std::size_t branch = 0;
};

class BranchState : public QObject {
    Q_OBJECT
public:
    enum class Mode {
        Unavailable,  ///< The backend is not a simulator, or a lesson controls the run.
        Ready,
        Replaying,  ///< A branch has been requested, and the views do not have all of its trace yet.
    };

    /// There is always at least one branch.
    const std::vector<BranchHeader>& all() const { return m_branches; }
    std::size_t current() const { return m_current; }
    Mode mode() const { return m_mode; }
    /// Returns true if no further branch can be created.
    bool isFull() const { return m_isFull; }
    /// Returns the branch that is shown beside the current one, or null.
    BranchComparison* comparison() const { return m_comparison; }

    /// Returns the protocol of the run, followed by those that can be shown beside it. Empty without a simulator.
    const std::vector<RivalProtocol>& protocols() const { return m_protocols; }
    void setProtocols(std::vector<RivalProtocol> protocols) { m_protocols = std::move(protocols); }
    /// Returns a name such as "ZAB" or "ZAB without rule 9".
    static QString nameOf(RivalProtocol protocol);
    /// Returns the letter that identifies a branch in the views, such as "B".
    static QString letterOf(std::size_t index);
    /// Returns the letter and the name of a branch, such as "B: kill leader at 4.003 s".
    QString labelOf(std::size_t index) const;
    /// Returns the parent of the current branch, or else the newest other branch. Requires: there are two branches.
    std::size_t closestRelative() const;
    /// Returns the forks in the history of the current branch.
    std::vector<BranchFork> forksOfCurrent() const;

    void setBranches(std::vector<BranchHeader> branches, std::size_t current, bool isFull);
    void setMode(Mode mode);
    /// The caller may destroy the previous comparison as soon as this function returns.
    void setComparison(BranchComparison* comparison);

signals:
    void changed();
    void comparisonChanged();
    /// Emitted when another branch has been requested.
    void replayStarted();
    /// Emitted just before the trace of that branch replaces the run.
    void runReplaced();
    /// `isActionPending` is true if the branch was started for a user action, which must be performed now.
    void replayFinished(bool isActionPending);

    /// Requests a new branch at the displayed position.
    void forkRequested(bool isActionPending);
    void switchRequested(std::size_t index);
    void renameRequested(std::size_t index, const QString& name);
    void removeRequested(std::size_t index);
    /// Requests that a branch be shown beside the current one. Pass nullopt to show only the current branch.
    void comparisonRequested(std::optional<std::size_t> index);
    /// Requests that another protocol run the commands of the current branch, and be shown beside it.
    void rivalRequested(qs::RivalProtocol rival);

private:
    std::vector<BranchHeader> m_branches{1};
    std::vector<RivalProtocol> m_protocols;
    std::size_t m_current = 0;
    Mode m_mode = Mode::Unavailable;
    bool m_isFull = false;
    BranchComparison* m_comparison = nullptr;
};

}  // namespace qs::model
