// A set of event types. Each checker (engine/invariants/checker.h) declares the event types that it reads.
#pragma once

#include <bitset>

#include "engine/trace/record/record.h"

namespace qs::trace {

class EventTypeSet {
public:
    EventTypeSet() = default;
    template <class... E>
    static EventTypeSet of() {
        EventTypeSet out;
        (out.m_bits.set(Event(std::in_place_type<E>).index()), ...);
        return out;
    }
    static EventTypeSet all() {
        EventTypeSet out;
        out.m_bits.set();
        return out;
    }

    static constexpr std::size_t EventTypeCount = std::variant_size_v<Event>;
    /// `kind` is the index of the event type in the Event variant.
    bool contains(std::size_t kind) const { return m_bits.test(kind); }
    EventTypeSet operator|(const EventTypeSet& other) const {
        EventTypeSet out = *this;
        out.m_bits |= other.m_bits;
        return out;
    }

private:
    std::bitset<EventTypeCount> m_bits;
};

}  // namespace qs::trace
