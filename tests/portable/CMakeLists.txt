# Tests for a build without local clusters. `installer/bootstrap test --full portable` runs them.
find_package(Python3 REQUIRED COMPONENTS Interpreter)
set(python ${Python3_EXECUTABLE} -B)

add_test(NAME portable_programs COMMAND ${python} ${CMAKE_CURRENT_SOURCE_DIR}/programs.py ${CMAKE_BINARY_DIR}/bin)
add_test(NAME portable_same_bytes COMMAND ${python} ${CMAKE_SOURCE_DIR}/tests/sim/determinism.py ${CMAKE_SOURCE_DIR}
         ${CMAKE_SOURCE_DIR}/build/release/bin/quorumscope-sim $<TARGET_FILE:quorumscope-sim>)

find_package(Qt6 REQUIRED COMPONENTS Test Widgets)
add_executable(portable_window portable_window.cpp)
set_target_properties(portable_window PROPERTIES AUTOMOC ON)
target_link_libraries(portable_window PRIVATE app_gui_window Qt6::Test)
add_test(NAME portable_window COMMAND portable_window)
