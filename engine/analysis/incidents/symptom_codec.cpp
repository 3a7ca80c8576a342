#include "engine/analysis/incidents/symptom_codec.h"

#include "engine/base/for_each_member.h"
#include "engine/trace/stream/encoding.h"

namespace qs::analysis {

namespace {

template <class T>
concept List = requires(T list) {
    list.emplace_back();
};

template <class T>
concept Number = std::is_integral_v<T> || std::is_enum_v<T>;

/// Writes the members of aggregates in the order of their declaration.
struct Writer {
    void operator()(const std::string& text) { out.bytes(text); }
    void operator()(const NodeSet& nodes) { out.integer(nodes.bits()); }
    void operator()(const NodeId& node) { out.field(node); }
    void operator()(const Symptom::Detail& detail) {
        out.integer(static_cast<std::uint8_t>(detail.index()));
        std::visit(*this, detail);
    }
    template <class T>
    void operator()(const T& value) {
        if constexpr (Number<T>) {
            out.field(value);
        } else if constexpr (List<T>) {
            out.count(value.size());
            std::ranges::for_each(value, *this);
        } else {
            forEachMember(value, *this);
        }
    }

    trace::Encoder& out;
};

struct Reader {
    void operator()(std::string& text) { text = in.bytes(); }
    void operator()(bool& flag) { flag = in.boolean(); }
    void operator()(NodeSet& nodes) { nodes = NodeSet(in.integer<std::uint64_t>()); }
    void operator()(NodeId& node) {
        node = NodeId::fromByte(in.integer<std::uint8_t>());
        if (node && !node.canBeTraced()) in.fail("invalid node");
    }
    /// Sums and multiples of the other times cannot overflow.
    void operator()(VirtualTime& time) {
        constexpr std::int64_t MaxMicroseconds = std::int64_t{1} << 52U;
        time.us = in.integer<std::int64_t>();
        if (time.us < 0 || (time.us > MaxMicroseconds && !time.isNever())) in.fail("invalid time");
    }
    void operator()(Symptom::Detail& detail) { readAlternative<0>(in.integer<std::uint8_t>(), detail); }
    template <class T>
    void operator()(T& value) {
        if constexpr (Number<T>) {
            value = static_cast<T>(in.integer<decltype(trace::integerOf(value))>());
        } else if constexpr (List<T>) {
            for (auto count = in.integer<std::uint32_t>(); count > 0 && in.ok(); --count)
                (*this)(value.emplace_back());
        } else {
            forEachMember(value, *this);
        }
    }

    template <std::size_t Index>
    void readAlternative(std::size_t index, Symptom::Detail& detail) {
        if constexpr (Index == std::variant_size_v<Symptom::Detail>) {
            in.fail("invalid symptom");
        } else if (index == Index) {
            (*this)(detail.emplace<Index>());
        } else {
            readAlternative<Index + 1>(index, detail);
        }
    }

    trace::Decoder& in;
};

/// Checks what the diagnosis relies on.
bool isValid(const Symptom& symptom) {
    if (symptom.start.isNever() || symptom.end < symptom.start) return false;

    if (const auto* link = symptom.as<SlowLink>()) return symptom.node && link->receiver;
    if (const auto* reset = symptom.as<ConnectionReset>()) return symptom.node && reset->peer;
    if (symptom.as<Expiry>()) return !symptom.isOngoing();
    return symptom.node || !isOneOf<Downtime, Stall, SlowDisk, Lag, Gap>(symptom.detail);
}

}  // namespace

std::string encodeObservations(const Observations& observations) {
    std::string bytes;
    if (observations.symptoms.empty() && observations.samples.empty()) return bytes;

    trace::Encoder out(bytes);
    out.integer(SymptomFormat);
    Writer{out}(observations);
    return bytes;
}

std::optional<Observations> decodeObservations(std::string_view bytes) {
    Observations out;
    trace::Decoder in(bytes, 0);
    while (in.ok() && !in.atEnd()) {
        if (in.integer<std::uint8_t>() != SymptomFormat) return std::nullopt;
        Reader{in}(out);  // Appends to the lists.
    }

    if (!in.ok() || !std::ranges::all_of(out.symptoms, isValid)) return std::nullopt;
    return out;
}

}  // namespace qs::analysis
