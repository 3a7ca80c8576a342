# libFuzzer targets, one for each kind of external input. The "fuzz" preset builds them with clang. Other build trees
# only define the tests, which run the targets in build/fuzz.
set(targets fuzz_scenario fuzz_command fuzz_trace fuzz_recording fuzz_client_bytes fuzz_disk fuzz_peer_bytes
            fuzz_zoo_config fuzz_request_log_bytes)

if(QS_FUZZ)
  add_executable(make_corpus make_corpus.cpp)
  target_link_libraries(make_corpus PRIVATE engine_simulation_scenario engine_trace_recording)
  add_custom_target(fuzz_targets DEPENDS make_corpus)
  foreach(target ${targets})
    add_executable(${target} ${target}.cpp entry.cpp)
    target_link_libraries(${target} PRIVATE engine_simulation_cli engine_trace_recording)
    target_link_options(${target} PRIVATE -fsanitize=fuzzer)
    add_dependencies(fuzz_targets ${target})
  endforeach()
  set(bin ${CMAKE_BINARY_DIR}/bin)
else()
  set(bin ${CMAKE_SOURCE_DIR}/build/fuzz/bin)
endif()

foreach(target ${targets})
  add_test(NAME ${target}
           COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/short_run.py ${target} ${bin} ${CMAKE_SOURCE_DIR})
  set_tests_properties(${target} PROPERTIES LABELS "fuzz;full;engine_only" TIMEOUT 300)
endforeach()
