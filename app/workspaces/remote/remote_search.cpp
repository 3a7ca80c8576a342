#include "app/workspaces/remote/remote_search.h"

#include <utility>

#include "app/workspaces/remote/subtree_walk.h"

namespace qs::app {

RemoteSearch::RemoteSearch(RemoteClient& client, QObject* parent) : ZnodeSearch(parent), m_client(client) {
    constexpr int ReportMs = 100;
    m_reports.setInterval(ReportMs);
    connect(&m_reports, &QTimer::timeout, this, &RemoteSearch::report);
}

void RemoteSearch::start(const std::string& top, const QString& text, bool inData) {
    stop();
    m_skipped = 0;
    m_problem.clear();
    begin(text, inData);
    m_walk = new SubtreeWalk(m_client, top, {.withData = inData, .skipsProtected = true}, this);
    connect(m_walk, &SubtreeWalk::visited, this, [this](const std::string& path, const client::Answer& answer) {
        if (!look(path, tree::Data(answer.data))) finish(State::Done);
    });
    connect(m_walk, &SubtreeWalk::finished, this, [this](const QString& problem) {
        m_problem = problem;
        finish(problem.isEmpty() ? State::Done : State::Stopped);
    });
    m_reports.start();
}

void RemoteSearch::stop() {
    if (!m_walk) return;
    m_reports.stop();
    m_skipped = m_walk->skipped();
    m_walk->stop();
    std::exchange(m_walk, nullptr)->deleteLater();
}

QString RemoteSearch::gapsInWords() const {
    const QString skipped = m_skipped == 0 ? QString() : tr("Protected, and not looked into: %1.").arg(m_skipped);
    return (skipped + u' ' + m_problem).trimmed();
}

}  // namespace qs::app

#include "moc_remote_search.cpp"
