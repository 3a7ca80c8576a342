// Converts SIGINT and SIGTERM into a Qt signal. The handler only writes to a pipe, which is async-signal-safe.
#pragma once

#include <QObject>
#include <QSocketNotifier>

namespace qs::process {

/// While an instance exists, SIGINT and SIGTERM do not terminate the process. Only one instance may exist at a time.
class QuitSignals : public QObject {
    Q_OBJECT
public:
    explicit QuitSignals(QObject* parent = nullptr);
    ~QuitSignals() override;

    /// Returns the number of the last signal received since the most recent QuitSignals was created, or 0 if there was
    /// none.
    static int lastSignalNumber();

signals:
    void quitRequested();

private:
    QSocketNotifier* m_notifier = nullptr;
};

}  // namespace qs::process
