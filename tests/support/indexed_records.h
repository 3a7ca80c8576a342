// A record store with an interval index, for tests whose hand-written records are too incomplete for a TraceIndex.
#pragma once

#include "app/model/state/interval_index.h"

namespace qs::test {

/// The records of an ensemble of three voters.
struct IndexedRecords : model::RecordStore {
    void append(const trace::Batch& batch) {
        RecordStore::append(batch);
        for (const trace::Record& record : batch.records)
            intervals.apply(record);
    }

    model::IntervalIndex intervals{*this, Membership::ofSize(3, 0)};
};

}  // namespace qs::test
