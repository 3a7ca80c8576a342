// QS_FIELDS(Type, member...) lists the members of an event directly below its definition. The binary and JSON traces
// are read and written through these lists, so the order is part of the format (trace-formats.md).
//
// The macro defines typeName(event), and fields(visit, event), which calls visit("member", event.member) for each
// member. Its structured binding makes an incomplete list a compile error.
#pragma once

#include <type_traits>

#define QS_FIELDS(Type, ...)                                                               \
    constexpr const char* typeName(const Type&) {                                          \
        return #Type;                                                                      \
    }                                                                                      \
    template <class Visit>                                                                 \
    void fields([[maybe_unused]] Visit& visit, [[maybe_unused]] Type& object) {            \
        __VA_OPT__([[maybe_unused]] auto& [__VA_ARGS__] = object; QS_FIELD_1(__VA_ARGS__)) \
    }                                                                                      \
    static_assert(__VA_OPT__(!) std::is_empty_v<Type>)

// Macros cannot recurse, so there is one macro per list position.
// clang-format off
#define QS_FIELD_1(name, ...) visit(#name, object.name); __VA_OPT__(QS_FIELD_2(__VA_ARGS__))
#define QS_FIELD_2(name, ...) visit(#name, object.name); __VA_OPT__(QS_FIELD_3(__VA_ARGS__))
#define QS_FIELD_3(name, ...) visit(#name, object.name); __VA_OPT__(QS_FIELD_4(__VA_ARGS__))
#define QS_FIELD_4(name, ...) visit(#name, object.name); __VA_OPT__(QS_FIELD_5(__VA_ARGS__))
#define QS_FIELD_5(name, ...) visit(#name, object.name); __VA_OPT__(QS_FIELD_6(__VA_ARGS__))
#define QS_FIELD_6(name, ...) visit(#name, object.name); __VA_OPT__(QS_FIELD_7(__VA_ARGS__))
#define QS_FIELD_7(name, ...) visit(#name, object.name); __VA_OPT__(QS_FIELD_8(__VA_ARGS__))
#define QS_FIELD_8(name) visit(#name, object.name);
// clang-format on
