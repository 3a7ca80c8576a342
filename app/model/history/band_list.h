// Bands: stretches of time in which a fault lasted or a replica did not serve. A key has at most one open band. Memory
// is bounded: bands of one key that lie close together in the distant past are merged.
#pragma once

#include <algorithm>
#include <map>
#include <vector>

#include "engine/base/ids.h"
#include "engine/base/virtual_time.h"

namespace qs::app {

/// The kind of a band, and its place: the node `from`, or the link from `from` to `to`. `to` is none for a node.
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
    VirtualTime end = VirtualTime::never();  ///< end of the band; never(): not known yet
};

template <class Kind>
class BandList {
public:
    using Key = BandKey<Kind>;

    /// Begins a band, unless the key has an open one already. `end`: the band's end, if it is known beforehand.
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
        if (m_closed.size() > MaxClosed) compact(at);
    }

    /// The bands that overlap the span from `from` to `to`, ordered by `begin`.
    std::vector<Band<Kind>> between(VirtualTime from, VirtualTime to) const {
        std::vector<Band<Kind>> out;
        const auto append = [&](const Band<Kind>& band) {
            if (band.begin < to && band.end > from) out.push_back(band);
        };
        std::for_each(m_closed.begin(), m_closed.end(), append);
        for (const auto& [key, band] : m_open)
            append(band);
        std::stable_sort(out.begin(), out.end(), [](const auto& a, const auto& b) { return a.begin < b.begin; });
        return out;
    }

    static constexpr std::size_t MaxClosed = 2048;
    /// Bands that ended less than this ago are not merged with earlier ones.
    static constexpr VirtualTime RecentWindow = VirtualTime::ofMs(120'000);

private:
    void compact(VirtualTime now) {
        while (m_closed.size() > MaxClosed / 2 && m_gap.us < now.us) {
            mergeNearby(now);
            m_gap = VirtualTime{m_gap.us * 2};
        }
    }
    void mergeNearby(VirtualTime now) {
        std::vector<Band<Kind>> kept;
        std::map<Key, std::size_t> last;
        for (const Band<Kind>& band : m_closed) {
            const auto it = last.find(band.key);
            const bool close =
                it != last.end() && band.end + RecentWindow < now && band.begin - kept[it->second].end <= m_gap;
            if (close) {
                kept[it->second].end = band.end;
                continue;
            }
            last[band.key] = kept.size();
            kept.push_back(band);
        }
        m_closed = std::move(kept);
    }

    /// Closed bands, in the order of close(). The bands of one key are ordered by `begin`, too.
    std::vector<Band<Kind>> m_closed;
    std::map<Key, Band<Kind>> m_open;
    VirtualTime m_gap = VirtualTime::ofMs(250);  ///< bands of one key at most this far apart are merged
};

}  // namespace qs::app
