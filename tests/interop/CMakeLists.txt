# Interoperability tests: clients and servers of other origin against our programs. Clients are python3-kazoo, cli_mt
# and a C program on the C client, and zkCli and a Java program on the Java client. The server process runs alone, in an
# ensemble, and together with Apache ZooKeeper. Everything foreign comes from packages of the distribution; most tests
# are skipped where it is missing.
find_package(Qt6 6.4 REQUIRED COMPONENTS Charts)
add_executable(lock_words lock_words.cpp)
target_link_libraries(lock_words PRIVATE app_model_recipes app_model_run)
set_target_properties(lock_words PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
add_executable(look_into look_into.cpp)
target_link_libraries(look_into PRIVATE app_workspaces_remote)
set_target_properties(look_into PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
qs_test_program(look_at_apache look_at_apache.cpp LIBRARIES app_workspaces_remote Qt6::Widgets Qt6::Charts)
# This window lies beside quorumscope-replica, where it looks for its servers.
add_executable(press_in_debug press_in_debug.cpp)
target_link_libraries(press_in_debug PRIVATE app_shell Qt6::Widgets Qt6::Test)
foreach(case harness headless files attach kazoo programs witnesses ci orders lock recipes code faults bad_bytes cli_mt c_client java_client oracle local kills keep_running replica
             exit_codes clients lost_writes replay reconfig mixed moved disks settings words long_transactions turns greedy kazoo_suite)
  set(program quorumscope)
  if(case MATCHES "replica|orders|clients|lost_writes|replay|reconfig|mixed|moved|disks|settings|words|transactions|turns|greedy|suite")
    set(program quorumscope-replica)
  elseif(case STREQUAL "attach")
    set(program look_into)
  endif()
  add_test(NAME interop_${case}
           COMMAND /usr/bin/python3 -B -W ignore ${CMAKE_CURRENT_SOURCE_DIR}/test_${case}.py
                   $<TARGET_FILE:${program}>)
  # The tests run one after the other: each starts an ensemble in real time, and sessions expire on an overloaded
  # machine.
  set_tests_properties(interop_${case} PROPERTIES LABELS interop TIMEOUT 900 RUN_SERIAL ON SKIP_RETURN_CODE 77
                       ENVIRONMENT "QT_QPA_PLATFORM=offscreen;LC_ALL=C.UTF-8")
endforeach()

# Checks that hostile.py works, and that sessions live on; so short a measurement says nothing about speed.
add_test(NAME hostile_clients
         COMMAND /usr/bin/python3 -B -W ignore ${CMAKE_CURRENT_SOURCE_DIR}/hostile.py
                 $<TARGET_FILE:quorumscope-replica> nobody acl multi names children data --seconds 1)
set_tests_properties(hostile_clients PROPERTIES LABELS interop TIMEOUT 300 RUN_SERIAL ON)

# Installs the Debian package in a minimal system. Skipped without root or debootstrap.
add_test(NAME package_on_a_bare_system
         COMMAND /usr/bin/python3 -B -W ignore ${CMAKE_CURRENT_SOURCE_DIR}/test_package.py ${CMAKE_SOURCE_DIR})
set_tests_properties(package_on_a_bare_system PROPERTIES LABELS "interop;slow" TIMEOUT 3600 RUN_SERIAL ON
                     SKIP_RETURN_CODE 77)
