// Links to the browser version. Everything is in the fragment of the address, which a browser does not send to the
// server:
//
//     #NAME               a built-in demo, or a lesson at the student's first unfinished page
//     #NAME/PAGE          a built-in lesson at that page; the page after the last one is the recap
//     #run/VERSION/DATA   scenario text, compressed with zlib and encoded as base64url. /PAGE may follow.
//
// VERSION is that of the program that wrote the link.
#pragma once

#include "app/gui/window/open_request.h"

namespace qs::window {

/// Browsers accept longer addresses, but few chat or mail programs do.
inline constexpr qsizetype MaxLinkChars = 32'000;

/// Returns the name of a built-in scenario, or an empty string for any other file.
QString builtInNameOf(const QString& file);
/// Returns the fragment that contains the scenario text, or an error if it is too long.
Result<QString> encodeLink(const QString& scenarioText);
/// Returns the fragment for a page of the lesson in `file`. It contains the lesson unless that is built in.
Result<QString> encodeLessonLink(const QString& file, std::size_t page);
/// Decodes an untrusted fragment. Errors are translated sentences. A lesson that the link contains is saved in
/// `lessonFolder`, because the Learn tab reads it again to go back a page.
Result<ScenarioFile> decodeLink(const QString& fragment, const QString& lessonFolder);

}  // namespace qs::window
