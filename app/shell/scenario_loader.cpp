#include "app/shell/scenario_loader.h"

#include <QFileInfo>
#include <QProgressDialog>
#include <utility>

#include "app/common/handoff.h"
#include "app/common/plain_text.h"

namespace qs::app {

namespace {

constexpr int PollIntervalMs = 50;
constexpr int DialogDelayMs = 300;  ///< The progress dialog appears only if loading takes longer than this.

}  // namespace

ScenarioLoader::ScenarioLoader(const QString& file, QWidget& window, LoadedCallback onLoaded)
    : m_done(std::move(onLoaded)) {
    m_dialog = new QProgressDialog(tr("Reading %1").arg(abbreviated(QFileInfo(file).fileName())), tr("&Cancel"), 0, 100,
                                   &window);
    m_dialog->setObjectName(QStringLiteral("readingFile"));
    m_dialog->setWindowTitle(tr("Open"));
    m_dialog->setMinimumDuration(DialogDelayMs);
    m_dialog->setAutoClose(false);
    m_dialog->setAutoReset(false);
    m_dialog->setValue(0);
    connect(m_dialog, &QProgressDialog::canceled, this, [this] { m_keepReading = false; });
    connect(&m_progressTimer, &QTimer::timeout, this, [this] { m_dialog->setValue(m_percent); });
    m_progressTimer.start(PollIntervalMs);
    m_thread.reset(QThread::create([this, file] {
        m_scenario = readScenario(file, io::PipePolicy::Refuse, [this](int percent) {
            m_percent = percent;
            return m_keepReading.load();
        });
        handoff::releaseFence();
    }));
    connect(m_thread.get(), &QThread::finished, this, &ScenarioLoader::finish);
    m_thread->start();
}

ScenarioLoader::~ScenarioLoader() {
    m_keepReading = false;
    m_thread->wait();
    delete m_dialog;
}

void ScenarioLoader::finish() {
    m_thread->wait();
    handoff::acquireFence();
    m_progressTimer.stop();
    delete m_dialog;  // delete the dialog now, or it could appear next to one that the callback opens
    const LoadedCallback done = m_keepReading ? m_done : LoadedCallback();
    const Result<scenario::Scenario> scenario = std::move(*m_scenario);
    deleteLater();
    if (done) done(scenario);
}

}  // namespace qs::app

#include "moc_scenario_loader.cpp"
