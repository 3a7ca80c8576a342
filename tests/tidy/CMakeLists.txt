# Automated checks of the coding rules, and a test that verifies that each check can fail.
foreach(check layers portable protocols core classes files cited formatted terms translations)
  add_test(NAME tidy_${check}
           COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/${check}.py ${CMAKE_SOURCE_DIR})
  list(APPEND tidy_tests tidy_${check})
endforeach()
add_test(NAME tidy_checks_can_fail COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_tidy.py)
set_tests_properties(${tidy_tests} tidy_checks_can_fail PROPERTIES LABELS tidy TIMEOUT 600)
set_property(TEST tidy_formatted tidy_checks_can_fail APPEND PROPERTY LABELS clang_format)

if(CMAKE_BUILD_TYPE STREQUAL "Release")
  add_test(NAME tidy_hardening COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/hardening.py ${CMAKE_READELF}
           $<TARGET_FILE:quorumscope> $<TARGET_FILE:quorumscope-replica> $<TARGET_FILE:quorumscope-proxy>
           $<TARGET_FILE:quorumscope-sim> $<TARGET_FILE:quorumscope-gui>)
  set_tests_properties(tidy_hardening PROPERTIES LABELS tidy)
endif()
