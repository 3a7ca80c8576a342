// `quorumscope history explain`. It finds an incident, a session, a transaction, a znode or a moment, and explains it.
#pragma once

#include <QJsonArray>

#include "app/cli/history_output.h"
#include "app/cli/history_source.h"
#include "engine/analysis/history/lookup.h"

namespace qs::cli {

/// Collects the text and the JSON of one answer. Each `find` function returns false if the run lacks its subject.
class HistoryExplanation {
    Q_DECLARE_TR_FUNCTIONS(HistoryExplanation)
public:
    /// Damage is reported to `output`, which must outlive this object.
    explicit HistoryExplanation(HistoryOutput& output) : m_output(output) {}

    /// `id` may also be that of an effect.
    bool findIncident(const HistoryRun& run, const std::string& id);
    bool findSession(const HistoryRun& run, SessionId id);
    bool findTransaction(const HistoryRun& run, Zxid zxid);
    bool findLastChange(const HistoryRun& run, const std::string& path);
    bool findLastSessionOf(const HistoryRun& run, const std::string& client);

    /// Adds the incidents during `period`, and looks for its slowest request. Call it for each run, oldest first.
    void examine(const HistoryRun& run, Period period);
    /// Completes the answer of examine(). `period` is a phrase such as "from 14:09:02 to 14:09:22".
    void concludeMoment(const QString& period);

    void print(bool asJson) const;

private:
    /// A request, as it will be printed. Its run may have been closed by then.
    struct ExplainedRequest {
        VirtualTime latency;
        QStringList lines;
        QJsonObject json;
    };

    void addParagraph(const QStringList& lines);
    void addIncident(const analysis::Incident& incident, const analysis::Effect* effect, const HistoryRun& run);
    /// Returns false if no incident is relevant.
    bool addLatestIncidents(const HistoryRun& run, const std::function<bool(const analysis::Incident&)>& isRelevant);
    void addExpiry(SessionId session, const HistoryRun& run);
    void addIncidentOf(const analysis::TracedRequest& request, const HistoryRun& run);
    std::optional<ExplainedRequest> explain(const analysis::TracedRequest& request, const HistoryRun& run);
    void addRequest(const std::optional<ExplainedRequest>& request, const QString& heading = {});

    HistoryOutput& m_output;
    QStringList m_lines;
    QJsonObject m_json;
    std::set<std::string> m_explained;  ///< The IDs of the incidents that have been printed.
    QJsonArray m_incidents;
    std::optional<ExplainedRequest> m_slowest;  ///< The result of examine() so far.
    bool m_hasRequests = true;                  ///< False for logs.
};

}  // namespace qs::cli
