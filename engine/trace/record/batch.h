// One delivery of an ensemble to its consumers: new records, new table entries, and the findings of the checks.
// Findings and sayings are not part of the trace: a trace file is the same with and without checks.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/bilingual_text.h"
#include "engine/trace/record/tables.h"

namespace qs::trace {

/// One violation of a property that a check judges.
struct Violation {
    std::string checkerId;  ///< id of the check, such as "Z-03"
    std::uint64_t record;   ///< seq of the violating record
    Text text;              ///< one sentence: what was promised and what happened
};

/// A sentence that a running scenario shows to the user: the text of a `say` step, or the reason of a failure.
struct Narration {
    VirtualTime at;
    std::uint64_t after = 0;  ///< seq of the last record before the saying; 0: none
    BilingualText message;
};

/// Result of one check so far; the window shows it as a lamp.
struct CheckerStatus {
    std::string_view id;            ///< id, such as "Z-03"; points to a literal, as do `name` and `words`
    std::string_view name;          ///< name, such as "Agreement"
    std::string_view description;   ///< the property in one sentence
    std::uint64_t evaluated = 0;    ///< number of evaluations
    std::uint64_t premiseTrue = 0;  ///< evaluations whose premise was true; 0 means "not exercised", never "holds"
    std::uint64_t violations = 0;
};

struct Batch {
    VirtualTime endTime;  ///< time at the end of the batch; may be later than the last record
    std::vector<Record> records;
    std::vector<Text> texts;     ///< new entries of the text table
    std::vector<TxnEntry> txns;  ///< new entries of the transaction table
    std::vector<Violation> violations;
    std::vector<Narration> narrations;
    std::vector<CheckerStatus> checkers;  ///< status of every check at the end of the batch; empty: unchanged
};
using BatchPtr = std::shared_ptr<const Batch>;

}  // namespace qs::trace
