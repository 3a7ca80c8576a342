#include "app/workspaces/debug/debug.h"

#include <QCoreApplication>

#include "app/ui/style/fonts.h"
#include "app/ui/widgets/builders.h"
#include "app/ui/widgets/segmented_control.h"
#include "app/ui/widgets/unavailable_page.h"
#include "app/workspaces/debug/connect_string_bar.h"
#include "app/workspaces/fault_test/fault_test_page.h"

namespace qs::workspaces {

using namespace Qt::StringLiterals;

namespace {

constexpr int DebugTabNumber = 5;

struct Debug {
    Q_DECLARE_TR_FUNCTIONS(Debug)
};

/// Switches between the window's ensemble and the fault test.
class DebugTab : public QWidget, public ui::Searchable {
public:
    /// `createPage` receives the switch, and returns the page of the ensemble.
    DebugTab(const std::function<QWidget*(QWidget*)>& createPage, bool isRecording, FaultTestHooks faultTest)
        : m_hooks(std::move(faultTest)), m_isRecording(isRecording), m_ensemblePage(createPage(createSwitch(false))) {
        ui::vbox(this, ui::NoMargins, {m_ensemblePage});
        setFocusProxy(m_ensemblePage);
    }

    void focusSearchField() override {
        if (auto* page = dynamic_cast<DebugPage*>(m_ensemblePage)) page->focusSearchField();
    }
    void showFaultTest() { showPage(true); }

private:
    /// Each page has its own switch, so that the switch needs no row of its own.
    QWidget* createSwitch(bool isOnFaultTest) {
        auto* out = new QWidget;
        auto* pages = new ui::SegmentedControl;
        pages->addSegment(u"showDebugEnsemble"_s, m_isRecording ? Debug::tr("Recording") : Debug::tr("Live"),
                          Debug::tr("Show the sessions and requests of this ensemble"));
        pages->addSegment(u"showFaultTest"_s, Debug::tr("Fault test"),
                          Debug::tr("Try every fault at every request of a program"));
        pages->setCurrentIndex(isOnFaultTest);
        connect(pages, &ui::SegmentedControl::activated, this, [=, this](int page) {
            pages->setCurrentIndex(isOnFaultTest);  // Each page has its own control.
            showPage(page == 1);
        });
        ui::hbox(out, {16, 0, 0, 0}, {pages});
        const auto setHeight = [out] { out->setFixedHeight(ui::scaled(ConnectStringBar::Height)); };
        setHeight();
        ui::onFontChange(out, setHeight);
        return out;
    }

    void showPage(bool isFaultTest) {
        if (!m_testPage) {
            m_testPage = new FaultTestPage(m_hooks.session, createSwitch(true));
            layout()->addWidget(m_testPage);
            connect(m_testPage, &FaultTestPage::openRequested, this, m_hooks.openFile);
        }
        const auto [shown, hidden] = isFaultTest ? std::pair<QWidget*, QWidget*>(m_testPage, m_ensemblePage)
                                                 : std::pair<QWidget*, QWidget*>(m_ensemblePage, m_testPage);
        hidden->hide();
        shown->show();
        setFocusProxy(shown);
        m_hooks.setEnsembleShown(!isFaultTest);
        setFocus();
    }

    const FaultTestHooks m_hooks;
    const bool m_isRecording;
    QWidget* m_ensemblePage;
    FaultTestPage* m_testPage = nullptr;  ///< Created on first use.
};

}  // namespace

ui::Workspace debugPlaceholderWorkspace(const std::function<void()>& startZab, FaultTestHooks faultTest) {
    const ui::UnavailablePageContent reason{
        Debug::tr("This ensemble has no sessions or znodes"),
        Debug::tr("The Debug tab shows how your program uses ZooKeeper and lets you "
                  "inject faults into its connections. It requires a ZAB ensemble."),
        Debug::tr("Start a 3-node ZAB ensemble"), u"debugBegin"_s};
    const auto createNotice = [reason, startZab](QWidget* modeSwitch) {
        QWidget* page = ui::makeUnavailablePage(reason, startZab);
        page->layout()->setContentsMargins(ui::NoMargins);
        static_cast<QBoxLayout*>(page->layout())->insertWidget(0, modeSwitch, 0, Qt::AlignLeft);
        return page;
    };
    faultTest.setEnsembleShown = [](bool) {};  // Neither page shows the ensemble.
    const auto createPage = [=] { return new DebugTab(createNotice, false, faultTest); };
    return {u"debug"_s, Debug::tr("Debug"), DebugTabNumber, createPage, {}, false, false};
}

ui::Workspace debugWorkspace(const model::ViewContext& context, const DebugHooks& hooks,
                             const FaultTestHooks& faultTest) {
    const auto createLive = [=](QWidget* modeSwitch) { return new DebugPage(context, hooks, modeSwitch); };
    const auto createPage = [=] { return new DebugTab(createLive, context.live.capabilities().isReadOnly, faultTest); };
    return {u"debug"_s, Debug::tr("Debug"), DebugTabNumber, createPage, {}, false, true, true};
}

void showFaultTestPage(QWidget& debugTab) {
    dynamic_cast<DebugTab&>(debugTab).showFaultTest();
}

}  // namespace qs::workspaces
