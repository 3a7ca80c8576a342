#include "app/znodes/data_format.h"

#include <QCoreApplication>
#include <QJsonDocument>
#include <QXmlStreamReader>
#include <QXmlStreamWriter>
#include <algorithm>
#include <cctype>
#include <map>
#include <vector>

#include "app/models/znode_text.h"
#include "app/znodes/text_merge.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

struct FormatWords {
    Q_DECLARE_TR_FUNCTIONS(DataFormat)
};

std::string withoutCarriageReturns(const std::string& bytes) {
    std::string out = bytes;
    std::erase(out, '\r');
    return out;
}

/// The text with the line ends of `before`: a line that was there, or was edited in its place, keeps its own. A new one
/// gets that of the line above.
QString withLineEndsOf(const QString& text, const std::string& before) {
    const QStringList old = QString::fromStdString(before).split(u'\n');
    QStringList bare = old;
    for (QString& line : bare)
        if (line.endsWith(u'\r')) line.chop(1);
    const QStringList lines = text.split(u'\n');
    const std::vector<int> origins = originsOf(lines, bare);
    std::vector<bool> isThere(static_cast<std::size_t>(old.size()), false);
    for (const int origin : origins)
        if (origin >= 0) isThere[static_cast<std::size_t>(origin)] = true;
    QString out;
    bool isDos = old.first().endsWith(u'\r');
    qsizetype next = 0;  // the old line in whose place the next line stands
    for (qsizetype i = 0; i < lines.size(); ++i) {
        const int origin = origins[static_cast<std::size_t>(i)];
        if (origin >= 0) next = origin;
        const bool isKept = next + 1 < old.size() && (origin >= 0 || !isThere[static_cast<std::size_t>(next)]);
        if (isKept) isDos = old[next++].endsWith(u'\r');
        out += lines[i];
        if (i + 1 < lines.size()) out += isDos ? u"\r\n"_s : u"\n"_s;
    }
    return out;
}

/// A piece of JSON and the white space before it.
struct Token {
    QStringView gap;
    QStringView text;
};

bool isJsonSpace(QChar c) {
    return c == u' ' || c == u'\t' || c == u'\n' || c == u'\r';
}

bool isJsonSign(QChar c) {
    return QStringView(u"{}[]:,").contains(c);
}

/// The tokens of a text that may be broken JSON. The last one is empty, with the white space at the end.
std::vector<Token> tokensOf(QStringView text) {
    std::vector<Token> out;
    qsizetype at = 0;
    do {
        const qsizetype gap = at;
        while (at < text.size() && isJsonSpace(text[at]))
            ++at;
        const qsizetype begin = at;
        if (at < text.size() && text[at] == u'"') {
            for (++at; at < text.size() && text[at] != u'"'; ++at)
                if (text[at] == u'\\') ++at;
            at = std::min(at + 1, text.size());
        } else if (at < text.size() && isJsonSign(text[at])) {
            ++at;
        } else {
            while (at < text.size() && !isJsonSpace(text[at]) && !isJsonSign(text[at]) && text[at] != u'"')
                ++at;
        }
        out.push_back({text.sliced(gap, begin - gap), text.sliced(begin, at - begin)});
    } while (!out.back().text.isEmpty());
    return out;
}

/// The white space that a text has between tokens of two kinds.
class Spacing {
public:
    explicit Spacing(const std::vector<Token>& tokens) {
        for (std::size_t i = 1; i < tokens.size(); ++i)
            m_gaps.try_emplace({kindOf(tokens[i - 1]), kindOf(tokens[i])}, tokens[i].gap);
    }
    QStringView before(const Token& token, const Token& last) const {
        const std::pair kinds(kindOf(last), kindOf(token));
        if (kinds == std::pair(Value, Value)) return token.gap;  // broken JSON: two values would become one
        const auto found = m_gaps.find(kinds);
        return found == m_gaps.end() ? QStringView() : found->second;
    }

private:
    static constexpr QChar Value = u'v';
    static QChar kindOf(const Token& token) {
        if (token.text.isEmpty()) return {};
        return isJsonSign(token.text.front()) ? token.text.front() : Value;
    }
    std::map<std::pair<QChar, QChar>, QStringView> m_gaps;
};

/// The tokens of `text` with the white space of `before`.
QString withSpaceOf(const QString& text, const QString& before) {
    const std::vector<Token> now = tokensOf(text);
    const std::vector<Token> old = tokensOf(before);
    const auto same = [](const Token& a, const Token& b) { return a.text == b.text; };
    const auto head = std::mismatch(now.begin(), now.end(), old.begin(), old.end(), same).first - now.begin();
    const auto most = static_cast<std::ptrdiff_t>(std::min(now.size(), old.size())) - head;
    const auto tail = std::mismatch(now.rbegin(), now.rbegin() + most, old.rbegin(), same).first - now.rbegin();
    const Spacing spacing(old);
    QString out;
    out.reserve(text.size());
    for (std::size_t i = 0; i < now.size(); ++i) {
        const auto at = static_cast<std::ptrdiff_t>(i);
        const auto fromEnd = static_cast<std::ptrdiff_t>(now.size()) - at;
        out += at < head         ? old[i].gap
               : fromEnd <= tail ? old[old.size() - static_cast<std::size_t>(fromEnd)].gap
               : i == 0          ? now[i].gap
                                 : spacing.before(now[i], now[i - 1]);
        out += now[i].text;
    }
    return out;
}

FormatProblem placeOf(const QString& text, qsizetype offset, const QString& words) {
    const QString before = text.left(offset);
    const auto line = before.count(u'\n');
    const auto column = offset - (before.lastIndexOf(u'\n') + 1);
    return {static_cast<int>(line) + 1, static_cast<int>(column) + 1, words};
}

std::optional<FormatProblem> jsonProblem(const QString& text) {
    QJsonParseError error;
    const QByteArray bytes = text.toUtf8();
    QJsonDocument::fromJson(bytes, &error);
    if (error.error == QJsonParseError::NoError) return std::nullopt;
    const qsizetype offset = QString::fromUtf8(bytes.left(std::max(0, error.offset))).size();
    return placeOf(text, std::min(offset, text.size()), error.errorString());
}

std::optional<FormatProblem> xmlProblem(const QString& text) {
    QXmlStreamReader reader(text);
    while (!reader.atEnd())
        reader.readNext();
    if (!reader.hasError()) return std::nullopt;
    return FormatProblem{static_cast<int>(reader.lineNumber()), static_cast<int>(reader.columnNumber()) + 1,
                         reader.errorString()};
}

/// Prints JSON with one value a line. Only white space between tokens changes.
class JsonPrinter {
public:
    QString print(const QString& text) {
        for (const QChar c : text) {
            if (m_inString) {
                inString(c);
            } else if (!c.isSpace()) {
                token(c);
            }
        }
        return m_out;
    }

private:
    void inString(QChar c) {
        m_out += c;
        if (m_escaped) {
            m_escaped = false;
        } else if (c == u'\\') {
            m_escaped = true;
        } else if (c == u'"') {
            m_inString = false;
        }
    }
    void token(QChar c) {
        const bool closes = c == u'}' || c == u']';
        if (closes) {
            --m_depth;
            if (!m_justOpened) newLine();
            m_justOpened = false;
            m_out += c;
            return;
        }
        if (std::exchange(m_justOpened, false)) newLine();
        m_out += c;
        if (c == u'"') m_inString = true;
        if (c == u'{' || c == u'[') {
            ++m_depth;
            m_justOpened = true;
        }
        if (c == u',') newLine();
        if (c == u':') m_out += u' ';
    }
    void newLine() {
        m_out += u'\n';
        m_out.resize(m_out.size() + m_depth * 2, u' ');
    }

    QString m_out;
    int m_depth = 0;
    bool m_inString = false;
    bool m_escaped = false;
    bool m_justOpened = false;
};

}  // namespace

bool isEditableText(const std::string& bytes) {
    if (isPlainText(bytes)) return true;
    std::ptrdiff_t pairs = 0;
    for (std::size_t at = bytes.find("\r\n"); at != std::string::npos; at = bytes.find("\r\n", at + 2))
        ++pairs;
    return pairs > 0 && pairs == std::count(bytes.begin(), bytes.end(), '\r') &&
           isPlainText(withoutCarriageReturns(bytes));
}

bool canBeFormatted(const std::string& bytes) {
    return !QByteArrayView(bytes).trimmed().contains('\n') && formatFor(bytes) == DataFormat::Json;
}

DataFormat formatFor(const std::string& bytes) {
    if (!isEditableText(bytes)) return DataFormat::Hex;
    const auto first = bytes.find_first_not_of(" \t\r\n");
    if (first == std::string::npos) return DataFormat::Text;
    const QString text = shownText(bytes, {});
    if ((bytes[first] == '{' || bytes[first] == '[') && !jsonProblem(text)) return DataFormat::Json;
    if (bytes[first] == '<' && !xmlProblem(text)) return DataFormat::Xml;
    return DataFormat::Text;
}

QString shownText(const std::string& bytes, DataView view) {
    if (view.format == DataFormat::Hex) return toHexText(bytes);
    const QString text = QString::fromStdString(withoutCarriageReturns(bytes));
    return view.formatted ? JsonPrinter().print(text) : text;
}

std::optional<std::string> bytesOfText(const QString& text, DataView view, const std::string& before) {
    if (view.format == DataFormat::Hex) return fromHexText(text);
    if (text.isEmpty()) return std::string();
    if (view.formatted) return withSpaceOf(text, QString::fromStdString(before)).toStdString();
    if (before.find('\r') == std::string::npos) return text.toStdString();
    return withLineEndsOf(text, before).toStdString();
}

std::optional<FormatProblem> problemIn(const QString& text, DataFormat format) {
    switch (format) {
        case DataFormat::Text:
            return std::nullopt;
        case DataFormat::Json:
            return jsonProblem(text);
        case DataFormat::Xml:
            return xmlProblem(text);
        case DataFormat::Hex: {
            if (fromHexText(text)) return std::nullopt;
            const auto bad = std::find_if(text.begin(), text.end(), [](QChar c) {
                return !c.isSpace() && !(c.unicode() < 128 && std::isxdigit(static_cast<unsigned char>(c.toLatin1())));
            });
            const QString words = bad == text.end() ? FormatWords::tr("half a byte: pairs of hex digits are needed")
                                                    : FormatWords::tr("not a hex digit (0-9, a-f)");
            return placeOf(text, bad - text.begin(), words);
        }
    }
    return std::nullopt;
}

QString formattedXml(const QString& text) {
    QString out;
    QXmlStreamReader reader(text);
    QXmlStreamWriter writer(&out);
    writer.setAutoFormatting(true);
    writer.setAutoFormattingIndent(2);
    while (!reader.atEnd()) {
        reader.readNext();
        const bool undeclared = reader.isStartDocument() && reader.documentVersion().isEmpty();
        if (!undeclared && !reader.isWhitespace() && !reader.hasError()) writer.writeCurrentToken(reader);
    }
    return out.trimmed();
}

}  // namespace qs::app
