// Runs `quorumscope fault-test --json` for the window, and keeps its results. It outlives the window's ensemble, so a
// test continues while the user looks at a recording.
#pragma once

#include <QJsonObject>
#include <QProcess>

#include "app/testing/campaign/explanation.h"

namespace qs::workspaces {

/// The command and the options that the user has entered, by option name. They are saved in the settings. The names
/// "command" and "directory" stand for the program and its working directory.
QString faultTestSetting(const QString& name);
void setFaultTestSetting(const QString& name, const QString& value);
/// Returns the arguments of `quorumscope` for those settings.
QStringList faultTestArguments();

testing::FaultOutcome outcomeOf(const QJsonObject& run);

class FaultTestSession : public QObject {
    Q_OBJECT
public:
    FaultTestSession();
    ~FaultTestSession() override;

    /// Starts a test with the current settings. Requires: !isRunning().
    void start();
    /// Ends the test. The results so far remain.
    void cancel() { m_process.terminate(); }
    bool isRunning() const { return m_process.state() != QProcess::NotRunning; }
    /// Adds a failed run, and the other runs of its finding, to the file of accepted findings, and returns
    /// the path of that file.
    Result<QString> accept(qsizetype run);

    // These return the latest objects of each type. They are empty until the test has printed one.
    const QList<QJsonObject>& runs() const { return m_runs; }
    const QJsonObject& progress() const { return m_progress; }
    const QJsonObject& report() const { return m_report; }
    /// Resolves a file name of the results.
    QString absolutePath(const QString& file) const;

    /// Returns the index of the run that the window shows, or -1.
    qsizetype selectedRun() const { return m_selectedRun; }
    void selectRun(qsizetype run);

signals:
    /// The list of runs has been replaced.
    void planChanged();
    void changed();

private:
    /// Returns the lines that accept all runs of the finding to which the run belongs.
    QStringList acceptanceLinesOf(qsizetype run) const;
    void readLines();
    void onReport(const QJsonObject& report);
    void onEnded();

    QList<QJsonObject> m_runs;
    QJsonObject m_progress;
    QJsonObject m_report;
    qsizetype m_selectedRun = -1;
    QProcess m_process;
};

}  // namespace qs::workspaces
