# Automated checks of the coding rules, and a test that verifies that each check can fail.
set(python ${Python3_EXECUTABLE} -B)
set(here ${CMAKE_CURRENT_SOURCE_DIR})

foreach(check layers portable protocols commands core classes files cited tables terms translations)
  qs_add_test(tidy_${check} tidy ${python} ${here}/${check}.py ${CMAKE_SOURCE_DIR})
endforeach()
qs_add_test(tidy_formatted "tidy;clang_format" ${python} ${here}/formatted.py ${CMAKE_SOURCE_DIR})
qs_add_test(tidy_checks_can_fail "tidy;clang_format" ${python} ${here}/test_tidy.py)
qs_add_test(tidy_lint_selects_files "tidy;git" ${python} ${here}/test_lint.py)

if(CMAKE_BUILD_TYPE STREQUAL "Release")
  qs_add_test(tidy_hardening tidy ${python} ${here}/hardening.py ${CMAKE_READELF}
              $<TARGET_FILE:quorumscope> $<TARGET_FILE:quorumscope-replica> $<TARGET_FILE:quorumscope-proxy>
              $<TARGET_FILE:quorumscope-sim> $<TARGET_FILE:quorumscope-gui>)
endif()
