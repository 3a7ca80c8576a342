// Stores the captions of a run in record order. To keep them readable, events of the same kind that occur close
// together are merged into one caption. Each caption describes the state right after its last record. The oldest
// captions are dropped. The log also stores the scenario's narration.
#pragma once

#include <deque>

#include "app/model/index/caption.h"
#include "app/model/store/view_state.h"
#include "engine/trace/record/batch.h"

namespace qs::model {

class CaptionLog final : public analysis::Projection {
public:
    /// Requires: `clients` and `before` must apply each trace record after this object does.
    CaptionLog(const RecordStore& records, const analysis::ClientDirectory& clients, const ClusterState& before);

    void apply(const trace::Record& r) override;

    /// Adds scenario narration. Requires: record `narration.precedingSeq` has been applied, and all earlier narration
    /// has been added.
    void addNarration(trace::Narration narration) { m_narrations.push_back(std::move(narration)); }

    const std::deque<Caption>& captions() const { return m_captions; }
    /// Returns the last caption at or before record `seq`, or nullptr.
    const Caption* captionAt(std::uint64_t seq) const;
    /// Returns the caption that was current at record `seq`, or nullptr. Unlike captionAt(), this can return a caption
    /// that was later merged into a newer one.
    const Caption* unmergedCaptionAt(std::uint64_t seq) const;
    /// Returns the narration to show at record `seq`, or nullptr. Narration stays visible until the user issues a
    /// command or a later scenario command produces a caption.
    const trace::Narration* narrationAt(std::uint64_t seq) const;
    /// Returns whether the last command at or before record `seq` came from the user rather than the scenario.
    bool isLastCommandFromUser(std::uint64_t seq) const;
    /// These functions return the nearest position before or after record `seq` that has a caption or narration, or
    /// nullopt if there is none.
    std::optional<Cursor> previousCaptionCursor(std::uint64_t seq) const;
    std::optional<Cursor> nextCaptionCursor(std::uint64_t seq) const;
    /// Returns the position of the first narration after record `seq`, if any.
    std::optional<Cursor> nextNarrationCursor(std::uint64_t seq) const;
    /// Returns where a presentation begins: at the first narration, or just before the user's first command if that
    /// is earlier. Without such a command, the scenario's first command counts.
    Cursor presentationStart() const;
    /// Returns the last position with a caption or narration at or before record `seq`.
    std::optional<Cursor> lastStop(std::uint64_t seq) const;
    /// Returns the cursor position at which to show the caption. It ends the step in which the node sent the messages
    /// triggered by the captioned event.
    Cursor cursorFor(const Caption& caption) const;

    static constexpr std::size_t MaxCaptions = 20'000;
    /// A proposal gets a caption only if no other proposal was made during this period before it.
    static constexpr VirtualTime IdlePeriod = VirtualTime::ofMs(1000);
    /// The maximum time that one caption can cover.
    static constexpr VirtualTime MaxCaptionDuration = VirtualTime::ofMs(5000);
    /// The maximum delay between an event and the messages that it triggers. The messages may have to wait for a slow
    /// disk write.
    static constexpr VirtualTime MaxStepDuration = VirtualTime::ofMs(100);

private:
    /// Drops the captions whose newest record precedes `seq`.
    void dropBefore(std::uint64_t seq);
    bool isNotable(const Caption& caption) const;
    void mergeAndAppend(Caption found);
    void extendToMessage(const trace::Record& sent);
    /// Returns the last narration at or before record `seq` regardless of its age, or nullptr.
    const trace::Narration* lastNarration(std::uint64_t seq) const;

    const RecordStore* m_records;
    const analysis::ClientDirectory* m_clients;
    const ClusterState* m_before;
    std::deque<Caption> m_captions;
    std::deque<Caption> m_merged;  ///< The captions that were merged into newer ones, in record order.
    std::vector<trace::Narration> m_narrations;
    /// The time of the last proposal that could commit. Initially long before the run.
    VirtualTime m_lastProposal = VirtualTime::ofMs(-1'000'000);
    std::uint64_t m_lastDiskFailure = 0;  ///< Sequence number of the last DiskFailed record, or 0.
    UndecidedProposals m_undecided;

    struct CommandEntry {
        std::uint64_t seq = 0;    ///< Sequence number of the command's trace record.
        bool isFromUser = false;  ///< True if the user issued the command, and false if a scenario did.
    };
    std::vector<CommandEntry> m_commands;
};

}  // namespace qs::model
