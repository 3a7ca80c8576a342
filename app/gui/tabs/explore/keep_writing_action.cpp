#include "app/gui/tabs/explore/keep_writing_action.h"

#include <QTimer>

namespace qs::tabs {

using namespace Qt::StringLiterals;

namespace {

constexpr int KeepWritingIntervalMs = 500;

}  // namespace

KeepWritingAction::KeepWritingAction(const model::ViewContext& context, views::QuickWriteController& writer,
                                     QObject* parent)
    : QAction(tr("&Keep writing"), parent), m_context(context), m_writer(writer) {
    setObjectName(u"keepWriting"_s);
    setToolTip(tr("Write to %1 repeatedly, one write at a time and at most twice per second")
                   .arg(QLatin1String(views::QuickWriteController::DefaultPath)));
    setCheckable(true);
    setEnabled(!context.live.capabilities().isReadOnly);

    auto* timer = new QTimer(this);
    timer->setObjectName(u"keepWritingTimer"_s);
    const auto writeIfDue = [this] {
        if (isWriteDue()) m_context.sink.forwardFollowUps([this] { m_writer.writeNextValueToNode({}); });
    };
    connect(timer, &QTimer::timeout, this, writeIfDue);
    connect(this, &QAction::toggled, this, [this, timer, writeIfDue](bool isOn) {
        m_context.run.viewState.setKeepsWriting(isOn);
        if (!isOn) return timer->stop();
        timer->start(KeepWritingIntervalMs);
        writeIfDue();
    });

    connect(&context.live, &model::LiveStatus::keepWritingRequested, this, [this] { setChecked(isEnabled()); });
    connect(&context.live, &model::LiveStatus::ensembleFailed, this, [this] { setChecked(false); });
}

bool KeepWritingAction::isWriteDue() const {
    const model::TraceIndex& index = m_context.run.index;
    const bool isViewingHistory = !index.isLive() && !m_context.sink.isReplayingLiveCluster();
    if (isViewingHistory || m_context.live.branches().mode() == model::BranchState::Mode::Replaying) return false;

    const bool isSimulated = m_context.live.capabilities().hasTimeControl;
    if (isSimulated && m_context.live.speedSetting().paused) return false;
    if (!m_writer.disabledReason().isEmpty()) return false;

    const analysis::RequestTracker& requests = m_context.run.clients.requests;
    const auto last = requests.history().lastRequest(model::guiClientName(requests), index.liveState().seq());
    if (!last) return true;
    if (last->respondedAt.isNever()) return false;

    // In slow motion, the last messages of the previous write are still on their way.
    constexpr VirtualTime MinGap = VirtualTime::ofMs(100);
    return !isSimulated || index.now() - last->respondedAt >= MinGap;
}

}  // namespace qs::tabs

#include "moc_keep_writing_action.cpp"
