// Parses commands for messages and connections.
#include "engine/trace/command/parser.h"

#include <algorithm>

#include "engine/base/enum_names.h"
#include "engine/trace/command/keywords.h"

namespace qs::command {

namespace {
constexpr std::uint32_t MaxAfterCount = 1U << 20U;
}

VirtualTime Parser::duration(VirtualTime min, VirtualTime max) {
    const Token t = next(Phrase::ExpectDuration);
    const auto time = parseDuration(t.text, std::max(max, MaxParsedDuration));
    if (!time) {
        fail(t, Phrase::ExpectDuration);
    } else if (*time < min || *time > max) {
        fail(t, makeText<Phrase::ExpectDurationInRange>(formatDuration(min), formatDuration(max)));
    }
    return time.value_or(min);
}

/// Parses `zxid=EPOCH:COUNTER`.
std::optional<Zxid> Parser::zxidOption(const Token& token) {
    const std::string_view text = token.text;
    const auto out = text.starts_with("zxid=") ? parseZxid(text.substr(5)) : std::nullopt;
    if (!out) fail(token, "zxid=EPOCH:COUNTER");
    return out;
}

/// Parses an optional `after N`. Returns 0 if it is absent.
std::uint32_t Parser::after(Phrase what) {
    std::uint32_t out = 0;
    if (!consume("after")) return out;
    const Token n = next(what);
    if (!number(n.text, out) || out > MaxAfterCount) fail(n, Phrase::ExpectAfterCount);
    return out;
}

/// Parses the message selector that follows `verb`. A hold rejects the sent= filter, because it also
/// applies to messages that have not been sent yet. The deliver command accepts no filter other than sent=, because
/// it always delivers the first message of a connection.
MessageSelector Parser::messages(std::string_view verb) {
    const bool byContent = verb != "deliver";
    const bool byRecord = verb != "hold";
    Token t = keyword(Phrase::ExpectLinkOrKind);
    std::optional<MessageKind> kind;
    if (!isLink(t.text)) {
        kind = parseMessageKind(t.text);
        if (!kind) fail(t, Phrase::ExpectLinkOrKnownKind);
        t = keyword(Phrase::ExpectLink);
    }
    auto out = link<MessageSelector>(t);
    out.kind = kind;
    while (!atEnd() && !m_failed) {
        const Token key = next(Phrase::ExpectMessageFilter);
        const std::string_view text = key.text;
        if (byContent && text.starts_with("zxid=") && !out.zxid) {
            out.zxid = zxidOption(key);
        } else if (byContent && text.starts_with("path=/") && out.path.empty()) {
            out.path = text.substr(5);
        } else if (byRecord && text.starts_with("sent=") && out.sentSeq == 0) {
            if (!number(text.substr(5), out.sentSeq) || out.sentSeq == 0) fail(key, Phrase::ExpectRecordFilter);
        } else if (byContent) {
            fail(key, Phrase::ExpectContentFilter);
        } else {
            fail(key, "sent=RECORD");
        }
    }
    return out;
}

Command Parser::messageAction(std::string_view verb) {
    if (verb == "drop" && consume("client")) return ResetClient{clientName(), 0};
    if (verb == "drop" && consume("response")) {
        if (const Token word = keyword("client"); word.text != "client") fail(word, "client");
        return DropResponse{clientName()};
    }
    const Token kind = atEnd() ? Token{"", m_endColumn, false} : m_tokens[m_position];
    const MessageSelector selected = messages(verb);
    // A connection close cannot be dropped, because TCP retransmits a lost FIN.
    if (verb == "drop" && selected.kind == MessageKind::End)
        failAt(kind.column, makeText<Phrase::CannotDropEnd>(quote(kind.text)));
    if (verb == "duplicate" && selected.kind == MessageKind::End)
        failAt(kind.column, makeText<Phrase::CannotDuplicateEnd>(quote(kind.text)));
    if (verb == "drop") return Drop{selected};
    if (verb == "duplicate") return Duplicate{selected};
    return Deliver{selected};
}

Command Parser::reset() {
    const Token t = keyword(Phrase::ExpectLinkOrClient);
    if (t.text != "client") {
        auto out = link<Reset>(t);
        out.afterMessages = after(Phrase::ExpectMessageCount);
        return out;
    }
    const std::string name = clientName();
    return ResetClient{name, after(Phrase::ExpectByteCount)};
}

std::string Parser::clientName() {
    const Token name = next(Phrase::ExpectClientName);
    checkName(name, name.text);
    return name.text;
}

Command Parser::expire() {
    const Token what = keyword(Phrase::ExpectClientOrSession);
    if (what.text == "client") return ExpireSession{clientName(), {}};
    if (what.text != "session") fail(what, Phrase::ExpectClientOrSession);
    const Token id = next(Phrase::ExpectSessionId);
    const auto session = parseSessionId(id.text);
    if (!session) fail(id, Phrase::ExpectSessionId);
    return ExpireSession{{}, session.value_or(SessionId{})};
}

Command Parser::inject() {
    const Token name = keyword(Phrase::ExpectRequestFault);
    const auto kind = parseEnum<RequestFault>(name.text);
    if (!kind) fail(name, Phrase::ExpectRequestFault);
    if (const Token word = keyword("client"); word.text != "client") fail(word, "client");

    const RequestFault fault = kind.value_or(RequestFault::RequestLost);
    const bool takesRequest = fault != RequestFault::StaleRead;
    const bool isAnySession = takesRequest && consume(AnyProgramSession);
    Inject out{fault, isAnySession ? AnyProgramSession : clientName()};

    if (needsRequest(fault) || isAnySession) {
        if (const Token word = keyword("on OPERATION PATH"); word.text != "on") fail(word, "on OPERATION PATH");
        triggeringRequest(out);
    } else if (takesRequest && consume("on")) {
        triggeringRequest(out);
    }

    const bool isLasting = disablesInstance(fault) || fault == RequestFault::SlowResponse || !takesRequest;
    if (isLasting && consume("for")) out.duration = duration();
    return out;
}

void Parser::triggeringRequest(Inject& out) {
    constexpr std::string_view OccurrenceKey = "occurrence=";
    const Token operation = keyword(Phrase::ExpectSelectableOperation);
    if (!std::ranges::contains(SelectableOperations, operation.text))
        fail(operation, Phrase::ExpectSelectableOperation);
    const Token path = next(Phrase::ExpectPath);
    if (!path.text.starts_with('/') || path.text.size() > RequestPattern::MaxPathBytes) fail(path, Phrase::ExpectPath);
    out.request = {operation.text, path.text};

    if (!atEnd() && !nextIs("after") && !nextIs("for")) {
        const Token option = next("occurrence=N");
        const bool hasNumber =
            option.text.starts_with(OccurrenceKey) && number(option.text.substr(OccurrenceKey.size()), out.occurrence);
        if (!hasNumber || out.occurrence == 0) fail(option, "occurrence=N");
    }
    if (disablesInstance(out.fault) && consume("after")) out.delay = duration();
}

}  // namespace qs::command
