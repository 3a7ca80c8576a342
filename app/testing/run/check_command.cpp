#include "app/testing/run/check_command.h"

#include "app/net/peer_program.h"

namespace qs::testing {

using namespace Qt::StringLiterals;

Result<bool> CheckCommand::poll(const QString& hosts, bool isFinal) {
    constexpr int RetryDelayMs = 250;
    if (m_command.isEmpty()) return Error{{}, "this step requires the option " + m_option};

    if (!m_attempt && m_nextAttempt.hasExpired()) {
        m_isFinalAttempt = isFinal;
        m_attempt.emplace();
        QS_TRY(m_attempt->start({.arguments = {u"/bin/sh"_s, u"-c"_s, m_command},
                                 .variables = {{"ZOOKEEPER_HOSTS", hosts}, {net::ProbeEnvVar, u"1"_s}}}));
    }
    if (!m_attempt || m_attempt->isRunning()) return false;

    const bool hasSucceeded = !m_attempt->failure();
    m_attempt.reset();
    m_nextAttempt.setRemainingTime(RetryDelayMs);
    if (!hasSucceeded && m_isFinalAttempt) return Error{{}, "the " + m_option + " command failed"};
    return hasSucceeded;
}

}  // namespace qs::testing
