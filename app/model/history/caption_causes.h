// Finds the cause of a caption: the event before it that led to it. The trace links each record to the one that caused
// it. Some causes are not in these links. A timer that runs out in silence points to the fault that made the silence,
// and a message that waited at a cut link points to the healing. A message of Paxos points to the step that sent it.
#pragma once

#include "app/model/history/caption_log.h"

namespace qs::app {

/// Seq of the record that caused the caption's event: a record that has a caption itself, or the command that began it
/// all. 0: there is none.
std::uint64_t causeOf(const Caption& caption, const CaptionLog& log, const RecordStore& records);

/// Seqs of the MessageSent records of the messages of Paxos of which the caption tells: those that the step sent, or
/// the answer that led to it. Those after the record `upTo` are left out. Empty: the caption tells of no such message.
std::vector<std::uint64_t> messagesOf(const Caption& caption, const RecordStore& records, std::uint64_t upTo);

}  // namespace qs::app
