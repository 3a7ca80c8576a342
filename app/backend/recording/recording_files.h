// The files of recordings: saved ones, and the temporary files to which a run pages its history.
#pragma once

#include <QString>
#include <functional>

#include "engine/trace/recording/recording.h"

namespace qs::app {

/// Opens a regular file for reading.
Result<trace::RecordingFilePtr> openRecordingFile(const QString& path);
/// Creates a file in `directory` that has no name, so that it disappears even if the process crashes.
Result<trace::RecordingFilePtr> createTemporaryRecordingFile(const QString& directory);

/// Saves the ranges as the file `path`, which only its owner can read, because znode data may be secret. Calls
/// `shouldContinue` with the percentage done. An existing file stays intact if the save fails or is canceled.
std::optional<Error> saveRecording(const std::vector<trace::FileRange>& contents, const QString& path,
                                   const std::function<bool(int)>& shouldContinue);

}  // namespace qs::app
