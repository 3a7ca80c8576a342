cmake_minimum_required(VERSION 4.4)
project(quorumscope VERSION 1.0.0 LANGUAGES CXX)

if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 16)
  message(FATAL_ERROR "Quorumscope requires GCC 16 or later.")
endif()

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)  # No source uses modules, and scanning would turn unity builds off.
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_AUTOGEN_ORIGIN_DEPENDS OFF)  # moc need not wait for the libraries that a target links.
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)

option(QS_WERROR "Treat warnings as errors" OFF)
option(QS_BUILD_APP "Build the GUI (needs Qt 6)" ON)
option(QS_LOCAL_CLUSTERS "Build the server programs and run local clusters (needs Linux)" ${LINUX})
option(QS_BENCH "Build the engine's benchmarks (needs Google Benchmark)" OFF)
option(QS_MUTANTS "Build quorumscope-sim-mutants, which contains deliberate bugs (engine/base/mutant.h)" OFF)
option(QS_FUZZ "Build the libFuzzer targets (needs clang)" OFF)
option(QS_QUICK_COMPILE "Optimize the code outside the server's hot paths less, so that it compiles faster" OFF)
set(QS_WEB_URL "http://localhost:8000/" CACHE STRING "The address of the browser version, for copied links")
set(QS_SANITIZE "" CACHE STRING "Sanitizers for -fsanitize=, empty for none")

# moc needs nothing from the standard library, but would spend more than half of its time reading those headers.
list(FILTER CMAKE_CXX_IMPLICIT_INCLUDE_DIRECTORIES EXCLUDE REGEX "/c[+][+]")

# A build tree decides only once whether to use ccache, because a change of the launcher recompiles everything.
find_program(CCACHE ccache)
set(QS_CCACHE ${CCACHE} CACHE BOOL "Compile through ccache")
if(QS_CCACHE AND CCACHE AND NOT CMAKE_CXX_COMPILER_LAUNCHER)
  # Precompiled headers need these settings. Without depend mode, ccache can return a stale precompiled header.
  set(ccache_settings CCACHE_DEPEND=1 CCACHE_SLOPPINESS=pch_defines,time_macros)
  # ccache does not recognize GCC behind a script named c++, and then never reuses a precompiled header.
  if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    list(APPEND ccache_settings CCACHE_COMPILERTYPE=gcc)
  endif()
  set(CMAKE_CXX_COMPILER_LAUNCHER ${CMAKE_COMMAND} -E env ${ccache_settings} ${CCACHE})
endif()

# mold links several times faster than the system's linker.
find_program(MOLD mold)
if(MOLD AND LINUX)
  add_link_options(-fuse-ld=mold)
endif()

# Hardening, as in verification.md 6. _FORTIFY_SOURCE requires optimization.
if(NOT EMSCRIPTEN)
  add_compile_options(-fstack-protector-strong $<$<NOT:$<CONFIG:Debug>>:-D_FORTIFY_SOURCE=2>)
endif()
if(LINUX)
  add_compile_options(-fPIE)
  add_link_options(-pie LINKER:-z,relro,-z,now)
endif()

# Compiler options for all libraries and programs. Every target links qs_options.
add_library(qs_options INTERFACE)
target_compile_options(qs_options INTERFACE -Wall -Wextra -Wconversion -Wshadow $<$<BOOL:${QS_WERROR}>:-Werror>
                       # GCC can falsely report uninitialized members in a moved std::variant (GCC PR 105562).
                       $<$<CXX_COMPILER_ID:GNU>:-Wno-maybe-uninitialized>)
# The 64-bit builds check these. With a 32-bit size_t, every sequence number that indexes a container would be reported.
# Clang 19 also reports the captures of structured bindings under their own names.
target_compile_options(qs_options INTERFACE "$<$<BOOL:${EMSCRIPTEN}>:-Wno-conversion;-Wno-shadow>")
# GCC otherwise spends a tenth of its time collecting garbage. The unit is KiB.
target_compile_options(qs_options INTERFACE $<$<CXX_COMPILER_ID:GNU>:--param=ggc-min-heapsize=1048576>)
target_include_directories(qs_options INTERFACE ${CMAKE_SOURCE_DIR})
if(QS_SANITIZE)
  target_compile_options(qs_options INTERFACE -fsanitize=${QS_SANITIZE} -fno-sanitize-recover=all
                         -fno-omit-frame-pointer)
  target_link_options(qs_options INTERFACE -fsanitize=${QS_SANITIZE})
endif()
if(QS_FUZZ)
  target_compile_options(qs_options INTERFACE -fsanitize=fuzzer-no-link)
  target_compile_definitions(qs_options INTERFACE FUZZING_BUILD_MODE_UNSAFE_FOR_PRODUCTION)
endif()
target_compile_definitions(qs_options INTERFACE QS_VERSION="${PROJECT_VERSION}" $<$<CONFIG:Debug>:_GLIBCXX_ASSERTIONS>)
target_compile_definitions(qs_options INTERFACE QS_LOCAL_CLUSTERS=$<BOOL:${QS_LOCAL_CLUSTERS}>)
if(QS_MUTANTS)
  target_compile_definitions(qs_options INTERFACE QS_MUTANTS=1)
endif()

# qs_precompile(NAME [LINKS LIBRARY...] HEADERS HEADER...) precompiles headers, and qs_use_precompiled(TARGET NAME)
# makes a target use them. Only unity builds use precompiled headers, so the "dev" preset still detects missing
# includes. The targets in the `cold_targets` variable use the headers NAME_O1 instead.
function(qs_precompile name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "LINKS;HEADERS")
  if(CMAKE_UNITY_BUILD)
    file(CONFIGURE OUTPUT empty.cpp CONTENT "// Intentionally empty.\n")
    add_library(precompiled_${name} OBJECT EXCLUDE_FROM_ALL ${CMAKE_CURRENT_BINARY_DIR}/empty.cpp)
    set_target_properties(precompiled_${name} PROPERTIES AUTOMOC OFF UNITY_BUILD OFF)
    target_link_libraries(precompiled_${name} PRIVATE qs_options fmt::fmt ${arg_LINKS})
    target_precompile_headers(precompiled_${name} PRIVATE <algorithm> <array> <chrono> <deque> <filesystem> <functional>
                              <map> <memory> <optional> <ranges> <set> <span> <string> <variant> <vector> ${arg_HEADERS})
  endif()
endfunction()

function(qs_use_precompiled target name)
  if(target IN_LIST cold_targets)
    set(name ${name}_O1)
  endif()
  if(CMAKE_UNITY_BUILD)
    target_precompile_headers(${target} REUSE_FROM precompiled_${name})
    # This generated file is empty, because the sources include the output of moc themselves.
    set_source_files_properties(${CMAKE_CURRENT_BINARY_DIR}/${target}_autogen/mocs_compilation.cpp
                                PROPERTIES SKIP_PRECOMPILE_HEADERS ON)
  endif()
endfunction()

# Returns the library that contains a module. Each module of the engine is a library: engine/protocols/zab becomes
# engine_protocols_zab. The application has one library per directory in app/ and in app/gui/: app/gui/views/topology is
# in app_gui_views. Two modules are kept apart from their siblings, because they need Qt GUI and the command line must
# not load it.
function(qs_library_of module result)
  string(REGEX MATCH "^engine/.*|^app/(common/theme|model/run|gui/[a-z]+|[a-z]+)" directory ${module})
  string(REPLACE "/" "_" ${result} ${directory})
  return(PROPAGATE ${result})
endfunction()

# qs_module(DIRECTORY [USES MODULE...] [LINKS LIBRARY...]) adds the sources in a directory of engine/ or app/ to their
# static library.
#
# USES lists the modules whose headers this module may include, as enforced by tests/tidy/layers.py. Those modules must
# be declared earlier, which rules out cycles. "model/*" matches all modules under model/. LINKS lists third-party
# libraries. The `precompiled` variable selects the precompiled headers.
#
# If QS_LOCAL_CLUSTERS is off, the modules in the `linux_only` variable are left out, and the sources named
# *_portable.cpp are used instead of *_linux.cpp. The modules in the `unused_modules` variable are always left out.
function(qs_module directory)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "USES;LINKS")
  cmake_path(GET CMAKE_CURRENT_SOURCE_DIR FILENAME side)
  qs_library_of(${side}/${directory} target)
  get_property(declared GLOBAL PROPERTY QS_MODULES)
  set(libraries qs_options ${arg_LINKS})
  foreach(used ${arg_USES})
    if(NOT used MATCHES "^engine/")
      set(used "${side}/${used}")
    endif()
    string(REPLACE "*" ".+" pattern "^${used}$")
    set(matches ${declared})
    list(FILTER matches INCLUDE REGEX ${pattern})
    if(NOT matches)
      message(FATAL_ERROR "${side}/${directory} uses ${used}, which is not declared before it.")
    endif()
    foreach(match ${matches})
      qs_library_of(${match} library)
      if(TARGET ${library})
        list(APPEND libraries ${library})
      endif()
    endforeach()
  endforeach()
  list(REMOVE_ITEM libraries ${target})
  set_property(GLOBAL APPEND PROPERTY QS_MODULES "${side}/${directory}")

  if((NOT QS_LOCAL_CLUSTERS AND directory IN_LIST linux_only) OR directory IN_LIST unused_modules)
    return()
  endif()
  if(NOT TARGET ${target})
    add_library(${target} STATIC)
    set_target_properties(${target} PROPERTIES UNITY_BUILD_MODE GROUP)
    qs_use_precompiled(${target} ${precompiled})
  endif()
  file(GLOB sources CONFIGURE_DEPENDS ${directory}/*.cpp ${directory}/*.h)
  if(QS_LOCAL_CLUSTERS)
    list(FILTER sources EXCLUDE REGEX "(/main|/main_linux|_portable)\\.(cpp|h)$")
  else()
    list(FILTER sources EXCLUDE REGEX "(/main|/main_portable|_linux)\\.(cpp|h)$")
  endif()
  target_sources(${target} PRIVATE ${sources})
  target_link_libraries(${target} PUBLIC ${libraries})
  # Every unit instantiates many of the same templates, so a unity build compiles a library's sibling modules together.
  # The modules that match the `separate_units` variable are the exception.
  set(unit ${directory})
  if(NOT directory MATCHES "^(${separate_units})$")
    string(REGEX REPLACE "/[a-z_]+$" "" unit ${directory})
  endif()
  string(MAKE_C_IDENTIFIER ${unit} unit)
  set_source_files_properties(${sources} PROPERTIES UNITY_GROUP ${unit})
endfunction()

find_package(fmt REQUIRED)

enable_testing()
add_subdirectory(engine)
if(QS_LOCAL_CLUSTERS AND (QS_BUILD_APP OR QS_MUTANTS))
  add_subdirectory(tests/operator_fuzz)
endif()
if(QS_BUILD_APP)
  add_subdirectory(app)
  if(QS_LOCAL_CLUSTERS)
    add_subdirectory(installer/package)
    add_subdirectory(tests)
  elseif(NOT EMSCRIPTEN)
    add_subdirectory(tests/portable)
  endif()
else()
  find_package(Python3 COMPONENTS Interpreter)
  if(QS_FUZZ)
    add_subdirectory(tests/fuzz)
  endif()
  if(QS_BENCH)
    add_subdirectory(tests/bench)
  endif()
endif()
