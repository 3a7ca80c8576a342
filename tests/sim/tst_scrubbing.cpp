// Generates random runs, like tst_saved_runs, and revisits every time at which a run was sampled. The GUI must show the
// same state that it showed live. QS_RUN_SEED is the seed of the first run (default 1), and QS_RUNS is the number of
// runs (default 100).
#include <QTest>
#include <algorithm>
#include <map>
#include <vector>

#include "app/model/index/trace_index.h"
#include "app/model/text/write_availability_text.h"
#include "tests/support/random_run.h"
#include "tests/support/state_summary.h"

namespace tst_scrubbing {

using namespace qs;
using namespace qs::model;
using namespace Qt::StringLiterals;

class TestScrubbing : public QObject {
    Q_OBJECT

    static QString seen(const TraceIndex& index) {
        return test::summaryOf(index.shownState()) + writeAvailabilityText(index);
    }

private slots:
    void historyMatchesLiveView() {
        const auto first = static_cast<std::uint64_t>(std::max(qEnvironmentVariableIntValue("QS_RUN_SEED"), 1));
        const int runs = qEnvironmentVariableIsSet("QS_RUNS") ? qEnvironmentVariableIntValue("QS_RUNS") : 100;
        for (std::uint64_t seed = first; seed < first + static_cast<std::uint64_t>(runs); ++seed) {
            test::RandomRun random(seed);
            TraceIndex index(random.run.simulator().ensembleSettings());
            std::map<VirtualTime, QString> live;
            while (const auto batch = random.advance()) {
                // History shows the state at the end of an instant, so discard a sample if more records arrive for its
                // time.
                if (!batch->records.empty()) live.erase(batch->records.front().at);
                index.append(*batch);
                live[index.now()] = seen(index);
            }
            std::vector<VirtualTime> times;
            for (const auto& [at, expected] : live)
                times.push_back(at);
            Rng rng(seed);
            for (std::size_t i = 0; i < times.size(); ++i) {
                std::swap(times[i], times[i + rng.uniformBelow(times.size() - i)]);
                index.seekToTime(times[i]);
                const QString shown = seen(index);
                const QString& expected = live.at(times[i]);
                QVERIFY2(shown == expected, qPrintable(u"QS_RUN_SEED=%1 QS_RUNS=1 at %2 us:\n%3\nlive:\n%4"_s.arg(seed)
                                                           .arg(times[i].us)
                                                           .arg(shown, expected)));
            }
        }
    }
};

}  // namespace tst_scrubbing

QTEST_GUILESS_MAIN(tst_scrubbing::TestScrubbing)

#include "tst_scrubbing.moc"
