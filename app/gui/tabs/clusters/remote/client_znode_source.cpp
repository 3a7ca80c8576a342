#include "app/gui/tabs/clusters/remote/client_znode_source.h"

#include <QElapsedTimer>
#include <QLocale>
#include <QTimer>
#include <algorithm>
#include <utility>

#include "app/client/subtree_walk.h"
#include "app/common/async.h"
#include "app/common/strings/plain_text.h"
#include "app/model/znodes/subtree.h"

namespace qs::tabs {

namespace {

constexpr int MinCooldownMs = 1000;  ///< The minimum time between two fetches of the same children.
constexpr int CooldownFactor = 20;   ///< The cooldown as a multiple of the latency of the last fetch.

}  // namespace

ClientZnodeSource::ClientZnodeSource(client::RemoteClient& client, QObject* parent)
    : views::ZnodeSource(parent), m_client(client) {
    connect(&client, &client::RemoteClient::watchFired, this,
            [this](const std::string& path, tree::WatchEventType type) {
                if (type == tree::WatchEventType::NodeChildrenChanged) refetch(path);
            });
    connect(&client, &client::RemoteClient::resyncNeeded, this, [this] {
        for (const auto& [path, folder] : m_folders)
            refetch(path);
    });
}

const ClientZnodeSource::ChildListing& ClientZnodeSource::listingAt(const std::string& path) const {
    static const ChildListing none;
    const auto found = m_folders.find(path);
    return found == m_folders.end() ? none : found->second;
}

void ClientZnodeSource::refetch(const std::string& path) {
    if (const ChildListing& folder = listingAt(path); folder.hasFetched || folder.childNames) fetch(path);
}

bool ClientZnodeSource::isPending(const std::string& path) const {
    const ChildListing& folder = listingAt(path);
    return folder.isStale || folder.childNames || (folder.isBusy && !folder.hasFetched);
}

void ClientZnodeSource::fetch(const std::string& path) {
    ChildListing& requested = m_folders[path];
    requested.isStale = requested.isBusy;
    if (std::exchange(requested.isBusy, true)) return;

    const client::Request request{.verb = client::Verb::List, .path = path, .watch = true};
    QElapsedTimer latency;
    if (m_client.isConnected()) latency.start();  // Time spent waiting for a connection is not load on the server.

    m_client.sendRequest(request, this, [this, path, latency](client::Response& response) {
        if (!m_folders.contains(path)) return;  // The znode was deleted in the meantime.

        ChildListing& folder = m_folders[path];
        const bool isTimed = latency.isValid() && !response.withdrawn && !response.connectionLoss;
        folder.cooldownMs = std::max(MinCooldownMs, isTimed ? static_cast<int>(latency.elapsed()) * CooldownFactor : 0);

        folder.error = client::failureReason(response);
        if (!folder.error.isEmpty()) {
            finishFetch(path, folder);
            return emit fetchFailed(path);
        }

        dropDeleted(path, response.children);
        folder.childNames = std::move(response.children);
        emit childrenFetched(path);
    });
}

void ClientZnodeSource::dropDeleted(const std::string& path, const std::vector<std::string>& names) {
    const std::string prefix = model::childPath(path, {});
    for (auto it = m_folders.upper_bound(prefix); it != m_folders.end() && it->first.starts_with(prefix);) {
        const std::string name = it->first.substr(prefix.size(), it->first.find('/', prefix.size()) - prefix.size());
        it = std::ranges::binary_search(names, name) ? std::next(it) : m_folders.erase(it);
    }
}

void ClientZnodeSource::finishFetch(const std::string& path, ChildListing& folder) {
    folder.hasFetched = true;
    QTimer::singleShot(folder.cooldownMs, this, [this, path] {
        const auto found = m_folders.find(path);
        if (found == m_folders.end()) return;

        found->second.isBusy = false;
        if (found->second.isStale) fetch(path);
    });
}

std::optional<views::ZnodeSource::Entry> ClientZnodeSource::entry(const std::string& path) const {
    return path == "/" ? std::optional(Entry{path}) : std::nullopt;
}

std::optional<views::ZnodeSource::Page> ClientZnodeSource::children(const std::string& path, const std::string& from) {
    ChildListing& folder = m_folders[path];
    if (!folder.childNames) {
        fetch(path);
        return std::nullopt;
    }

    Page page;
    for (auto name = std::ranges::lower_bound(*folder.childNames, from); name != folder.childNames->end(); ++name) {
        if (page.entries.size() == MaxEntriesPerPage) return Page{std::move(page.entries), *name};
        page.entries.push_back({*name});
    }

    folder.childCount = folder.childNames->size();
    destroyAsync(std::exchange(folder.childNames, std::nullopt));
    finishFetch(path, folder);
    return page;
}

model::ZnodeWalk* ClientZnodeSource::startWalk(const std::string& root, bool withData, QObject* parent) {
    return new client::SubtreeWalk(m_client, root, {.fetchesData = withData, .skipsProtectedZnodes = true}, parent);
}

QStringList ClientZnodeSource::columnTitles() const {
    return {tr("Znode"), tr("Children")};
}

QVariant ClientZnodeSource::data(const std::string& path, int column, int role) const {
    if (role == Qt::DisplayRole && column == Name) return percentDecoded(QString::fromUtf8(views::znodeName(path)));
    if (role == Qt::TextAlignmentRole && column == Children) return int(Qt::AlignRight | Qt::AlignVCenter);
    if (role != Qt::DisplayRole && role != Qt::ToolTipRole) return {};

    const ChildListing& folder = listingAt(path);
    if (!folder.error.isEmpty()) return folder.error;
    if (role == Qt::ToolTipRole) return views::pathToolTip(path);
    if (!folder.hasFetched) return folder.isBusy ? tr("loading...") : QString();
    return folder.childCount == 0 ? QString() : QLocale().toString(folder.childCount);
}

}  // namespace qs::tabs

#include "moc_client_znode_source.cpp"
