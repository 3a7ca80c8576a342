// Tests the sides of a partition and their titles. In a data row, "|" separates the sides, and each node is its ID
// followed by its state:
// - L: leading and serving
// - l: leading but not serving yet
// - F3: following node 3 and serving
// - f3: following node 3 but not serving yet
// - ?: looking
// - r: looking and serving reads
// - x: crashed
// - z: leading and frozen
#include <QTest>

#include "app/common/strings/formatting.h"
#include "app/model/index/trace_index.h"
#include "app/model/text/partition_sides.h"
#include "tests/support/batches.h"

namespace tst_partition_sides {

using namespace qs;
using namespace qs::model;
using namespace Qt::StringLiterals;

namespace {

NodeId id(int n) {
    return NodeId{static_cast<std::uint8_t>(n)};
}

void addNode(test::Batches& b, int n, const QString& state) {
    const char letter = state.at(0).toLatin1();
    b.add({}, n, trace::NodeStarted{1});
    const auto become = [&](trace::Role role, int leader, bool serves) {
        b.add({}, n,
              trace::RoleChanged{role, trace::Phase::Broadcast, NodeId::fromByte(std::uint8_t(leader)), Epoch{1}, {}});
        if (serves) b.add({}, n, trace::ServingStarted{});
    };
    switch (letter) {
        case 'L':
        case 'l':
        case 'z':
            become(trace::Role::Leading, n, letter != 'l');
            if (letter == 'z')
                b.add({}, n, trace::FaultChanged{FaultKind::Frozen, true, NodeId::fromByte(std::uint8_t(n))});
            break;
        case 'F':
        case 'f':
            become(trace::Role::Following, state.mid(1).toInt(), letter == 'F');
            break;
        case 'r':
            b.add({}, n, trace::ReadOnlyChanged{true, {}});
            [[fallthrough]];
        case '?':
            become(trace::Role::Looking, 0, false);
            break;
        case 'x':
            b.add({}, n, trace::NodeKilled{});
            break;
        default:
            qFatal("unknown state: %c", letter);
    }
}

/// Adds the nodes described by `text` and cuts the links between its sides.
void addSides(test::Batches& b, const QString& text) {
    std::vector<std::vector<int>> sides;
    for (const QString& side : text.split(u'|')) {
        sides.emplace_back();
        for (const QString& node : side.split(u' ', Qt::SkipEmptyParts)) {
            sides.back().push_back(node.left(1).toInt());
            addNode(b, sides.back().back(), node.mid(1));
        }
    }
    for (const auto& from : sides)
        for (const auto& to : sides)
            for (const int a : from)
                for (const int z : to)
                    if (&from != &to) b.add({}, 0, trace::FaultChanged{FaultKind::Cut, true, id(a), id(z)});
}

}  // namespace

class TestPartitionSides : public QObject {
    Q_OBJECT
private slots:
    void formatsSideTitles_data() {
        QTest::addColumn<Membership>("membership");
        QTest::addColumn<QString>("nodes");
        QTest::addColumn<QStringList>("titles");
        const auto row = [](const char* name, const Membership& m, const QString& nodes, const QStringList& titles) {
            QTest::newRow(name) << m << nodes << titles;
        };
        const Membership five = Membership::ofSize(5, 0);
        row("no partition", five, u"1L 2F1 3F1 4F1 5F1"_s, {});
        row("new leader", five, u"1F3 2F3 3L | 4? 5?"_s, {u"3 of 5: has quorum"_s, u"2 of 5: no quorum"_s});
        row("election", five, u"1? 2? 3? | 4? 5?"_s, {u"3 of 5: electing"_s, u"2 of 5: no quorum"_s});
        row("leader not ready", five, u"1? 2? 3l | 4? 5?"_s, {u"3 of 5: leader elected"_s, u"2 of 5: no quorum"_s});
        row("undetected", five, u"1F5 2F5 3F5 | 4F5 5L"_s, {u"3 of 5: lost its leader"_s, u"2 of 5: cannot commit"_s});
        row("syncing", five, u"1F5 2F5 3f5 | 4F5 5L"_s, {u"3 of 5: lost its leader"_s, u"2 of 5: cannot commit"_s});
        row("detected by one node", five, u"1F5 2? 3F5 | 4F5 5L"_s,
            {u"3 of 5: electing"_s, u"2 of 5: cannot commit"_s});
        row("reads only", five, u"1F3 2F3 3L | 4? 5r"_s, {u"3 of 5: has quorum"_s, u"2 of 5: read-only"_s});
        row("crashed", five, u"1F3 2F3 3L 4x | 5x"_s, {u"3 of 5: has quorum"_s, u"0 of 5: no quorum"_s});
        row("too many crashed", five, u"1? 2x 3? | 4? 5?"_s, {u"2 of 5: no quorum"_s, u"2 of 5: no quorum"_s});
        row("leader frozen", five, u"1F3 2F3 3z | 4? 5?"_s, {u"2 of 5: cannot commit"_s, u"2 of 5: no quorum"_s});
        row("stale leader on the majority side", five, u"1L 2F3 3L 4F3 | 5?"_s,
            {u"4 of 5: has quorum"_s, u"1 of 5: no quorum"_s});
        row("three sides", five, u"1? 2? | 3? 4? | 5?"_s,
            {u"2 of 5: no quorum"_s, u"2 of 5: no quorum"_s, u"1 of 5: no quorum"_s});
        const Membership observers = Membership::ofSize(3, 2);
        row("observers do not vote", observers, u"1F2 2L | 3? 4? 5F2"_s,
            {u"1 of 3 voters: cannot commit"_s, u"2 of 3 voters: has quorum"_s});
        Membership weights = Membership::ofSize(3, 0);
        weights.weights = {{id(3), 3}};
        row("weights count", weights, u"1? 2? | 3L"_s, {u"2 of 5 votes: no quorum"_s, u"3 of 5 votes: has quorum"_s});
        Membership groups = Membership::ofSize(6, 0);
        groups.groups = {NodeSet(0b000110), NodeSet(0b0011000), NodeSet(0b1100000)};
        row("groups count", groups, u"1F4 2F4 3F4 4L | 5? 6?"_s,
            {u"2 of 3 groups: has quorum"_s, u"1 of 3 groups: no quorum"_s});
    }
    void formatsSideTitles() {
        QFETCH(Membership, membership);
        QFETCH(QString, nodes);
        TraceIndex index{trace::EnsembleSettings{membership}};
        test::Batches b;
        addSides(b, nodes);
        index.append(b.take());
        QStringList titles;
        for (const PartitionSide& side : partitionSides(index.shownState()))
            titles << partitionSideTitle(side, membership);
        QTEST(titles, "titles");
    }

    /// There are no sides if node 3 reaches both halves, or if a link is cut in only one direction.
    void bridgeAndOneWayCutHaveNoSides_data() {
        QTest::addColumn<QList<QPair<int, int>>>("cuts");
        QTest::newRow("bridge") << QList<QPair<int, int>>{{1, 4}, {4, 1}, {1, 5}, {5, 1},
                                                          {2, 4}, {4, 2}, {2, 5}, {5, 2}};
        QTest::newRow("one way") << QList<QPair<int, int>>{{1, 2}};
        QTest::newRow("one link") << QList<QPair<int, int>>{{1, 2}, {2, 1}};
    }
    void bridgeAndOneWayCutHaveNoSides() {
        using Cuts = QList<QPair<int, int>>;
        QFETCH(Cuts, cuts);
        TraceIndex index{trace::EnsembleSettings{Membership::ofSize(5, 0)}};
        test::Batches b;
        for (const auto& [from, to] : cuts)
            b.add(VirtualTime::ofMs(7), 0, trace::FaultChanged{FaultKind::Cut, true, id(from), id(to)});
        index.append(b.take());
        QVERIFY(partitionSides(index.shownState()).empty());
        QCOMPARE(index.shownState().lastCutTime().us, VirtualTime::ofMs(7).us);
    }

    void crashedNodeIsNotBridge() {
        TraceIndex index{trace::EnsembleSettings{Membership::ofSize(5, 0)}};
        test::Batches b;
        addSides(b, u"1x 2? 3? 4? 5?"_s);
        for (const auto& [from, to] : {std::pair(2, 4), std::pair(2, 5), std::pair(3, 4), std::pair(3, 5)}) {
            b.add({}, 0, trace::FaultChanged{FaultKind::Cut, true, id(from), id(to)});
            b.add({}, 0, trace::FaultChanged{FaultKind::Cut, true, id(to), id(from)});
        }
        index.append(b.take());
        QStringList titles;
        for (const PartitionSide& side : partitionSides(index.shownState()))
            titles << partitionSideTitle(side, index.membership());
        QCOMPARE(titles, QStringList({u"2 of 5: no quorum"_s, u"2 of 5: no quorum"_s}));
        QCOMPARE(nodeListText(partitionSides(index.shownState()).front().nodes), u"1, 2, 3"_s);
    }

    /// Links are cut in both directions unless prefixed with ">". Nodes prefixed with "x" have crashed.
    void describesReachabilityWithoutSides_data() {
        QTest::addColumn<QString>("cuts");
        QTest::addColumn<QString>("title");
        QTest::addColumn<QString>("whoLeads");
        const QString each = u"Every node can still reach a quorum."_s;
        const QString one = u"Node 2 is cut off from the leader."_s;
        const QString two = u"Nodes 1 and 2 are cut off from the leader."_s;
        const auto row = [](const char* name, const QString& cuts, const QString& title, const QString& whoLeads) {
            QTest::newRow(name) << cuts << title << whoLeads;
        };
        row("bridge", u"14 15 24 25"_s, u"Only node 3 can reach all others"_s, two);
        row("bridge without its middle", u"14 15 24 25 x3"_s, {}, {});
        row("two links, and one node down", u"25 15 x3"_s, u"Only node 4 can reach all others"_s,
            u"Only nodes 1, 2 and 4 can reach a quorum."_s);
        row("ring", u"13 14 24 25 35"_s, u"No node is connected to all others"_s,
            u"Nodes 2 and 3 are cut off from the leader."_s);
        row("chain", u"13 14 15 24 25 35"_s, u"No node is connected to all others"_s,
            u"Only nodes 2, 3 and 4 can reach a quorum."_s);
        row("one link", u"25"_s, u"Nodes 2 and 5 cannot reach each other"_s, one);
        row("between followers", u"12"_s, u"Nodes 1 and 2 cannot reach each other"_s, each);
        row("one way", u">25"_s, u"Node 5 cannot receive from node 2"_s, one);
        row("two links", u"25 15"_s, u"Only nodes 3 and 4 can reach all others"_s, two);
        row("sides", u"14 15 24 25 34 35"_s, {}, {});
        row("none", {}, {}, {});
    }
    void describesReachabilityWithoutSides() {
        QFETCH(QString, cuts);
        TraceIndex index{trace::EnsembleSettings{Membership::ofSize(5, 0)}};
        test::Batches b;
        addSides(b, u"1F5 2F5 3F5 4F5 5L"_s);
        for (const QString& word : cuts.split(u' ', Qt::SkipEmptyParts)) {
            if (word.startsWith(u'x')) {
                addNode(b, word.mid(1).toInt(), u"x"_s);
                continue;
            }
            const int one = word.right(2).left(1).toInt();
            const int other = word.right(1).toInt();
            b.add({}, 0, trace::FaultChanged{FaultKind::Cut, true, id(one), id(other)});
            if (!word.startsWith(u'>')) b.add({}, 0, trace::FaultChanged{FaultKind::Cut, true, id(other), id(one)});
        }
        index.append(b.take());
        const ConnectivitySummary reach = connectivitySummaryOf(index.shownState()).value_or(ConnectivitySummary());
        QTEST(reach.title, "title");
        QTEST(reach.quorumSummary, "whoLeads");
    }
};

QTEST_APPLESS_MAIN(TestPartitionSides)

}  // namespace tst_partition_sides

#include "tst_partition_sides.moc"
