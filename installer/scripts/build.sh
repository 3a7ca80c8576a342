# shellcheck shell=bash
# Configures and builds a CMake preset, and starts the result.

build=$root/build/release
cmake_options=()
headless_programs=(quorumscope quorumscope-replica quorumscope-proxy)
programs=("${headless_programs[@]}" quorumscope-gui)
# One job per core, and per 2 GiB of memory.
jobs=${QS_JOBS:-$(awk -v cores="$(nproc)" '/^MemTotal:/ { n = int($2 / 2097152); print n < 1 ? 1 : n < cores ? n : cores }' /proc/meminfo)}

# Shows ninja's [done/total] progress on a single updating line in a terminal, or as a few lines otherwise.
show_progress() {
    local line next=1 percent
    while IFS= read -r line; do
        [[ $line =~ ^\[([0-9]+)/([0-9]+)\] ]] || continue
        if [[ -t 1 ]]; then
            printf '\rbootstrap: built %s of %s ' "${BASH_REMATCH[1]}" "${BASH_REMATCH[2]}"
            continue
        fi
        percent=$((100 * BASH_REMATCH[1] / BASH_REMATCH[2]))
        [[ $percent -ge $next ]] || continue
        printf 'bootstrap: built %s of %s\n' "${BASH_REMATCH[1]}" "${BASH_REMATCH[2]}"
        next=$((percent / 25 * 25 + 25))
    done
    [[ ! -t 1 ]] || printf '\n'
}

# configure_tree FOLDER PRESET [CMAKE-ARGUMENT...]
configure_tree() {
    local folder=$1 preset=$2 log=$1/build.log options=("${cmake_options[@]}" "${@:3}")
    if [[ ${CI:-} == true || ${QS_WERROR:-} == 1 ]]; then
        options+=(-DQS_WERROR=ON)
    elif [[ -n ${QS_WERROR:-} ]]; then
        options+=(-DQS_WERROR=OFF)
    fi
    [[ -z ${QS_WEB_URL:-} ]] || options+=("-DQS_WEB_URL=$QS_WEB_URL")
    # CMake would keep using the compiler with which the tree was first configured.
    [[ -z $(gcc_of_tree "$folder") ]] || has_version 16 gcc_of_tree "$folder" || options+=(--fresh)
    mkdir -p "$folder"
    if ! (cd "$root" && cmake --preset "$preset" -B "$folder" "${options[@]}") >"$log" 2>&1; then
        tail -n 30 "$log" >&2
        fail "cmake failed; see $log"
    fi
}

# build_tree FOLDER PRESET CMAKE-ARGUMENT... -- TARGET...: configures and builds the targets (default: all).
build_tree() {
    local folder=$1 preset=$2 log=$1/build.log options=() targets=()
    shift 2
    while [[ $# -gt 0 && $1 != -- ]]; do options+=("$1"); shift; done
    [[ $# -gt 1 ]] && targets=(--target "${@:2}")

    say "building ${folder#"$root"/}"
    configure_tree "$folder" "$preset" "${options[@]}"
    if ! cmake --build "$folder" -j "$jobs" "${targets[@]}" 2>&1 | tee -a "$log" | show_progress; then
        grep -nE -A 12 -m 5 'FAILED|error:|undefined reference' "$log" | tail -n 60 >&2 || true
        fail "the build failed; see $log"
    fi
}

build_programs() {
    prepare "${build_packages[@]}"
    build_tree "$build" release -- "${programs[@]}"
    say 'the programs are in build/release/bin'
}

run() {
    local packages=("${build_packages[@]}")
    [[ -n ${WAYLAND_DISPLAY:-} && -z ${DISPLAY:-} ]] && packages+=(qt6-wayland)
    prepare "${packages[@]}"
    build_tree "$build" release -- "${programs[@]}"
    if [[ -n ${DISPLAY:-}${WAYLAND_DISPLAY:-} ]]; then
        exec "$build/bin/quorumscope" "$@"
    fi
    export QT_QPA_PLATFORM=offscreen
    local argument
    for argument in "$@"; do
        case $argument in
            run | cluster | znode | history | fault-test | compare | export | fuzz | model-check | \
                list | help | --help | --version)
                exec "$build/bin/quorumscope" "$@"
                ;;
        esac
    done
    show_without_display "$@"
}

show_without_display() {
    local scenario=$root/installer/scripts/first_write.scenario
    say 'no display found (DISPLAY and WAYLAND_DISPLAY are empty); saving a screenshot instead'
    [[ $# -eq 0 ]] || say "ignoring GUI arguments: $*"
    "$build/bin/quorumscope" export "$scenario" --window --size 1280x720 --output "$build/first_write.png"
    say "screenshot saved to $build/first_write.png"
}
