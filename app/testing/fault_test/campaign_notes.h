// The sentences in which a fault test says what it has not tested, and why it cannot test a program. All of them are in
// the UI language.
#pragma once

#include "app/testing/fault_test/fault_report.h"
#include "app/testing/fault_test/trial_steps.h"

namespace qs::testing {

class CampaignNotes {
    Q_DECLARE_TR_FUNCTIONS(CampaignNotes)
public:
    /// The arguments must outlive this object.
    CampaignNotes(const FaultTestOptions& options, const ProgramProfile& profile)
        : m_options(options), m_profile(profile) {}

    /// Returns an error message. `isFirst` means that no run has passed yet.
    QString aboutFailureWithoutFaults(const RunResult& result, bool isFirst) const;
    static QString aboutMissingLeader();
    static QString aboutUnknownInstances();
    /// Says which of the selected faults have no run in the plan.
    QStringList aboutInapplicableFaults(const std::vector<PlannedRun>& plans, const ProgramTraits& traits) const;
    static QStringList aboutDoubtfulWatches(const std::set<WatchTarget>& watches);
    /// Says what was shortened, tolerated or not compared.
    QStringList aboutLimits(const Baseline& baseline, const RestartBaselines& restarts, bool hasLongOutput,
                            const ProtectedData& secrets) const;
    /// Says which of the accepted findings have not occurred. It leaves out their damage, which may be protected.
    static QStringList aboutAcceptances(const QStringList& accepted, const std::vector<FaultRun>& runs);

private:
    QString aboutInstances(const RunResult& result) const;
    QString reasonAgainst(RequestFault fault, const ProgramTraits& traits) const;

    const FaultTestOptions& m_options;
    const ProgramProfile& m_profile;
};

}  // namespace qs::testing
