# shellcheck shell=bash
# Records the stages and tests of `test --full` that have passed, so that an interrupted or failed run can resume.

# Holds a directory for each fingerprint of the sources, with the stages and tests of --full that have passed.
passed=$root/build/passed
record=''
# A test with one of these labels cannot depend on the files that match the pattern. Its result is recorded under a
# fingerprint of the other files.
declare -A ignored_by=([engine_only]='\./(tests/)?app/.*' [headless]='\./(tests/)?app/gui/.*')
declare -A label_records=()

# find_sources EXPRESSION...: evaluates an expression of find(1) for each source file.
find_sources() { (cd "$root" && find . \( -path ./build -o -path ./.git -o -name __pycache__ \) -prune -o -type f "$@"); }

# fingerprint [EXPRESSION...]: prints a hash of the installed packages and tools, the build options and the source files
# that match the expression. It includes the user, because some test cases need root.
fingerprint() {
    cd "$root"
    {
        printf '%s\n' "${CI:-}" "${QS_WERROR:-}" "$EUID"
        dpkg-query -W
        "${CXX:-c++}" --version
        cmake --version
        find_sources "$@" -print0 | LC_ALL=C sort -z | xargs -0 sha256sum
    } | sha256sum | cut -c 1-16
}

# Sets $record and $label_records to the directories for the results of the current sources.
select_records() {
    local label
    record=$passed/$(fingerprint)
    for label in "${!ignored_by[@]}"; do
        label_records[$label]=$passed/$label-$(fingerprint -regextype egrep ! -regex "${ignored_by[$label]}")
    done
}

# record_passes PRESET: copies ctest's output, and records each test as soon as it has passed.
record_passes() {
    local line name label
    local -A record_of=()
    for label in "${!label_records[@]}"; do
        for name in $(list_tests "$1" --label-regex "$label"); do record_of[$name]=${label_records[$label]}; done
    done
    while IFS= read -r line; do
        printf '%s\n' "$line"
        [[ $line =~ ^\ *[0-9]+/[0-9]+\ Test\ +#[0-9]+:\ ([^ ]+)\ \.*\ +Passed ]] || continue
        name=${BASH_REMATCH[1]}
        printf '%s\n' "$name" >>"${record_of[$name]:-$record}/$1.tests"
    done
}

# resume_ctest PRESET DIRECTORY: runs the tests of a preset that have not passed on the current sources.
resume_ctest() {
    local all remaining lists=("$record/$1.tests" "${label_records[@]/%//$1.tests}")
    touch "${lists[@]}"
    mapfile -t all < <(list_tests "$1")
    [[ ${#all[@]} -gt 0 ]] || fail "the test preset $1 has no tests"
    mapfile -t remaining < <(printf '%s\n' "${all[@]}" | grep -vxFf <(cat "${lists[@]}"))
    say "$1: running ${#remaining[@]} of ${#all[@]} tests; $((${#all[@]} - ${#remaining[@]})) have passed on these sources"
    [[ ${#remaining[@]} -eq 0 ]] || run_ctest "$1" "$2" --tests-regex "^($(IFS='|' && echo "${remaining[*]}"))\$"
}

# Succeeds if a source file has been written since the run began, even if the change was then undone. The marker of a run
# that was killed remains, so the next run asks the same question about that run.
sources_were_edited() { [[ -e $record/began && -n $(find_sources -cnewer "$record/began" -print -quit) ]]; }

# Deletes the results of this run, and fails, if the sources or packages have changed since it began.
void_outdated_records() {
    [[ -e $record ]] && { sources_were_edited || [[ $record != "$passed/$(fingerprint)" ]]; } || return 0
    rm -rf "$record" "${label_records[@]}"
    fail 'the sources or packages changed during the run, so its results are void; run the tests again'
}

# Starts to record the results of this run, and deletes records that are older than 30 days.
begin_records() {
    select_records
    ! sources_were_edited || rm -rf "$record" "${label_records[@]}"
    mkdir -p "$record" "${label_records[@]}"
    touch "$record" "$record/began" "${label_records[@]}"
    trap 'void_outdated_records; rm -f "$record/began"' EXIT
    find "$passed" -mindepth 1 -maxdepth 1 -mtime +30 -exec rm -rf {} +
}

# Runs a stage of --full, unless it has passed on the current sources.
resume_stage() {
    local before=${#failures[@]}
    if [[ -e $record/$1.stage ]]; then
        say "$1: has passed on these sources"
        return
    fi
    run_stage "$1"
    void_outdated_records
    [[ ${#failures[@]} -gt $before ]] || touch "$record/$1.stage"
}
