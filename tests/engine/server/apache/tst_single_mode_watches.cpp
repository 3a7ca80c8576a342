// Checks that the watches in the trace of a ZooKeeper 3.8 server predict the events that such a server has sent.
#include <QTest>
#include <fstream>
#include <sstream>

#include "engine/server/apache/single_mode_watches.h"

namespace tst_single_mode_watches {

using namespace qs;
using tree::WatcherType;
using tree::WatchKind;

namespace {

/// The independent watches that a reader derives from the records of one connection for the znode /p.
class TracedWatches {
public:
    void request(const std::string& name) {
        const std::map<std::string, WatchKind> kinds{{"get", WatchKind::DataWatch},
                                                     {"ls", WatchKind::ChildWatch},
                                                     {"persistent", WatchKind::Persistent},
                                                     {"recursive", WatchKind::PersistentRecursive}};
        if (name.starts_with('-')) {
            const WatcherType type = tree::watcherTypeOf(kinds.at(name.substr(1)));
            m_table.remove(Connection, "/p", type);
            correct(m_inferred.onRemoved("/p", type));
        } else {
            m_table.add(Connection, kinds.at(name), "/p");
            correct(m_inferred.onSet("/p", kinds.at(name)));
        }
    }

    /// Returns '1' if the change fires an event of this type, and '0' otherwise.
    char change(tree::ChangeKind kind, const std::string& path, tree::WatchEventType type) {
        tree::TreeChange change;
        change.kind = kind;
        change.path = path;

        char out = '0';
        for (const tree::TriggeredEvent& event : m_table.fire(change)) {
            if (event.type == type) out = '1';
            correct(m_inferred.onFired(event.path, event.type));
        }
        return out;
    }

private:
    static constexpr ConnectionId Connection{1};

    void correct(const apache::WatchCorrections& corrections) {
        for (const WatcherType type : corrections.removed)
            QVERIFY(m_table.remove(Connection, "/p", type));
        for (const WatchKind kind : corrections.set)
            m_table.add(Connection, kind, "/p");
    }

    apache::SingleModeWatches m_inferred;
    tree::WatchTable m_table;
};

}  // namespace

class TestSingleModeWatches : public QObject {
    Q_OBJECT
private slots:
    void tracedWatchesPredictEventsOfRealServer() {
        using enum tree::ChangeKind;
        using enum tree::WatchEventType;
        std::ifstream file(QS_SOURCE_DIR "/tests/engine/server/apache/watch_events_3_8.txt");
        int caseCount = 0;
        for (std::string line; std::getline(file, line);) {
            if (line.starts_with('#')) continue;

            TracedWatches watches;
            std::string predicted;
            std::istringstream requests(line.substr(0, line.rfind(' ')));
            for (std::string request; requests >> request;) {
                watches.request(request);
                predicted += request + ' ';
            }

            predicted += watches.change(DataChanged, "/p", NodeDataChanged);
            predicted += watches.change(DataChanged, "/p", NodeDataChanged);
            predicted += watches.change(Created, "/p/a", NodeChildrenChanged);
            predicted += watches.change(Created, "/p/b", NodeChildrenChanged);
            predicted += watches.change(DataChanged, "/p/c", NodeDataChanged);
            QCOMPARE(predicted, line);
            ++caseCount;
        }
        QCOMPARE(caseCount, 144);
    }

    void oneTimeWatchesNeedNoCorrection() {
        apache::SingleModeWatches watches;
        for (const apache::WatchCorrections& each :
             {watches.onSet("/p", WatchKind::ExistsWatch), watches.onSet("/p", WatchKind::DataWatch),
              watches.onSet("/p", WatchKind::ChildWatch), watches.onFired("/p", tree::WatchEventType::NodeDeleted),
              watches.onSet("/p", WatchKind::Persistent)})
            QVERIFY(each.removed.empty() && each.set.empty());
    }
};

QTEST_MAIN(TestSingleModeWatches)

}  // namespace tst_single_mode_watches

#include "tst_single_mode_watches.moc"
