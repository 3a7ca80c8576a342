// Result<T> holds either a value or an Error. Use it for operations on external data, which can be invalid.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <variant>

#include "engine/base/check.h"
#include "engine/base/text.h"

namespace qs {

struct Error {
    Text location;  ///< A file, file:line:column, byte offset or argument name. May be empty.
    Text text;      ///< What went wrong and, if useful, what was expected. No trailing period.
    std::string message() const { return location.empty() ? text.english : location.english + ": " + text.english; }
    /// Like message(), but keeps the text translatable if there is no location.
    Text toText() const { return location.empty() ? text : Text(message()); }
};

template <class T>
class [[nodiscard]] Result {
public:
    Result(T value) : m_data(std::in_place_index<0>, std::move(value)) {}
    Result(Error error) : m_data(std::in_place_index<1>, std::move(error)) {}
    bool ok() const { return m_data.index() == 0; }
    explicit operator bool() const { return ok(); }
    /// Requires: ok().
    const T& value() const& {
        QS_CHECK(ok());
        return *std::get_if<0>(&m_data);
    }
    T&& value() && {
        QS_CHECK(ok());
        return std::move(*std::get_if<0>(&m_data));
    }
    const T& operator*() const { return value(); }
    const T* operator->() const { return &value(); }
    /// Requires: !ok().
    const Error& error() const {
        QS_CHECK(!ok());
        return *std::get_if<1>(&m_data);
    }

private:
    std::variant<T, Error> m_data;
};

/// The result of an operation that has no value. `return {};` reports success.
template <>
class [[nodiscard]] Result<void> {
public:
    Result() = default;
    Result(Error error) : m_error(std::move(error)) {}
    /// Succeeds if `failure` is nullopt.
    Result(std::optional<Error> failure) : m_error(std::move(failure)) {}
    bool ok() const { return !m_error; }
    explicit operator bool() const { return ok(); }
    /// Requires: !ok().
    const Error& error() const {
        QS_CHECK(!ok());
        return *m_error;
    }
    /// Returns the error, or nullopt on success.
    std::optional<Error> failure() const { return m_error; }

private:
    std::optional<Error> m_error;
};

/// Evaluates an expression of a Result type. If it has failed, returns its error from the enclosing function.
#define QS_TRY(...)                                                               \
    do {                                                                          \
        if (const auto& tried = (__VA_ARGS__); !tried.ok()) return tried.error(); \
    } while (false)

}  // namespace qs
