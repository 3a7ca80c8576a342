// Turns SIGINT and SIGTERM into a Qt signal. The signal handler writes to a pipe, because it may do little else.
#pragma once

#include <QObject>
#include <QSocketNotifier>

namespace qs::app {

/// While a QuitSignals exists, SIGINT and SIGTERM do not end the process. Requires: there is no more than one at a
/// time.
class QuitSignals : public QObject {
    Q_OBJECT
public:
    explicit QuitSignals(QObject* parent = nullptr);
    ~QuitSignals() override;

    /// Returns the number of the last signal that the most recent QuitSignals received, or 0 if it received none.
    static int received();

signals:
    void quitRequested();

private:
    QSocketNotifier* m_notifier = nullptr;
};

}  // namespace qs::app
