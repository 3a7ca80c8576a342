// Helps to compare the Result of an operation.
#pragma once

#include "engine/base/result.h"

namespace qs::test {

/// Returns the error message, or an empty string on success, so that a failed comparison prints the message.
template <class T>
std::string messageOf(const Result<T>& result) {
    return result.ok() ? std::string() : result.error().message();
}

}  // namespace qs::test
