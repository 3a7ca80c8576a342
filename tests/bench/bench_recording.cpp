// Measures memory and responsiveness while a local cluster takes many writes, with and without the GUI, and then the
// time to open the saved recording and to seek in it. QS_WRITES sets the number of writes. The default only checks that
// the benchmark works; use 1000000 for figures.
#include <QDirIterator>
#include <QProcess>
#include <QTest>
#include <thread>

#include "app/common/net/port_block.h"
#include "app/common/strings/language_manager.h"
#include "app/gui/window/live_session.h"
#include "app/gui/window/main_window.h"
#include "app/gui/window/run_files.h"
#include "app/gui/window/theme_manager.h"
#include "engine/base/rng.h"
#include "tests/bench/servers/client.h"
#include "tests/support/temporary_settings.h"
#include "tests/support/waiting.h"

using namespace qs;
using namespace qs::backend;
using namespace qs::cluster;
using namespace qs::model;
using namespace qs::net;
using namespace qs::window;
using namespace Qt::StringLiterals;

namespace {

constexpr int Znodes = 1000;
constexpr int RequestsInFlight = 100;
constexpr int Samples = 10;

int writeCount() {
    return qEnvironmentVariableIsSet("QS_WRITES") ? qEnvironmentVariableIntValue("QS_WRITES") : 20'000;
}

/// Returns a line of /proc/PID/status, such as "VmRSS", in MiB.
double memoryMiB(qint64 pid, const QByteArray& name) {
    QFile file(u"/proc/%1/status"_s.arg(pid));
    const QByteArray status = file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    return std::atof(status.mid(status.indexOf(name + ':') + name.size() + 1).constData()) / 1024;
}

/// Writes 100 bytes to each of 1,000 znodes in turn, on its own thread.
class Writer {
public:
    explicit Writer(quint16 port) : m_thread([this, port] { write(port); }) {}
    ~Writer() {
        m_isDone = true;
        m_thread.join();
    }

    /// Processes events until the next tenth of the writes is acknowledged. Returns the longest time in which the event
    /// loop did not run, in ms.
    qint64 waitForSample(int sample) {
        qint64 longest = 0;
        QElapsedTimer clock;
        QEventLoop loop;
        QTimer timer;
        QObject::connect(&timer, &QTimer::timeout, [&] {
            longest = std::max(longest, clock.restart());
            if (m_isDone || m_acknowledged >= writeCount() / Samples * sample) loop.quit();
        });
        clock.start();
        timer.start(5);
        loop.exec();
        return longest;
    }
    int acknowledged() const { return m_acknowledged; }

private:
    void write(quint16 port) {
        bench::Client client;
        while (!m_isDone && !client.connect(port, std::chrono::seconds(20)))
            std::this_thread::sleep_for(std::chrono::milliseconds(50));
        for (int sent = 0; !m_isDone && m_acknowledged < writeCount(); ++m_acknowledged) {
            for (; sent < std::min(writeCount(), m_acknowledged + RequestsInFlight); ++sent) {
                const std::string path = "/z" + std::to_string(sent % Znodes);
                client.send(sent < Znodes ? bench::createRequest(path, 100) : bench::setRequest(path, 100));
            }
            if (client.receiveReply() != tree::ErrorCode::Ok) break;
        }
        m_isDone = true;
    }

    std::atomic<int> m_acknowledged = 0;
    std::atomic<bool> m_isDone = false;
    std::thread m_thread;
};

}  // namespace

class BenchRecording : public QObject {
    Q_OBJECT
private slots:
    void writesWithTheGui() {
        const quint16 port = findFreePortBlock(23'000, 9);
        const Cluster cluster = startCluster(u"gui"_s, port).value();
        LiveSession session(DaemonBackendOptions{cluster, *cluster.servers()}, m_window);
        m_window.show();
        const TraceIndex& index = session.run().index;
        EVENTUALLY_VERIFY(index.leader());
        QElapsedTimer clock;
        clock.start();
        Writer writer(port);
        const qint64 pid = QCoreApplication::applicationPid();
        for (int sample = 1; sample <= Samples; ++sample) {
            const qint64 longest = writer.waitForSample(sample);
            qInfo("%8d writes, %5.1f s: %4.0f MiB, peak %4.0f MiB, longest pause %3lld ms, %7llu records behind",
                  writer.acknowledged(), static_cast<double>(clock.elapsed()) / 1000, memoryMiB(pid, "VmRSS"),
                  memoryMiB(pid, "VmHWM"), longest, qulonglong{index.extent().lastSeq - index.records().lastSeq()});
        }
        QCOMPARE(writer.acknowledged(), writeCount());
        EVENTUALLY_VERIFY(index.node(NodeId{1}).lastAppliedZxid.counter() > static_cast<unsigned>(writeCount()));
        QVERIFY2(index.violations().empty(),
                 index.violations().empty() ? "" : index.violations()[0].text.english.c_str());
        emit session.window().runFiles().recordingSaveRequested(recordingPath());
        EVENTUALLY_VERIFY(QFile::exists(recordingPath()));
        QCOMPARE(manage(u"remove gui"_s), 0);
    }

    void openAndSeek() {
        QElapsedTimer clock;
        clock.start();
        LiveSession session(readFileBackendOptions(recordingPath()).value(), m_window);
        m_window.show();
        Run& run = const_cast<Run&>(session.run());
        const auto waitUntil = [&](auto isShown) {
            while (!isShown())
                QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
            session.window().repaint();
        };
        waitUntil([&] { return run.index.records().lastSeq() > 0 && !run.index.hasLaterHistory(); });
        qInfo("opened %llu records (%lld MiB) in %lld ms", qulonglong{run.index.extent().lastSeq},
              QFileInfo(recordingPath()).size() >> 20, clock.elapsed());
        std::vector<qint64> times;
        Rng rng(1);
        for (int i = 0; i < 40; ++i) {
            QTest::qWait(100);
            const std::uint64_t seq = 1 + rng.uniformBelow(run.index.extent().lastSeq);
            clock.start();
            run.viewState.setCursor(Cursor{{}, seq});
            // A cursor inside a step can move to the end of that step.
            waitUntil([&] {
                const std::uint64_t shown = run.index.shownState().seq();
                return shown == seq ||
                       (run.index.records().contains(seq) && shown == run.index.records().endOfStep(seq));
            });
            times.push_back(clock.elapsed());
        }
        std::ranges::sort(times);
        qInfo("seeking: median %lld ms, maximum %lld ms", times[times.size() / 2], times.back());
    }

    void startsNewCluster() {
        std::vector<qint64> times;
        for (int i = 0; i < 9; ++i) {
            QElapsedTimer clock;
            clock.start();
            QCOMPARE(manage(u"create demo --start"_s), 0);
            times.push_back(clock.elapsed());
            QCOMPARE(manage(u"remove demo"_s), 0);
        }
        std::ranges::sort(times);
        qInfo("cluster create --start: median %lld ms, maximum %lld ms", times[times.size() / 2], times.back());
    }

    /// Also reports the servers, which purge their old files.
    void writesWithoutTheGui() {
        const quint16 port = findFreePortBlock(24'000, 9);
        const Cluster cluster = startCluster(u"soak"_s, port).value();
        const QString& directory = cluster.directory();
        const qint64 daemon = FileLock::holderOf(cluster.daemonLockPath())->pid;
        Writer writer(port);
        for (int sample = 1; sample <= Samples; ++sample) {
            writer.waitForSample(sample);
            double serverMiB = 0;
            qsizetype descriptors = 0;
            for (const QString& pid : childrenOf(daemon)) {
                serverMiB += memoryMiB(pid.toLongLong(), "VmRSS");
                descriptors += QDir(u"/proc/%1/fd"_s.arg(pid)).entryList(QDir::AllEntries | QDir::System).size();
            }
            qint64 diskBytes = 0;
            for (QDirIterator file(directory, QDir::Files, QDirIterator::Subdirectories); file.hasNext();)
                diskBytes += file.nextFileInfo().size();
            qInfo("%8d writes: %4.0f MiB; three servers: %4.0f MiB, %3lld descriptors, %5lld MiB on disk",
                  writer.acknowledged(), memoryMiB(daemon, "VmRSS"), serverMiB, qint64{descriptors}, diskBytes >> 20);
        }
        QCOMPARE(writer.acknowledged(), writeCount());
        QCOMPARE(manage(u"remove soak"_s), 0);
    }

private:
    static int manage(const QString& arguments) {
        return QProcess::execute(QStringLiteral(QS_BIN_DIR "/quorumscope"),
                                 QString(u"cluster "_s + arguments).split(u' '));
    }
    static Result<Cluster> startCluster(const QString& name, quint16 port) {
        manage(u"create %1 --start --port %2 --owner %3"_s.arg(name).arg(port).arg(QCoreApplication::applicationPid()));
        return Cluster::open(name);
    }
    QString recordingPath() const { return m_directory.filePath(u"run.qsrec"_s); }
    static QStringList childrenOf(qint64 parent) {
        QStringList out = QDir(u"/proc"_s).entryList({u"[0-9]*"_s});
        out.removeIf([parent](const QString& pid) {
            QFile file(u"/proc/%1/status"_s.arg(pid));
            return !file.open(QIODevice::ReadOnly) ||
                   !file.readAll().contains("PPid:\t" + QByteArray::number(parent) + '\n');
        });
        return out;
    }

    test::TemporarySettings m_settings;
    QTemporaryDir m_directory;
    LanguageManager m_language{u"en"_s};
    ThemeManager m_theme;
    MainWindow m_window{m_theme, m_language};
};

QTEST_MAIN(BenchRecording)

#include "bench_recording.moc"
