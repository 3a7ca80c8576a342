// Visits the members of an aggregate through structured bindings, so that serializers need no list of members.
#pragma once

#include <cstddef>
#include <type_traits>

namespace qs {

namespace detail {

struct ConvertibleToAny {
    template <class T>
    operator T() const;
};

/// Returns the number of members of the aggregate T by finding the largest number of initializers that T accepts.
template <class T, class... Values>
constexpr std::size_t memberCount() {
    if constexpr (requires { T{Values{}..., ConvertibleToAny{}}; }) {
        return memberCount<T, Values..., ConvertibleToAny>();
    } else {
        return sizeof...(Values);
    }
}

}  // namespace detail

/// Calls visit(member) for each member of `object`, in declaration order. T must be an aggregate without base classes
/// or C arrays. Other types do not compile.
template <class T, class Visit>
void forEachMember([[maybe_unused]] T& object, Visit&& visit) {
    constexpr std::size_t Count = detail::memberCount<std::remove_const_t<T>>();
    static_assert(std::is_aggregate_v<T> && (Count > 0 || std::is_empty_v<T>)&&Count <= 24);
    [[maybe_unused]] const auto visitAll = [&](auto&... members) { (visit(members), ...); };
#define QS_BIND(count, ...)           \
    if constexpr (Count == (count)) { \
        auto& [__VA_ARGS__] = object; \
        visitAll(__VA_ARGS__);        \
    }
    QS_BIND(1, a)
    QS_BIND(2, a, b)
    QS_BIND(3, a, b, c)
    QS_BIND(4, a, b, c, d)
    QS_BIND(5, a, b, c, d, e)
    QS_BIND(6, a, b, c, d, e, f)
    QS_BIND(7, a, b, c, d, e, f, g)
    QS_BIND(8, a, b, c, d, e, f, g, h)
    QS_BIND(9, a, b, c, d, e, f, g, h, i)
    QS_BIND(10, a, b, c, d, e, f, g, h, i, j)
    QS_BIND(11, a, b, c, d, e, f, g, h, i, j, k)
    QS_BIND(12, a, b, c, d, e, f, g, h, i, j, k, l)
    QS_BIND(13, a, b, c, d, e, f, g, h, i, j, k, l, m)
    QS_BIND(14, a, b, c, d, e, f, g, h, i, j, k, l, m, n)
    QS_BIND(15, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o)
    QS_BIND(16, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p)
    QS_BIND(17, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q)
    QS_BIND(18, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r)
    QS_BIND(19, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s)
    QS_BIND(20, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t)
    QS_BIND(21, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u)
    QS_BIND(22, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v)
    QS_BIND(23, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v, w)
    QS_BIND(24, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v, w, x)
#undef QS_BIND
}

}  // namespace qs
