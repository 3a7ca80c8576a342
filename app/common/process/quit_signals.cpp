#include "app/common/process/quit_signals.h"

#include <fcntl.h>
#include <unistd.h>

#include <csignal>

#include "engine/base/check.h"

namespace qs::process {

namespace {

int pipeEnds[2] = {-1, -1};
volatile std::sig_atomic_t receivedSignal = 0;

void onSignal(int number) {
    receivedSignal = number;
    const char byte = 0;
    [[maybe_unused]] const ssize_t written = ::write(pipeEnds[1], &byte, 1);
}

/// Installs the handler for SIGINT and SIGTERM. SA_RESTART is not set, so that a signal interrupts a blocked write to
/// standard output.
void install(void (*handler)(int)) {
    struct sigaction action = {};
    action.sa_handler = handler;
    ::sigaction(SIGINT, &action, nullptr);
    ::sigaction(SIGTERM, &action, nullptr);
}

}  // namespace

QuitSignals::QuitSignals(QObject* parent) : QObject(parent) {
    receivedSignal = 0;
    QS_CHECK(::pipe(pipeEnds) == 0);
    for (const int end : pipeEnds)
        QS_CHECK(::fcntl(end, F_SETFD, FD_CLOEXEC) == 0 && ::fcntl(end, F_SETFL, O_NONBLOCK) == 0);

    m_notifier = new QSocketNotifier(pipeEnds[0], QSocketNotifier::Read, this);
    connect(m_notifier, &QSocketNotifier::activated, this, [this] {
        char buffer[16];
        [[maybe_unused]] const ssize_t count = ::read(pipeEnds[0], buffer, sizeof buffer);
        emit quitRequested();
    });

    install(onSignal);
}

QuitSignals::~QuitSignals() {
    install(SIG_DFL);
    m_notifier->setEnabled(false);
    ::close(pipeEnds[0]);
    ::close(pipeEnds[1]);
}

int QuitSignals::lastSignalNumber() {
    return receivedSignal;
}

}  // namespace qs::process

#include "moc_quit_signals.cpp"
