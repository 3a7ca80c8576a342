// Tests the Invariants panel. An invariant whose premise was never true is "not tested yet", a violation stays visible,
// and Show jumps to the record of the first violation.
#include <QLabel>
#include <QPushButton>
#include <QSignalSpy>
#include <QTest>
#include <QTextDocumentFragment>
#include <QToolButton>

#include "app/views/invariants/invariant_row.h"
#include "app/views/invariants/invariants_panel.h"

namespace tst_invariants_panel {

using namespace qs;
using namespace qs::model;
using namespace qs::views;
using namespace Qt::StringLiterals;

namespace {

trace::CheckerStatus status(std::uint64_t evaluated, std::uint64_t premise, std::uint64_t violations) {
    return {"Z-03", "Agreement", "No two replicas deliver different transactions.", evaluated, premise, violations};
}

struct Fixture {
    InvariantsPanel panel;
    Fixture() { panel.show(); }
    QString stateText() { return panel.findChild<QLabel*>(u"invariantState"_s)->text(); }
    QString message() { return panel.findChild<QLabel*>(u"invariantMessage"_s)->text(); }
};

}  // namespace

class TstInvariantsPanel : public QObject {
    Q_OBJECT

private slots:
    void neverApplicableIsNotTestedYet() {
        Fixture b;
        b.panel.setCheckerStatuses({status(500, 0, 0)});
        QCOMPARE(b.stateText(), u"not tested yet"_s);
    }

    void applicableWithoutViolationHolds() {
        Fixture b;
        b.panel.setCheckerStatuses({status(500, 20, 0)});
        QCOMPARE(b.stateText(), u"satisfied"_s);
        QVERIFY(b.message().contains(u"20"_s));
    }

    void violationShowsMessageAndJumpsToFirstRecord() {
        Fixture b;
        QSignalSpy jumps(&b.panel, &InvariantsPanel::jumpToRecordRequested);
        b.panel.setCheckerStatuses({status(500, 20, 2)});
        b.panel.addViolations({{"Z-03", 41, "2 delivered 1:5 twice"}, {"Z-03", 99, "a later one"}});
        QCOMPARE(b.stateText(), u"violated"_s);
        QCOMPARE(b.message(), u"2 delivered 1:5 twice"_s);
        QTest::mouseClick(b.panel.findChild<QPushButton*>(u"invariantJump"_s), Qt::LeftButton);
        QCOMPARE(jumps.size(), 1);
        QCOMPARE(jumps.first().first().value<std::uint64_t>(), std::uint64_t(41));
    }

    void countsViolationsAndListsThemFirst() {
        Fixture b;
        trace::CheckerStatus other = status(9, 0, 0);
        other.id = "Z-01";
        b.panel.setCheckerStatuses({other, status(9, 9, 0)});
        const auto summary = [&] {
            return QTextDocumentFragment::fromHtml(b.panel.findChild<QLabel*>(u"invariantSummary"_s)->text())
                .toPlainText();
        };
        QCOMPARE(summary(), u"1 satisfied · 1 not tested yet"_s);
        b.panel.addViolations({{"Z-03", 41, "2 delivered 1:5 twice"}});
        QCOMPARE(summary(), u"1 violated · 0 satisfied · 1 not tested yet"_s);
        QTest::mouseClick(b.panel.findChild<QToolButton*>(u"invariantsUntested"_s), Qt::LeftButton);
        QApplication::processEvents();
        const auto rows = b.panel.findChildren<InvariantRow*>();
        QCOMPARE(rows.size(), 2);
        const auto y = [](const InvariantRow* row) { return row->geometry().top(); };
        for (const InvariantRow* row : rows)
            QVERIFY((row->state() == InvariantState::Violated) == (y(row) == std::min(y(rows[0]), y(rows[1]))));
    }

    /// A panel that is created mid-run shows both existing and later results.
    void followsRunWhenCreatedLate() {
        TraceIndex index{{Membership::ofSize(3, 0)}};
        trace::Batch batch;
        batch.checkerStatuses = {status(500, 20, 0)};
        index.append(batch);
        Fixture b;
        b.panel.setTraceIndex(index);
        QCOMPARE(b.stateText(), u"satisfied"_s);
        batch.violations = {{"Z-03", 41, "2 delivered 1:5 twice"}};
        index.append(batch);
        QCOMPARE(b.stateText(), u"violated"_s);
        QCOMPARE(b.message(), u"2 delivered 1:5 twice"_s);
    }

    void collapsesUntestedInvariants() {
        Fixture b;
        trace::CheckerStatus other = status(9, 0, 0);
        other.id = "Z-01";
        b.panel.setCheckerStatuses({other, status(9, 9, 0)});
        const auto shown = [&b] {
            const auto rows = b.panel.findChildren<InvariantRow*>();
            return std::count_if(rows.begin(), rows.end(), [](const InvariantRow* row) { return row->isVisible(); });
        };
        QCOMPARE(shown(), 1);
        QTest::mouseClick(b.panel.findChild<QToolButton*>(u"invariantsUntested"_s), Qt::LeftButton);
        QCOMPARE(shown(), 2);
        QTest::mouseClick(b.panel.findChild<QToolButton*>(u"invariantsUntested"_s), Qt::LeftButton);
        QCOMPARE(shown(), 1);
        other.exercisedCount = 1;
        b.panel.setCheckerStatuses({other});
        QCOMPARE(shown(), 2);
    }

    /// Unlike other panels, this panel does not follow the cursor, and its summary says so.
    void showsCountsForEntireRunWhileViewingHistory() {
        Fixture b;
        b.panel.setCheckerStatuses({status(9, 9, 0)});
        const auto summary = [&] { return b.panel.findChild<QLabel*>(u"invariantSummary"_s)->text(); };
        b.panel.setViewingHistory(true);
        QCOMPARE(summary(), u"Entire run: 1 satisfied"_s);
        b.panel.setViewingHistory(false);
        QCOMPARE(summary(), u"1 satisfied"_s);
    }

    void hasOneRowPerInvariant() {
        Fixture b;
        b.panel.setCheckerStatuses({status(1, 1, 0)});
        b.panel.setCheckerStatuses({status(2, 2, 0)});
        QCOMPARE(b.panel.findChildren<InvariantRow*>().size(), 1);
    }

    void accessibleNameIncludesState() {
        Fixture b;
        b.panel.setCheckerStatuses({status(1, 1, 0)});
        QCOMPARE(b.panel.findChild<InvariantRow*>()->accessibleName(), u"Agreement: satisfied"_s);
    }
};

QTEST_MAIN(TstInvariantsPanel)

}  // namespace tst_invariants_panel

#include "tst_invariants_panel.moc"
