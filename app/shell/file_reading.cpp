#include "app/shell/file_reading.h"

#include <QFileInfo>
#include <QProgressDialog>
#include <utility>

#include "app/common/handoff.h"
#include "app/common/plain_text.h"

namespace qs::app {

namespace {

constexpr int LookMs = 50;
constexpr int ShownAfterMs = 300;  ///< a file that is read sooner needs no dialog

}  // namespace

FileReading::FileReading(const QString& file, QWidget& window, Done done) : m_done(std::move(done)) {
    m_dialog = new QProgressDialog(tr("Reading %1").arg(abbreviated(QFileInfo(file).fileName())), tr("&Cancel"), 0, 100,
                                   &window);
    m_dialog->setObjectName(QStringLiteral("readingFile"));
    m_dialog->setWindowTitle(tr("Open"));
    m_dialog->setMinimumDuration(ShownAfterMs);
    m_dialog->setAutoClose(false);
    m_dialog->setAutoReset(false);
    m_dialog->setValue(0);
    connect(m_dialog, &QProgressDialog::canceled, this, [this] { m_goesOn = false; });
    connect(&m_look, &QTimer::timeout, this, [this] { m_dialog->setValue(m_percent); });
    m_look.start(LookMs);
    m_thread.reset(QThread::create([this, file] {
        m_scenario = readScenario(file, io::Pipes::Refuse, [this](int percent) {
            m_percent = percent;
            return m_goesOn.load();
        });
        handoff::handOver();
    }));
    connect(m_thread.get(), &QThread::finished, this, &FileReading::finish);
    m_thread->start();
}

FileReading::~FileReading() {
    m_goesOn = false;
    m_thread->wait();
    delete m_dialog;
}

void FileReading::finish() {
    m_thread->wait();
    handoff::takeOver();
    m_look.stop();
    delete m_dialog;  // at once: it would show itself later, beside a dialog that `done` opens
    const Done done = m_goesOn ? m_done : Done();
    const Result<scenario::Scenario> scenario = std::move(*m_scenario);
    deleteLater();
    if (done) done(scenario);
}

}  // namespace qs::app

#include "moc_file_reading.cpp"
