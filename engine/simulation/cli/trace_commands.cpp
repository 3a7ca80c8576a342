// `quorumscope trace` and `quorumscope check`, which read a recording.
#include <iostream>

#include "engine/simulation/cli/input_file.h"
#include "engine/simulation/cli/subcommand.h"
#include "engine/simulation/cli/trace_file.h"
#include "engine/simulation/scenario/report.h"

namespace qs::cli {

namespace {

constexpr std::size_t MaxPipedRecordingBytes = std::size_t{1} << 31U;
constexpr const char* RecordingHelp = "A recording, such as a --recording file or a cluster's history";

struct TraceOptions {
    std::string file;
    bool printsJson = false;
};

Result<int> printRecording(const TraceOptions& options) {
    const auto recording = InputFile::open(options.file, "trace", MaxPipedRecordingBytes);
    if (!recording) return recording.error();

    const auto error = printTrace(recording->bytes(), options.printsJson, std::cout).failure();
    std::cout.flush();
    if (error) return Error{options.file, error->message()};
    return 0;
}

Result<int> checkRecording(const std::string& file) {
    const auto recording = InputFile::open(file, "trace", MaxPipedRecordingBytes);
    if (!recording) return recording.error();
    const auto checked = checkTrace(recording->bytes());
    if (!checked) return Error{file, checked.error().message()};

    for (const auto& check : checked->checkerStatuses)
        std::cout << scenario::formatCheckStatus(check) << "\n";
    for (const auto& violation : checked->violations)
        std::cout << "record " << violation.recordSeq << " " << violation.checkerId << ": " << violation.text.english
                  << "\n";
    if (checked->isFromRecording)
        std::cout << "the file lacks the beginning of the run, so these results are those of the run itself\n";
    if (checked->isUnfinished) std::cout << "the file ends before the run, which is still running or was killed\n";

    const auto conclude = [&checked](const char* verdict, int exitCode) {
        std::cout << verdict << ": " << checked->recordCount << " records, " << toString(checked->endTime)
                  << " of virtual time\n";
        return exitCode;
    };
    const auto& checks = checked->checkerStatuses;
    if (std::ranges::any_of(checks, &trace::CheckerStatus::violationCount)) return conclude("violated", ExitViolation);
    if (std::ranges::none_of(checks, &trace::CheckerStatus::isObservable)) return conclude("not checked", ExitFailed);
    return conclude("ok", 0);
}

}  // namespace

Subcommand addTraceCommand(Command program) {
    const auto options = std::make_shared<TraceOptions>();
    const Command command = program.addCommand("trace", "Print a recording, one record per line",
                                               "Examples:\n  quorumscope trace failover.qsrec");
    command.addOption("FILE", "", RecordingHelp, anyText(options->file)).required();
    command.addFlag("--json", "Print JSON Lines instead of text", options->printsJson);
    return {command, [options] { return printRecording(*options); }};
}

Subcommand addCheckCommand(Command program) {
    const auto file = std::make_shared<std::string>();
    const Command command = program.addCommand("check", "Check a recording against all invariants",
                                               "Examples:\n"
                                               "  quorumscope check failover.qsrec\n\n"
                                               "Exit codes:\n"
                                               "  0  No invariant was violated\n"
                                               "  1  No invariant could be checked\n"
                                               "  2  The file is invalid or unreadable\n"
                                               "  3  An invariant was violated");
    command.addOption("FILE", "", RecordingHelp, anyText(*file)).required();
    return {command, [file] { return checkRecording(*file); }};
}

}  // namespace qs::cli
