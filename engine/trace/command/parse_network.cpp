// The part of the parser for messages, links and clocks.
#include "engine/base/enum_names.h"
#include "engine/trace/command/parser.h"

namespace qs::command {

namespace {
constexpr std::uint32_t FarthestEnd = 1U << 20U;
}

VirtualTime Parser::duration() {
    const Token t = next(Phrase::ADuration);
    const auto time = parseDuration(t.text);
    if (!time) fail(t, Phrase::ADurationOfEitherForm);
    return time.value_or(VirtualTime{});
}

/// Parses `zxid=EPOCH:COUNTER`.
std::optional<Zxid> Parser::zxidIn(const Token& token) {
    const std::string_view text = token.text;
    const auto out = text.starts_with("zxid=") ? parseZxid(text.substr(5)) : std::nullopt;
    if (!out) fail(token, "zxid=EPOCH:COUNTER");
    return out;
}

/// Parses `after N`, if it is there; otherwise returns 0.
std::uint32_t Parser::after(Phrase what) {
    std::uint32_t out = 0;
    if (!take("after")) return out;
    const Token n = next(what);
    if (!number(n.text, out) || out > FarthestEnd) fail(n, Phrase::ADistance);
    return out;
}

/// Parses a selection of messages after `verb`. hold and release take no sent=, since a future message has no record
/// yet. deliver takes only sent=, since it delivers the first message of a connection, whatever that contains.
MessageSelector Parser::messages(std::string_view verb) {
    const bool byContent = verb != "deliver";
    const bool byRecord = verb != "hold" && verb != "release";
    Token t = keyword(Phrase::ALinkOrKind);
    std::optional<MessageKind> kind;
    if (!isLink(t.text)) {
        kind = parseMessageKind(t.text);
        if (!kind) fail(t, Phrase::ALinkOrKnownKind);
        t = keyword(Phrase::ALink);
    }
    auto out = link<MessageSelector>(t);
    out.kind = kind;
    while (!atEnd() && !m_failed) {
        const Token key = next(Phrase::AMessageDetail);
        const std::string_view text = key.text;
        if (byContent && text.starts_with("zxid=") && !out.zxid) {
            out.zxid = zxidIn(key);
        } else if (byContent && text.starts_with("path=/") && out.path.empty()) {
            out.path = text.substr(5);
        } else if (byRecord && text.starts_with("sent=") && out.sent == 0) {
            if (!number(text.substr(5), out.sent) || out.sent == 0) fail(key, Phrase::ARecordOfMessage);
        } else {
            byContent ? fail(key, Phrase::AMessageContent) : fail(key, "sent=RECORD");
        }
    }
    return out;
}

Command Parser::hold(std::string_view verb) {
    if (verb == "drop" && take("client")) return ResetClient{clientName(), 0};
    if (verb == "release" && take("all")) return ReleaseAll{};
    if (verb == "hold" && take("timers")) return HoldTimers{nodes()};
    if (verb == "release" && take("timers")) return ReleaseTimers{nodes()};
    const Token kind = atEnd() ? Token{"", m_endColumn, false} : m_tokens[m_at];
    const MessageSelector selected = messages(verb);
    // TCP repeats a lost FIN, so the end of a connection always arrives.
    if (verb == "drop" && selected.kind == MessageKind::End)
        failAt(kind.column, say<Phrase::EndCannotBeLost>(quote(kind.text)));
    if (verb == "duplicate" && selected.kind == MessageKind::End)
        failAt(kind.column, say<Phrase::EndComesOnce>(quote(kind.text)));
    if (verb == "hold") return Hold{selected};
    if (verb == "release") return Release{selected};
    if (verb == "drop") return Drop{selected};
    if (verb == "duplicate") return Duplicate{selected};
    return Deliver{selected};
}

Command Parser::delay() {
    if (take("client")) {
        DelayClient out{clientName(), {}};
        if (!take("ok")) out.by = duration();
        return out;
    }
    auto out = link<Delay>(keyword(Phrase::ALink));
    if (take("ok")) return out;
    out.by = duration();
    if (atEnd()) return out;
    const Token t = keyword(Phrase::ADistribution);
    out.spread = parseEnum<Spread>(t.text).value_or(Spread::None);
    if (out.spread == Spread::None) fail(t, Phrase::ADistribution);
    if (out.by.us == 0) out.spread = Spread::None;  // a delay of 0 has no distribution
    return out;
}

Command Parser::clog() {
    auto out = link<Clog>(keyword(Phrase::ALink));
    out.time = duration();
    return out;
}

Command Parser::reset() {
    const Token t = keyword(Phrase::ALinkOrClient);
    if (t.text != "client") {
        auto out = link<Reset>(t);
        out.after = after(Phrase::ANumberOfMessages);
        return out;
    }
    const std::string name = clientName();
    return ResetClient{name, after(Phrase::ANumberOfBytes)};
}

std::string Parser::clientName() {
    const Token name = next(Phrase::TheNameOfAClient);
    checkName(name, name.text);
    return name.text;
}

Command Parser::expire() {
    const Token what = keyword(Phrase::AClientOrSession);
    if (what.text == "client") return ExpireSession{clientName(), {}};
    if (what.text != "session") fail(what, Phrase::AClientOrSession);
    const Token id = next(Phrase::TheIdOfASession);
    const auto session = parseSession(id.text);
    if (!session) fail(id, Phrase::TheIdOfASession);
    return ExpireSession{{}, session.value_or(SessionId{})};
}

Command Parser::slow() {
    Slow out{nodes(), {}};
    if (!take("ok")) out.cost = duration();
    return out;
}

Command Parser::skew() {
    Skew out{nodes(), {}};
    const Token t = next(Phrase::ADifference);
    const bool behind = t.text.starts_with('-');
    const auto time = parseDuration(std::string_view(t.text).substr(behind ? 1 : 0));
    if (!time) {
        fail(t, Phrase::ADifference);
        return out;
    }
    out.ahead = VirtualTime{behind ? -time->us : time->us};
    return out;
}

Command Parser::drift() {
    Drift out{nodes(), 1000};
    const Token t = next(Phrase::ANumberOfThousandths);
    if (!number(t.text, out.perMille) || out.perMille < 500 || out.perMille > 2000) fail(t, Phrase::ARate);
    return out;
}

}  // namespace qs::command
