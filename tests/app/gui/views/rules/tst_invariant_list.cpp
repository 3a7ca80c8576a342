// Tests the invariants of the Rules panel. An invariant whose premise was never true is "not tested yet", a violation
// stays visible, and Show jumps to the record of the first violation.
#include <QLabel>
#include <QPushButton>
#include <QSignalSpy>
#include <QTest>
#include <QTextDocumentFragment>
#include <QToolButton>

#include "app/gui/views/rules/invariant_list.h"
#include "app/gui/views/rules/invariant_row.h"

namespace tst_invariant_list {

using namespace qs;
using namespace qs::views;
using namespace Qt::StringLiterals;

namespace {

trace::CheckerStatus status(std::uint64_t evaluated, std::uint64_t premise, std::uint64_t violations) {
    return {"Z-03", "Agreement", "No two replicas deliver different transactions.", evaluated, premise, violations};
}

struct Fixture {
    InvariantList list{{"Z-03"}};
    Fixture() { list.show(); }
    void show(const std::vector<trace::CheckerStatus>& checks, const std::vector<trace::Violation>& violations = {}) {
        list.showResults(checks, violations);
    }
    QString stateText() { return list.findChild<QLabel*>(u"invariantState"_s)->text(); }
    QString message() { return list.findChild<QLabel*>(u"invariantMessage"_s)->text(); }
};

}  // namespace

class TstInvariantList : public QObject {
    Q_OBJECT

private slots:
    void neverApplicableIsNotTestedYet() {
        Fixture b;
        b.show({status(500, 0, 0)});
        QCOMPARE(b.stateText(), u"not tested yet"_s);
    }

    void applicableWithoutViolationHolds() {
        Fixture b;
        b.show({status(500, 20, 0)});
        QCOMPARE(b.stateText(), u"holds so far"_s);
        QCOMPARE(b.message(), u"No two replicas deliver different transactions."_s);
        QVERIFY(b.list.findChild<InvariantRow*>()->toolTip().contains(u"Checks so far: 20."_s));
    }

    void violationShowsMessageAndJumpsToFirstRecord() {
        Fixture b;
        QSignalSpy jumps(&b.list, &InvariantList::jumpToRecordRequested);
        b.show({status(500, 20, 2)});
        b.show({}, {{"Z-03", 41, "2 delivered 1:5 twice"}, {"Z-03", 99, "a later one"}});
        QCOMPARE(b.stateText(), u"violated"_s);
        QCOMPARE(b.message(), u"2 delivered 1:5 twice"_s);
        QTest::mouseClick(b.list.findChild<QPushButton*>(u"invariantJump"_s), Qt::LeftButton);
        QCOMPARE(jumps.size(), 1);
        QCOMPARE(jumps.first().first().value<std::uint64_t>(), std::uint64_t(41));
    }

    void countsViolationsAndListsThemFirst() {
        Fixture b;
        trace::CheckerStatus other = status(9, 0, 0);
        other.id = "Z-01";
        b.show({other, status(9, 9, 0)});
        const auto summary = [&] {
            return QTextDocumentFragment::fromHtml(b.list.findChild<QLabel*>(u"invariantSummary"_s)->text())
                .toPlainText();
        };
        QCOMPARE(summary(), u"1 satisfied · 1 not tested yet"_s);
        b.show({}, {{"Z-01", 41, "two leaders"}});
        QCOMPARE(summary(), u"1 violated · 1 satisfied"_s);
        QApplication::processEvents();
        const auto rows = b.list.findChildren<InvariantRow*>();
        QCOMPARE(rows.size(), 2);
        const auto y = [](const InvariantRow* row) { return row->geometry().top(); };
        for (const InvariantRow* row : rows)
            QVERIFY((row->state() == InvariantState::Violated) == (y(row) == std::min(y(rows[0]), y(rows[1]))));
    }

    void collapsesOtherInvariantsUntilTheyAreViolated() {
        Fixture b;
        trace::CheckerStatus other = status(9, 0, 0);
        other.id = "Z-01";
        b.show({other, status(9, 9, 0)});
        const auto shown = [&b] {
            const auto rows = b.list.findChildren<InvariantRow*>();
            return std::count_if(rows.begin(), rows.end(), [](const InvariantRow* row) { return row->isVisible(); });
        };
        QCOMPARE(shown(), 1);
        QTest::mouseClick(b.list.findChild<QToolButton*>(u"moreInvariants"_s), Qt::LeftButton);
        QCOMPARE(shown(), 2);
        QTest::mouseClick(b.list.findChild<QToolButton*>(u"moreInvariants"_s), Qt::LeftButton);
        QCOMPARE(shown(), 1);
        other.violationCount = 1;
        b.show({other});
        QCOMPARE(shown(), 2);
    }

    /// The list does not follow the cursor, and its summary says so.
    void showsCountsForEntireRunWhileViewingHistory() {
        Fixture b;
        b.show({status(9, 9, 0)});
        const auto summary = [&] { return b.list.findChild<QLabel*>(u"invariantSummary"_s)->text(); };
        b.list.setScope({.isViewingHistory = true});
        b.show({});
        QCOMPARE(summary(), u"Entire run: 1 satisfied"_s);
        b.list.setScope({});
        b.show({});
        QCOMPARE(summary(), u"1 satisfied"_s);
    }

    void hasOneRowPerInvariant() {
        Fixture b;
        b.show({status(1, 1, 0)});
        b.show({status(2, 2, 0)});
        QCOMPARE(b.list.findChildren<InvariantRow*>().size(), 1);
    }

    void accessibleNameIncludesState() {
        Fixture b;
        b.show({status(1, 1, 0)});
        QCOMPARE(b.list.findChild<InvariantRow*>()->accessibleName(), u"Agreement: holds so far"_s);
    }
};

QTEST_MAIN(TstInvariantList)

}  // namespace tst_invariant_list

#include "tst_invariant_list.moc"
