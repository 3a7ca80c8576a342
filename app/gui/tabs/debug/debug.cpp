#include "app/gui/tabs/debug/debug.h"

#include <QComboBox>
#include <QLineEdit>

#include "app/common/strings/to_qstring.h"
#include "app/common/strings/translation.h"
#include "app/gui/tabs/debug/connect_string_bar.h"
#include "app/gui/tabs/debug/fault_test/fault_test_page.h"
#include "app/gui/tabs/debug/incidents/incidents_page.h"
#include "app/gui/tabs/debug/incidents/report_page.h"
#include "app/gui/tabs/debug/programs/fault_menu.h"
#include "app/gui/tabs/debug/verdict_bar.h"
#include "app/gui/ui/style/event_watcher.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/empty_state.h"
#include "app/gui/ui/widgets/page_button.h"
#include "app/gui/ui/widgets/segmented_control.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

namespace {

constexpr int DebugTabNumber = 5;
constexpr int SearchDelayMs = 250;
constexpr int MaxSearchLength = 500;
constexpr int MinSearchWidth = 130;
constexpr int MaxSearchWidth = 330;

bool hasSessions(const model::ViewContext& context) {
    return analysis::hasIncidents(context.run.index.settings().protocol);
}

}  // namespace

DebugTab::DebugTab(const model::ViewContext& context, DebugTabHooks hooks)
    : m_context(context),
      m_hooks(std::move(hooks)),
      m_hasSessions(hasSessions(context)),
      m_feed(new IncidentFeed(context, m_hooks.history, m_hooks.earlierRuns, m_hooks.logs, this)),
      m_switch(new ui::SegmentedControl),
      m_search(ui::named(new QLineEdit, u"debugSearch"_s)),
      m_range(ui::named(new QComboBox, u"debugRange"_s)),
      m_address(new ConnectStringBar(context, m_hooks.host)),
      m_faults(new FaultMenu(context)),
      m_notice(new SimulatorNotice(m_hooks.clusters)),
      m_verdict(new VerdictBar(context.run)),
      m_exportTask(m_hooks.history,
                   [this](const Error& error) { ui::showWarning(this, tr("Export failed"), translated(error)); }) {
    setObjectName(u"debugTab"_s);

    auto* rule = new QWidget;
    rule->setFixedHeight(1);
    rule->setBackgroundRole(QPalette::Mid);
    rule->setAutoFillBackground(true);

    ui::vbox(this, ui::NoMargins, {createToolbar(), rule, m_notice, m_verdict, ui::Stretch{}})->setSpacing(0);

    connect(m_notice->simulationButton(), &QPushButton::clicked, this, [this] {
        m_wantsSimulation = true;
        updateBars();
    });
    connect(m_verdict, &VerdictBar::exportRequested, this, &DebugTab::exportFailure);
    connect(m_verdict, &VerdictBar::failureShown, this, [this] { showPage(Page::Programs); });
    connect(&context.run.index, &model::TraceIndex::updated, this, &DebugTab::followVerdict);

    // A lesson replaces the run, but not what the user was doing here. A cluster or a recording is a new subject.
    if (context.live.capabilities().isInMemory) m_page = m_hooks.state->page;
    showPage(m_page);
    followVerdict();
}

QWidget* DebugTab::createToolbar() {
    m_switch->addSegment(u"showIncidents"_s, tr("Incidents"), tr("Show what went wrong, and why"));
    m_switch
        ->addSegment(u"showPrograms"_s, tr("Programs"), tr("Show the programs and their requests, and inject faults"))
        ->setEnabled(!m_hooks.logs);
    m_switch->addSegment(u"showFaultTest"_s, tr("Fault test"), tr("Try every fault at every request of a program"));
    connect(m_switch, &ui::SegmentedControl::activated, this, [this](int page) {
        showPage(static_cast<Page>(page));
        setFocus();
    });

    ui::setUpFilterField(*m_search, {}, tr("Search the history"));
    ui::onEvent(m_search, QEvent::Resize, [this] { fitSearchHint(); });
    m_search->setToolTip(
        tr("Search by time, session ID, zxid, path or program, or by a latency such as >100ms (Ctrl+F)"));
    m_search->setMaxLength(MaxSearchLength);
    connect(m_search, &QLineEdit::textChanged, this, [this] { m_searchTimer.start(SearchDelayMs); });
    connect(m_search, &QLineEdit::returnPressed, this, &DebugTab::applyFilter);

    constexpr qint64 MinuteUs = 60'000'000;
    m_range->setAccessibleName(tr("Time range"));
    m_range->addItem(tr("Last 5 minutes"), 5 * MinuteUs);
    m_range->addItem(tr("Last hour"), 60 * MinuteUs);
    m_range->addItem(tr("Last 24 hours"), 24 * (60 * MinuteUs));
    m_range->addItem(tr("Whole history"), qint64{VirtualTime::never().us});
    m_range->setCurrentIndex(m_range->count() - 1);
    connect(m_range, &QComboBox::currentIndexChanged, this, &DebugTab::applyFilter);

    auto* toolbar = new QWidget;
    ui::hbox(toolbar, {16, 0, 16, 0}, {m_switch, {m_search, 3}, m_range, ui::Stretch{}, {m_address, 5}, m_faults})
        ->setSpacing(8);

    ui::followFont(toolbar, [this, toolbar] {
        toolbar->setFixedHeight(ui::scaled(ConnectStringBar::Height));
        fitSearchHint();
        m_search->setMinimumWidth(ui::scaled(MinSearchWidth));
        m_search->setMaximumWidth(ui::scaled(MaxSearchWidth));
    });
    return toolbar;
}

void DebugTab::fitSearchHint() {
    constexpr int IconsWidth = 40;
    const QString hint =
        m_hooks.logs ? tr("Time, session ID or address") : tr("Time, process, session ID, zxid or path");
    const bool fits = m_search->fontMetrics().horizontalAdvance(hint) + ui::scaled(IconsWidth) <= m_search->width();
    m_search->setPlaceholderText(fits ? hint : tr("Search"));
}

QWidget* DebugTab::createUnavailablePage() {
    const ui::EmptyState reason{ui::Icon::Plug, tr("This ensemble has no sessions or znodes"),
                                tr("The Debug tab shows how your program uses ZooKeeper and lets you "
                                   "inject faults into its connections. It requires a ZAB ensemble."),
                                tr("Start three ZAB servers"), u"debugBegin"_s};
    return ui::makeEmptyState(reason, m_hooks.startZab);
}

QWidget* DebugTab::createPage(Page page) {
    if (page == Page::FaultTest) {
        auto* test = new FaultTestPage(m_hooks.faultTest);
        connect(test, &FaultTestPage::openRequested, this, m_hooks.openFile);
        return test;
    }

    if (!m_hasSessions) return createUnavailablePage();

    if (page == Page::Programs) {
        auto* programs = new ProgramsPage(m_context, m_hooks.programs, *m_faults);
        programs->setHistory(m_feed->summary());
        connect(m_feed, &IncidentFeed::changed, programs,
                [this, programs] { programs->setHistory(m_feed->summary()); });
        connect(programs, &ProgramsPage::incidentRequested, this, [this](const std::string& id) {
            m_search->clear();
            showPage(Page::Incidents);
            qobject_cast<IncidentsPage*>(m_pages.at(m_page))->select(id);
        });
        connect(programs, &ProgramsPage::explanationRequested, this, &DebugTab::explain);
        return programs;
    }

    auto* incidents = new IncidentsPage(m_context, *m_feed);
    connect(incidents, &IncidentsPage::replayRequested, this, m_hooks.replayFrom);
    return incidents;
}

void DebugTab::showPage(Page page) {
    if (!m_pages.contains(page)) {
        m_pages[page] = createPage(page);
        m_pages[page]->hide();
        static_cast<QBoxLayout*>(layout())->insertWidget(layout()->count() - 1, m_pages[page], 1);
    }

    const Page previous = std::exchange(m_page, page);
    m_hooks.state->page = page;
    m_switch->setCurrentIndex(static_cast<int>(page));
    applyFilter();

    if (previous != page) m_pages[previous]->hide();
    setFocusProxy(m_pages[page]);
    updateBars();
}

void DebugTab::updateBars() {
    // Beside a remote ensemble, the simulation would look like that ensemble.
    const Capabilities& capabilities = m_context.live.capabilities();
    const bool isBesideRemote = capabilities.isInMemory && !m_hooks.clusters.remoteAddress().isEmpty();
    const bool isAboutEnsemble = m_hasSessions && m_page != Page::FaultTest;
    const bool isWithheld = isAboutEnsemble && isBesideRemote && !m_wantsSimulation;
    m_pages.at(m_page)->setVisible(!isWithheld);

    const bool showsEnsemble = isAboutEnsemble && !isWithheld;
    const bool showsPrograms = showsEnsemble && m_page == Page::Programs;
    m_feed->setActive(showsEnsemble && isVisible());
    m_search->setVisible(showsEnsemble);
    m_range->setVisible(showsEnsemble && !showsPrograms);
    m_faults->setVisible(showsPrograms && !capabilities.isReadOnly);
    m_address->setVisible(showsEnsemble && !capabilities.isReadOnly && !isBesideRemote);
    m_address->setOffersCode(showsPrograms);

    const bool hasNotice = isAboutEnsemble && capabilities.isInMemory && (isBesideRemote || m_page == Page::Incidents);
    if (hasNotice) m_notice->refresh(isWithheld);
    m_notice->setVisible(hasNotice);
    m_verdict->setVisible(showsEnsemble && m_hasSeenVerdict);

    // The window follows only while the tab is visible.
    if (!isVisible() || !m_hasSessions) return;
    const std::pair framed(showsEnsemble, showsPrograms);
    if (std::exchange(m_framed, framed) != framed) m_hooks.setEnsembleShown(showsEnsemble, showsPrograms);
}

void DebugTab::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    updateBars();
}

void DebugTab::hideEvent(QHideEvent* event) {
    QWidget::hideEvent(event);
    m_feed->setActive(false);
}

HistoryFilter DebugTab::filter() const {
    return {m_search->text().trimmed(), VirtualTime{m_range->currentData().toLongLong()}};
}

void DebugTab::applyFilter() {
    m_searchTimer.stop();
    QWidget* page = m_pages.at(m_page);
    if (auto* incidents = qobject_cast<IncidentsPage*>(page)) incidents->setFilter(filter());
    if (auto* programs = qobject_cast<ProgramsPage*>(page)) programs->setFilter(filter().text);
}

void DebugTab::focusSearchField() {
    if (!m_search->isVisible()) return;

    m_search->setFocus(Qt::ShortcutFocusReason);
    m_search->selectAll();
}

void DebugTab::explain(const model::CaptionSubject& subject) {
    // A search for a request is kept, so that the user can return to its results.
    if (subject.callSeq == 0) m_search->setText(subject.session ? toQString(subject.session) : QString());
    showPage(Page::Incidents);
    setFocus();

    auto* incidents = qobject_cast<IncidentsPage*>(m_pages.at(m_page));
    if (incidents && !subject.session) incidents->explain(subject);
}

/// A failed test opens on its requests and faults, because most failures are not incidents of the ensemble.
void DebugTab::followVerdict() {
    if (!m_context.run.index.extent().verdict || std::exchange(m_hasSeenVerdict, true)) return;

    m_verdict->refresh();
    showPage(Page::Programs);
}

void DebugTab::exportFailure() {
    m_exportTask.start({}, [this](trace::Recording& recording, int) -> Result<Presenter> {
        const Result<ReportPage> page = ReportPage::read(recording, nullptr, {});
        QS_TRY(page);
        return Presenter([this, page = *page] {
            const auto notify = [this](const QString& notice) { emit m_context.live.noticePosted(notice); };
            page.saveWithDialog(this, u"failed-test"_s, notify);
        });
    });
}

ui::Tab DebugTab::describe(const model::ViewContext& context, const DebugTabHooks& hooks) {
    return {.name = u"debug"_s,
            .title = tr("Debug"),
            .shortcutDigit = DebugTabNumber,
            .createView = [=] { return new DebugTab(context, hooks); },
            .hasPanels = false,
            .hasTimeBar = false,
            .hasCaption = false,
            .showsEnsemble = hasSessions(context)};
}

}  // namespace qs::tabs

#include "moc_debug.cpp"
