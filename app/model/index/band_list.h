// Stores chart bands. A band is a time interval during which a fault was active or a replica was not serving. At most
// one band is open for each kind and location. To bound memory, old bands of the same kind and location are merged when
// they are close together.
#pragma once

#include <algorithm>
#include <map>
#include <vector>

#include "engine/base/containers.h"
#include "engine/base/ids.h"
#include "engine/base/virtual_time.h"

namespace qs::model {

/// Identifies a band by its kind and location: the link from `from` to `to`, or the node `from` if `to` is null.
template <class Kind>
struct BandKey {
    Kind kind;
    NodeId from;
    NodeId to;
    auto operator<=>(const BandKey&) const = default;
};

template <class Kind>
struct Band {
    BandKey<Kind> key;
    VirtualTime begin;
    VirtualTime end = VirtualTime::never();  ///< When the band ends, or never() if that is not known yet.
};

template <class Kind>
class BandList {
public:
    using Key = BandKey<Kind>;

    /// Opens a band unless `key` already has an open one. Pass `end` if it is known in advance.
    void open(const Key& key, VirtualTime at, VirtualTime end = VirtualTime::never()) {
        m_open.try_emplace(key, Band<Kind>{key, at, end});
    }

    void close(const Key& key, VirtualTime at) {
        const auto it = m_open.find(key);
        if (it == m_open.end()) return;

        Band<Kind> band = it->second;
        m_open.erase(it);
        band.end = std::min(band.end, at);
        if (band.end <= band.begin) return;

        m_closed.push_back(band);
        if (m_closed.size() > MaxClosedBands) compact(at);
    }

    /// Returns the bands that overlap the range from `from` to `to`, sorted by `begin`.
    std::vector<Band<Kind>> bandsBetween(VirtualTime from, VirtualTime to) const {
        std::vector<Band<Kind>> out;
        const auto append = [&](const Band<Kind>& band) {
            if (band.begin < to && band.end > from) out.push_back(band);
        };
        std::ranges::for_each(m_closed, append);
        for (const auto& [key, band] : m_open)
            append(band);

        std::ranges::stable_sort(out, {}, &Band<Kind>::begin);
        return out;
    }

    static constexpr std::size_t MaxClosedBands = 2048;
    /// Bands that ended less than this long ago are never merged with earlier bands.
    static constexpr VirtualTime RecentWindow = VirtualTime::ofMs(120'000);

private:
    void compact(VirtualTime now) {
        while (m_closed.size() > MaxClosedBands / 2 && m_gap.us < now.us) {
            mergeNearby(now);
            m_gap = VirtualTime{m_gap.us * 2};
        }
    }

    void mergeNearby(VirtualTime now) {
        std::vector<Band<Kind>> kept;
        std::map<Key, std::size_t> last;  // The position of each key's latest band in `kept`.
        for (const Band<Kind>& band : m_closed) {
            auto* found = findValue(last, band.key);
            const bool isOld = band.end + RecentWindow < now;
            const bool isNearby = found && band.begin - kept[*found].end <= m_gap;
            if (isOld && isNearby) {
                kept[*found].end = band.end;
                continue;
            }

            last[band.key] = kept.size();
            kept.push_back(band);
        }
        m_closed = std::move(kept);
    }

    /// Closed bands in the order they were closed. Bands with the same key are also sorted by `begin`.
    std::vector<Band<Kind>> m_closed;
    std::map<Key, Band<Kind>> m_open;
    VirtualTime m_gap = VirtualTime::ofMs(250);  ///< The largest gap across which bands are merged.
};

}  // namespace qs::model
