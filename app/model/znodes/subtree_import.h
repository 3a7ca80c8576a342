// An import as a state machine without I/O, for the command line and the window. The caller sends the result of
// nextRequest(), passes the outcome to handleResult(), and repeats. A rejected write does not stop the import. It is
// recorded as a difference, and the steps that depend on it are skipped.
#pragma once

#include <memory>

#include "app/model/znodes/import_plan.h"
#include "engine/client/session/client.h"

namespace qs::model {

class SubtreeImport {
public:
    /// See planImport() for `destination`.
    SubtreeImport(std::shared_ptr<const SubtreeFile> file, const tree::Tree& destination, const ImportOptions& options);

    /// Returns the request to send, or nullopt if the import has ended. Requires: no request is in flight.
    std::optional<client::Request> nextRequest();
    /// `error` is the response's error code, client::ConnectionLoss if the outcome is unknown, or
    /// client::OperationTimeout if the request was not sent.
    void handleResult(tree::ErrorCode error);
    /// Ends the import, and records the remaining steps as differences. A request in flight has an unknown outcome.
    void stop();

    const SubtreeFile& file() const { return *m_file; }
    /// Before the import has ended, the plan's differences are those that are known so far.
    const ImportPlan& plan() const { return m_plan; }
    std::size_t completedStepCount() const { return m_next; }
    bool wasStopped() const { return m_wasStopped; }
    /// Return the number of znodes that have been created, and of existing ones that have been changed.
    int createdCount() const { return m_createdCount; }
    int updatedCount() const { return m_updatedCount; }

private:
    /// Returns true if the step is unnecessary or must not be taken. In the second case, records the difference.
    bool skips(const ImportStep& step);
    bool fitsInMulti(const ImportStep& step) const;
    client::Request packMulti();
    client::Request requestFor(const ImportStep& step) const;
    static client::Request sequenceRequest(const ImportedZnode& znode);
    /// Returns the ACL that unlocks the znode, or nullopt if this session cannot unlock it without exposing data.
    std::optional<std::vector<tree::Acl>> temporaryAcl(const ImportedZnode& znode) const;

    void handleSuccess(const ImportStep& step);
    void handleRejection(tree::ErrorCode error);
    void handleLoss();
    void recordFailure(const ImportStep& step, CopyDifference::Cause cause,
                       tree::ErrorCode error = tree::ErrorCode::Ok);
    void advance(std::size_t stepCount);

    std::shared_ptr<const SubtreeFile> m_file;
    ImportPlan m_plan;
    std::size_t m_next = 0;           ///< The index of the first unfinished step.
    std::size_t m_inFlightCount = 0;  ///< The number of steps in the request in flight.
    /// The steps before this index are sent one at a time, to find out which of them made a multi fail.
    std::size_t m_sendSinglyUntil = 0;
    /// The server has rejected the current step's `auth` entry, so the session probably has no identity.
    bool m_isAnonymous = false;
    bool m_wasStopped = false;
    int m_createdCount = 0;
    int m_updatedCount = 0;
};

/// Converts a request of an import to a command for the GUI's client. Null data becomes empty.
command::ClientRequest commandOf(const client::Request& request);

}  // namespace qs::model
