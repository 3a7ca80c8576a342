// The captions of a run, in the order of their records and few enough for a reader to follow: events of one kind in
// quick succession share a caption. Each caption is true right after its newest record. The oldest ones are forgotten.
// The log also keeps the texts that the run's scenario says.
#pragma once

#include <deque>

#include "app/model/history/caption.h"
#include "app/model/store/view_state.h"
#include "engine/trace/record/batch.h"

namespace qs::app {

class CaptionLog final : public Projection {
public:
    /// Requires: `clients` and `before` receive each record after this projection.
    CaptionLog(const Membership& membership, const RecordStore& records, const ClientIndex& clients,
               const ClusterState& before)
        : m_membership(membership), m_records(records), m_clients(clients), m_before(before) {}

    void apply(const trace::Record& r) override;
    /// Drops the captions whose newest record precedes `seq`.
    void dropBefore(std::uint64_t seq) override;

    /// Adds a text that the scenario says. Requires: the record `saying.after` was folded, and so were all earlier
    /// texts.
    void addNarration(trace::Narration narration) { m_narrations.push_back(std::move(narration)); }

    const std::deque<Caption>& captions() const { return m_captions; }
    /// The last caption at or before the record `seq`; null: there is none.
    const Caption* at(std::uint64_t seq) const;
    /// The last text of the scenario at or before the record `seq`. It stands until the user does something, or until
    /// there is a caption of what the scenario did after it. Null: there is none.
    const trace::Narration* narration(std::uint64_t seq) const;
    /// Whether the last command at or before the record `seq` was the user's, so that the scenario no longer tells.
    bool isUserInControl(std::uint64_t seq) const;
    /// A stop is a moment with a caption or a text of the scenario. before(): the stop before the one that is shown at
    /// the record `seq`. after(): the next stop after that record. None: there is no such stop.
    std::optional<Cursor> before(std::uint64_t seq) const;
    std::optional<Cursor> after(std::uint64_t seq) const;
    /// The moment that shows what the caption tells: the messages of its step have left.
    Cursor cursorFor(const Caption& caption) const;

    static constexpr std::size_t MaxCaptions = 20'000;
    /// After this long without a proposal, the next one gets a caption again.
    static constexpr VirtualTime IdlePeriod = VirtualTime::ofMs(1000);
    /// The longest time that one caption covers.
    static constexpr VirtualTime MaxCaptionDuration = VirtualTime::ofMs(5000);
    /// The longest time from an event to the messages of its step. A write to a slow disk may come before them.
    static constexpr VirtualTime MaxStepDuration = VirtualTime::ofMs(100);

private:
    bool isNotable(const Caption& caption) const;
    void mergeAndAppend(Caption found);
    void extendToMessage(const trace::Record& sent);
    /// The last text of the scenario at or before the record `seq`, however long ago; null: there is none.
    const trace::Narration* lastNarration(std::uint64_t seq) const;
    /// The last moment with a caption or text at or before the record `seq`.
    std::optional<Cursor> lastStop(std::uint64_t seq) const;

    Membership m_membership;
    const RecordStore& m_records;
    const ClientIndex& m_clients;
    const ClusterState& m_before;
    std::deque<Caption> m_captions;
    std::vector<trace::Narration> m_narrations;
    VirtualTime m_lastProposal = VirtualTime::ofMs(-1'000'000);
    std::uint64_t m_lastDiskFailure = 0;  ///< seq of the last DiskFailed record; 0: none
    UndecidedProposals m_undecided;
    struct CommandEntry {
        std::uint64_t seq = 0;    ///< the record of the command
        bool isFromUser = false;  ///< the user's command, not the scenario's
    };
    std::vector<CommandEntry> m_commands;
};

}  // namespace qs::app
