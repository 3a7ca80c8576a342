// Tests which part of the history zab::Core keeps in memory.
#include <QTest>

#include "engine/protocols/zab/core.h"

namespace tst_core {

using namespace qs;
using namespace qs::zab;

namespace {

constexpr std::size_t Window = 5;

Config configOf() {
    Config c;
    c.self = NodeId{1};
    c.membership = Membership::ofSize(3, 0);
    c.commitLogCount = Window;
    return c;
}

tree::TxnPtr txn(std::uint32_t counter) {
    auto out = std::make_shared<tree::Txn>();
    out->zxid = Zxid::of(Epoch{1}, counter);
    out->body = tree::CreateTxn{"/" + std::to_string(counter), tree::Data("x"), tree::openAcl(),
                                tree::ZnodeKind::Persistent, static_cast<std::int32_t>(counter)};
    return out;
}

/// Returns the tree at `zxid`, rebuilt from the retained history.
tree::Tree treeAt(const Core& core, Zxid zxid) {
    tree::Tree out = core.history().baseSnapshot().tree;
    for (std::size_t i = 0; i < core.history().indexAfter(zxid); ++i)
        out.apply(*core.history().log()[i]);
    return out;
}

}  // namespace

class TestCore : public QObject {
    Q_OBJECT
private slots:
    /// A standalone Apache ZooKeeper server writes in epoch 0.
    void backsUpStandaloneWritesBeforeInstallingSnapshot() {
        for (const std::uint32_t epoch : {0U, 1U}) {
            DurableState disk;
            disk.history.append(std::make_shared<const tree::Txn>(
                tree::Txn{{}, 0, Zxid::of(Epoch{epoch}, 1), 0, tree::CreateSessionTxn{1000}}));
            Effects out;
            Core(configOf(), disk).installSnapshot(std::make_shared<const Snapshot>(), out);
            QCOMPARE(std::get<SaveSnapshot>(std::get<Persist>(out.front()).op).hasDiverged, epoch == 0);
        }
    }

    void retainsBetweenOneAndTwoWindows() {
        Core core(configOf(), {});
        Effects out;
        for (std::uint32_t i = 1; i <= 100; ++i) {
            core.append(txn(i), out);
            core.deliver(core.nextToApply(), out);
            const std::size_t kept = core.history().log().size();
            QVERIFY2(kept >= std::min<std::size_t>(i, Window), qPrintable(QString::number(kept)));
            QVERIFY2(kept <= 2 * Window, qPrintable(QString::number(kept)));
            QVERIFY(core.history().lastZxid() == Zxid::of(Epoch{1}, i));
            QVERIFY(treeAt(core, core.appliedZxid()).digest() == core.tree().digest());
        }
    }

    /// Each of these transactions takes at least 1 MiB, and so fills 17 slots of the commit log (see slotCount() in
    /// core.cpp). A window of 500 slots therefore has 30 of them, and the core retains at most two windows.
    void retainsFewLargeTransactions() {
        constexpr std::size_t Long = 1 << 20;
        constexpr std::size_t MaxRetained = 2 * 30;
        const std::string text(Long, 'x');
        Config config = configOf();
        config.commitLogCount = 500;
        for (const tree::TxnBody& body : std::vector<tree::TxnBody>{
                 tree::SetDataTxn{"/", tree::Data(text), 1},
                 tree::SetAclTxn{"/", tree::makeAcl({{tree::AllPermissions, "digest", text}}), 1},
                 tree::CloseSessionTxn{{"/" + text}},
                 tree::MultiTxn{std::vector<tree::TxnPart>(Long / sizeof(tree::TxnPart) + 1, tree::ErrorTxn{})}}) {
            Core delivering(config, {});
            Core catchingUp(config, {});
            Effects out;
            std::weak_ptr<const tree::Txn> first;
            for (std::uint32_t i = 1; i <= 100; ++i) {
                const auto next = std::make_shared<const tree::Txn>(tree::Txn{{}, 0, Zxid::of(Epoch{1}, i), 0, body});
                if (i == 1) first = next;
                delivering.append(next, out);
                delivering.deliver(next, out);
                catchingUp.append(next, out);
                out.clear();
            }

            catchingUp.fastForward(Zxid::of(Epoch{1}, 100), true, out);
            for (const Core* core : {&delivering, &catchingUp})
                QVERIFY2(core->history().log().size() <= MaxRetained, std::string(tree::txnTypeName(body)).c_str());
            out.clear();
            QVERIFY(first.expired());
        }
    }

    void retainsUnappliedTransactions() {
        constexpr std::uint32_t Logged = 100;
        constexpr std::uint32_t Applied = 40;
        constexpr std::uint32_t Unapplied = Logged - Applied;
        Core core(configOf(), {});
        Effects out;
        for (std::uint32_t i = 1; i <= Logged; ++i)
            core.append(txn(i), out);
        QCOMPARE(core.history().log().size(), Logged);

        core.fastForward(Zxid::of(Epoch{1}, Applied), true, out);
        QVERIFY(core.history().log().size() >= Unapplied + Window);
        QVERIFY(core.history().log().size() <= Unapplied + 2 * Window);
        QVERIFY(treeAt(core, core.appliedZxid()).digest() == core.tree().digest());
        QVERIFY(core.nextToApply()->zxid == Zxid::of(Epoch{1}, Applied + 1));
        core.truncate(Zxid::of(Epoch{1}, 50), out);
        QVERIFY(core.history().lastZxid() == Zxid::of(Epoch{1}, 50));
        QVERIFY(core.treeWithLogApplied().find("/50"));
        QVERIFY(!core.treeWithLogApplied().find("/51"));
    }

    /// A leader applies its whole history before a quorum has it, so a later leader may still truncate it.
    void truncatesAppliedButUncommittedTransactions() {
        Core core(configOf(), {});
        Effects out;
        for (std::uint32_t i = 1; i <= 100; ++i)
            core.append(txn(i), out);
        core.fastForward(Zxid::of(Epoch{1}, 100), false, out);
        core.truncate(Zxid::of(Epoch{1}, 3), out);
        QVERIFY(core.history().lastZxid() == Zxid::of(Epoch{1}, 3));
        QVERIFY(core.treeWithLogApplied().find("/3"));
        QVERIFY(!core.treeWithLogApplied().find("/4"));
    }

    /// The replica starts with only the tail of a long history. Earlier transactions are part of the base snapshot, and
    /// some of them can be reread from disk.
    void tracksRangeReadableFromDisk() {
        DurableState found;
        tree::Tree base;
        for (std::uint32_t i = 1; i <= 10; ++i)
            base.apply(*txn(i));
        PersistentVector<tree::TxnPtr> log;
        log.push_back(txn(11));
        found.history = History(std::make_shared<const Snapshot>(Snapshot{base, txn(10)}), log);
        found.diskSnapshotZxid = Zxid::of(Epoch{1}, 4);
        Core core(configOf(), found);
        QVERIFY(core.appliedZxid() == Zxid::of(Epoch{1}, 10));
        QVERIFY(!core.canTruncateAfterReload(Zxid::of(Epoch{1}, 3)));
        QVERIFY(core.canTruncateAfterReload(Zxid::of(Epoch{1}, 4)));
        QVERIFY(core.canTruncateAfterReload(Zxid::of(Epoch{1}, 9)));
        QVERIFY(!core.canTruncateAfterReload(Zxid::of(Epoch{1}, 10)));
        Effects out;
        for (std::uint32_t i = 12; i <= 40; ++i)
            core.append(txn(i), out);
        core.fastForward(Zxid::of(Epoch{1}, 40), true, out);  // moves the base snapshot forward
        QVERIFY(core.history().baseSnapshot().zxid() > Zxid::of(Epoch{1}, 10));
        QVERIFY(!core.canTruncateAfterReload(Zxid::of(Epoch{1}, 9)));
    }

    /// The truncation removes applied transactions, so the tree is rebuilt from the retained history.
    void rebuildsTreeAfterTruncation() {
        Core core(configOf(), {});
        Effects out;
        for (std::uint32_t i = 1; i <= 98; ++i) {
            core.append(txn(i), out);
            core.deliver(core.nextToApply(), out);
        }
        core.truncate(Zxid::of(Epoch{1}, 96), out);
        QVERIFY(core.appliedZxid() == core.history().baseSnapshot().zxid());
        core.fastForward(Zxid::of(Epoch{1}, 96), true, out);
        QVERIFY(core.tree().find("/96"));
        QVERIFY(!core.tree().find("/97"));
        QVERIFY(treeAt(core, core.appliedZxid()).digest() == core.tree().digest());
    }
};

QTEST_APPLESS_MAIN(TestCore)

}  // namespace tst_core

#include "tst_core.moc"
