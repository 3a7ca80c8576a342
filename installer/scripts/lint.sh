# shellcheck shell=bash disable=SC2154  # bootstrap and its other scripts define the variables.
# Provides the tools for installer/lint, which checks the new files, and runs it.

lint_packages=(git clang-22 clang-tidy-22 shellcheck libbenchmark-dev)

run_lint() {
    local tools=$root/build/lint-tools tree=$root/build/lint files
    local lint=("$tools/bin/python3" -B "$root/installer/lint/lint.py")
    require_debian_12 lint
    require_build_tools lint
    install_packages "${build_packages[@]}" "${lint_packages[@]}"
    install_conda_environment "$root/installer/lint/environment.yml" "$tools"

    files=$("${lint[@]}" --list)
    # Only the sources of the browser version need the headers of Emscripten, which come with a large toolchain.
    if grep -qE '^app/gui/web/.*\.(cpp|h)$' <<<"$files"; then
        install_conda_environment "$root/installer/web/environment.yml" "$root/build/web-toolchain"
    fi

    configure_tree "$tree" clang-tidy
    PATH=$tools/bin:$PATH "${lint[@]}" --tree "$tree" --jobs "$jobs" || fail 'the new files have the problems listed above'
    say "the new files pass the lint checks ($SECONDS s)"
}
