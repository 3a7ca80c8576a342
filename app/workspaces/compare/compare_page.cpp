#include "app/workspaces/compare/compare_page.h"

#include <QAction>
#include <QActionGroup>
#include <QMenu>
#include <QPainter>
#include <algorithm>
#include <span>

#include "app/model/store/command_sink.h"
#include "app/ui/frame/playback_controls.h"
#include "app/ui/frame/window_frame.h"
#include "app/ui/style/theme.h"
#include "app/ui/style/type.h"
#include "app/ui/widgets/builders.h"
#include "app/ui/widgets/elided_label.h"
#include "app/ui/widgets/file_dialog.h"
#include "app/ui/widgets/label.h"
#include "app/workspaces/compare/cap_text.h"
#include "app/workspaces/compare/compare_band.h"
#include "app/workspaces/compare/compare_pane.h"
#include "app/workspaces/compare/compare_report.h"
#include "app/workspaces/compare/compare_text.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr int LookEveryMs = 50;
constexpr std::size_t MaxListedLostWrites = 4;  ///< lost writes that are listed
constexpr int ConclusionHeight = 28;
constexpr int RoomForNotes = 680;  ///< least height of a window in which the meters have their details
constexpr int RoomForTime = 640;   ///< least height of a window on stage that has the row of the time
constexpr int TimeMargin = 16;
constexpr int BandGap = 24;  ///< between the buttons of the time and the band

/// Returns the systems that a pane can show. All have the voters, seed, link delay and fsync time of `like`.
std::vector<compare::SystemPlan> offeredSystems(const compare::SystemPlan& like) {
    compare::SystemPlan zab;
    zab.config.voters = like.config.voters;
    zab.config.seed = like.config.seed;
    zab.config.latency = like.config.latency;
    zab.config.fsync = like.config.fsync;
    compare::SystemPlan synced = zab;
    synced.syncsReads = true;
    compare::SystemPlan readOnly = zab;
    readOnly.config.readOnly = true;
    compare::SystemPlan store = zab;
    store.config.protocol = Protocol::Eventual;
    compare::SystemPlan leaderless = store;
    leaderless.config.eventual.rules = {2, 2};
    compare::SystemPlan siblings = store;
    siblings.config.eventual.rules.keepsSiblings = true;
    return {zab, synced, readOnly, store, siblings, leaderless};
}

std::vector<ComparePane*> panesOf(const compare::Plan& plan, QWidget* page) {
    std::vector<ComparePane*> out;
    for (const compare::SystemPlan& system : plan.systems)
        out.push_back(new ComparePane(system, page));
    return out;
}

}  // namespace

ComparePage::ComparePage(ComparedRun& run, LiveStatus& live, QWidget* parent)
    : QWidget(parent),
      m_live(live),
      m_run(run),
      m_pause(new PauseAction(this)),
      m_why(named(new QAction(lineIcon(Icon::Cause), tr("Why?"), this), u"compareWhy"_s)),
      m_present(named(new QAction(lineIcon(Icon::Forward), tr("Go to live"), this), u"comparePresent"_s)),
      m_panes(panesOf(run.thread.plan(), this)),  // before the buttons, as the Tab key goes to them from the pictures
      m_conclusion(named(new ElidedLabel(this), u"compareConclusion"_s)),
      m_sentence(new SentenceBar({nullptr, nullptr, m_why, m_present}, this)),
      m_row(new CompareRow(run.thread.plan().load, this)),
      m_playback(new PlaybackControls(u"compare"_s, m_pause, this)),
      m_band(new CompareBand(this)),
      m_time(makeTime()) {
    setObjectName(u"comparePage"_s);
    m_conclusion->setContentsMargins(TimeMargin, 0, TimeMargin, 0);
    m_conclusion->setAutoFillBackground(true);
    auto* panes = new QHBoxLayout;
    panes->setSpacing(1);  // for the line between them
    for (ComparePane* pane : m_panes)
        panes->addWidget(pane, 1);
    vbox(this, NoMargins, {{panes, 1}, m_conclusion, m_sentence, m_row, m_time})->setSpacing(0);
    connect(m_row, &CompareRow::startRequested, this, &ComparePage::start);
    connect(m_row, &CompareRow::presetRequested, this, qOverload<Preset>(&ComparePage::bring));
    connect(m_row, &CompareRow::healRequested, this, &ComparePage::heal);
    connect(m_row, &CompareRow::reportRequested, this, &ComparePage::saveReport);
    connect(m_band, &CompareBand::seekRequested, this, [this](VirtualTime moment) { showPast({moment}); });
    for (std::size_t i = 0; i < m_panes.size(); ++i)
        connectPane(i);
    makeActions();
    m_looks.setInterval(LookEveryMs);
    connect(&m_looks, &QTimer::timeout, this, &ComparePage::look);
    setFocusProxy(m_panes.front()->topologyView());
    refresh();
}

void ComparePage::connectPane(std::size_t system) {
    const ComparePane* pane = m_panes[system];
    connect(&pane->systems(), &QMenu::aboutToShow, this, [this, system] { offerSystems(system); });
    connect(pane, &ComparePane::faultRequested, this, [this](const QString& fault) { execute({fault}); });
    connect(pane, &ComparePane::exploreRequested, this, [this, system] {
        if (refuseWhileBusy()) return;
        emit exploreRequested(
            m_run.thread.alone(system, m_shown && m_shown->isPast() ? m_shown->now : VirtualTime::never()));
    });
    connect(pane, &ComparePane::plotsRequested, this, [this](bool on) {
        for (ComparePane* each : m_panes)
            each->showPlots(on);
    });
}

void ComparePage::offerSystems(std::size_t pane) {
    const std::vector<compare::SystemPlan>& shown = m_run.thread.plan().systems;
    QMenu& menu = m_panes[pane]->systems();
    menu.clear();
    delete menu.findChild<QActionGroup*>();
    auto* marks = new QActionGroup(&menu);
    for (const compare::SystemPlan& each : offeredSystems(shown[pane])) {
        const auto isSame = [&each](const compare::SystemPlan& s) {
            return compare::format(s) == compare::format(each);
        };
        QAction* action = menu.addAction(systemName(each), this, [this, pane, each] { choose(pane, each); });
        action->setCheckable(true);
        action->setActionGroup(marks);
        action->setChecked(isSame(shown[pane]));
        action->setEnabled(action->isChecked() || std::ranges::none_of(shown, isSame));
        action->setToolTip(action->isEnabled() ? systemMeaning(each) : tr("Already shown in the other pane."));
    }
    menu.addSeparator();
    menu.addAction(ComparePane::tr("Open in Explore"), m_panes[pane], &ComparePane::exploreRequested);
}

void ComparePage::choose(std::size_t pane, const compare::SystemPlan& system) {
    compare::Plan plan = m_run.thread.plan();
    if (compare::format(plan.systems[pane]) == compare::format(system)) return;
    plan.systems[pane] = system;
    showPresent();
    m_run.thread.begin(std::move(plan), m_run.hasBegun ? m_run.thread.newest() : nullptr);
    setTime();
}

void ComparePage::makeActions() {
    m_why->setToolTip(tr("Show the reads and writes behind the metrics, including anomalies and lost writes"));
    m_present->setToolTip(tr("Return to the live state"));
    connect(m_pause, &QAction::triggered, this, [this] { setPaused(!m_run.isPaused); });
    connect(m_why, &QAction::triggered, this, &ComparePage::showWhy);
    connect(m_present, &QAction::triggered, this, &ComparePage::showPresent);
}

void ComparePage::execute(const QStringList& commands) {
    std::vector<compare::TimedCommand> orders;
    for (const QString& each : commands)
        orders.push_back({{}, each.toStdString()});
    showPresent();
    m_run.thread.execute(orders);
}

QWidget* ComparePage::makeTime() {
    auto* out = new QWidget(this);
    out->setBackgroundRole(QPalette::Base);
    out->setAutoFillBackground(true);
    addAction(m_pause);
    m_playback->clock().setToolTip(tr("Virtual time, shared by both systems"));
    auto* row = hbox(out, {TimeMargin, 3, 0, 3}, {m_playback, {m_band, 1}});
    row->setSpacing(BandGap);
    return out;
}

void ComparePage::setHeights() {
    const bool isLow = window()->height() < scaled(WindowFrame::LowWindow);
    for (ComparePane* pane : m_panes)
        pane->dress(isLow, m_isOnStage || window()->height() < scaled(RoomForNotes));
    m_conclusion->setFont(typeFont(Type::Text));
    m_conclusion->setFixedHeight(scaled(ConclusionHeight));
    m_time->setVisible(!m_isOnStage || window()->height() >= scaled(RoomForTime));
    m_sentence->setFixedHeight(scaled(isLow ? SentenceBar::LowHeight : SentenceBar::Height));
    m_row->setFixedHeight(scaled(isLow ? ButtonRow::LowHeight : ButtonRow::Height));
    m_time->setFixedHeight(scaled(isLow ? WindowFrame::LowTimeHeight : WindowFrame::TimeHeight));
}

void ComparePage::setOnStage(bool on) {
    m_isOnStage = on;
    m_row->setOnStage(on);
    setHeights();
    refresh();
}

std::vector<ComparePage::StageKey> ComparePage::stageKeys() {
    return {
        {Qt::Key_S, tr("start or start over"), [](ComparePage& page) { page.start(); }},
        {Qt::Key_Period, tr("pause or resume (also Space)"), [](ComparePage& page) { page.m_pause->trigger(); }},
        {Qt::Key_C, tr("partition 3 | 2"), [](ComparePage& page) { page.bring(Preset::LeaderWithThree); }},
        {Qt::Key_M, tr("partition 2 | 2 | 1 (no majority)"), [](ComparePage& page) { page.bring(Preset::NoMajority); }},
        {Qt::Key_K, tr("crash the leader's node in both systems"),
         [](ComparePage& page) { page.bring(u"kill"_s, true); }},
        {Qt::Key_F, tr("freeze the leader's node in both systems"),
         [](ComparePage& page) { page.bring(u"freeze"_s, true); }},
        {Qt::Key_T, tr("thaw all nodes"), [](ComparePage& page) { page.bring(u"thaw"_s, false); }},
        {Qt::Key_R, tr("Restart all crashed nodes"), [](ComparePage& page) { page.bring(u"restart"_s, false); }},
        {Qt::Key_H, tr("heal all faults"), [](ComparePage& page) { page.heal(); }}};
}

void ComparePage::heal() {
    if (!m_row->takesFaults()) return;
    QStringList remedies;
    if (m_shown->faults.isEmpty()) remedies << u"heal all"_s;  // takes back the faults that are still to come
    for (const command::Command& each : remediesOf(m_shown->faults))
        remedies << commandText(each);
    execute(remedies);
}

void ComparePage::bring(Preset preset) {
    if (m_row->takesFaults()) m_run.thread.execute(ordersOf(preset, *m_shown));
}

void ComparePage::bring(const QString& verb, bool ofLeader) {
    if (m_row->takesFaults())
        execute({verb + u' ' + (ofLeader ? QString::number(leaderIn(*m_shown).value) : u"all"_s)});
}

void ComparePage::start() {
    if (m_run.hasBegun) m_run.thread.beginAnew();
    m_run.hasBegun = true;
    setPaused(false);
}

void ComparePage::setPaused(bool paused) {
    m_run.isPaused = paused;
    m_run.goesOnLater = false;
    setTime();
}

void ComparePage::showPast(const HistoryCursor& moment, const QString& event) {
    if (!m_run.hasBegun || !m_shown || moment.at >= m_shown->newest) return;
    m_eventAt = moment.at;
    m_event = event;
    const bool ran = !m_run.isPaused || m_run.goesOnLater;
    setPaused(true);
    m_run.goesOnLater = ran;
    m_run.thread.show(moment);
}

void ComparePage::showPresent() {
    m_run.thread.show({});
    if (m_run.goesOnLater) setPaused(false);
}

void ComparePage::showWhy() {
    auto* menu = named(new QMenu(this), u"compareReasons"_s);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    const auto add = [&](const QString& text, const HistoryCursor& moment) {
        menu->addAction(text, this, [this, moment, text] { showPast(moment, text); });
    };
    for (const ComparedSystem& system : m_latest->systems) {
        if (!system.breach.empty()) addMenuTitle(*menu, anomalyText(system));
        for (const compare::Operation& op : system.breach) {
            const VirtualTime seen = op.outcome == compare::Outcome::Ok ? op.completedAt : op.invokedAt;
            add(operationText(op), {seen, op.key});
        }
        if (!system.lost.empty()) addMenuTitle(*menu, tr("%1: most recent lost writes").arg(systemName(system.plan)));
        const std::span last = std::span(system.lost).last(std::min(system.lost.size(), MaxListedLostWrites));
        const compare::LostWrite* example = exampleIn(system, *m_latest);
        const auto addLost = [&add](const compare::LostWrite& lost) {
            add(lostWriteText(lost), {std::max(lost.at, lost.write.completedAt), lost.write.key});
        };
        if (example && example < last.data()) addLost(*example);  // the sentence leads here
        for (const compare::LostWrite& lost : last)
            addLost(lost);
    }
    const QSize size = menu->sizeHint();
    menu->popup(m_sentence->mapToGlobal(m_sentence->rect().topRight()) - QPoint(size.width(), size.height()));
}

/// After a system is replaced, the thread repeats the whole run. Reading the run then would block the window.
bool ComparePage::refuseWhileBusy() {
    if (m_run.thread.newest()) return false;
    emit m_live.noticed(tr("The comparison is still being computed. Try again in a moment."));
    return true;
}

void ComparePage::saveReport() {
    if (refuseWhileBusy()) return;
    const QString filter = tr("Web page (*.html);;PDF (*.pdf)");
    const QString file =
        FileDialog(this, tr("Save report"), filter, tr("comparison", "file name") + u".html"_s).getFileName();
    if (file.isEmpty()) return;
    const QString problem = writeReport(file, *m_run.thread.present());
    if (problem.isEmpty()) m_row->setSavedReport(file);
    emit m_live.noticed(problem.isEmpty() ? tr("Saved: %1").arg(file)
                                          : tr("Could not save the report: %1").arg(problem));
}

void ComparePage::setTime() {
    m_run.thread.setRunning(isVisible() && m_run.hasBegun && !m_run.isPaused);
    refresh();
}

void ComparePage::look() {
    const ComparisonStatePtr newest = m_run.thread.newest();
    if (!newest || newest == m_shown) return;
    for (std::size_t i = 0; i < m_panes.size(); ++i)
        if (isAwaited(i, newest.get()) != isAwaited(i, m_shown.get())) m_panes[i]->setSystem(newest->systems[i].plan);
    m_shown = newest;
    if (!m_shown->isPast()) m_latest = m_shown;
    const bool glides = !m_live.looks().reducedMotion;
    for (std::size_t i = 0; i < m_panes.size(); ++i)
        m_panes[i]->showComparison(*m_shown, i, glides);
    m_band->showComparison(m_shown);
    refresh();
}

/// Whether the moment still has another system in that pane than the one that was chosen.
bool ComparePage::isAwaited(std::size_t pane, const ComparisonState* moment) const {
    const compare::SystemPlan& chosen = m_run.thread.plan().systems[pane];
    return moment && compare::format(moment->systems[pane].plan) != compare::format(chosen);
}

/// Shows what depends on the moment, and on whether time runs.
void ComparePage::refresh() {
    const bool isPaused = m_run.isPaused;
    m_row->refresh(m_shown.get(), m_run.hasBegun);
    if (m_time->isHidden() && isPaused && m_run.hasBegun) m_row->setStatusText(tr("Paused. Press Space to resume."));
    m_pause->showPaused(isPaused);
    m_pause->setEnabled(isVisible() && m_run.hasBegun && m_shown && !m_shown->isOver);
    m_why->setEnabled(m_latest && std::ranges::any_of(m_latest->systems, [](const ComparedSystem& system) {
                          return !system.breach.empty() || !system.lost.empty();
                      }));
    m_present->setEnabled(m_shown && m_shown->isPast());
    if (!m_shown) return;
    m_conclusion->setText(conclusionOf(*m_shown));
    m_conclusion->setToolTip(m_conclusion->text() + u"\n\n"_s + capMeaning());
    for (std::size_t i = 0; i < m_panes.size() && m_run.hasBegun; ++i)
        if (isAwaited(i, m_shown.get()))
            return m_sentence->say({tr("Please wait."),
                                    asSentence(tr("%1 is replaying the same run", "a system name")
                                                   .arg(systemCalled(m_run.thread.plan().systems[i]))),
                                    {}});
    m_sentence->say(sentenceOf(*m_shown, m_run.hasBegun, m_shown->now == m_eventAt ? m_event : QString()));
    m_playback->showTime(m_shown->now.us, 1);
}

void ComparePage::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    m_looks.start();
    showPresent();  // also as the window may have another language than when the last moment was made
    setTime();
}

void ComparePage::hideEvent(QHideEvent* event) {
    QWidget::hideEvent(event);
    m_looks.stop();
    setTime();
}

void ComparePage::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    setHeights();
}

void ComparePage::changeEvent(QEvent* event) {
    QWidget::changeEvent(event);
    if (event->type() == QEvent::FontChange) setHeights();
}

void ComparePage::paintEvent(QPaintEvent*) {
    QPainter p(this);
    const Theme theme = themeOf(palette());
    p.fillRect(rect(), theme.surface);
    for (std::size_t i = 1; i < m_panes.size(); ++i)
        p.fillRect(m_panes[i]->x() - 1, 0, 1, m_conclusion->y(), theme.border);
}

}  // namespace qs::app

#include "moc_compare_page.cpp"
