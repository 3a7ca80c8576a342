// Tests the panel with a lamp for each check: a check whose premise was never true is "not tested yet", a violation
// stays, and Show jumps to the record of the first finding.
#include <QLabel>
#include <QPushButton>
#include <QSignalSpy>
#include <QTest>
#include <QTextDocumentFragment>
#include <QToolButton>

#include "app/views/invariants/invariant_row.h"
#include "app/views/invariants/invariants_panel.h"

namespace tst_lamps_panel {

using namespace qs;
using namespace qs::app;
using namespace Qt::StringLiterals;

namespace {

trace::CheckerStatus status(std::uint64_t evaluated, std::uint64_t premise, std::uint64_t violations) {
    return {"Z-03", "Agreement", "No two replicas deliver different transactions.", evaluated, premise, violations};
}

struct Bench {
    InvariantsPanel panel;
    Bench() { panel.show(); }
    QString stateText() { return panel.findChild<QLabel*>(u"invariantState"_s)->text(); }
    QString sentence() { return panel.findChild<QLabel*>(u"invariantMessage"_s)->text(); }
};

}  // namespace

class TstLampsPanel : public QObject {
    Q_OBJECT

private slots:
    void looked_at_but_never_judged_is_not_tested_yet() {
        Bench b;
        b.panel.setChecks({status(500, 0, 0)});
        QCOMPARE(b.stateText(), u"not tested yet"_s);
    }

    void judged_and_unbroken_holds() {
        Bench b;
        b.panel.setChecks({status(500, 20, 0)});
        QCOMPARE(b.stateText(), u"holds"_s);
        QVERIFY(b.sentence().contains(u"20"_s));
    }

    void a_violation_shows_its_sentence_and_jumps_to_the_first_record() {
        Bench b;
        QSignalSpy jumps(&b.panel, &InvariantsPanel::jumpRequested);
        b.panel.setChecks({status(500, 20, 2)});
        b.panel.addViolations({{"Z-03", 41, "2 delivered 1:5 twice"}, {"Z-03", 99, "a later one"}});
        QCOMPARE(b.stateText(), u"violated"_s);
        QCOMPARE(b.sentence(), u"2 delivered 1:5 twice"_s);
        QTest::mouseClick(b.panel.findChild<QPushButton*>(u"invariantJump"_s), Qt::LeftButton);
        QCOMPARE(jumps.size(), 1);
        QCOMPARE(jumps.first().first().value<std::uint64_t>(), std::uint64_t(41));
    }

    void broken_promises_come_first_and_are_counted() {
        Bench b;
        trace::CheckerStatus other = status(9, 0, 0);
        other.id = "Z-01";
        b.panel.setChecks({other, status(9, 9, 0)});
        const auto summary = [&] {
            return QTextDocumentFragment::fromHtml(b.panel.findChild<QLabel*>(u"invariantSummary"_s)->text())
                .toPlainText();
        };
        QCOMPARE(summary(), u"1 hold · 1 not tested yet"_s);
        b.panel.addViolations({{"Z-03", 41, "2 delivered 1:5 twice"}});
        QCOMPARE(summary(), u"1 violated · 0 hold · 1 not tested yet"_s);
        QTest::mouseClick(b.panel.findChild<QToolButton*>(u"invariantsUntested"_s), Qt::LeftButton);
        QApplication::processEvents();
        const auto rows = b.panel.findChildren<InvariantRow*>();
        QCOMPARE(rows.size(), 2);
        const auto y = [](const InvariantRow* row) { return row->geometry().top(); };
        for (const InvariantRow* row : rows)
            QVERIFY((row->state() == InvariantState::Violated) == (y(row) == std::min(y(rows[0]), y(rows[1]))));
    }

    /// A panel that is made late shows the checks and findings so far, and those that follow.
    void it_follows_a_run_that_began_before() {
        TraceIndex index{{Membership::ofSize(3, 0)}};
        trace::Batch batch;
        batch.checkers = {status(500, 20, 0)};
        index.append(batch);
        Bench b;
        b.panel.setTraceIndex(index);
        QCOMPARE(b.stateText(), u"holds"_s);
        batch.violations = {{"Z-03", 41, "2 delivered 1:5 twice"}};
        index.append(batch);
        QCOMPARE(b.stateText(), u"violated"_s);
        QCOMPARE(b.sentence(), u"2 delivered 1:5 twice"_s);
    }

    void what_is_not_tested_yet_is_folded() {
        Bench b;
        trace::CheckerStatus other = status(9, 0, 0);
        other.id = "Z-01";
        b.panel.setChecks({other, status(9, 9, 0)});
        const auto shown = [&b] {
            const auto rows = b.panel.findChildren<InvariantRow*>();
            return std::count_if(rows.begin(), rows.end(), [](const InvariantRow* row) { return row->isVisible(); });
        };
        QCOMPARE(shown(), 1);
        QTest::mouseClick(b.panel.findChild<QToolButton*>(u"invariantsUntested"_s), Qt::LeftButton);
        QCOMPARE(shown(), 2);
        QTest::mouseClick(b.panel.findChild<QToolButton*>(u"invariantsUntested"_s), Qt::LeftButton);
        QCOMPARE(shown(), 1);
        other.premiseTrue = 1;
        b.panel.setChecks({other});
        QCOMPARE(shown(), 2);
    }

    /// The panel does not go back in time with the others, and says so.
    void in_the_past_the_counts_are_those_of_the_whole_run() {
        Bench b;
        b.panel.setChecks({status(9, 9, 0)});
        const auto summary = [&] { return b.panel.findChild<QLabel*>(u"invariantSummary"_s)->text(); };
        b.panel.setViewingHistory(true);
        QCOMPARE(summary(), u"Entire run: 1 hold"_s);
        b.panel.setViewingHistory(false);
        QCOMPARE(summary(), u"1 hold"_s);
    }

    void hasOneRowPerInvariant() {
        Bench b;
        b.panel.setChecks({status(1, 1, 0)});
        b.panel.setChecks({status(2, 2, 0)});
        QCOMPARE(b.panel.findChildren<InvariantRow*>().size(), 1);
    }

    void accessibleNameIncludesState() {
        Bench b;
        b.panel.setChecks({status(1, 1, 0)});
        QCOMPARE(b.panel.findChild<InvariantRow*>()->accessibleName(), u"Agreement: holds"_s);
    }
};

QTEST_MAIN(TstLampsPanel)

}  // namespace tst_lamps_panel

#include "tst_lamps_panel.moc"
