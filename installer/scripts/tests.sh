# shellcheck shell=bash
# Builds and runs the tests. tests/README.md describes the tiers and the stages.

full_stages=(extended portable clang-tidy asan tsan)

# Prints the CPU seconds used so far by this script and its completed child processes.
cpu_seconds() { awk -v hz="$(getconf CLK_TCK)" '{ printf "%d", ($14 + $15 + $16 + $17) / hz }' "/proc/$$/stat"; }

# timed NAME COMMAND...: runs COMMAND and records its duration for show_costs.
costs=()
timed() {
    local cpu wall=$SECONDS status=0
    cpu=$(cpu_seconds)
    "${@:2}" || status=$?
    costs+=("$(printf '%-15s %5d s of CPU, %5d s elapsed' "$1" $(($(cpu_seconds) - cpu)) $((SECONDS - wall)))")
    return "$status"
}

show_costs() { printf '\n'; printf '%s\n' "${costs[@]}"; }

# list_tests PRESET [CTEST-ARGUMENT...]
list_tests() { (cd "$root" && ctest --preset "$1" --show-only "${@:2}") | sed -n 's/^ *Test *#[0-9]*: //p'; }

# run_ctest PRESET DIRECTORY [CTEST-ARGUMENT...]: runs a test preset. Many tests spend most of their time waiting for
# servers, so the parallelism is twice the job count. Address randomization is disabled because its mappings can collide
# with a sanitizer's shadow memory.
run_ctest() {
    local log=$2/test.log prefix=() recorder=(cat)
    [[ $1 != ?san ]] || prefix=(setarch -R)
    [[ -z $record ]] || recorder=(record_passes "$1")
    (cd "$root" && "${prefix[@]}" ctest --preset "$1" -j $((2 * jobs)) "${@:3}") 2>&1 | tee "$log" | "${recorder[@]}" |
        bounded_output || failures+=("tests failed; for the full output, see $log")
}

# Prints ctest's result lines and up to 60 lines for each failed test, omitting the cases that passed. Debian's awk would
# hold the lines back until its input buffer is full.
bounded_output() {
    local line shown=0 result='^ *[0-9]+/[0-9]+ Test +#|% tests passed' omitted='^ +Start +[0-9]+:|^PASS +: '
    while IFS= read -r line; do
        [[ ! $line =~ $omitted ]] || continue
        if [[ $line =~ $result ]]; then shown=0; else shown=$((shown + 1)); fi
        [[ $shown -gt 60 ]] || printf '%s\n' "$line"
        [[ $shown -ne 61 ]] || echo '      (output truncated; see the log)'
    done
}

# The preset makes clang-tidy the compiler's launcher, so Ninja checks only the units that have changed. The definition
# makes a change of the configuration count as a change of every unit.
run_clang_tidy() {
    local tree=$root/build/clang-tidy units configuration
    configuration=$(cat "$root/.clang-tidy" "$root/tests/tidy/clang-tidy-launcher" <(dpkg-query -W clang-tidy-22) | cksum)
    build_tree "$tree" clang-tidy "-DCMAKE_CXX_FLAGS=-DQS_TIDY_CONFIG=${configuration%% *}" -- help
    mapfile -t units < <(ninja -C "$tree" -t targets all | grep -oE '^(engine|app)/.*/Unity/[^:]*\.o')
    [[ ${#units[@]} -gt 0 ]] || fail 'found no sources for clang-tidy'
    ninja -C "$tree" -j "$jobs" -k 0 "${units[@]}" 2>&1 | tee "$tree/findings.log" | show_progress && return
    grep -E '(error|warning): ' "$tree/findings.log" | sort -u | head -n 60 >&2 || true
    failures+=("clang-tidy reported problems; for the full list, see $tree/findings.log")
}

# Leaves out the tests whose third-party programs cannot be installed on this system, and says so.
run_fast_tests() {
    local excluded='full|slow|release'
    if [[ $toolchain != apt ]]; then
        excluded+='|zookeeper'
        say "leaving out the tests that need Debian's packages of Apache ZooKeeper and its Java and C clients"
    fi
    if ! command -v clang-format-14 >/dev/null; then
        excluded+='|clang_format'
        say 'leaving out the formatting check, which needs clang-format 14'
    fi
    run_ctest unfiltered "$build" --label-exclude "$excluded"
}

run_stage() {
    case $1 in
        fast)
            timed 'build release' build_tree "$build" release --
            timed 'fast tests' run_fast_tests
            ;;
        slow)
            timed 'build release' build_tree "$build" release --
            # Only a build without unity sources detects missing includes.
            timed 'build dev' build_tree "$root/build/dev" dev -- quorumscope-sim
            timed 'slow tests' run_ctest slow "$build"
            ;;
        release)
            timed package make_package
            timed jar make_jar
            # The bundle, the wheel and the site use other toolchains, so they are built by separate processes.
            timed bundle "$root/installer/bootstrap" bundle
            timed wheel "$root/installer/bootstrap" wheel
            timed web "$root/installer/bootstrap" web
            timed 'build release' build_tree "$build" release -- trace_hashes
            timed 'release tests' run_ctest release-check "$build"
            ;;
        portable)
            timed 'build release' build_tree "$build" release -- quorumscope-sim
            timed 'build portable' build_tree "$root/build/portable" portable --
            timed 'portable tests' resume_ctest portable "$root/build/portable"
            ;;
        extended)
            timed 'build release' build_tree "$build" release -DQS_BENCH=ON --
            timed 'build mutants' build_tree "$root/build/mutants" mutants -- quorumscope-sim operator_fuzz
            timed 'build portable' build_tree "$root/build/portable" portable -- quorumscope-sim
            timed 'build fuzz' build_tree "$root/build/fuzz" fuzz -- fuzz_targets quorumscope-sim
            timed 'extended tests' resume_ctest full "$build"
            ;;
        clang-tidy) timed clang-tidy run_clang_tidy ;;
        asan | tsan)
            timed "build $1" build_tree "$root/build/$1" "$1" -- unit_tests
            timed "$1 tests" resume_ctest "$1" "$root/build/$1"
            ;;
    esac
}

# run_tests [--full [STAGE...] | --slow | --release]
run_tests() {
    local stage stages=(fast) packages=("${build_packages[@]}" "${test_packages[@]}") failures=()
    local runner=run_stage
    if [[ ${1:-} == --full ]]; then
        stages=("${@:2}")
        [[ $# -gt 1 ]] || stages=("${full_stages[@]}")
        for stage in "${stages[@]}"; do
            [[ " ${full_stages[*]} " == *" $stage "* ]] || usage_error "unknown stage '$stage'; see --help"
        done
        packages+=("${full_packages[@]}")
    elif [[ $* == --slow ]]; then
        stages=(slow)
    elif [[ $* == --release ]]; then
        stages=(release)
        packages+=("${release_packages[@]}")
    elif [[ $# -gt 0 ]]; then
        usage_error "unknown argument '$*' for test; see --help"
    fi
    if [[ $# -gt 0 ]]; then
        require_debian_12 "test $1"
        QS_TOOLCHAIN=apt
    fi
    timed packages prepare "${packages[@]}"
    if [[ ${1:-} == --full ]]; then
        runner=resume_stage
        select_records
        ! sources_were_edited || rm -rf "$record" "${label_records[@]}"
        mkdir -p "$record" "${label_records[@]}"
        touch "$record" "$record/began" "${label_records[@]}"
        trap 'void_outdated_records; rm -f "$record/began"' EXIT
        find "$passed" -mindepth 1 -maxdepth 1 -mtime +30 -exec rm -rf {} +
    fi
    for stage in "${stages[@]}"; do
        "$runner" "$stage"
    done
    show_costs
    [[ ${#failures[@]} -eq 0 ]] || fail "$(printf '%s\n' "${failures[@]}")"
}
