#include "app/cluster/daemon/daemon_protocol.h"

#include <QDataStream>
#include <QIODevice>
#include <QtEndian>
#include <optional>
#include <utility>

#include "engine/base/for_each_member.h"
#include "engine/base/phrases.h"

namespace qs::cluster::daemon_protocol {

namespace {

constexpr qint64 LengthFieldBytes = 4;
/// Maximum message size, which guards against a corrupt length field.
constexpr qint64 MaxMessageBytes = qint64{640} << 20;
constexpr QDataStream::Version StreamVersion = QDataStream::Qt_6_0;

// A message is serialized member by member, in declaration order.

class FieldWriter {
public:
    explicit FieldWriter(QDataStream& out) : m_out(out) {}
    template <class T>
    void operator()(const T& value) {
        if constexpr (std::is_aggregate_v<T>) {
            forEachMember(value, *this);
        } else {
            m_out << value;
        }
    }
    void operator()(const std::string& value) { m_out << QByteArray::fromStdString(value); }
    void operator()(const NodeId& value) { m_out << quint8{value.toByte()}; }
    void operator()(const VirtualTime& value) { m_out << qint64{value.us}; }
    /// Writes the phrase name followed by its arguments, or by the literal text if there is no phrase.
    void operator()(const Text& text) {
        m_out << QByteArray(nameOf(text.phrase));
        if (text.phrase == Phrase::None) m_out << QByteArray::fromStdString(text.english);
        for (const Text& part : text.parts)
            (*this)(part);
    }
    template <class T>
    void operator()(const QList<T>& list) {
        m_out << static_cast<quint32>(list.size());
        for (const T& each : list)
            (*this)(each);
    }

private:
    QDataStream& m_out;
};

class FieldReader {
public:
    explicit FieldReader(QDataStream& in) : m_input(in) {}
    template <class T>
    void operator()(T& value) {
        if constexpr (std::is_aggregate_v<T>) {
            forEachMember(value, *this);
        } else {
            m_input >> value;
        }
    }
    void operator()(std::string& value) {
        QByteArray bytes;
        m_input >> bytes;
        value = bytes.toStdString();
    }
    void operator()(NodeId& value) {
        quint8 number = 0;
        m_input >> number;
        value = NodeId::fromByte(number);
    }
    void operator()(VirtualTime& value) {
        qint64 us = 0;
        m_input >> us;
        value = VirtualTime{us};
    }
    void operator()(Text& text) { text = readText(0); }
    /// Reads a list. Reading stops at the end of the input, so that a corrupt element count cannot cause a large
    /// allocation.
    template <class T>
    void operator()(QList<T>& list) {
        quint32 count = 0;
        m_input >> count;
        for (quint32 i = 0; i < count && m_input.status() == QDataStream::Ok; ++i)
            (*this)(list.emplaceBack());
    }

private:
    /// Maximum nesting depth of a decoded Text. One response can nest the error messages of up to 63 servers.
    static constexpr int MaxTextDepth = 64;

    Text readText(int depth) {
        QByteArray name;
        QByteArray literal;
        m_input >> name;
        if (name.isEmpty()) {
            m_input >> literal;
            return literal.toStdString();
        }

        const auto phrase = phraseFromName(name.toStdString());
        if (!phrase || depth == MaxTextDepth) m_input.setStatus(QDataStream::ReadCorruptData);

        std::vector<Text> parts;
        while (m_input.status() == QDataStream::Ok && parts.size() < placeholderCount(*phrase))
            parts.push_back(readText(depth + 1));
        return m_input.status() == QDataStream::Ok ? Text(*phrase, std::move(parts)) : Text();
    }

    QDataStream& m_input;
};

/// Returns an empty message of this kind, or nullopt if there is no such kind.
template <std::size_t Kind = 0>
std::optional<Message> makeMessage(std::size_t kind) {
    if (kind == Kind) return Message(std::in_place_index<Kind>);
    if constexpr (Kind + 1 < std::variant_size_v<Message>) return makeMessage<Kind + 1>(kind);
    return std::nullopt;
}

}  // namespace

QByteArray encode(Message message) {
    QByteArray out;
    QDataStream stream(&out, QIODevice::WriteOnly);
    stream.setVersion(StreamVersion);

    stream << quint32{0} << quint8(message.index());
    std::visit(FieldWriter(stream), message);

    // Fill in the length field.
    qToBigEndian(static_cast<quint32>(out.size() - LengthFieldBytes), out.data());
    return out;
}

Result<std::optional<Message>> Decoder::next() {
    const QByteArrayView in = QByteArrayView(m_input).sliced(m_offset);
    const auto needMore = [this] {
        m_input.remove(0, std::exchange(m_offset, 0));
        return std::optional<Message>();
    };

    if (in.size() < LengthFieldBytes) return needMore();
    const qint64 length = LengthFieldBytes + qFromBigEndian<quint32>(in.data());
    if (length > MaxMessageBytes || length == LengthFieldBytes) return Error{{}, "invalid message length"};
    if (in.size() < length) return needMore();

    QDataStream stream(QByteArray::fromRawData(in.data() + LengthFieldBytes, length - LengthFieldBytes));
    stream.setVersion(StreamVersion);
    quint8 kind = 0;
    stream >> kind;
    auto message = makeMessage(kind);
    if (!message) return Error{{}, "unknown message kind " + std::to_string(kind)};

    std::visit(FieldReader(stream), *message);
    if (stream.status() != QDataStream::Ok || !stream.atEnd())
        return Error{{}, "malformed message of kind " + std::to_string(kind)};

    m_offset += length;
    return message;
}

}  // namespace qs::cluster::daemon_protocol
