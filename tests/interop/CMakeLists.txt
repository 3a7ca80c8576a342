# Interoperability tests, which run third-party clients and servers against our programs. The clients are python3-kazoo,
# cli_mt, zkCli, and test programs built on the C and Java client libraries. The server runs standalone, in an ensemble,
# and together with Apache ZooKeeper. All third-party software comes from distribution packages. A missing dependency
# fails the test.
find_package(Qt6 6.4 REQUIRED COMPONENTS Charts)
add_executable(lock_words lock_words.cpp)
target_link_libraries(lock_words PRIVATE app_model)
set_target_properties(lock_words PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
add_executable(inspect_external inspect_external.cpp)
target_link_libraries(inspect_external PRIVATE app_workspaces)
set_target_properties(inspect_external PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
qs_test_program(look_at_apache look_at_apache.cpp LIBRARIES app_workspaces Qt6::Charts)
# This GUI executable must be next to quorumscope-replica, which it launches from its own directory.
add_executable(press_in_debug press_in_debug.cpp)
target_link_libraries(press_in_debug PRIVATE app_shell Qt6::Test)

set(python /usr/bin/python3 -B -W ignore)
set(port 23100)

# qs_interop_tests(LABELS PROGRAM NAME...) adds a test for each script test_NAME.py and reserves 200 ports for it.
macro(qs_interop_tests labels program)
  foreach(name ${ARGN})
    qs_add_test(interop_${name} "${labels}" ${python} ${CMAKE_CURRENT_SOURCE_DIR}/test_${name}.py
                $<TARGET_FILE:${program}> ENVIRONMENT QS_FIRST_PORT=${port})
    set_tests_properties(interop_${name} PROPERTIES SKIP_RETURN_CODE 77)
    math(EXPR port "${port} + 200")
  endforeach()
endmacro()

qs_interop_tests(interop quorumscope harness headless files exit_codes kazoo lock recipes faults cli_mt c_client
                 java_client oracle local kills detach)
qs_interop_tests(interop quorumscope-replica replica control_commands migration settings four_letter_words long_transactions)
qs_interop_tests("interop;full" quorumscope external_client_faults client_fault_injection ci code bad_bytes)
qs_interop_tests("interop;full" quorumscope-replica clients lost_writes reconfig mixed disks replay time_slicing
                 expensive_requests kazoo_suite)
qs_interop_tests("interop;full" inspect_external attach)

# Checks that hostile.py works and that sessions survive. The run is too short to measure performance.
qs_add_test(hostile_clients "interop;full" ${python} ${CMAKE_CURRENT_SOURCE_DIR}/hostile.py
            $<TARGET_FILE:quorumscope-replica> nobody acl multi names children data --seconds 1)
# Installs the Debian package in a minimal system. Requires root and debootstrap.
qs_add_test(package_on_a_bare_system "interop;slow" ${python} ${CMAKE_CURRENT_SOURCE_DIR}/test_package.py
            ${CMAKE_SOURCE_DIR})
# These tests saturate the machine or compare response times.
set_tests_properties(interop_time_slicing interop_expensive_requests hostile_clients package_on_a_bare_system
                     PROPERTIES RUN_SERIAL ON)
