#include "engine/trace/record/batch.h"

#include <iterator>

namespace qs::trace {

void append(Batch& to, Batch from) {
    const auto move = [](auto& source, auto& target) {
        target.insert(target.end(), std::make_move_iterator(source.begin()), std::make_move_iterator(source.end()));
    };
    to.endTime = from.endTime;
    move(from.records, to.records);
    move(from.texts, to.texts);
    move(from.txns, to.txns);
    move(from.violations, to.violations);
    move(from.narrations, to.narrations);
    if (!from.checkerStatuses.empty()) to.checkerStatuses = std::move(from.checkerStatuses);
}

}  // namespace qs::trace
