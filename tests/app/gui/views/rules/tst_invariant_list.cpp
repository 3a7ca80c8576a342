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
#include "tests/support/widgets.h"

namespace tst_invariant_list {

using namespace qs;
using namespace qs::views;
using namespace Qt::StringLiterals;

namespace {

trace::CheckerStatus status(std::uint64_t evaluated, std::uint64_t premise, std::uint64_t violations) {
    return {"Z-03", "Agreement", "No two replicas deliver different transactions.", evaluated, premise, violations};
}

struct ShownInvariants {
    InvariantList list{{"Z-03"}};

    ShownInvariants() { test::showWindow(list); }

    void report(const std::vector<trace::CheckerStatus>& checks, const std::vector<trace::Violation>& violations = {}) {
        list.showResults(checks, violations);
    }
    QString stateText() { return test::child<QLabel>(list, "invariantState").text(); }
    QString message() { return test::child<QLabel>(list, "invariantMessage").text(); }
};

}  // namespace

class TestInvariantList : public QObject {
    Q_OBJECT

private slots:
    void neverApplicableIsNotTestedYet() {
        ShownInvariants invariants;
        invariants.report({status(500, 0, 0)});
        QCOMPARE(invariants.stateText(), u"not tested yet"_s);
    }

    void applicableWithoutViolationHolds() {
        ShownInvariants invariants;
        invariants.report({status(500, 20, 0)});
        QCOMPARE(invariants.stateText(), u"holds so far"_s);
        QCOMPARE(invariants.message(), u"No two replicas deliver different transactions."_s);
        QVERIFY(test::child<InvariantRow>(invariants.list).toolTip().contains(u"Checks so far: 20."_s));
    }

    void violationShowsMessageAndJumpsToFirstRecord() {
        ShownInvariants invariants;
        QSignalSpy jumps(&invariants.list, &InvariantList::jumpToRecordRequested);
        invariants.report({status(500, 20, 2)});
        invariants.report({}, {{"Z-03", 41, "2 delivered 1:5 twice"}, {"Z-03", 99, "a later one"}});
        QCOMPARE(invariants.stateText(), u"violated"_s);
        QCOMPARE(invariants.message(), u"2 delivered 1:5 twice"_s);
        test::click(test::child<QPushButton>(invariants.list, "invariantJump"));
        QCOMPARE(jumps.size(), 1);
        QCOMPARE(jumps.first().first().value<std::uint64_t>(), std::uint64_t(41));
    }

    void countsViolationsAndListsThemFirst() {
        ShownInvariants invariants;
        trace::CheckerStatus other = status(9, 0, 0);
        other.id = "Z-01";
        invariants.report({other, status(9, 9, 0)});
        const auto summary = [&] {
            return QTextDocumentFragment::fromHtml(test::child<QLabel>(invariants.list, "invariantSummary").text())
                .toPlainText();
        };

        QCOMPARE(summary(), u"1 satisfied · 1 not tested yet"_s);
        invariants.report({}, {{"Z-01", 41, "two leaders"}});
        QCOMPARE(summary(), u"1 violated · 1 satisfied"_s);

        QApplication::processEvents();
        const auto rows = invariants.list.findChildren<InvariantRow*>();
        QCOMPARE(rows.size(), 2);
        const auto y = [](const InvariantRow* row) { return row->geometry().top(); };
        for (const InvariantRow* row : rows)
            QVERIFY((row->state() == InvariantState::Violated) == (y(row) == std::min(y(rows[0]), y(rows[1]))));
    }

    void collapsesOtherInvariantsUntilTheyAreViolated() {
        ShownInvariants invariants;
        trace::CheckerStatus other = status(9, 0, 0);
        other.id = "Z-01";
        invariants.report({other, status(9, 9, 0)});
        const auto shown = [&invariants] {
            const auto rows = invariants.list.findChildren<InvariantRow*>();
            return std::count_if(rows.begin(), rows.end(), [](const InvariantRow* row) { return row->isVisible(); });
        };

        QCOMPARE(shown(), 1);
        test::click(test::child<QToolButton>(invariants.list, "moreInvariants"));
        QCOMPARE(shown(), 2);

        test::click(test::child<QToolButton>(invariants.list, "moreInvariants"));
        QCOMPARE(shown(), 1);

        other.violationCount = 1;
        invariants.report({other});
        QCOMPARE(shown(), 2);
    }

    /// The list does not follow the cursor, and its summary says so.
    void showsCountsForEntireRunWhileViewingHistory() {
        ShownInvariants invariants;
        invariants.report({status(9, 9, 0)});
        const auto summary = [&] { return test::child<QLabel>(invariants.list, "invariantSummary").text(); };
        invariants.list.setScope({.isViewingHistory = true});
        invariants.report({});
        QCOMPARE(summary(), u"Entire run: 1 satisfied"_s);
        invariants.list.setScope({});
        invariants.report({});
        QCOMPARE(summary(), u"1 satisfied"_s);
    }

    void hasOneRowPerInvariant() {
        ShownInvariants invariants;
        invariants.report({status(1, 1, 0)});
        invariants.report({status(2, 2, 0)});
        QCOMPARE(invariants.list.findChildren<InvariantRow*>().size(), 1);
    }

    void accessibleNameIncludesState() {
        ShownInvariants invariants;
        invariants.report({status(1, 1, 0)});
        QCOMPARE(test::child<InvariantRow>(invariants.list).accessibleName(), u"Agreement: holds so far"_s);
    }
};

QTEST_MAIN(TestInvariantList)

}  // namespace tst_invariant_list

#include "tst_invariant_list.moc"
