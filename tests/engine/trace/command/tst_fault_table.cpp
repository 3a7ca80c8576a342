// Checks every row of the fault table, so that a new row cannot be incomplete.
#include <QTest>

#include <set>

#include "engine/trace/command/command.h"
#include "engine/trace/record/active_faults.h"

namespace tst_fault_table {

using namespace qs;

namespace {

/// Returns the command that injects the fault with the example of its row.
std::string exampleOf(const FaultType& type) {
    const char* target = type.scope == FaultScope::Node ? " 1 " : type.scope == FaultScope::Link ? " 1->2 " : " ada ";
    return std::string(type.syntax.keyword) + target + std::string(type.syntax.word) + ' ' +
           std::string(type.parameter.example);
}

}  // namespace

class TestFaultTable : public QObject {
    Q_OBJECT

private slots:
    void namesAreUnique() {
        std::set<std::string_view> names;
        for (const FaultType& type : allFaultTypes()) {
            QVERIFY(!type.name.empty());
            QVERIFY(names.insert(type.name).second);
        }
    }

    void everyFaultCanBeInjectedAndCleared() {
        for (const FaultType& type : allFaultTypes()) {
            if (type.syntax.keyword.empty()) continue;
            const auto injection = command::parse(exampleOf(type));
            QVERIFY2(injection, exampleOf(type).c_str());
            QVERIFY2(command::injects(*injection, type.kind), exampleOf(type).c_str());
            QVERIFY(command::parse(command::format(*injection)).value() == *injection);

            Fault fault = std::get<command::SetFault>(*injection).fault;
            if (type.scope != FaultScope::Client) fault.from = NodeId{1};
            if (type.scope == FaultScope::Link) fault.to = NodeId{2};
            const command::SetFault recovery = command::recoveryFrom(fault);
            const auto parsed = command::parse(command::format(recovery));
            QVERIFY2(parsed, command::format(recovery).c_str());
            QVERIFY2(*parsed == command::Command(recovery), command::format(recovery).c_str());

            trace::ActiveFaults active;
            active.apply(fault);
            QVERIFY(fault.isValid());
            QVERIFY(active.find(fault));
            Fault end = recovery.fault;
            std::tie(end.from, end.to) = std::tie(fault.from, fault.to);
            active.apply(end);
            QVERIFY2(active.all().empty(), type.name.data());
        }
    }

    /// The listed faults have views or texts of their own.
    void everyFaultHasItsTexts() {
        using enum FaultKind;
        const std::set<FaultKind> special{Cut, Hold, Timers, Frozen, Skew, Drift, ClientCut, ClientDelay};
        for (const FaultType& type : allFaultTypes()) {
            if (type.syntax.keyword.empty() || special.contains(type.kind)) continue;
            const FaultType& group = typeOf(type.group());
            for (const char* text :
                 {type.texts.record, group.texts.clearedRecord, type.texts.active, type.texts.badge, group.texts.band,
                  group.texts.marker, type.caption.title, group.clearedCaption.title})
                QVERIFY2(*text != 0, type.name.data());
            QVERIFY2(type.parameter.type == FaultParameter::Type::None || *type.parameter.label != 0, type.name.data());
        }
    }

    /// The Faults panel has one editor for each label.
    void parametersWithOneLabelAreAlike() {
        for (const FaultType& a : allFaultTypes())
            for (const FaultType& b : allFaultTypes())
                if (*a.parameter.label != 0 && std::string_view(a.parameter.label) == b.parameter.label) {
                    QVERIFY2(a.parameter.example == b.parameter.example, b.name.data());
                    QVERIFY2(a.parameter.max == b.parameter.max, b.name.data());
                }
    }

    void groupReportsBothParts() {
        trace::ActiveFaults active;
        const NodeId node{2};
        active.apply({FaultKind::Clock, true, node, {}, -5, 1100});
        QCOMPARE(active.amountOf(FaultKind::Skew, node), -5);
        QVERIFY(active.impactOn(node) == FaultImpact::Mistimes);
        active.apply({FaultKind::Clock, true, node, {}, -5, 1000});
        QVERIFY(active.has(FaultKind::Clock, node));
        QVERIFY(!active.has(FaultKind::Drift, node));
        QVERIFY(active.impactOn(node) == FaultImpact::None);
    }
};

QTEST_APPLESS_MAIN(TestFaultTable)

}  // namespace tst_fault_table

#include "tst_fault_table.moc"
