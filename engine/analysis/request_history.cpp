#include "engine/analysis/request_history.h"

#include <algorithm>
#include <utility>

#include "engine/base/containers.h"

namespace qs::analysis {

namespace {

/// Truncates the request's data and operations, because a view copies the request on every frame.
RequestOutcome truncated(RequestOutcome outcome) {
    constexpr std::size_t MaxBytes = 4 * RequestHistory::MaxTextLength;  // A UTF-8 character takes up to four bytes.
    // The text of each operation is longer than four characters.
    constexpr std::size_t MaxParts = RequestHistory::MaxTextLength / 4;
    const auto truncate = [](auto& all, std::size_t maxSize) {
        if (all.size() <= maxSize) return;
        all.resize(maxSize);
        all.shrink_to_fit();
    };
    truncate(outcome.request.data, MaxBytes);
    truncate(outcome.request.parts, MaxParts);
    for (command::MultiOperation& part : outcome.request.parts)
        truncate(part.data, MaxBytes);
    return outcome;
}

}  // namespace

void RequestHistory::addPending(std::uint64_t number, RequestOutcome request, std::uint64_t seq) {
    std::deque<Entry>& entries = m_entries[request.client];
    entries.push_back({.number = number, .request = truncated(std::move(request)), .requestedSeq = seq});
    if (entries.size() > MaxRequestsPerClient) entries.pop_front();
}

void RequestHistory::update(std::uint64_t number, const RequestOutcome& request, std::uint64_t seq) {
    auto* client = findValue(m_entries, request.client);
    if (!client) return;
    std::deque<Entry>& entries = *client;
    const auto entry = std::ranges::lower_bound(entries, number, {}, &Entry::number);
    if (entry == entries.end() || entry->number != number) return;

    entry->request = truncated(request);
    if (request.respondedAt.isNever()) {
        entry->receivedSeq = seq;
    } else {
        entry->respondedSeq = seq;
    }
}

std::optional<RequestOutcome> RequestHistory::lastRequest(const std::string& client, std::uint64_t seq) const {
    auto* known = findValue(m_entries, client);
    if (!known) return std::nullopt;
    const std::deque<Entry>& entries = *known;
    const auto last =
        std::find_if(entries.rbegin(), entries.rend(), [seq](const Entry& entry) { return entry.requestedSeq <= seq; });
    if (last == entries.rend()) return std::nullopt;

    const RequestOutcome& request = last->request;
    if (last->respondedSeq <= seq) return request;

    RequestOutcome open;
    open.client = request.client;
    open.request = request.request;
    open.node = request.node;
    open.requestedAt = request.requestedAt;
    if (last->receivedSeq <= seq) open.receivedAt = request.receivedAt;
    return open;
}

}  // namespace qs::analysis
