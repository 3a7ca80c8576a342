// Tests the register linearizability checker on histories with a known verdict, and against a brute-force search on
// thousands of small random histories.
#include <QTest>

#include "engine/base/rng.h"
#include "engine/invariants/register_history.h"

namespace tst_register_history {

using namespace qs;
using namespace qs::invariants;
using Kind = RegisterOp::Kind;
using Outcome = RegisterOp::Result;

namespace {

using Ops = std::vector<RegisterOp>;

RegisterOp op(Kind kind, Outcome result, const std::string& value, std::int64_t from, std::int64_t to,
              std::int32_t version = -1) {
    return {kind, result, value, version, VirtualTime{from}, VirtualTime{to}};
}

LinearizabilityResult evaluate(const Ops& ops) {
    return checkRegisterLinearizability(ops);
}

// --- Brute-force reference implementation ----------------------------------------------------------------------------

struct Znode {
    bool exists = false;
    std::int32_t version = 0;
    std::string value;
};

Outcome perform(Znode& z, const RegisterOp& o, bool& agrees) {
    const bool fits = o.version == -1 || o.version == z.version;
    agrees = true;
    if (o.kind == Kind::Create) {
        if (z.exists) return Outcome::Exists;
        z = {true, 0, o.value};
        return Outcome::Ok;
    }
    if (!z.exists) return Outcome::Missing;
    if (o.kind == Kind::Read) {
        agrees = z.value == o.value && fits;
        return Outcome::Ok;
    }
    if (!fits) return Outcome::BadVersion;
    if (o.kind == Kind::Set) {
        z.value = o.value;
        ++z.version;
    } else {
        z = {};
    }
    return Outcome::Ok;
}

/// Returns whether some order of the operations not yet in `placed` produces the recorded results, starting from the
/// znode `z`. The order must respect real time, and may omit operations with an unknown outcome.
bool hasLinearization(const Ops& ops, std::vector<bool>& placed, const Znode& z) {
    bool knownLeft = false;
    for (std::size_t i = 0; i < ops.size(); ++i)
        knownLeft = knownLeft || (!placed[i] && ops[i].result != Outcome::Unknown);
    if (!knownLeft) return true;
    for (std::size_t i = 0; i < ops.size(); ++i) {
        if (placed[i]) continue;
        bool early = true;
        for (std::size_t k = 0; k < ops.size(); ++k) {
            const bool ended = ops[k].result != Outcome::Unknown && ops[k].returnedAt < ops[i].invokedAt;
            if (k != i && !placed[k] && ended) early = false;
        }
        if (!early) continue;
        Znode next = z;
        bool agrees = true;
        const Outcome result = perform(next, ops[i], agrees);
        if (ops[i].result != Outcome::Unknown && (result != ops[i].result || (result == Outcome::Ok && !agrees)))
            continue;
        placed[i] = true;
        if (hasLinearization(ops, placed, next)) return true;
        placed[i] = false;
    }
    return false;
}

Ops drawHistory(Rng& rng) {
    static constexpr Kind Kinds[] = {Kind::Create, Kind::Set, Kind::Delete, Kind::Read, Kind::Set};
    static constexpr Outcome Results[] = {Outcome::Ok, Outcome::Ok, Outcome::Ok, Outcome::Unknown, Outcome::Missing};
    Ops out;
    const auto count = rng.uniformBetween(2, 6);
    for (std::int64_t i = 0; i < count; ++i) {
        RegisterOp o;
        o.kind = Kinds[rng.uniformBelow(5)];
        o.result = Results[rng.uniformBelow(5)];
        if (o.kind == Kind::Create && o.result == Outcome::Missing) o.result = Outcome::Exists;
        if (o.kind == Kind::Set && rng.withProbability(1, 6)) o.result = Outcome::BadVersion;
        if (o.kind != Kind::Delete) o.value.assign(1, rng.withProbability(1, 2) ? 'a' : 'b');
        if (o.kind != Kind::Create && rng.withProbability(1, 3))
            o.version = static_cast<std::int32_t>(rng.uniformBetween(0, 2));
        const std::int64_t from = rng.uniformBetween(0, 12);
        o.invokedAt = VirtualTime{from};
        if (o.result != Outcome::Unknown) o.returnedAt = VirtualTime{from + rng.uniformBetween(1, 6)};
        out.push_back(o);
    }
    return out;
}

}  // namespace

class TestRegisterHistory : public QObject {
    Q_OBJECT
private slots:
    void acceptsEmptyHistory() { QCOMPARE(evaluate({}), LinearizabilityResult::Holds); }

    void acceptsSequentialHistory() {
        QCOMPARE(evaluate({op(Kind::Create, Outcome::Ok, "a", 0, 1), op(Kind::Set, Outcome::Ok, "b", 2, 3),
                           op(Kind::Read, Outcome::Ok, "b", 4, 5, 1)}),
                 LinearizabilityResult::Holds);
    }

    void rejectsStaleRead() {
        QCOMPARE(evaluate({op(Kind::Create, Outcome::Ok, "a", 0, 1), op(Kind::Set, Outcome::Ok, "b", 2, 3),
                           op(Kind::Read, Outcome::Ok, "a", 4, 5)}),
                 LinearizabilityResult::Violated);
    }

    void concurrentReadMaySeeEitherValue() {
        for (const char* seen : {"a", "b"}) {
            QCOMPARE(evaluate({op(Kind::Create, Outcome::Ok, "a", 0, 1), op(Kind::Set, Outcome::Ok, "b", 2, 9),
                               op(Kind::Read, Outcome::Ok, seen, 4, 5)}),
                     LinearizabilityResult::Holds);
        }
    }

    void rejectsOldValueAfterNewValue() {
        QCOMPARE(evaluate({op(Kind::Create, Outcome::Ok, "a", 0, 1), op(Kind::Set, Outcome::Ok, "b", 2, 9),
                           op(Kind::Read, Outcome::Ok, "b", 3, 4), op(Kind::Read, Outcome::Ok, "a", 5, 6)}),
                 LinearizabilityResult::Violated);
    }

    void onlyOneConditionalSetSucceedsPerVersion() {
        const RegisterOp created = op(Kind::Create, Outcome::Ok, "a", 0, 1);
        QCOMPARE(evaluate({created, op(Kind::Set, Outcome::Ok, "b", 2, 5, 0),
                           op(Kind::Set, Outcome::BadVersion, "c", 2, 5, 0)}),
                 LinearizabilityResult::Holds);
        QCOMPARE(
            evaluate({created, op(Kind::Set, Outcome::Ok, "b", 2, 5, 0), op(Kind::Set, Outcome::Ok, "c", 2, 5, 0)}),
            LinearizabilityResult::Violated);
    }

    void unknownOutcomeMayOrMayNotTakeEffect() {
        const RegisterOp created = op(Kind::Create, Outcome::Ok, "a", 0, 1);
        RegisterOp lost = op(Kind::Set, Outcome::Unknown, "b", 2, 0);
        lost.returnedAt = VirtualTime::never();
        for (const char* seen : {"a", "b"}) {
            QCOMPARE(evaluate({created, lost, op(Kind::Read, Outcome::Ok, seen, 50, 51)}),
                     LinearizabilityResult::Holds);
        }
        QCOMPARE(evaluate({created, lost, op(Kind::Read, Outcome::Ok, "c", 50, 51)}), LinearizabilityResult::Violated);
        QCOMPARE(evaluate({created, op(Kind::Read, Outcome::Ok, "b", 0, 1), lost}), LinearizabilityResult::Violated);
    }

    void operationsSharingAnInstantAreConcurrent() {
        QCOMPARE(evaluate({op(Kind::Create, Outcome::Ok, "a", 0, 2), op(Kind::Read, Outcome::Missing, "", 2, 3)}),
                 LinearizabilityResult::Holds);
    }

    void agreesWithBruteForce() {
        Rng rng(7);
        int holds = 0;
        int broken = 0;
        for (int i = 0; i < 20000; ++i) {
            const Ops ops = drawHistory(rng);
            std::vector<bool> placed(ops.size(), false);
            const bool expected = hasLinearization(ops, placed, {});
            (expected ? holds : broken) += 1;
            if (evaluate(ops) != (expected ? LinearizabilityResult::Holds : LinearizabilityResult::Violated)) {
                QFAIL(qPrintable(QStringLiteral("the brute-force search disagrees on history %1").arg(i)));
            }
        }
        QVERIFY(holds > 1000);
        QVERIFY(broken > 1000);
    }

    void reportsUndecidedAtSearchLimit() {
        Ops many{op(Kind::Create, Outcome::Ok, "a", 0, 1)};
        for (int i = 0; i < 40; ++i)
            many.push_back(op(Kind::Set, Outcome::Ok, std::to_string(i), 2, 9));
        many.push_back(op(Kind::Read, Outcome::Ok, "none of these", 10, 11));
        QCOMPARE(checkRegisterLinearizability(many, {1000, 200}), LinearizabilityResult::Undecided);
        QCOMPARE(checkRegisterLinearizability(many, {1000, 10}), LinearizabilityResult::Undecided);
    }

    void checksRegistersIndependently() {
        RegisterHistory h;
        h.add("/x", op(Kind::Create, Outcome::Ok, "a", 0, 1));
        h.add("/y", op(Kind::Create, Outcome::Ok, "a", 2, 3));
        QCOMPARE(h.verify().checkedCount, std::uint64_t{2});
        QVERIFY(h.verify().firstViolatingRegister.empty());
        h.add("/y", op(Kind::Read, Outcome::Missing, "", 5, 6));
        QCOMPARE(h.verify().firstViolatingRegister, std::string("/y"));
    }
};

QTEST_APPLESS_MAIN(TestRegisterHistory)

}  // namespace tst_register_history

#include "tst_register_history.moc"
