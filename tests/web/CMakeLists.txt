# Tests of the browser version. `installer/bootstrap test --release` builds the site and runs them.
add_executable(trace_hashes EXCLUDE_FROM_ALL trace_hashes.cpp)
target_link_libraries(trace_hashes PRIVATE app_backend)
set_target_properties(trace_hashes PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)

foreach(browser chromium firefox-esr)
  qs_add_test(site_in_${browser} "web;release" ${CMAKE_CURRENT_SOURCE_DIR}/run site_test.js ${browser})
  set_tests_properties(site_in_${browser} PROPERTIES RUN_SERIAL ON TIMEOUT 2400)
endforeach()
