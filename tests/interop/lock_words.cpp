// Prints the state of a lock as the GUI would show it, one line per queue entry. It uses the last point in the trace
// with the most entries and watches, because the trace also includes the ensemble's shutdown.
//
//   lock_words TRACE PATH
#include <QTextStream>
#include <algorithm>
#include <utility>

#include "app/backend/recording_files/recording_files.h"
#include "app/model/recipes/lock_state.h"
#include "app/model/run/run.h"

using namespace qs;
using namespace qs::model;
using namespace qs::backend;

int main(int argc, char** argv) {
    QTextStream out(stdout);
    auto opened = openTrace(argc == 3 ? QString::fromLocal8Bit(argv[1]) : QString());
    if (!opened) return 2;
    trace::Recording recording = std::move(opened).value();
    Run run(recording.header().settings);
    LockState lock;
    std::ptrdiff_t peak = 0;
    for (trace::TraceWindow window(recording, 0); !window.isAtEnd() && !window.error();) {
        run.append(window.read(1).batch);
        LockState now = lockStateOf(argv[2], run.index, run.clients);
        const auto watches = std::ranges::count_if(
            now.queue, [](const LockEntry& entry) { return entry.watchedEntryIndex.has_value(); });
        const std::ptrdiff_t size = std::ssize(now.queue) + watches;
        if (size < peak) continue;
        peak = size;
        lock = std::move(now);
    }
    for (const LockEntry& entry : lock.queue) {
        out << entry.clientLabel << (entry.isHolder ? " holds" : " waits");
        if (entry.watchedEntryIndex) out << ", watches " << lock.queue[*entry.watchedEntryIndex].clientLabel;
        if (!entry.data.isEmpty()) out << "; " << entry.data;
        out << '\n';
    }
    return lock.isLockQueue ? 0 : 1;
}
