# shellcheck shell=bash
# Builds the release artifacts: the bundle, the wheel, the web site, the JUnit extension and the Debian package.

# SOURCE_DATE_EPOCH sets the timestamps in an archive. Using the time of the last commit makes them reproducible.
use_commit_time() {
    SOURCE_DATE_EPOCH=${SOURCE_DATE_EPOCH:-$(git -C "$root" log -1 --format=%ct 2>/dev/null || date +%s)}
    export SOURCE_DATE_EPOCH
}

# make_relocatable SCRIPT TARGET...: builds the targets with the conda-forge toolchain, and packs them with the script.
make_relocatable() {
    local tree=$root/build/bundle
    use_conda_toolchain
    use_commit_time
    build_tree "$tree" distribution -DCMAKE_INSTALL_LIBDIR=lib -- "${@:2}"
    python3 -B "$root/installer/bundle/$1" "$conda" "$tree" "$root/build"
}

# Compiles Qt and the other libraries in build/web-libraries, unless they were compiled from the same inputs.
install_web_libraries() {
    local inputs log=$root/build/web-libraries.log
    inputs=$(cd "$root/installer/web" && sha256sum environment.yml sources.txt build-libraries ./*.patch)
    if [[ $(cat "$2/inputs" 2>/dev/null) != "$inputs" ]]; then
        say 'compiling Qt for the browser, which takes about 25 minutes on two slow cores; later builds reuse it'
        rm -rf "$2" "$root/build/web"
        mkdir -p "$2"
        printf '%s\n' "$inputs" >"$2/inputs"
    fi
    "$root/installer/web/build-libraries" "$1" "$2" "$jobs" 2>&1 | tee "$log" | sed -un 's/^library:/bootstrap: building/p' ||
        fail "$(tail -n 20 "$log")"$'\n'"the libraries could not be built; see $log"
}

make_site() {
    local tools=$root/build/web-toolchain libraries=$root/build/web-libraries
    has_cmake || fail 'web requires CMake 4.4 or later on the PATH'
    install_conda_environment "$root/installer/web/environment.yml" "$tools"
    # Qt looks for Emscripten in the layout of its SDK.
    (cd "$tools" && printf "EMSCRIPTEN_ROOT = '/%s'\n" lib/emscripten-* >.emscripten)
    export EMSDK=$tools PATH=$tools/bin:$PATH
    unset CC CXX CFLAGS CXXFLAGS LDFLAGS CMAKE_PREFIX_PATH PKG_CONFIG_PATH
    install_web_libraries "$tools" "$libraries"
    build_tree "$root/build/web" web -- quorumscope
    python3 -B "$root/installer/web/make_site.py" "$tools" "$libraries" "$root/build/web" "$root/build/site"
}

make_jar() {
    local name version
    install_packages default-jdk-headless junit5
    use_commit_time
    version=$(sed -n 's/^project(quorumscope VERSION \([0-9.]*\).*/\1/p' "$root/CMakeLists.txt")
    mkdir -p "$root/build"
    name=$("$root/app/bindings/java/make-jar" "$root/build")
    [[ $name == *-"$version".jar ]] || fail "set the version in app/bindings/java/pom.xml to $version"
    say "created build/$name"
}

make_package() {
    local made tree=$root/build/distribution
    local log=$tree/package.log
    require_build_tools package
    install_packages "${build_packages[@]}" help2man dpkg-dev file
    use_commit_time
    # Debian's libstdc++ is older than the compiler's. The programs get a private copy, which Qt does not see.
    build_tree "$tree" distribution '-DCMAKE_EXE_LINKER_FLAGS=-static-libstdc++ -Wl,--exclude-libs,libstdc++.a' \
        -- "${programs[@]}" manual
    rm -rf "$tree/package"
    if ! cpack --config "$tree/CPackConfig.cmake" -B "$tree/package" >"$log" 2>&1; then
        tail -n 30 "$log" >&2
        fail "cpack failed; see $log"
    fi
    made=$(cd "$tree/package" && printf '%s' quorumscope_*.deb)
    mv "$tree/package/$made" "$root/build/$made"
    rm -rf "$tree/package"
    say "created build/$made; install it with: apt install ./build/$made"
}
