#include "app/gui/views/events/completion.h"

#include "app/common/strings/to_qstring.h"
#include "engine/base/message_kind.h"
#include "engine/base/timer_kind.h"
#include "engine/trace/command/protocol_keywords.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

QStringList nodeSetKeywords() {
    return {u"leader"_s,    u"follower"_s, u"followers"_s, u"observers"_s, u"proposers"_s,
            u"acceptors"_s, u"learners"_s, u"minority"_s,  u"majority"_s,  u"all"_s};
}

QStringList verbs() {
    QStringList out{u"kill"_s,   u"restart"_s,  u"client"_s,     u"deliver"_s,       u"drop"_s,   u"fire"_s,
                    u"reset"_s,  u"poweroff"_s, u"duplicate"_s,  u"name"_s,          u"recipe"_s, u"propose"_s,
                    u"expire"_s, u"stop"_s,     u"add-server"_s, u"remove-server"_s, u"sites"_s};

    for (const std::string& usage : command::faultUsages())
        out << toQString(usage).section(u' ', 0, 0);
    out.removeDuplicates();
    return out;
}

QStringList messageKinds() {
    QStringList out;
    for (int i = 0; i <= static_cast<int>(LastMessageKind); ++i)
        if (static_cast<MessageKind>(i) != MessageKind::End) out.append(toQString(static_cast<MessageKind>(i)));
    return out;
}

QStringList timerKinds() {
    QStringList out;
    for (int i = 0; i <= static_cast<int>(LastTimerKind); ++i)
        out.append(toQString(static_cast<TimerKind>(i)));
    return out;
}

/// Lists the words that can follow the complete words of a line.
class Completer {
public:
    Completer(const QStringList& previousWords, const QString& prefix, const CompletionVocabulary& vocabulary)
        : m_previousWords(previousWords), m_prefix(prefix), m_vocabulary(vocabulary) {}

    QStringList candidates() const {
        if (m_previousWords.isEmpty()) return supported(command::KeywordKind::CommandVerb, verbs());

        QStringList out = faultArguments() + otherArguments();
        if (m_previousWords == QStringList{u"heal"_s}) out.prepend(u"all"_s);
        out.removeDuplicates();
        return out;
    }

private:
    /// Returns whether the word being completed is the given argument. Argument 1 follows the verb.
    bool isAtArgument(qsizetype number) const { return m_previousWords.size() == number; }

    /// Returns the candidates for the commands of the fault table.
    QStringList faultArguments() const {
        // A fault's keyword is the verb, or the verb and the word after it.
        const std::string twoWords = m_previousWords.mid(0, 2).join(u' ').toStdString() + ' ';
        const auto startsWithBoth = [&](const std::string& usage) { return usage.starts_with(twoWords); };
        const bool hasTwoWordKeyword = !isAtArgument(1) && std::ranges::any_of(command::faultUsages(), startsWithBoth);
        const int keywordLength = hasTwoWordKeyword ? 2 : 1;
        const QString typedKeyword = m_previousWords.mid(0, keywordLength).join(u' ');
        const QStringList arguments = m_previousWords.mid(keywordLength);

        QStringList out;
        for (const FaultType& type : allFaultTypes()) {
            for (const QString& keyword : {toQString(type.syntax.keyword), toQString(type.syntax.clearKeyword)}) {
                if (keyword == typedKeyword) out += faultArguments(type, arguments);
                if (arguments.isEmpty() && keyword.startsWith(typedKeyword + u' ')) out << keyword.section(u' ', 1);
            }
        }

        out.removeAll(QString());
        return out;
    }

    /// Completes `KEYWORD TARGET [WORD] VALUE`, where WORD is fixed by the type. `typed` has the words after the
    /// keyword.
    QStringList faultArguments(const FaultType& type, const QStringList& typed) const {
        using enum FaultParameter::Type;
        if (type.parameter.type == Messages) return messageArguments(m_previousWords.first());

        if (typed.isEmpty()) {
            if (type.scope == FaultScope::Client) return m_vocabulary.clients;
            return type.scope == FaultScope::Link ? links() : nodes();
        }

        const bool followsTarget = typed.size() == 1;
        if (type.parameter.type == Nodes) return followsTarget ? QStringList{u"at"_s} : nodes();

        const QString word = toQString(type.syntax.word);
        if (followsTarget && !word.isEmpty()) return {word};

        const bool isSecondAfterTarget = typed.size() == 2;
        const bool followsWord = isSecondAfterTarget && !word.isEmpty() && typed.last() == word;
        if (followsTarget || followsWord)
            return {toQString(type.parameter.example), toQString(type.syntax.clearArgument)};

        // A latency can be followed by its distribution.
        if (type.parameter.type == Latency && isSecondAfterTarget) return {u"exp"_s, u"pareto"_s};
        return {};
    }

    /// Returns the candidates for the commands that have their own syntax.
    QStringList otherArguments() const {
        const QString& verb = m_previousWords.first();
        if (verb == u"recipe") return recipeArguments();

        const bool canTargetClient =
            QStringList{u"kill"_s, u"freeze"_s, u"thaw"_s, u"drop"_s, u"release"_s}.contains(verb);
        if (canTargetClient && m_previousWords.value(1) == u"client") return m_vocabulary.clients;

        if (verb == u"kill") return asFirstArgument(nodes() + QStringList{u"holder"_s, u"client"_s});
        if (verb == u"freeze") return asFirstArgument({u"holder"_s, u"client"_s});
        if (verb == u"thaw") return asFirstArgument({u"client"_s});
        if (verb == u"add-server") return asFirstArgument({u"observer"_s});
        if (QStringList{u"restart"_s, u"stop"_s, u"remove-server"_s, u"poweroff"_s, u"propose"_s}.contains(verb))
            return asFirstArgument(nodes());
        if (verb == u"disk" && isAtArgument(2)) {
            return {u"sync"_s,        u"crash"_s, u"poweroff"_s, u"rot"_s,  u"garbage"_s,
                    u"misdirected"_s, u"tail"_s,  u"vanish"_s,   u"wipe"_s, u"swap"_s};
        }

        if (verb == u"fire") return isAtArgument(1) ? supported(command::KeywordKind::Timer, timerKinds()) : nodes();
        if (verb == u"reset") return isAtArgument(1) ? links() + QStringList{u"client"_s} : m_vocabulary.clients;
        if (verb == u"expire") return isAtArgument(1) ? QStringList{u"client"_s, u"session"_s} : m_vocabulary.clients;

        if (QStringList{u"deliver"_s, u"drop"_s, u"duplicate"_s}.contains(verb)) return messageArguments(verb);
        if (verb == u"client") return clientArguments();
        return {};
    }

    /// Filters `words` to those that the ensemble's protocol supports.
    QStringList supported(command::KeywordKind kind, QStringList words) const {
        words.removeIf([&](const QString& word) {
            return !command::supportsKeyword(m_vocabulary.protocol, kind, word.toStdString());
        });
        return words;
    }
    QStringList nodes() const {
        return supported(command::KeywordKind::NodeRoleSelector, nodeSetKeywords()) + m_vocabulary.nodes;
    }

    /// Returns `words` while the first argument is being completed, and an empty list otherwise.
    QStringList asFirstArgument(const QStringList& words) const { return isAtArgument(1) ? words : QStringList(); }

    /// Completes `recipe NAME PATH OPTION...`.
    QStringList recipeArguments() const {
        if (isAtArgument(1)) return {u"lock"_s, u"election"_s, u"registry"_s, u"config"_s, u"names"_s};
        if (isAtArgument(2)) return paths({});

        const QString& name = m_previousWords.at(1);
        QStringList out{u"clients="_s};
        if (name == u"lock" || name == u"election") out << u"wake=next"_s << u"wake=all"_s;
        if (name == u"lock") out << u"fence=on"_s << u"fence=off"_s;
        if (name == u"config") out << u"value="_s;
        if (name == u"names") out << u"each="_s;
        return out;
    }

    /// Returns candidates for a link such as 2->3: the sender with an arrow, or the receiver once the arrow is typed.
    QStringList links() const {
        const qsizetype arrow = m_prefix.indexOf(u"->"_s);
        QStringList out;
        for (const QString& node : nodes()) {
            if (arrow < 0) {
                out << node + u"->"_s << node + u"<->"_s;
            } else {
                out << m_prefix.left(arrow + 2) + node;
            }
        }
        return out;
    }

    /// Completes `VERB [KIND] LINK FILTER...` and `VERB client NAME`.
    QStringList messageArguments(const QString& verb) const {
        if (isAtArgument(1)) {
            QStringList out = supported(command::KeywordKind::Message, messageKinds());
            if (verb == u"release") out = QStringList{u"all"_s, u"lock"_s, u"client"_s} + out;
            if (verb == u"drop") out.append(u"client"_s);
            return out + links();
        }

        if (m_previousWords.at(1) == u"client") return m_vocabulary.clients;
        if (!m_previousWords.last().contains(u"->"_s)) return links();

        QStringList out = verb == u"deliver" ? QStringList() : paths(u"path="_s) + QStringList{u"zxid="_s};
        if (verb != u"hold" && verb != u"release") out.append(u"sent="_s);
        return out;
    }

    /// Completes the start of a client, `client NAME at NODE OPTION...`, and a request, `client NAME: OPERATION ...`.
    QStringList clientArguments() const {
        if (isAtArgument(1)) {
            return toStringList(m_vocabulary.clients, [](const QString& name) { return name + u':'; });
        }

        const bool isRequest = m_previousWords.at(1).endsWith(u':');
        if (!isRequest) {
            if (isAtArgument(2)) return {u"at"_s};
            if (isAtArgument(3)) return nodes();
            return {u"chroot"_s, u"readonly"_s, u"misbehaving"_s, u"send-timeout"_s};
        }

        if (isAtArgument(2)) {
            return {u"create"_s,   u"set"_s,           u"get"_s,   u"delete"_s, u"ls"_s,
                    u"exists"_s,   u"sync"_s,          u"multi"_s, u"setacl"_s, u"getacl"_s,
                    u"addwatch"_s, u"removewatches"_s, u"auth"_s,  u"close"_s};
        }
        if (m_prefix.startsWith(u'-')) return {u"-e"_s, u"-s"_s, u"-c"_s, u"-t"_s, u"-w"_s, u"-r"_s};
        return paths({});
    }

    QStringList paths(const QString& pathPrefix) const {
        return toStringList(m_vocabulary.paths, [&](const QString& path) { return pathPrefix + path; });
    }

    const QStringList& m_previousWords;
    const QString& m_prefix;
    const CompletionVocabulary& m_vocabulary;
};

}  // namespace

Completions completionsOf(const QString& line, qsizetype cursor, const CompletionVocabulary& vocabulary) {
    const QString upTo = line.left(cursor);
    Completions out;
    out.wordStart = upTo.lastIndexOf(u' ') + 1;

    const QString prefix = upTo.mid(out.wordStart);
    const QStringList previousWords = upTo.left(out.wordStart).split(u' ', Qt::SkipEmptyParts);

    for (const QString& word : Completer(previousWords, prefix, vocabulary).candidates())
        if (word.startsWith(prefix, Qt::CaseInsensitive) && word != prefix) out.candidates.append(word);
    return out;
}

}  // namespace qs::views
