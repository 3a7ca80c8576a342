// Encodes observations for trace::Batch::symptoms. They are only a cache of what the records show, so the format can
// change between versions. A reader that finds another version examines the records instead.
#pragma once

#include "engine/analysis/incidents/symptom.h"

namespace qs::analysis {

/// Raise this number when the types in symptom.h change, or when the monitors find something else in the same records.
/// A type that is appended to Symptom::Detail needs no new number if no earlier recording can have that symptom.
inline constexpr std::uint8_t SymptomFormat = 8;

/// Returns an empty string if there are no observations. Results can be concatenated.
std::string encodeObservations(const Observations& observations);
/// Decodes untrusted bytes. Returns nullopt if they are malformed, or have another format.
std::optional<Observations> decodeObservations(std::string_view bytes);

}  // namespace qs::analysis
