#include "app/model/store/txn_text.h"

#include <fmt/ranges.h>

#include <QTime>
#include <algorithm>

#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/common/strings/translation.h"
#include "engine/base/format.h"
#include "engine/trace/text/describe.h"
#include "engine/zookeeper/config/server_list.h"

namespace qs::model {

namespace {

constexpr qsizetype MaxTextLength = 24;

/// Returns the start of the data as text, or nullopt if it is empty or not printable.
std::optional<QString> previewOf(const tree::Data& data) {
    constexpr std::size_t MaxBytesPerCharacter = 4;
    if (data.size() == 0) return std::nullopt;

    const QString text = toQString(std::string_view(*data).substr(0, (MaxTextLength + 1) * MaxBytesPerCharacter));
    const QString shown = text.left(MaxTextLength);
    const auto isPrintable = [](QChar c) { return c.isPrint() && c != QChar::ReplacementCharacter; };
    if (!std::ranges::all_of(shown, isPrintable)) return std::nullopt;
    return shown == text ? shown : shown + u'…';
}

/// Returns the data as text, or nullopt if it is empty, too long for a caption, or not printable.
std::optional<QString> textOf(const tree::Data& data) {
    return data.size() <= MaxTextLength ? previewOf(data) : std::nullopt;
}

}  // namespace

QString TxnText::describe(const tree::TxnBody& body) {
    return translated(trace::describeTxn(body));
}

std::optional<TxnText::Change> TxnText::changeOf(const tree::TxnBody& body) {
    if (const auto* created = std::get_if<tree::CreateTxn>(&body)) return Change{created->path, created->data};
    if (const auto* set = std::get_if<tree::SetDataTxn>(&body)) return Change{set->path, set->data};
    return std::nullopt;
}

QString TxnText::describeMulti(const tree::MultiTxn& txn) {
    if (txn.hasFailed()) return tr("failed multi");
    return tr("multi with %n operation(s)", nullptr, static_cast<int>(txn.parts.size()));
}

QString TxnText::describeBriefly(const tree::TxnBody& body) {
    if (const auto* multi = std::get_if<tree::MultiTxn>(&body)) return describeMulti(*multi);

    const auto change = changeOf(body);
    const auto text = change ? textOf(change->data) : std::nullopt;
    return text ? tr("%1 = \"%2\"").arg(elidedPath(change->path), *text) : describe(body);
}

QString TxnText::describeOutcome(const tree::TxnBody& body) {
    if (const auto change = changeOf(body)) return describeValue(elidedPath(change->path), change->data);
    if (const auto* multi = std::get_if<tree::MultiTxn>(&body)) return describeMulti(*multi);
    const auto* deleted = std::get_if<tree::DeleteTxn>(&body);
    return deleted ? tr("%1 was deleted").arg(elidedPath(deleted->path)) : describe(body);
}

QString TxnText::describeValue(const QString& path, const tree::Data& data) {
    if (const auto text = textOf(data)) return tr("%1 is \"%2\"").arg(path, *text);
    if (data.size() == 0) return tr("%1 exists with no data").arg(path);
    return tr("%1 has %n byte(s)", nullptr, static_cast<int>(data.size())).arg(path);
}

QString TxnText::timestampText(const tree::Txn& txn) {
    constexpr std::int64_t MsPerDay = 86'400'000;
    return QTime::fromMSecsSinceStartOfDay(static_cast<int>((txn.timeMs % MsPerDay + MsPerDay) % MsPerDay))
        .toString(u"mm:ss.zzz");
}

QString TxnText::summarize(const tree::TxnBody& body) {
    if (std::holds_alternative<tree::CreateSessionTxn>(body)) return tr("new session");
    if (std::holds_alternative<tree::CloseSessionTxn>(body)) return tr("close session");

    if (const auto* reconfig = std::get_if<tree::ReconfigTxn>(&body); reconfig && reconfig->configText) {
        if (const auto list = config::parseServerList(*reconfig->configText))
            return abbreviated(
                tr("voters %1").arg(toQString(fmt::format("{}", fmt::join(list->membership().voters.nodes(), ",")))));
    }

    // A trace that starts from existing data has a placeholder for the last transaction of a snapshot.
    if (const auto* error = std::get_if<tree::ErrorTxn>(&body); error && error->code == tree::ErrorCode::Ok)
        return tr("snapshot");

    const auto change = changeOf(body);
    if (!change) return abbreviated(describeBriefly(body));
    const auto text = previewOf(change->data);

    // The views shorten the path further, and keep what tells it from its neighbors.
    constexpr qsizetype MaxPathLength = 200;
    const QString path = abbreviated(toQString(change->path), MaxPathLength);
    return text ? path + u'=' + *text : path;
}

QString TxnText::describeData(const tree::Data& data) {
    const auto text = data.size() == 0 ? QString() : previewOf(data);
    return text ? u'"' + *text + u'"' : tr("%n byte(s)", nullptr, static_cast<int>(data.size()));
}

QString TxnText::elidedPath(const std::string& path) {
    constexpr qsizetype MaxLength = 32;
    const QString whole = toQString(path);
    return whole.size() <= MaxLength ? whole : whole.first(MaxLength / 2) + u'\u2026' + whole.last(MaxLength / 2 - 1);
}

}  // namespace qs::model
