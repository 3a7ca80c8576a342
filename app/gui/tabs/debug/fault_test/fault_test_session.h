// Runs `quorumscope fault-test --json` for the window, and keeps its results. It outlives the window's ensemble, so a
// test continues while the user looks at a recording.
#pragma once

#include <QJsonObject>
#include <QProcess>
#include <QTemporaryDir>

#include "app/gui/tabs/debug/fault_test/lock_example.h"
#include "app/testing/fault_test/explanation.h"

namespace qs::tabs {

/// The command and the options that the user has entered, by option name. They are saved in the settings. The names
/// "command" and "directory" stand for the program and its working directory.
QString faultTestSetting(const QString& name);
void setFaultTestSetting(const QString& name, const QString& value);
/// Returns the arguments of `quorumscope` for those settings.
QStringList faultTestArguments();
/// Returns the shell command that runs `quorumscope` in `directory`, which is empty for the current one.
QString faultTestCommandLine(const QString& directory, const QStringList& arguments);

testing::FaultOutcome outcomeOf(const QJsonObject& run);
/// Returns true if the run has failed, and the user has not accepted the failure.
bool isOpenFailure(const QJsonObject& run);
/// Returns true if the user has not asked for the run, as opposed to a run that exceeds a limit.
bool isLeftOut(const QJsonObject& run);

class FaultTestSession : public QObject {
    Q_OBJECT
public:
    FaultTestSession();
    ~FaultTestSession() override;

    /// Starts a test with the current settings. Requires: !isRunning().
    void start();
    /// Tests the example instead, which neither reads nor changes the settings. Requires: !isRunning().
    void startExample(ExampleVariant variant);
    /// Ends the test. The results so far remain.
    void cancel() { m_process.terminate(); }
    bool isRunning() const { return m_process.state() != QProcess::NotRunning; }
    /// Adds a failed run, and the other runs of its finding, to the file of accepted findings, and returns
    /// the path of that file.
    Result<QString> accept(qsizetype run);

    /// Applies one object that the command has printed.
    void apply(const QJsonObject& object);

    /// Returns nullopt unless the latest test is one of the example.
    std::optional<ExampleVariant> example() const { return m_example; }
    /// Returns the temporary directory with the example and its results, or an empty string before its first test.
    QString exampleDirectory() const { return m_exampleDirectory ? m_exampleDirectory->path() : QString(); }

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
    Result<void> prepareExample();
    void clearResults();
    void launch(const QString& directory, const QStringList& arguments);
    void fail(const QString& error);
    void readLines();
    void onReport(const QJsonObject& report);
    void onEnded();

    QList<QJsonObject> m_runs;
    QJsonObject m_progress;
    QJsonObject m_report;
    qsizetype m_selectedRun = -1;
    std::optional<ExampleVariant> m_example;
    std::optional<QTemporaryDir> m_exampleDirectory;
    QProcess m_process;
};

}  // namespace qs::tabs
