#include "engine/analysis/logs/server_logs.h"

#include <algorithm>

#include "engine/base/containers.h"
#include "engine/base/phrases.h"

namespace qs::analysis {

namespace {

/// A vote arrives within this time, and smaller errors of the clocks do not change a diagnosis.
constexpr VirtualTime MaxClockError = VirtualTime::ofMs(500);
/// A server may log in another time zone. Equal votes that are further apart belong to different elections.
constexpr VirtualTime MaxClockOffset = VirtualTime::ofMs(14 * 3'600'000LL);

using Streams = std::vector<LogStream>;

bool has(const LogStream& stream, Meaning meaning) {
    return std::ranges::contains(stream.entries, meaning, &LogEntry::meaning);
}

void shift(LogStream& stream, VirtualTime offset) {
    for (LogEntry& entry : stream.entries)
        entry.at = entry.at + offset;
    for (Period& period : stream.activity)
        period = {period.start + offset, period.end + offset};
}

// --- Identities ------------------------------------------------------------------------------------------------------

/// A rotated file, a start that fails early, or the part after a jump of the clock may not mention the ID.
NodeId guessServer(const LogStream& anonymous, const Streams& streams) {
    const bool isStart = has(anonymous, Meaning::Started);
    NodeId neighbor;
    NodeSet continuing;
    NodeSet concurrent;
    for (const LogStream& other : streams) {
        const NodeId server = other.first.server;
        if (!server) continue;

        const bool overlaps = other.span().start < anonymous.span().end && anonymous.span().start < other.span().end;
        const bool isSameLog = other.first.file == anonymous.first.file && other.origin == anonymous.origin;
        if (isSameLog && !(overlaps && isStart) && (!neighbor || other.first.line < anonymous.first.line))
            neighbor = server;

        const bool mayContinue = anonymous.span().end <= other.span().start ? !has(other, Meaning::Started) : !isStart;
        if (overlaps) concurrent.insert(server);
        if (!overlaps && mayContinue) continuing.insert(server);
    }

    continuing = continuing.without(concurrent);
    return !neighbor && continuing.size() == 1 ? continuing.nodes().front() : neighbor;
}

void nameAnonymous(Streams& streams, ServerLogs& out) {
    for (LogStream& stream : streams) {
        if (!stream.first.server) stream.first.server = guessServer(stream, streams);
        if (stream.first.server) continue;

        // The IDs 0, 255, 254 and so on are the least likely to be in use.
        const auto isTaken = [&streams](NodeId id) {
            return std::ranges::any_of(streams, [id](const LogStream& each) { return each.first.server == id; });
        };
        NodeId id{0};
        for (std::uint16_t next = NodeId::Max; isTaken(id) && next > 0; --next)
            id = NodeId{next};
        stream.first.server = id;
        out.anonymous.push_back(stream.first);
    }

    // A standalone server needs no ID.
    if (out.anonymous.size() == 1 &&
        std::ranges::any_of(streams, [](const LogStream& each) { return has(each, Meaning::Standalone); }))
        out.anonymous.clear();
}

/// Whether a server with another ID has logged one of the stream's votes at about the same time.
bool exchangesVotes(const LogStream& stream, const Streams& streams) {
    const auto hasLogged = [](const LogStream& other, const LogEntry& vote) {
        auto each = std::ranges::lower_bound(other.entries, vote.at - MaxClockError, {}, &LogEntry::at);
        for (; each != other.entries.end() && each->at <= vote.at + MaxClockError; ++each)
            if (each->meaning == Meaning::Vote && each->values == vote.values) return true;
        return false;
    };
    for (const LogStream& other : streams)
        for (const LogEntry& entry : stream.entries)
            if (entry.meaning == Meaning::Vote && other.first.server != stream.first.server && hasLogged(other, entry))
                return true;
    return false;
}

/// The story of a second server with the same ID would be mixed up with that of the first. Only the fact remains.
void reduceToDuplicate(LogStream& stream) {
    const auto isEvidence = [](const LogEntry& each) {
        return each.meaning == Meaning::DuplicateId || each.meaning == Meaning::Identity;
    };
    std::erase_if(stream.entries, std::not_fn(isEvidence));
    for (LogEntry& entry : stream.entries)
        entry.meaning = Meaning::DuplicateId;
    stream.isOfServer = false;
}

/// A copy of a log, or of a part of it, adds nothing. Returns true if `later` has other entries for the same time.
bool removeCopies(const LogStream& earlier, LogStream& later) {
    std::erase_if(later.entries, [&earlier](const LogEntry& entry) {
        const auto isSame = [&entry](const LogEntry& each) {
            return each.meaning == entry.meaning && each.values == entry.values;
        };
        return std::ranges::any_of(std::ranges::equal_range(earlier.entries, entry.at, {}, &LogEntry::at), isSame);
    });

    // A copy that begins elsewhere groups its repetitions differently.
    return std::ranges::any_of(later.entries, [span = earlier.span()](const LogEntry& each) {
        const bool mayBeGrouped = each.meaning > Meaning::DuplicateId && each.meaning < Meaning::Vote;
        return span.start < each.at && each.at < span.end && !mayBeGrouped;
    });
}

/// Rotated files can overlap a little, because threads log out of order.
bool continues(const LogStream& first, const LogStream& second) {
    return !has(second, Meaning::Started) && first.span().start <= second.span().start &&
           first.span().end - second.span().start <= MaxClockError;
}

Result<void> resolveOverlaps(Streams& streams, ServerLogs& out) {
    NodeId duplicate;
    for (auto later = streams.begin(); later != streams.end(); ++later) {
        const NodeId server = later->first.server;
        for (auto earlier = streams.begin(); earlier != later && later->isOfServer; ++earlier) {
            if (earlier->first.server != server || !earlier->isOfServer) continue;

            const bool isSameFile = later->first.file == earlier->first.file;
            const bool goesBack =
                isSameFile && !has(*later, Meaning::Started) && later->span().start < earlier->span().end;
            if (!goesBack && !earlier->span().overlaps(later->span())) continue;

            const std::size_t entryCount = later->entries.size();
            const bool conflicts = removeCopies(*earlier, *later);
            if (goesBack && later->entries.size() == entryCount) {
                out.clockJumps.push_back(later->first);
                const VirtualTime jump = earlier->span().end - later->span().start;
                for (LogStream& rest : std::ranges::subrange(later, streams.end()))
                    if (rest.first.file == later->first.file && rest.first.server == server) shift(rest, jump);
            } else if (conflicts && !continues(*earlier, *later) && !continues(*later, *earlier)) {
                const bool hasServed = has(*later, Meaning::Established) || has(*later, Meaning::Synchronizing);
                LogStream& second = hasServed ? *earlier : *later;
                const bool isOfEnsemble = has(second, Meaning::DuplicateId) || exchangesVotes(second, streams);
                if (!isOfEnsemble || (duplicate && duplicate != server))
                    return Error{{}, makeText<Phrase::LogsOverlap>(earlier->first.file, later->first.file, server)};

                duplicate = server;
                reduceToDuplicate(second);
            }
        }
    }
    return {};
}

/// Ensembles with different IDs have no votes in common.
Result<void> checkOneEnsemble(const Streams& streams) {
    std::map<NodeId, NodeSet> known;  // By leader.
    for (const LogStream& stream : streams) {
        if (!has(stream, Meaning::Established)) continue;

        for (const LogEntry& entry : stream.entries)
            if (entry.meaning == Meaning::Vote && entry.node(0)) known[stream.first.server].insert(entry.node(0));
    }

    for (const auto& [first, ofFirst] : known)
        for (const auto& [second, ofSecond] : known)
            if (ofFirst.intersect(ofSecond).empty())
                return Error{{}, makeText<Phrase::LogsOfTwoEnsembles>(first, second)};
    return {};
}

/// A long log at the level WARN shows when a server leaves the ensemble, but never when it returns.
void removeEndlessTrouble(LogStream& stream, ServerLogs& out) {
    constexpr VirtualTime MaxExcerptLength = VirtualTime::ofMs(600'000);
    if (stream.hasInfo || stream.span().length() < MaxExcerptLength) return;

    out.warningsOnly.push_back(stream.first);
    std::erase_if(stream.entries, [](const LogEntry& each) {
        return each.isAboutRole() || each.meaning == Meaning::PeerClosed || each.meaning == Meaning::PeerUnreachable;
    });
}

// --- Clocks ----------------------------------------------------------------------------------------------------------

/// Returns by how much the clock of a server is ahead of another one's, or behind it if that is negative. It has only
/// the pairs whose votes would otherwise arrive before they were sent. A server also sends its vote to itself.
std::map<NodeId, std::map<NodeId, VirtualTime>> findLeads(const Streams& streams) {
    using Vote = std::array<std::string, LogMessage::MaxValues>;
    std::map<Vote, std::map<NodeId, Period>> loggedAt;  // The first and the last time, by receiver.
    for (const LogStream& stream : streams) {
        for (const LogEntry& entry : stream.entries) {
            if (entry.meaning != Meaning::Vote || entry.values[1] != "LOOKING") continue;

            Period& times = loggedAt[entry.values].try_emplace(stream.first.server, Period{entry.at}).first->second;
            times = {std::min(times.start, entry.at), std::max(times.end, entry.at)};
        }
    }

    std::map<std::pair<NodeId, NodeId>, std::vector<VirtualTime>> estimates;
    std::map<std::pair<NodeId, NodeId>, VirtualTime> provenLeads;
    for (const auto& [vote, receivers] : loggedAt) {
        const NodeId sender = LogEntry{{}, Meaning::Vote, vote}.node(0);
        auto* sent = findValue(receivers, sender);
        if (!sent) continue;

        for (const auto& [receiver, times] : receivers) {
            estimates[{sender, receiver}].push_back(sent->start - times.start);
            estimates[{receiver, sender}].push_back(times.start - sent->start);

            const VirtualTime lead = sent->start - times.end;
            if (lead > MaxClockError && lead < MaxClockOffset)
                provenLeads[{sender, receiver}] = std::max(provenLeads[{sender, receiver}], lead);
        }
    }

    // Most votes arrive at once, but some wait for their receiver to start.
    std::map<NodeId, std::map<NodeId, VirtualTime>> out;
    for (const auto& [pair, lead] : provenLeads) {
        std::vector<VirtualTime>& samples = estimates[pair];
        std::ranges::sort(samples);
        out[pair.first][pair.second] = std::max(lead, samples[samples.size() / 2]);
        out[pair.second][pair.first] = VirtualTime{} - out[pair.first][pair.second];
    }
    return out;
}

void correctClocks(Streams& streams, ServerLogs& out) {
    for (auto leads = findLeads(streams); !leads.empty(); leads = findLeads(streams)) {
        // The clock that disagrees with most others is the wrong one.
        const auto countOf = [](const auto& each) { return each.second.size(); };
        const auto& [server, others] = *std::ranges::max_element(leads, {}, countOf);
        const VirtualTime offset = VirtualTime{} - others.begin()->second;
        if (!out.clockCorrections.emplace(server, offset).second) return;

        for (LogStream& stream : streams)
            if (stream.first.server == server) shift(stream, offset);
    }
}

}  // namespace

bool ServerLogs::wasActive(NodeId server, Period period) const {
    auto* periods = findValue(activity, server);
    if (!periods) return false;

    const auto next = std::ranges::upper_bound(*periods, period.start, {}, &Period::end);
    return next != periods->end() && next->start < period.end && period.start < period.end;
}

Result<ServerLogs> mergeLogs(LogReader& reader) {
    reader.beginFile({});
    Streams streams = reader.takeStreams();
    ServerLogs out;
    out.skipped = reader.skipped();

    std::erase_if(streams, [](const LogStream& each) { return !each.isOfServer; });
    if (streams.empty())
        return Error{{},
                     out.skipped.hasClientLines ? makeText<Phrase::LogOfClient>() : makeText<Phrase::NoServerLog>()};
    if (!out.skipped.oversizedId.empty()) return Error{{}, makeText<Phrase::LoggedIdTooLarge>(out.skipped.oversizedId)};

    nameAnonymous(streams, out);
    for (LogStream& stream : streams)
        removeEndlessTrouble(stream, out);
    QS_TRY(resolveOverlaps(streams, out));
    QS_TRY(checkOneEnsemble(streams));
    correctClocks(streams, out);

    Period all{VirtualTime::never(), {}};
    std::size_t entryCount = 0;
    for (const LogStream& stream : streams) {
        all = {std::min(all.start, stream.span().start), std::max(all.end, stream.span().end)};
        entryCount += stream.entries.size();
    }
    out.startUnixMs = all.start.ms();
    out.end = all.length();

    out.entries.reserve(entryCount);
    for (LogStream& stream : streams) {
        shift(stream, VirtualTime{} - all.start);
        if (stream.isOfServer)
            std::ranges::copy(stream.activity, std::back_inserter(out.activity[stream.first.server]));
        for (LogEntry& entry : std::exchange(stream.entries, {})) {
            entry.server = stream.first.server;
            out.entries.push_back(std::move(entry));
        }
    }

    std::ranges::stable_sort(out.entries, {}, &LogEntry::at);
    for (auto& [server, periods] : out.activity)
        std::ranges::sort(periods, {}, &Period::end);
    return out;
}

}  // namespace qs::analysis
