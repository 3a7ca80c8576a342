#include "app/gui/window/ensemble_actions.h"

#include <QAbstractButton>
#include <QInputDialog>
#include <QMenu>
#include <QMessageBox>

#include "app/gui/ui/widgets/builders.h"
#include "app/gui/views/playback/fault_trigger.h"
#include "app/gui/window/presenter_mode.h"
#include "app/model/text/protocol_presenter.h"

#if QS_LOCAL_CLUSTERS
#include "app/gui/tabs/clusters/cluster_process.h"
#endif

namespace qs::window {

using namespace Qt::StringLiterals;

EnsembleActions::EnsembleActions(const WindowInfo& info, const model::ViewContext& context,
                                 views::PlaybackController& playback, std::function<void()> writeNext, QWidget& window)
    : QObject(&window),
      m_info(info),
      m_context(context),
      m_playback(playback),
      m_writeNext(std::move(writeNext)),
      m_window(window),
      m_faultTrigger(new views::FaultTrigger(playback, context.sink, context.run.index, context.live, this)) {}

void EnsembleActions::addCommandsTo(QMenu& menu) {
    using command::NodeSelector;
    const auto addCommand = [&](const QString& title, const QKeySequence& keys, const command::Command& command) {
        menu.addAction(title, keys, this, [this, command] { m_context.sink.submit(command); })
            ->setToolTip(model::commandText(command));
    };

    menu.setToolTipsVisible(true);
    menu.addActions(m_playback.actions());
    menu.addSeparator();

    const Protocol protocol = m_context.run.index.settings().protocol;
    const ProtocolTraits& traits = traitsOf(protocol);
    menu.addAction(traits.hasZnodes ? tr("&Write next value") : tr("&Propose next value"),
                   QKeySequence(u"Ctrl+Shift+Return"_s), this, m_writeNext);
    if (traits.hasZnodes)
        addCommand(tr("Crash &leader"), QKeySequence(u"Ctrl+Shift+L"_s), command::Kill{{NodeSelector::leader()}});

    if (traits.hasLeader) {
        const model::LeaderVocabulary words = model::leaderPresenterOf(protocol).vocabulary();
        QAction* crashAtAck =
            menu.addAction(words.crashAtAckAction, m_faultTrigger, &views::FaultTrigger::killLeaderAtNextAck);
        QAction* withholdVotes =
            menu.addAction(words.withholdVotesAction, m_faultTrigger, &views::FaultTrigger::holdBestCandidateVotes);
        for (QAction* action : {crashAtAck, withholdVotes})
            action->setVisible(m_info.capabilities.hasTimeControl);
    }

    if (traits.hasZnodes)
        addCommand(tr("F&reeze leader"), {}, command::inject(FaultKind::Frozen, {NodeSelector::leader()}));
    addCommand(tr("Restart all crashe&d nodes"), QKeySequence(u"Ctrl+Shift+A"_s),
               command::Restart{{NodeSelector::all()}});
    addCommand(tr("&Heal all links"), QKeySequence(u"Ctrl+Shift+H"_s), command::HealAll{});
    if (traits.hasReconfiguration) {
        menu.addSeparator();
        addCommand(tr("Add &voter"), {}, command::AddServer{false});
        addCommand(tr("Add o&bserver"), {}, command::AddServer{true});
    }

    menu.addSeparator();
    QAction* caption = menu.addAction(tr("Add captio&n..."), this, &EnsembleActions::promptForCaption);
    caption->setObjectName(u"addCaption"_s);
    caption->setEnabled(m_info.capabilities.canSaveRuns);
    caption->setToolTip(caption->isEnabled() ? tr("Show your own text at this moment") : captionDisabledReason());

    if (!m_info.capabilities.runsInBackground) return;

    menu.addSeparator();
    menu.addAction(tr("Stop clus&ter..."), this, &EnsembleActions::confirmStopServers)->setObjectName(u"endServers"_s);
}

QString EnsembleActions::captionDisabledReason() const {
    if (m_info.capabilities.canSaveRuns) return {};
    return tr("Only a simulation can be replayed with captions.");
}

void EnsembleActions::pauseWhileOpen(QDialog& dialog) {
    m_playback.player().stop();
    if (m_playback.speedSetting().paused || !m_context.live.externalClients().isEmpty()) return;

    m_playback.setPaused(true);
    connect(&dialog, &QDialog::finished, this, [this] { m_playback.setPaused(false); });
}

void EnsembleActions::confirmStopServers() {
#if QS_LOCAL_CLUSTERS
    auto* box =
        new QMessageBox(QMessageBox::Question, tr("Stop cluster"),
                        tr("The servers of %1 will stop and their clients will be disconnected. The data will be kept.")
                            .arg(m_info.clusterName),
                        QMessageBox::Ok | QMessageBox::Cancel, &m_window);
    connect(box->button(QMessageBox::Ok), &QAbstractButton::clicked, this, [this] {
        tabs::runClusterProcess({u"stop"_s, m_info.clusterName}, this, [this](bool ok, const QString& message) {
            if (!ok) emit m_context.live.noticePosted(message);
        });
    });
    ui::openConfirmation(box);
#endif
}

void EnsembleActions::addShortcutsTo(PresenterMode& presenter) {
    using command::NodeSelector;
    const auto submit = [this](const command::Command& command) {
        return [this, command] { m_context.sink.submit(command); };
    };
    const std::initializer_list<PresenterMode::Shortcut> keys{
        {Qt::Key_Period, tr("Pause or resume (also Space)"), [this] { m_playback.pauseAction()->trigger(); }},
        {Qt::Key_Right, tr("Pause, then step to the next message"), [this] { m_playback.step(); }},
        {Qt::Key_W, tr("Write the next value"), m_writeNext},
        {Qt::Key_K, tr("Crash the leader"), submit(command::Kill{{NodeSelector::leader()}})},
        {Qt::Key_F, tr("Freeze the leader"), submit(command::inject(FaultKind::Frozen, {NodeSelector::leader()}))},
        {Qt::Key_T, tr("Thaw all nodes"), submit(command::clear(FaultKind::Frozen, {NodeSelector::all()}))},
        {Qt::Key_R, tr("Restart all crashed nodes"), submit(command::Restart{{NodeSelector::all()}})},
        {Qt::Key_H, tr("Heal all links"), submit(command::HealAll{})},
        {Qt::Key_L, tr("Crash the leader at its next ACK"), [this] { m_faultTrigger->killLeaderAtNextAck(); }},
        {Qt::Key_V, tr("Hold the best candidate's votes until another node wins"),
         [this] { m_faultTrigger->holdBestCandidateVotes(); }},
        {Qt::Key_D, tr("Disarm the fault trigger"), [this] { m_faultTrigger->disarm(); }},
        {Qt::Key_N, tr("Add a caption (saved in recordings)"), [this] { promptForCaption(); }}};

    for (const PresenterMode::Shortcut& key : keys)
        presenter.addShortcut(key);
}

void EnsembleActions::takeNextAction() {
    const model::ClusterState& state = m_context.run.index.liveState();
    const bool hasWritten = std::exchange(m_hasWritten, false);
    if (std::ranges::any_of(state.nodes(), [](const auto& each) { return !each.second.isAlive; }))
        return m_context.sink.submit(command::Restart{{command::NodeSelector::all()}});
    if (hasWritten && state.leader()) return m_context.sink.submit(command::Kill{{command::NodeSelector::leader()}});

    m_hasWritten = true;
    m_writeNext();
}

void EnsembleActions::promptForCaption() {
    const QString reason = captionDisabledReason();
    if (!reason.isEmpty()) return emit m_context.live.noticePosted(reason);

    // Without branches, the history cannot be changed.
    if (m_context.live.branches().mode() != model::BranchState::Mode::Ready) m_playback.leaveHistory();

    auto* box = new QInputDialog(&m_window);
    box->setWindowTitle(tr("Add caption"));
    box->setLabelText(tr("Caption for the audience:"));
    connect(box, &QInputDialog::textValueSelected, &m_context.live, &model::LiveStatus::narrationRequested);
    pauseWhileOpen(*box);
    ui::openDialog(box);
}

}  // namespace qs::window

#include "moc_ensemble_actions.cpp"
