# The tests. README.md in this directory describes them.
find_package(Qt6 6.4 REQUIRED COMPONENTS Test Widgets)
find_package(Python3 COMPONENTS Interpreter)
qt_standard_project_setup()
add_compile_options($<$<CONFIG:Release>:-O1>)

set(headers "\"engine/trace/record/record.h\"" <QTest> <QSignalSpy> <QTemporaryDir>)
qs_precompile(engine_test LINKS Qt6::Test HEADERS ${headers})
qs_precompile(app_test LINKS Qt6::Test Qt6::Widgets HEADERS ${headers} <QAbstractItemView> <QAction> <QBoxLayout>
              <QComboBox> <QDialog> <QLabel> <QLineEdit> <QMenu> <QPainter> <QPushButton> <QToolButton>)

# qs_test_program(NAME SOURCE... LIBRARIES LIBRARY...) adds a program that uses Qt Test.
function(qs_test_program name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "LIBRARIES")
  add_executable(${name} ${arg_UNPARSED_ARGUMENTS})
  target_link_libraries(${name} PRIVATE Qt6::Test ${arg_LIBRARIES})
  if(arg_LIBRARIES MATCHES "(^|;)app_")
    target_link_libraries(${name} PRIVATE Qt6::Widgets)
    qs_use_precompiled(${name} app_test)
  else()
    qs_use_precompiled(${name} engine_test)
  endif()
  # In a unity build GCC treats each test file as a header, and would warn of types that use its unnamed namespace.
  target_compile_options(${name} PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
  target_compile_definitions(${name} PRIVATE QS_SOURCE_DIR="${CMAKE_SOURCE_DIR}" QS_BIN_DIR="${CMAKE_BINARY_DIR}/bin")
  set_target_properties(${name} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
endfunction()

# qs_add_test(NAME LABEL COMMAND...) adds a test that runs a program of Qt Test.
function(qs_add_test name label)
  add_test(NAME ${name} COMMAND ${ARGN})
  set_tests_properties(${name} PROPERTIES LABELS ${label} TIMEOUT 300
                       ENVIRONMENT "QT_QPA_PLATFORM=offscreen;LC_ALL=C.UTF-8")
endfunction()

# tests/MODULE/tst_*.cpp are the unit tests of MODULE. They are linked into one program, such as
# test_engine_protocols_zab, whose first argument names the test file to run. Each file has its own namespace.
get_property(modules GLOBAL PROPERTY QS_MODULES)
foreach(module ${modules})
  file(GLOB sources CONFIGURE_DEPENDS ${module}/tst_*.cpp)
  if(NOT sources)
    continue()
  endif()
  string(REPLACE "/" "_" library ${module})
  string(REGEX MATCH "^[a-z]+" side ${module})
  set(program test_${library})
  set(declarations "")
  set(entries "")
  foreach(source ${sources})
    get_filename_component(name ${source} NAME_WE)
    string(APPEND declarations "namespace ${name} {\nint main(int, char**);\n}\n")
    string(APPEND entries "        {\"${name}\", ${name}::main},\n")
    qs_add_test(${name} ${side} ${program} ${name})
  endforeach()
  configure_file(main.cpp.in ${program}.cpp @ONLY)
  qs_test_program(${program} ${sources} ${CMAKE_CURRENT_BINARY_DIR}/${program}.cpp LIBRARIES ${library})
  if(module MATCHES "^app/(model|views|workspaces)")  # these tests obtain their traces from the simulator
    target_link_libraries(${program} PRIVATE app_model_run engine_simulation_scenario)
  endif()
endforeach()

# Tests that span several modules.
target_link_libraries(test_engine_protocols_zab PRIVATE engine_trace_text)
target_link_libraries(test_engine_protocols_paxos PRIVATE engine_trace_text)
target_link_libraries(test_engine_simulation_fuzz PRIVATE engine_simulation_cli)
target_link_libraries(test_app_views_clients PRIVATE app_views_znodes_browser)
target_link_libraries(test_app_views_faults PRIVATE app_backend_local)
target_link_libraries(test_app_views_playback PRIVATE app_views_faults)
target_link_libraries(test_app_workspaces_explore PRIVATE app_backend_simulator)
target_link_libraries(test_app_workspaces_remote PRIVATE app_backend_simulator)

foreach(folder tidy sim scenarios interop fuzz bench gallery)
  add_subdirectory(${folder})
endforeach()

add_test(NAME saved_runs_long COMMAND test_app_backend_simulator tst_saved_runs)
set_tests_properties(saved_runs_long PROPERTIES LABELS "app;slow" TIMEOUT 1800
                     ENVIRONMENT "QT_QPA_PLATFORM=offscreen;LC_ALL=C.UTF-8;QS_RUNS=2000;QTEST_FUNCTION_TIMEOUT=1800000")

add_test(NAME nothing_is_lost_long COMMAND test_app_views_znodes_browser tst_nothing_is_lost)
set_tests_properties(nothing_is_lost_long PROPERTIES LABELS "app;slow" TIMEOUT 3600
                     ENVIRONMENT "QT_QPA_PLATFORM=offscreen;LC_ALL=C.UTF-8;QS_TEXT_SEED=100;QS_TEXT_SEEDS=100;QS_TEXT_STEPS=2000;QTEST_FUNCTION_TIMEOUT=3600000")

# The random events on each workspace need more time than other tests.
set_tests_properties(tst_random_events PROPERTIES TIMEOUT 1800)
set_property(TEST tst_random_events APPEND PROPERTY ENVIRONMENT "QTEST_FUNCTION_TIMEOUT=900000")
# MALLOC_PERTURB_ overwrites freed memory, so that a use after free fails reliably.
set_property(TEST tst_random_events APPEND PROPERTY ENVIRONMENT "MALLOC_PERTURB_=165")
add_test(NAME random_events_long COMMAND test_app_shell tst_random_events)
set_tests_properties(random_events_long PROPERTIES LABELS "app;slow" TIMEOUT 7200
                     ENVIRONMENT "QT_QPA_PLATFORM=offscreen;LC_ALL=C.UTF-8;QS_UI_SEED=2;QS_UI_EVENTS=200000;QTEST_FUNCTION_TIMEOUT=7200000;MALLOC_PERTURB_=165")
if(QS_SANITIZE)  # each event takes about ten times as long
  set_property(TEST tst_random_events APPEND PROPERTY ENVIRONMENT "QS_UI_EVENTS=1500")
endif()
