// Supplies the znode browser with the znodes of a remote ensemble. The children of a znode are fetched with one request
// and fetched again when their watch fires. Refetching is rate-limited because large listings are expensive for
// servers.
#pragma once

#include <map>

#include "app/client/remote_client.h"
#include "app/gui/views/znodes/browser/znode_source.h"

namespace qs::tabs {

class ClientZnodeSource : public views::ZnodeSource {
    Q_OBJECT
public:
    enum Column { Name, Children };

    explicit ClientZnodeSource(client::RemoteClient& client);

    /// Fetches the children of `path` again. Does nothing if they have never been fetched.
    void refetch(const std::string& path);
    /// Returns true if the children of `path` are being loaded or a refetch is scheduled.
    bool isPending(const std::string& path) const;
    /// Returns why the last fetch of the children of `path` failed, or an empty string.
    QString errorAt(const std::string& path) const { return listingAt(path).error; }

    bool isRemote() const override { return true; }
    std::optional<Entry> entry(const std::string& path) const override;
    std::optional<Page> children(const std::string& path, const std::string& from) override;
    model::ZnodeWalk* startWalk(const std::string& root, bool withData, QObject* parent) override;
    QStringList columnTitles() const override;
    QVariant data(const std::string& path, int column, int role) const override;

private:
    /// A znode whose children have been requested.
    struct ChildListing {
        bool isBusy = false;      ///< True while a fetch is in flight and during the cooldown that follows it.
        bool isStale = false;     ///< The children must be fetched again after the cooldown.
        bool hasFetched = false;  ///< At least one fetch has finished.
        int cooldownMs = 0;
        std::size_t childCount = 0;
        QString error;
        /// Sorted child names. Freed once the browser has read the last page.
        std::optional<std::vector<std::string>> childNames;
    };

    const ChildListing& listingAt(const std::string& path) const;
    void fetch(const std::string& path);
    /// Discards the cached listings of the deleted children of `path` and of their descendants. `names` lists the
    /// children that still exist.
    void dropDeleted(const std::string& path, const std::vector<std::string>& names);
    void finishFetch(const std::string& path, ChildListing& listing);

    client::RemoteClient& m_client;
    std::map<std::string, ChildListing> m_listings;  ///< Keyed by path.
};

}  // namespace qs::tabs
