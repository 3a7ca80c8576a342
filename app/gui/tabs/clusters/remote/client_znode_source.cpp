#include "app/gui/tabs/clusters/remote/client_znode_source.h"

#include <QElapsedTimer>
#include <QLocale>
#include <QTimer>
#include <algorithm>
#include <utility>

#include "app/client/subtree_walk.h"
#include "app/common/async.h"
#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/model/znodes/subtree.h"
#include "engine/base/containers.h"

namespace qs::tabs {

namespace {

constexpr int MinCooldownMs = 1000;  ///< The minimum time between two fetches of the same children.
constexpr int CooldownFactor = 20;   ///< The cooldown as a multiple of the latency of the last fetch.

}  // namespace

ClientZnodeSource::ClientZnodeSource(client::RemoteClient& client) : m_client(client) {
    connect(&client, &client::RemoteClient::watchFired, this,
            [this](const std::string& path, tree::WatchEventType type) {
                if (type == tree::WatchEventType::NodeChildrenChanged) refetch(path);
            });
    connect(&client, &client::RemoteClient::resyncNeeded, this, [this] {
        for (const auto& [path, listing] : m_listings)
            refetch(path);
    });
}

const ClientZnodeSource::ChildListing& ClientZnodeSource::listingAt(const std::string& path) const {
    static const ChildListing none;
    auto* found = findValue(m_listings, path);
    return found ? *found : none;
}

void ClientZnodeSource::refetch(const std::string& path) {
    if (const ChildListing& listing = listingAt(path); listing.hasFetched || listing.childNames) fetch(path);
}

bool ClientZnodeSource::isPending(const std::string& path) const {
    const ChildListing& listing = listingAt(path);
    return listing.isStale || listing.childNames || (listing.isBusy && !listing.hasFetched);
}

void ClientZnodeSource::fetch(const std::string& path) {
    ChildListing& requested = m_listings[path];
    requested.isStale = requested.isBusy;
    if (std::exchange(requested.isBusy, true)) return;

    const client::Request request{.verb = client::Verb::List, .path = path, .watch = true};
    QElapsedTimer latency;
    if (m_client.isConnected()) latency.start();  // Time spent waiting for a connection is not load on the server.

    m_client.sendRequest(request, this, [this, path, latency](client::Response& response) {
        if (!m_listings.contains(path)) return;  // The znode was deleted in the meantime.

        ChildListing& listing = m_listings[path];
        const bool isTimed = latency.isValid() && !response.withdrawn && !response.connectionLoss;
        listing.cooldownMs =
            std::max(MinCooldownMs, isTimed ? static_cast<int>(latency.elapsed()) * CooldownFactor : 0);

        listing.error = client::failureReason(response);
        if (!listing.error.isEmpty()) {
            finishFetch(path, listing);
            return emit fetchFailed(path);
        }

        dropDeleted(path, response.children);
        listing.childNames = std::move(response.children);
        emit childrenFetched(path);
    });
}

void ClientZnodeSource::dropDeleted(const std::string& path, const std::vector<std::string>& names) {
    const std::string prefix = model::childPath(path, {});
    auto it = m_listings.upper_bound(prefix);
    while (it != m_listings.end() && it->first.starts_with(prefix)) {
        const std::string name = it->first.substr(prefix.size(), it->first.find('/', prefix.size()) - prefix.size());
        it = std::ranges::binary_search(names, name) ? std::next(it) : m_listings.erase(it);
    }
}

void ClientZnodeSource::finishFetch(const std::string& path, ChildListing& listing) {
    listing.hasFetched = true;
    QTimer::singleShot(listing.cooldownMs, this, [this, path] {
        auto* found = findValue(m_listings, path);
        if (!found) return;

        found->isBusy = false;
        if (found->isStale) fetch(path);
    });
}

std::optional<views::ZnodeSource::Entry> ClientZnodeSource::entry(const std::string& path) const {
    return path == "/" ? std::optional(Entry{path}) : std::nullopt;
}

std::optional<views::ZnodeSource::Page> ClientZnodeSource::children(const std::string& path, const std::string& from) {
    ChildListing& listing = m_listings[path];
    if (!listing.childNames) {
        fetch(path);
        return std::nullopt;
    }

    Page page;
    for (auto name = std::ranges::lower_bound(*listing.childNames, from); name != listing.childNames->end(); ++name) {
        if (page.entries.size() == MaxEntriesPerPage) return Page{std::move(page.entries), *name};
        page.entries.push_back({*name});
    }

    listing.childCount = listing.childNames->size();
    destroyAsync(std::exchange(listing.childNames, std::nullopt));
    finishFetch(path, listing);
    return page;
}

model::ZnodeWalk* ClientZnodeSource::startWalk(const std::string& root, bool withData, QObject* parent) {
    return new client::SubtreeWalk(m_client, root, {.fetchesData = withData, .skipsProtectedZnodes = true}, parent);
}

QStringList ClientZnodeSource::columnTitles() const {
    return {tr("Znode"), measuresSubtrees() ? tr("Subtree") : tr("Children")};
}

QVariant ClientZnodeSource::data(const std::string& path, int column, int role) const {
    if (role == Qt::DisplayRole && column == Name) return percentDecoded(toQString(views::znodeName(path)));
    if (role != Qt::DisplayRole && role != Qt::ToolTipRole) return {};

    const ChildListing& listing = listingAt(path);
    if (!listing.error.isEmpty()) return listing.error;
    if (role == Qt::ToolTipRole) return views::pathToolTip(path);
    if (measuresSubtrees()) return subtreeSizeOf(path) ? subtreeSizeOf(path)->text() : QString();
    if (!listing.hasFetched) return listing.isBusy ? tr("loading...") : QString();
    return listing.childCount == 0 ? QString() : QLocale().toString(listing.childCount);
}

}  // namespace qs::tabs

#include "moc_client_znode_source.cpp"
