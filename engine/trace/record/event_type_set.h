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
        (out.m_bits.set(indexOf<E>(std::type_identity<Event>())), ...);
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
    /// Returns Event::index() for an event of type E. Constructing an Event to find out would be slow to compile.
    template <class E, class... Events>
    static consteval std::size_t indexOf(std::type_identity<std::variant<Events...>>) {
        constexpr std::array IsMatch{std::is_same_v<E, Events>...};
        std::size_t index = 0;
        while (!IsMatch.at(index))
            ++index;
        return index;
    }

    std::bitset<EventTypeCount> m_bits;
};

}  // namespace qs::trace
