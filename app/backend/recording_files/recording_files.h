// The files of recordings: saved ones, and the temporary files to which a run pages its history.
#pragma once

#include <QString>
#include <functional>

#include "engine/trace/recording/recording.h"

namespace qs::backend {

/// No recording takes the last free space of a disk, which the servers need for their data.
inline constexpr std::uint64_t ReservedDiskBytes = std::uint64_t{16} << 20U;
/// Returns the available space of the disk that holds `directory`, or a huge value if it is unknown.
std::uint64_t freeBytesIn(const QString& directory);

/// An owned file is deleted when its recording drops it.
enum class FileOwnership { Borrowed, Owned };

/// Opens a regular file for reading.
Result<trace::RecordingFilePtr> openRecordingFile(const QString& path,
                                                  FileOwnership ownership = FileOwnership::Borrowed);
/// Creates an owned file with mode 0600. Fails if the file exists.
Result<trace::RecordingFilePtr> createRecordingFile(const QString& path);
/// Returns a factory for files in `directory` that have no name, so that they disappear even if the process crashes.
trace::Recording::FileFactory temporaryRecordingFiles(const QString& directory);

/// Calls Recording::open() with the checkers of the last file's ensemble. Requires: `files` is not empty.
Result<trace::Recording> openRecordingIn(const std::vector<trace::RecordingFilePtr>& files);

/// Returns true if the file starts with the signature of a recording.
bool isRecordedTrace(const QString& path);
/// The errors of the following functions name the file and the byte offset.
Result<trace::RecordingHeader> readTraceHeader(const QString& path);
Result<trace::Recording> openTrace(const QString& path);

/// Saves the ranges as the file `path`, which only its owner can read, because znode data may be secret. Calls
/// `shouldContinue` with the percentage done. An existing file stays intact if the save fails or is canceled.
Result<void> saveRecording(const std::vector<trace::FileRange>& contents, const QString& path,
                           const std::function<bool(int)>& shouldContinue);

}  // namespace qs::backend
