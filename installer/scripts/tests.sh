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
list_tests() { (cd "$root" && ctest --preset "$1" --show-only "${@:2}" 2>/dev/null) | sed -n 's/^ *Test *#[0-9]*: //p'; }

# run_ctest PRESET DIRECTORY [CTEST-ARGUMENT...]: runs a test preset. Many tests spend most of their time waiting for
# servers, so the parallelism is twice the job count.
run_ctest() {
    local log=$2/test.log recorder=(cat)
    [[ -z $record ]] || recorder=(record_passes "$1")
    (cd "$root" && ctest --preset "$1" -j $((2 * jobs)) "${@:3}") 2>&1 | tee "$log" | "${recorder[@]}" |
        bounded_output || failures+=("tests failed; for the full output, see $log")
}

# Prints ctest's result lines and up to 60 lines for each failed test, omitting the cases that passed. Debian's awk would
# hold the lines back until its input buffer is full.
bounded_output() {
    local line shown=0 result='^ *[0-9]+/[0-9]+ Test +#|% tests passed|^Sanitizer report' omitted='^ +Start +[0-9]+:|^PASS +: '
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

# list_selected [CTEST-ARGUMENT...]: prints the tests that match $selection and have none of the labels in $excluded.
list_selected() { list_tests unfiltered "${selection[@]}" --label-exclude "$excluded" "$@"; }

selects_label() { [[ -n $(list_selected --label-regex "$1") ]]; }

# Installs the third-party programs of the selected tests. Leaves out the tests whose programs cannot be installed on
# this system, and says so.
provide_test_tools() {
    if selects_label zookeeper && ! provide_packages "${zookeeper_packages[@]}"; then
        excluded+='|zookeeper'
        say "leaving out the tests that need Debian's packages of Apache ZooKeeper and its Java and C clients"
    fi

    # Each version of clang-format formats differently. The project uses that of Debian 12.
    if selects_label clang_format && ! command -v clang-format-14 >/dev/null; then
        if [[ $debian != 12* ]] || ! provide_packages clang-format-14; then
            excluded+='|clang_format'
            say 'leaving out the formatting check, which needs clang-format 14'
        fi
    fi

    if selects_label '^git$' && ! command -v git >/dev/null && ! provide_packages git; then
        excluded+='|^git$'
        say 'leaving out the test that needs Git'
    fi

    if selects_label pytest; then
        local plugins='xdist, pytest_asyncio, pytest_cov, pytest_forked, pytest_repeat, pytest_rerunfailures, pytest_timeout'
        provide_python "kazoo, $plugins, pip, hatchling" python3-kazoo "${pytest_packages[@]}"
    elif selects_label interop; then
        provide_python kazoo python3-kazoo
    fi
}

# run_selection [CTEST-ARGUMENT...]: builds and runs those tests of --all that the arguments select.
run_selection() {
    local selection=("$@") excluded='full|slow|release' tests targets=()
    timed packages prepare "${build_packages[@]}"
    configure_tree "$build" release
    [[ -n $(list_selected) ]] ||
        usage_error "no test of --all matches '${*:2}'; to list the tests, run: ctest --preset release --show-only"

    timed 'test packages' provide_test_tools
    mapfile -t tests < <(list_selected)
    [[ ${#tests[@]} -gt 0 ]] || fail 'none of the matching tests can run on this system'

    # --all also builds the programs of the extended tests, so that they keep compiling.
    [[ $# -eq 0 ]] || targets=("${tests[@]/#/prepare_}")
    timed build build_tree "$build" release -- "${targets[@]}"
    timed tests run_ctest unfiltered "$build" "${selection[@]}" --label-exclude "$excluded"
}

run_stage() {
    case $1 in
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
            timed 'build release' build_tree "$build" release -- trace_hashes quorumscope-sim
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
            timed "build $1" build_tree "$root/build/$1" "$1" -- sanitized_tests
            timed "$1 tests" resume_ctest "$1" "$root/build/$1"
            ;;
    esac
}

# prepare_stages OPTION [PACKAGE...]: installs what all tests need, and the given packages.
prepare_stages() {
    require_debian_12 "test $1"
    require_build_tools "test $1"
    QS_TOOLCHAIN=apt timed packages prepare "${build_packages[@]}" "${test_packages[@]}" "${@:2}"
}

# run_full [STAGE...]
run_full() {
    local stage
    [[ $# -gt 0 ]] || set -- "${full_stages[@]}"
    for stage in "$@"; do
        [[ " ${full_stages[*]} " == *" $stage "* ]] || usage_error "unknown stage '$stage'; see --help"
    done

    prepare_stages --full "${full_packages[@]}"
    begin_records
    for stage in "$@"; do
        resume_stage "$stage"
    done
}

# run_tests [PATTERN | --all | --full [STAGE...] | --slow | --release]
run_tests() {
    local failures=()
    [[ $# -le 1 || $1 == --full ]] || usage_error "unexpected argument '$2' for test; see --help"
    case ${1:-} in
        '') run_selection --label-regex quick ;;
        --all) run_selection ;;
        --full) run_full "${@:2}" ;;
        --slow)
            prepare_stages --slow
            run_stage slow
            ;;
        --release)
            has_version 26 node --version || fail 'test --release requires Node.js 26 or later'
            prepare_stages --release "${release_packages[@]}"
            run_stage release
            ;;
        --help | -h) usage && return ;;
        -*) usage_error "unknown option '$1' for test; see --help" ;;
        *) run_selection --tests-regex "$1" ;;
    esac

    show_costs
    [[ ${#failures[@]} -eq 0 ]] || fail "$(printf '%s\n' "${failures[@]}")"
}
