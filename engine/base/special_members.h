// Defines a type's copy and move operations and its destructor once, in its source file. The implicit ones are compiled
// in every unit that uses them, which takes seconds for a large std::variant.
#pragma once

// NOLINTBEGIN(bugprone-macro-parentheses): The argument is a type name.

/// Use this in the public section of the type.
#define QS_DECLARE_SPECIAL_MEMBERS(Type)    \
    Type(const Type& other);                \
    Type(Type&& other) noexcept;            \
    Type& operator=(const Type& other);     \
    Type& operator=(Type&& other) noexcept; \
    ~Type()

/// Use this in the source file, in the namespace of the type.
#define QS_DEFINE_SPECIAL_MEMBERS(Type)                     \
    Type::Type(const Type& other) = default;                \
    Type::Type(Type&& other) noexcept = default;            \
    Type& Type::operator=(const Type& other) = default;     \
    Type& Type::operator=(Type&& other) noexcept = default; \
    Type::~Type() = default

// NOLINTEND(bugprone-macro-parentheses)
