#include "app/cli/logged_writes.h"

#include <QJsonArray>

#include "app/cli/history_coverage.h"
#include "app/cluster/backup/directory_contents.h"
#include "app/common/strings/plain_error.h"
#include "app/common/strings/to_qstring.h"
#include "app/common/strings/translation.h"
#include "engine/analysis/commit_tracker.h"
#include "engine/trace/text/describe.h"
#include "engine/zookeeper/tree/placeholder_txn.h"

namespace qs::cli {

using namespace Qt::StringLiterals;

namespace {

class LoggedWrites {
    Q_DECLARE_TR_FUNCTIONS(LoggedWrites)
public:
    LoggedWrites(const HistoryOptions& options, HistoryOutput& output)
        : m_options(options), m_filter(std::get<ListRequests>(options.action)), m_output(output) {}

    Result<void> list() {
        const ClientFilter& client = m_filter.client;
        if (m_options.follows || m_filter.slowerThan || !client.program.isEmpty() || client.processId != 0)
            return plainError(tr("a data directory does not support --follow, --slower-than, --program or --pid"));

        const auto period = requestedPeriod(m_options, true, QDateTime::currentDateTime());
        QS_TRY(period);

        // A long history is read in parts.
        Zxid last;
        for (bool hasMore = true; hasMore && !m_output.isClosed();) {
            const auto contents = cluster::DirectoryContents::read(m_options.sources, {.around = last});
            QS_TRY(contents);

            const storage::DirectoryHistory& history = (*contents)->history;
            std::ranges::for_each(history.problems, std::bind_front(&HistoryOutput::warn, &m_output));
            for (const tree::TxnPtr& txn : history.txns)
                if (txn->zxid > last && !tree::isPlaceholder(*txn)) consider(*txn, *period);

            hasMore = history.hasLaterTxns && history.txns.back()->zxid > last;
            last = history.txns.back()->zxid;
        }

        if (!m_covered)
            return plainError(tr("the directory has no transaction log; also give the server's dataLogDir"));
        const QString remark = m_hasFound
                                   ? tr("The transaction log has only the writes, from %1 to %2.")
                                   : tr("No matching writes from %1 to %2, which is all that the transaction log has.");
        m_output.note(remark.arg(periodTimeText(m_covered->firstMs, true), periodTimeText(m_covered->lastMs, true)));
        return {};
    }

private:
    bool selects(const tree::Txn& txn) const {
        if (m_filter.client.session && m_filter.client.session != txn.session) return false;
        if (m_filter.selectsFailed && analysis::errorOf(txn) == tree::ErrorCode::Ok) return false;

        const std::string glob = m_filter.pathGlob.toStdString();
        return glob.empty() || std::ranges::any_of(tree::pathsOf(txn.body),
                                                   [&glob](std::string_view path) { return matchesGlob(path, glob); });
    }

    void consider(const tree::Txn& txn, Period period) {
        static const QStringList titles = u"TIME|SESSION           |ZXID        |TRANSACTION"_s.split(u'|');
        m_covered = Period{m_covered ? m_covered->firstMs : txn.timeMs, txn.timeMs};
        if (!period.overlaps({txn.timeMs, txn.timeMs}) || !selects(txn)) return;

        m_hasFound = true;
        const QString description = translated(trace::describeTxn(txn.body));
        const QString zxid = toQString(toHex(txn.zxid));
        if (!m_options.printsJson) {
            const QString time = periodTimeText(txn.timeMs, true, model::HistoryText::Precision::Milliseconds);
            return m_output.printRow(titles, {time, toQString(txn.session), zxid, description});
        }

        QJsonArray paths;
        for (const std::string_view path : tree::pathsOf(txn.body))
            paths << toQString(path);
        m_output.printJson({{u"time"_s, isoTime(QDateTime::fromMSecsSinceEpoch(txn.timeMs))},
                            {u"session"_s, toQString(txn.session)},
                            {u"zxid"_s, zxid},
                            {u"paths"_s, paths},
                            {u"transaction"_s, description}});
    }

    const HistoryOptions& m_options;
    const ListRequests& m_filter;
    HistoryOutput& m_output;
    std::optional<Period> m_covered;
    bool m_hasFound = false;
};

}  // namespace

Result<void> listLoggedWrites(const HistoryOptions& options, HistoryOutput& output) {
    return LoggedWrites(options, output).list();
}

}  // namespace qs::cli
