#include "app/gui/views/znodes/browser/watch_model.h"

#include <QGuiApplication>
#include <QPalette>
#include <algorithm>
#include <functional>
#include <utility>

#include "app/common/strings/formatting.h"
#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/theme.h"
#include "app/model/clients/common_parent.h"
#include "app/model/store/znode_text.h"
#include "app/model/text/protocol_presenter.h"
#include "engine/base/containers.h"
#include "engine/base/overload.h"

namespace qs::views {

namespace {

/// No column is wider than this many characters, and eliding a longer text would take long.
constexpr qsizetype MaxShownLength = 1000;

bool hasEnded(const WatchRow& row) {
    return row.state == WatchRow::State::Fired || row.state == WatchRow::State::NotRestored;
}

bool affectsWatches(const trace::Record& record, const trace::Tables& tables) {
    if (const auto* committed = trace::as<trace::Committed>(record)) {
        const tree::TxnPtr& txn = tables.txn(committed->txn);
        return txn && std::holds_alternative<tree::CloseSessionTxn>(txn->body);
    }
    return isOneOf<trace::WatchSet, trace::WatchFired, trace::WatchRemoved, trace::SessionOpened,
                   trace::ClientDisconnected, trace::NodeKilled>(record.event);
}

}  // namespace

WatchModel::WatchModel(const model::TraceIndex& index, const model::ClientInfo& clients)
    : RowModel({tr("Znode"), tr("Client"), tr("State")}), m_index(index), m_clients(clients) {
    connect(&index, &model::TraceIndex::aboutToRestart, this, [this] {
        m_changes.clear();
        m_indexedSeq = 0;
        m_appliedSeq = 0;
        rewind();
        setRows({});
        emit refreshed({});
    });
}

// --- Following the trace -------------------------------------------------------------------------------------------

void WatchModel::setFilter(const QString& text) {
    m_filter = text.toStdString();
    rewind();
}

bool WatchModel::refresh() {
    indexNewRecords();

    const std::uint64_t cursor = m_index.shownState().seq();
    if (cursor < m_shownSeq) rewind();
    const std::uint64_t previous = std::exchange(m_shownSeq, cursor);
    auto change = std::ranges::upper_bound(m_changes, previous, {}, &Change::seq);
    const bool isUnchanged = previous != 0 && (change == m_changes.end() || change->seq > cursor) && !m_hasJustFired;
    if (isUnchanged) return false;

    for (; change != m_changes.end() && change->seq <= cursor; ++change)
        apply(*change);
    updateStates();
    forgetOldestEnded();

    std::vector<WatchRow> fresh;
    fresh.reserve(m_watches.size());
    for (const auto& [key, row] : m_watches) {
        const bool isInPath = m_filter.size() > 1 && pathOf(row).contains(m_filter);
        if (m_filter.empty() || isInPath || m_clients.sessions.ownerOf(row.session).isCalled(m_filter))
            fresh.push_back(row);
    }
    if (fresh == rows()) return false;
    setRows(std::move(fresh));

    const auto newest = std::ranges::max_element(rows(), {}, &WatchRow::lastSeq);
    const bool isAfterPrevious = newest != rows().end() && newest->lastSeq > previous;
    emit refreshed(isAfterPrevious ? indexOfKey(newest->key()) : QModelIndex());
    return true;
}

/// Collects the few records that matter, so that going back in time need not read the whole trace again.
void WatchModel::indexNewRecords() {
    const model::RecordStore& records = m_index.records();
    while (const trace::Record* record = records.after(m_indexedSeq)) {
        m_indexedSeq = record->seq;
        if (trace::as<trace::Applied>(*record)) m_appliedSeq = record->seq;
        if (!affectsWatches(*record, m_index.tables())) continue;

        const trace::Record& applied = records.at(m_appliedSeq);
        const bool isSameStep = m_appliedSeq != 0 && applied.node == record->node && applied.at == record->at;
        m_changes.push_back({record->seq, isSameStep ? trace::as<trace::Applied>(applied)->zxid : Zxid{}});
    }
}

void WatchModel::rewind() {
    m_shownSeq = 0;
    m_firedSeq = 0;
    m_watches.clear();
    m_hasForgotten = false;
}

void WatchModel::apply(const Change& change) {
    const trace::Record& record = m_index.records().at(change.seq);
    const trace::Tables& tables = m_index.tables();
    if (const auto* watch = trace::as<trace::WatchSet>(record)) return set(record, *watch);
    if (const auto* event = trace::as<trace::WatchFired>(record)) return fire(change, *event);
    if (const auto* close = trace::as<trace::Committed>(record))
        m_closedSessions.insert(tables.txn(close->txn)->session);

    const auto* removed = trace::as<trace::WatchRemoved>(record);
    if (!removed) return;

    using enum tree::WatchKind;
    for (const auto kind : {DataWatch, ChildWatch, Persistent, PersistentRecursive})
        if (tree::selects(removed->type, kind))
            m_watches.erase({tables.text(removed->path), removed->session, tree::watcherTypeOf(kind)});
}

void WatchModel::set(const trace::Record& record, const trace::WatchSet& watch) {
    WatchRow& row = m_watches[{m_index.tables().text(watch.path), watch.session, tree::watcherTypeOf(watch.kind)}];
    const bool isNew = row.firstSetSeq == 0;
    if (isNew) row.firstSetSeq = record.seq;
    if (isNew || row.state == WatchRow::State::Fired) row.lastSeq = record.seq;

    row.path = watch.path;
    row.session = watch.session;
    row.kind = watch.kind;
    row.connection = watch.connection;
    row.node = record.node;
    row.state = WatchRow::State::Set;
}

/// The event may arrive on a later connection than the watch, if the znode changed while the client was disconnected.
void WatchModel::fire(const Change& change, const trace::WatchFired& event) {
    const auto notify = [&](std::string_view path, tree::WatchKind kind) {
        auto* found = findValue(m_watches, {std::string(path), event.session, tree::watcherTypeOf(kind)});
        if (!found || found->state == WatchRow::State::Fired) return;

        WatchRow& row = *found;
        row.lastSeq = row.firedSeq = m_firedSeq = change.seq;
        row.firedZxid = change.zxid;
        if (tree::consumes(event.type, kind)) row.state = WatchRow::State::Fired;
    };

    using enum tree::WatchKind;
    std::string_view path = m_index.tables().text(event.path);
    for (const auto kind : {DataWatch, ChildWatch})
        if (tree::consumes(event.type, kind)) notify(path, kind);
    notify(path, Persistent);
    if (event.type == tree::WatchEventType::NodeChildrenChanged) return;

    for (; path != "/" && !path.empty(); path = tree::parentPath(path))
        notify(path, PersistentRecursive);
    notify("/", PersistentRecursive);
}

void WatchModel::updateStates() {
    using enum WatchRow::State;
    const model::ClusterState& state = m_index.shownState();
    std::erase_if(m_watches, [&](const auto& entry) {
        const WatchRow& row = entry.second;
        if (row.state == Fired) return false;
        return m_closedSessions.contains(row.session) || m_clients.sessions.expiredAt(row.session) <= state.now();
    });
    m_closedSessions.clear();

    std::set<SessionId> connected;
    for (const auto& [id, client] : state.clients())
        connected.insert(client.session);

    m_hasJustFired = isRecent(m_firedSeq);
    for (auto& [key, row] : m_watches) {
        row.hasJustFired = m_hasJustFired && isRecent(row.firedSeq);
        if (row.state == Fired || state.clients().contains(row.connection)) continue;
        row.state = connected.contains(row.session) ? NotRestored : Disconnected;
    }
}

void WatchModel::forgetOldestEnded() {
    std::vector<std::uint64_t> ends;
    for (const auto& [key, row] : m_watches)
        if (hasEnded(row)) ends.push_back(row.lastSeq);
    if (ends.size() <= MaxEndedRows) return;

    std::ranges::nth_element(ends, ends.begin() + MaxEndedRows, std::greater());
    std::erase_if(m_watches, [newestForgotten = ends[MaxEndedRows]](const auto& entry) {
        return hasEnded(entry.second) && entry.second.lastSeq <= newestForgotten;
    });
    m_hasForgotten = true;
}

// --- Queries -------------------------------------------------------------------------------------------------------

bool WatchModel::isRecent(std::uint64_t seq) const {
    return seq != 0 && m_index.now() - m_index.records().at(seq).at < model::NewValueDuration;
}

std::set<SessionId> WatchModel::watchersOf(std::string_view path) const {
    std::set<SessionId> out;
    const auto byPath = [this](const WatchRow& row) { return std::string_view(pathOf(row)); };
    for (std::string_view watched = path;; watched = tree::parentPath(watched)) {
        for (const WatchRow& row : std::ranges::equal_range(rows(), watched, {}, byPath)) {
            const bool coversPath = watched == path || row.kind == tree::WatchKind::PersistentRecursive;
            if (coversPath && !hasEnded(row)) out.insert(row.session);
        }
        if (watched == "/") return out;
    }
}

QString WatchModel::statusText(const WatchRow& row) const {
    if (row.state == WatchRow::State::Disconnected) return tr("disconnected");
    if (row.state == WatchRow::State::NotRestored) return tr("not restored");

    if (row.state == WatchRow::State::Fired || row.hasJustFired) {
        if (row.firedZxid == Zxid{}) return tr("fired");

        // The number of a slot or an entry means nothing without its name.
        const model::TxnNotation notation = model::presenterOf(m_index).txnNotation();
        if (notation == model::TxnNotation::Zxid && m_commonParent)
            return tr("fired at %1").arg(toQString(toHex(row.firedZxid)));

        const auto format = notation == model::TxnNotation::Zxid ? model::txnIdText : model::txnIdPhrase;
        return tr("fired at %1").arg(format(row.firedZxid, notation));
    }

    if (row.kind == tree::WatchKind::Persistent) return tr("persistent");
    if (row.kind == tree::WatchKind::PersistentRecursive) return tr("recursive");
    return row.kind == tree::WatchKind::ChildWatch ? tr("one time, children") : tr("one time");
}

QString WatchModel::describe(const WatchRow& row) const {
    constexpr qsizetype MaxPathLength = 400;
    const QString client = abbreviated(model::clientListName(row.session, m_clients.requests));
    QStringList lines{
        abbreviated(toQString(pathOf(row)), MaxPathLength),
        tr("%1 set a %2 watch on node %3.").arg(client, model::watchTypeText(row.kind), toQString(row.node))};

    const trace::Record& fired = m_index.records().at(row.firedSeq);
    if (const auto* event = trace::as<trace::WatchFired>(fired)) {
        lines << tr("Last event: %1 on %2, at %3.")
                     .arg(toQString(tree::toString(event->type)), abbreviated(m_index.textOf(event->path)),
                          timeText(fired.at, m_index.extent().startUnixMs));
    }

    if (row.state == WatchRow::State::Disconnected)
        lines << tr(
            "The watch cannot fire while its client is disconnected. The client can restore it when it reconnects.");
    if (row.state == WatchRow::State::NotRestored) lines << tr("The client has reconnected without this watch.");
    return lines.join(u'\n');
}

QVariant WatchModel::data(const QModelIndex& index, int role) const {
    const WatchRow* row = rowAt(index);
    if (!row) return {};

    const int column = index.column();
    const bool isHighlighted = column == Status && row->hasJustFired;
    switch (role) {
        case Qt::DisplayRole:
            if (column == Path)
                return toQString(model::withoutParent(pathOf(*row), m_commonParent.value_or(""))).left(MaxShownLength);
            if (column == Client) return model::clientListName(row->session, m_clients.requests).left(MaxShownLength);
            return statusText(*row);
        case Qt::ToolTipRole:
        case Qt::AccessibleDescriptionRole:
            return describe(*row);
        case Qt::TextAlignmentRole:
            return int(Qt::AlignVCenter | (column == Status && !m_commonParent ? Qt::AlignRight : Qt::AlignLeft));
        case Qt::FontRole: {
            const QFont font = ui::uiFont(ui::FontSize::Small, isHighlighted);
            return column == Path ? ui::monospaceFont(font) : font;
        }
        case Qt::ForegroundRole: {
            const Theme theme = ui::themeOf(QGuiApplication::palette());
            if (isHighlighted) return theme.request;
            return column == Client || row->state != WatchRow::State::Set ? theme.mutedText : theme.text;
        }
        default:
            return {};
    }
}

}  // namespace qs::views

#include "moc_watch_model.cpp"
