// Finds the keys of a JSON document that QJsonDocument would drop without a word.
#pragma once

#include <string_view>

#include "engine/base/result.h"

namespace qs::model {

/// Fails if an object has a key twice, or if the document is malformed. The location of a duplicate is its object,
/// such as "znodes[3].data" or "top level".
Result<void> checkUniqueKeys(std::string_view json);

}  // namespace qs::model
