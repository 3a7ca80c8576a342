// Tests that DiskThread reports operations as durable in order and that they are then on disk, whether the disk thread
// or the submitting thread wrote them.
#include <sys/resource.h>

#include <QTemporaryDir>
#include <QTest>
#include <chrono>
#include <condition_variable>
#include <csignal>
#include <limits>
#include <mutex>
#include <thread>

#include "engine/server/program/disk_thread.h"
#include "tests/support/results.h"

namespace tst_disk_thread {

using namespace qs;
using namespace qs::server;

namespace {

DataDirectory opened(const QTemporaryDir& folder, bool forceSync) {
    auto out = DataDirectory::open(folder.filePath("data").toStdString(), {}, forceSync);
    if (!out) qFatal("%s", out.error().message().c_str());
    return std::move(out).value();
}

storage::RecoveryResult recovered(DataDirectory& directory) {
    auto found = storage::recover(directory, storage::HistoryLimit{});
    if (!found) qFatal("%s", found.error().message().c_str());
    for (const storage::FileStep& step : found->repairSteps)
        if (const std::string problem = test::messageOf(directory.execute(step.op)); !problem.empty())
            qFatal("%s", problem.c_str());
    return std::move(found).value();
}

Zxid zxidOf(std::uint64_t id) {
    return Zxid::of(Epoch{1}, static_cast<std::uint32_t>(id));
}

/// A disk thread with its directory and the reports that it has made.
class Disk {
public:
    Disk(const QTemporaryDir& folder, bool forceSync) {
        DataDirectory directory = opened(folder, forceSync);
        storage::Store store = recovered(directory).store;
        DiskWriter::Callbacks reports;
        reports.onDurable = [this](std::uint64_t id) {
            const std::lock_guard lock(m_mutex);
            m_durable.push_back(id);
            m_bySubmitter = m_bySubmitter || std::this_thread::get_id() == m_submitter;
            m_reported.notify_all();
        };
        reports.onFailed = [this](const std::string& why) {
            const std::lock_guard lock(m_mutex);
            m_failures.push_back(why);
            m_reported.notify_all();
        };
        m_thread =
            std::make_unique<DiskThread<storage::Store>>(std::move(directory), std::move(store), std::move(reports));
        submit(zab::SaveAcceptedEpoch{Epoch{1}});
    }

    std::uint64_t submitted() const { return m_last; }
    void submit(zab::DurableOp op) {
        std::vector<zab::Persist> persists{{++m_last, std::move(op)}};
        m_thread->submit(persists);
    }
    void append(std::size_t bytes = 10) {
        tree::Txn txn;
        txn.zxid = zxidOf(++m_appended);
        tree::SetDataTxn body;
        body.path = "/a";
        body.data = tree::Data(std::string(bytes, 'x'));
        txn.body = body;
        submit(zab::AppendTxn{std::make_shared<const tree::Txn>(txn)});
    }
    /// Waits until all operations are reported durable. Returns false if that takes more than 20 seconds.
    bool waitForAll() {
        return waitFor([this] { return !m_durable.empty() && m_durable.back() == m_last; });
    }
    bool waitForFailure() {
        return waitFor([this] { return !m_failures.empty(); });
    }
    bool wroteInline() {
        const std::lock_guard lock(m_mutex);
        return m_bySubmitter;
    }
    /// Waits until the disk thread has written and reported everything submitted, then stops it.
    void end() { m_thread.reset(); }
    void setFault(FaultKind kind, VirtualTime syncDelay = {}) { m_thread->setFault(kind, syncDelay); }
    std::vector<std::uint64_t> durable() const { return m_durable; }
    std::size_t failures() const { return m_failures.size(); }

private:
    bool waitFor(const std::function<bool()>& condition) {
        constexpr std::chrono::seconds Timeout{20};
        std::unique_lock lock(m_mutex);
        return m_reported.wait_for(lock, Timeout, condition);
    }

    const std::thread::id m_submitter = std::this_thread::get_id();
    std::mutex m_mutex;
    std::condition_variable m_reported;
    std::vector<std::uint64_t> m_durable;
    std::vector<std::string> m_failures;
    bool m_bySubmitter = false;
    std::uint64_t m_last = 0;
    std::uint64_t m_appended = 0;
    std::unique_ptr<DiskThread<storage::Store>> m_thread;
};

/// Limits the size of files written by this process for the lifetime of the object.
class Limit {
public:
    explicit Limit(rlim_t bytes) {
        ::getrlimit(RLIMIT_FSIZE, &m_before);
        m_handler = std::signal(SIGXFSZ, SIG_IGN);
        const rlimit lowered{bytes, m_before.rlim_max};
        ::setrlimit(RLIMIT_FSIZE, &lowered);
    }
    ~Limit() {
        ::setrlimit(RLIMIT_FSIZE, &m_before);
        std::signal(SIGXFSZ, m_handler);
    }
    Limit(const Limit&) = delete;
    Limit& operator=(const Limit&) = delete;

private:
    rlimit m_before{};
    void (*m_handler)(int) = nullptr;
};

}  // namespace

class TestDiskThread : public QObject {
    Q_OBJECT

private slots:
    void groupCommitWaitsForExpectedWriters() {
        using namespace std::chrono_literals;
        GroupCommitPolicy policy;
        QCOMPARE(policy.targetBatchSize(), 1UZ);
        policy.onSynced(1, 400us, 2);
        QCOMPARE(policy.targetBatchSize(), 1UZ);
        policy.onSynced(1, 400us, 3);
        QCOMPARE(policy.targetBatchSize(), 3UZ);
        policy.onSynced(4, 100us, 0);
        QVERIFY(policy.maxWait() == 800us);
        policy.onSynced(30, 400us, 12);
        QCOMPARE(policy.targetBatchSize(), 31UZ);
        policy.onSynced(500, 80ms, 300);
        QCOMPARE(policy.targetBatchSize(), GroupCommitPolicy::MaxBatchSize);
        QVERIFY(policy.maxWait() == GroupCommitPolicy::MaxDelay);
        policy.onSynced(60, 80ms, 0);  // the estimated number of writers falls slowly
        QCOMPARE(policy.targetBatchSize(), GroupCommitPolicy::MaxBatchSize);
        std::size_t rounds = 0;
        for (; policy.targetBatchSize() > 1; ++rounds)
            policy.onSynced(1, 400us, 0);
        QVERIFY2(rounds > 10, qPrintable(QString::number(rounds)));
        QVERIFY2(rounds < 60, qPrintable(QString::number(rounds)));
    }

    void persistsAndReportsInOrder_data() {
        QTest::addColumn<bool>("forceSync");
        QTest::newRow("synced") << true;
        QTest::newRow("not synced") << false;
    }
    void persistsAndReportsInOrder() {
        QFETCH(bool, forceSync);
        constexpr std::uint64_t Txns = 300;
        const QTemporaryDir folder;
        Disk disk(folder, forceSync);
        for (std::uint64_t i = 1; i <= Txns; ++i) {
            disk.append(i % 7 == 0 ? 5000 : 10);
            if (i % 3 == 0) QVERIFY(disk.waitForAll());
            if (i % 50 == 0) disk.submit(zab::SaveCurrentEpoch{Epoch{1}});
        }
        disk.end();
        QCOMPARE(disk.failures(), 0UZ);
        const std::vector<std::uint64_t> durable = disk.durable();
        QVERIFY(std::ranges::is_sorted(durable, std::less_equal<>()));
        QCOMPARE(durable.back(), disk.submitted());
        DataDirectory directory = opened(folder, forceSync);
        const zab::DurableState state = recovered(directory).state;
        QVERIFY(state.history.lastZxid() == zxidOf(Txns));
        QVERIFY(state.currentEpoch == Epoch{1});
    }

    /// A burst of transactions is followed by a single transaction, another kind of operation, or shutdown. None of
    /// these may wait for more transactions.
    void flushesSingleWriteAfterBurst() {
        constexpr int Many = 20;
        const QTemporaryDir folder;
        Disk disk(folder, true);
        const auto submitMany = [&] {
            for (int i = 0; i < Many; ++i)
                disk.append();
        };
        submitMany();
        QVERIFY(disk.waitForAll());
        disk.append();
        QVERIFY(disk.waitForAll());
        submitMany();
        disk.submit(zab::SaveCurrentEpoch{Epoch{1}});
        QVERIFY(disk.waitForAll());
        submitMany();
        QVERIFY(disk.waitForAll());
        disk.append();
        disk.end();
        QCOMPARE(disk.durable().back(), disk.submitted());
    }

    void writesInlineWithoutForceSync() {
        constexpr int MaxAttempts = 10'000;
        const QTemporaryDir folder;
        Disk disk(folder, false);
        for (int i = 0; i < MaxAttempts && !disk.wroteInline(); ++i) {
            disk.append();
            QVERIFY(disk.waitForAll());
        }
        QVERIFY(disk.wroteInline());
    }
    void neverWritesInlineWithForceSync() {
        constexpr int Txns = 50;
        const QTemporaryDir folder;
        Disk disk(folder, true);
        for (int i = 0; i < Txns; ++i) {
            disk.append();
            QVERIFY(disk.waitForAll());
        }
        QVERIFY(!disk.wroteInline());
    }

    void repairAndShutdownEndDelayOfSlowDisk() {
        constexpr VirtualTime OneHour = VirtualTime::ofMs(3'600'000);
        const QTemporaryDir folder;
        Disk disk(folder, true);
        disk.setFault(FaultKind::DiskSlow, OneHour);
        disk.append();
        disk.setFault(FaultKind::Disk);
        QVERIFY(disk.waitForAll());

        disk.setFault(FaultKind::DiskSlow, OneHour);
        disk.append();
        disk.end();
        QCOMPARE(disk.durable().back(), disk.submitted());
    }

    void writesNothingAfterFailure_data() { persistsAndReportsInOrder_data(); }
    void writesNothingAfterFailure() {
        QFETCH(bool, forceSync);
        const QTemporaryDir folder;
        Disk disk(folder, forceSync);
        disk.append();
        QVERIFY(disk.waitForAll());
        const std::uint64_t before = disk.submitted();
        {
            const Limit limit(1000);
            disk.append(2000);
            QVERIFY(disk.waitForFailure());
        }
        for (int i = 0; i < 10; ++i)
            disk.append();
        disk.end();
        QCOMPARE(disk.failures(), 1UZ);
        QCOMPARE(disk.durable().back(), before);
    }
};

QTEST_APPLESS_MAIN(TestDiskThread)

}  // namespace tst_disk_thread

#include "tst_disk_thread.moc"
