// Measures the timeline (1200x400 pixels) on a run of one million records: a full redraw at 60 zoom levels, and
// scrolling. Allocation counts are deterministic, so they have a limit. Times are only printed.
#include <QTest>
#include <algorithm>

#include "app/views/history/timeline/timeline_view.h"
#include "tests/support/allocations.h"
#include "tests/support/batches.h"
#include "tests/support/cpu_clock.h"

using namespace qs;
using namespace qs::app;
using qs::test::cpuMs;

namespace {

constexpr std::uint64_t Records = 1'000'000;

/// Returns a synthetic trace of five replicas: bursts of writes that are proposed, acknowledged and committed, with an
/// occasional election.
trace::Batch run() {
    test::Batches b;
    for (int n = 1; n <= 5; ++n)
        b.add({}, n, trace::NodeStarted{1});
    VirtualTime at;
    std::uint64_t last = 5;
    for (std::uint32_t i = 1; last < Records; ++i) {
        at = at + VirtualTime::ofMs(i % 100 == 0 ? 400 : 3);
        const auto zxid = Zxid::of(Epoch{1 + i / 5000}, i);
        if (i % 5000 == 1) {
            for (int n = 1; n <= 5; ++n) {
                const auto role = n == 3 ? trace::Role::Leading : trace::Role::Following;
                b.add(at, n, trace::RoleChanged{trace::Role::Looking, trace::Phase::Election, {}, {}, {}});
                b.add(at, n, trace::RoleChanged{role, trace::Phase::Broadcast, NodeId{3}, zxid.epoch(), zxid});
            }
        }
        const trace::TxnRef txn = b.create(zxid, "/znode");
        b.add(at, 3, trace::Proposed{txn, zxid});
        for (const int to : {1, 2, 4, 5}) {
            const auto sent = b.add(at, 3, b.message(to, MessageKind::Proposal, zxid, at + VirtualTime::ofMs(2)));
            b.add(at + VirtualTime::ofMs(2), to, trace::MessageReceived{sent, NodeId{3}, MessageKind::Proposal, {}});
            const auto ack = b.add(at + VirtualTime::ofMs(2), to, b.message(3, MessageKind::Ack, zxid, {}));
            last = b.add(at + VirtualTime::ofMs(2), 3,
                         trace::MessageReceived{ack, NodeId{static_cast<std::uint8_t>(to)}, MessageKind::Ack, {}});
        }
        b.add(at + VirtualTime::ofMs(2), 3, trace::Committed{txn, zxid, 62});
    }
    return b.take();
}

template <class T>
T percentile(std::vector<T> values, std::size_t of) {
    std::sort(values.begin(), values.end());
    return values[std::min(values.size() - 1, values.size() * of / 100)];
}

/// Per-frame measurements for one kind of frame.
struct Frames {
    std::vector<double> ms;
    std::vector<std::uint64_t> allocations;
};

}  // namespace

class BenchTimeline : public QObject {
    Q_OBJECT
private slots:
    void initTestCase() {
        m_index.append(run());
        const double begin = cpuMs();
        m_view = std::make_unique<TimelineView>(m_index, m_state);
        qInfo("timeline: %llu records loaded in %.0f ms", static_cast<unsigned long long>(m_index.records().size()),
              cpuMs() - begin);
        m_view->resize(1200, 400);
        m_view->show();
    }

    void redrawAndScroll() {
        QImage frame(1200, 400, QImage::Format_ARGB32_Premultiplied);
        m_view->viewport()->render(&frame);  // loads the fonts before the first measurement
        Frames redraws;
        Frames scrolls;
        for (const AxisMode mode : {AxisMode::Time, AxisMode::Events}) {
            m_view->setAxisMode(mode);
            m_view->zoomToFit();
            for (int zoom = 0; zoom < 60; ++zoom) {
                m_view->setTheme(darkTheme());  // discards all cached images
                for (int i = 0; i <= Scrolls; ++i) {
                    m_view->scrollToPixel(m_view->axis().totalWidth() / 2 + 20.0 * i);
                    paint(frame, i == 0 ? redraws : scrolls);
                }
                m_view->zoomBy(1.3);
            }
        }
        report("redraw", redraws, MaxPerRedraw);
        report("scroll", scrolls, MaxPerScroll);
    }

private:
    static constexpr int Scrolls = 10;
    static constexpr std::uint64_t MaxPerRedraw = 5000;
    static constexpr std::uint64_t MaxPerScroll = 2500;

    void paint(QImage& frame, Frames& frames) {
        const auto before = test::allocated;
        const double begin = cpuMs();
        m_view->viewport()->render(&frame);
        frames.ms.push_back(cpuMs() - begin);
        frames.allocations.push_back((test::allocated - before).blocks);
    }

    static void report(const char* what, const Frames& frames, std::uint64_t maxAllocations) {
        const std::uint64_t worst = percentile(frames.allocations, 100);
        qInfo("timeline 1200x400, a million records, %s: median %.2f ms, worst %.2f ms; allocations %llu and %llu",
              what, percentile(frames.ms, 50), percentile(frames.ms, 100),
              static_cast<unsigned long long>(percentile(frames.allocations, 50)),
              static_cast<unsigned long long>(worst));
        QVERIFY2(worst <= maxAllocations, "a frame exceeds the allocation limit");
    }

    TraceIndex m_index{trace::EnsembleSettings{Membership::ofSize(5, 0)}};
    ViewState m_state;
    std::unique_ptr<TimelineView> m_view;
};

QTEST_MAIN(BenchTimeline)
#include "bench_timeline.moc"
