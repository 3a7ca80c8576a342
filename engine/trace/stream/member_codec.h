// Serializes plain structs member by member, in the order of their declaration, so that no codec lists their members.
// The control channel, the daemon's socket and the symptoms in a recording use it. Numbers are little-endian.
//   string = u32 size, bytes        list = u32 count, elements        variant = u8 index, alternative
//   frame  = u32 size, value
// The size of a frame is big-endian, so that stray text exceeds the limit at once.
#pragma once

#include <bit>
#include <utility>

#include "engine/base/for_each_member.h"
#include "engine/trace/stream/encoding.h"

namespace qs::trace {

namespace detail {

template <class T>
concept Number = std::is_integral_v<T> || std::is_enum_v<T>;
/// QString and QByteArray, which the engine cannot name.
template <class T>
concept QtString = requires(T text) {
    text.toStdString();
};
template <class T>
concept List = requires(T list) {
    list.emplace_back();
};
template <class T>
concept Variant = requires(T variant) {
    variant.valueless_by_exception();
};

}  // namespace detail

struct MemberWriter {
    void operator()(const std::string& text) { out.bytes(text); }
    void operator()(const Text& text) { out.text(text); }
    void operator()(const NodeSet& nodes) { out.integer(nodes.bits()); }
    void operator()(const NodeId& node) { out.field(node); }
    template <class T>
    void operator()(const T& value) {
        if constexpr (detail::Number<T>) {
            out.field(value);
        } else if constexpr (std::is_floating_point_v<T>) {  // Only the daemon has any.
            out.integer(std::bit_cast<std::uint64_t>(value));
        } else if constexpr (detail::QtString<T>) {
            out.bytes(value.toStdString());
        } else if constexpr (detail::List<T>) {
            out.count(static_cast<std::size_t>(value.size()));
            for (const auto& each : value)
                (*this)(each);
        } else if constexpr (detail::Variant<T>) {
            out.integer(static_cast<std::uint8_t>(value.index()));
            std::visit(*this, value);
        } else {
            forEachMember(value, *this);
        }
    }

    Encoder& out;
};

/// Checks sizes, nodes and times, but not enumerators. Appends to lists.
struct MemberReader {
    /// Sums and small multiples of times up to this one cannot overflow.
    static constexpr std::int64_t MaxMicroseconds = std::int64_t{1} << 52U;
    /// One response of the daemon can nest the error messages of up to 63 servers.
    static constexpr int MaxTextDepth = 64;

    void operator()(std::string& text) { text = in.bytes(); }
    void operator()(Text& text) { text = in.text(in.integer<std::uint8_t>(), MaxTextDepth); }
    void operator()(bool& flag) { flag = in.boolean(); }
    void operator()(NodeSet& nodes) {
        nodes = NodeSet(in.integer<std::uint64_t>());
        if (nodes.contains(NodeId{0})) in.fail("invalid node");
    }
    void operator()(NodeId& node) {
        node = NodeId::fromByte(in.integer<std::uint8_t>());
        if (node && !node.canBeTraced()) in.fail("invalid node");
    }
    void operator()(VirtualTime& time) {
        time.us = in.integer<std::int64_t>();
        if (time.us < 0 || (time.us > MaxMicroseconds && !time.isNever())) in.fail("invalid time");
    }
    template <class T>
    void operator()(T& value) {
        if constexpr (detail::Number<T>) {
            value = static_cast<T>(in.integer<decltype(integerOf(value))>());
        } else if constexpr (std::is_floating_point_v<T>) {
            value = std::bit_cast<T>(in.integer<std::uint64_t>());
        } else if constexpr (detail::QtString<T>) {
            value = T::fromStdString(std::string(in.bytes()));
        } else if constexpr (detail::List<T>) {
            for (auto count = in.integer<std::uint32_t>(); count > 0 && in.ok(); --count)
                (*this)(value.emplace_back());
        } else if constexpr (detail::Variant<T>) {
            readAlternative<0>(in.integer<std::uint8_t>(), value);
        } else {
            forEachMember(value, *this);
        }
    }

    template <std::size_t Index, class... Alternatives>
    void readAlternative(std::size_t index, std::variant<Alternatives...>& variant) {
        if constexpr (Index == sizeof...(Alternatives)) {
            in.fail("unknown kind");
        } else if (index == Index) {
            (*this)(variant.template emplace<Index>());
        } else {
            readAlternative<Index + 1>(index, variant);
        }
    }

    Decoder& in;
};

/// Splits a stream into messages. To compile a large variant only once, instantiate this explicitly.
template <class Message>
class FrameCodec {
public:
    static std::string encode(const Message& message);

    void feed(std::string_view bytes) { m_input += bytes; }
    /// Returns the next message, or nullopt if more bytes are needed. The stream cannot be read beyond an error.
    Result<std::optional<Message>> next();

private:
    static constexpr std::size_t SizeBytes = sizeof(std::uint32_t);
    /// Guards against a corrupt size.
    static constexpr std::size_t MaxFrameBytes = 640UZ << 20U;

    std::string m_input;
    std::size_t m_offset = 0;  ///< The number of bytes of m_input that have been read.
};

template <class Message>
std::string FrameCodec<Message>::encode(const Message& message) {
    std::string value;
    Encoder out(value);
    MemberWriter{out}(message);

    std::string size;
    Encoder(size).integer(std::byteswap(static_cast<std::uint32_t>(value.size())));
    return value.insert(0, size);
}

template <class Message>
Result<std::optional<Message>> FrameCodec<Message>::next() {
    const std::size_t size = std::byteswap(Decoder(m_input, m_offset).integer<std::uint32_t>());
    if (size > MaxFrameBytes) return Error{{}, "invalid message length"};
    if (m_input.size() - m_offset < SizeBytes + size) {
        m_input.erase(0, std::exchange(m_offset, 0));
        return std::optional<Message>();
    }

    Decoder in(std::string_view(m_input).substr(m_offset + SizeBytes, size), 0);
    std::optional<Message> out(std::in_place);
    MemberReader{in}(*out);
    if (!in.atEnd()) in.fail("unexpected bytes after a message");
    if (!in.ok()) return in.error();

    m_offset += SizeBytes + size;
    return out;
}

}  // namespace qs::trace
