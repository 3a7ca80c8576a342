// Events and messages of the AP store in words, for transcript.h.
#pragma once

#include <string>

#include "engine/trace/record/tables.h"

namespace qs::trace {

std::string storeText(const VersionKept& e, const Tables& t);
std::string storeText(const DeletionForgotten& e, const Tables& t);
std::string storeText(const VersionsRead& e, const Tables& t);
std::string storeText(const HandoffChanged& e, const Tables& t);
std::string storeText(const RequestDeclined& e, const Tables& t);
/// The content of a message, with a blank before it; empty: it says nothing beyond its kind.
std::string versionText(const SentVersion& content, const Tables& t);

}  // namespace qs::trace
