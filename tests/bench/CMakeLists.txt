# Benchmarks. The GUI and checkpoint benchmarks run as tests that enforce limits on allocations and memory. Run the
# engine and server benchmarks manually on an idle machine, using build/bench/bin/bench_engine and bench_servers from
# the "bench" preset.
if(QS_BUILD_APP)
  add_compile_options(-O1)  # The other tests are not optimized.
  foreach(name branch canvas deployments loggrid sequence znodes window)
    qs_test_program(bench_${name} bench_${name}.cpp LIBRARIES app_gui_window)
    qs_add_test(bench_${name} "bench;full" bench_${name})
  endforeach()
  qs_test_program(bench_recording bench_recording.cpp servers/client.cpp LIBRARIES app_gui_window)
  qs_add_test(bench_recording "bench;full" bench_recording)
  foreach(name daemon proxy)
    add_executable(bench_${name} bench_${name}.cpp servers/client.cpp servers/ensemble.cpp servers/load.cpp)
    target_link_libraries(bench_${name} PRIVATE engine_zookeeper_codec)
  endforeach()
  qs_test_program(bench_checkpoint bench_checkpoint.cpp LIBRARIES engine_simulation_simulator)
  qs_add_test(bench_checkpoint "bench;full" bench_checkpoint)
  qs_test_program(bench_metrics bench_metrics.cpp LIBRARIES engine_simulation_compare)
  qs_add_test(bench_metrics "bench;full" bench_metrics)
endif()

find_package(benchmark REQUIRED)
add_executable(bench_engine bench_engine.cpp)
target_link_libraries(bench_engine PRIVATE engine_simulation_fuzz benchmark::benchmark)

find_package(Threads REQUIRED)
file(GLOB servers CONFIGURE_DEPENDS servers/*.cpp)
add_executable(bench_servers ${servers})
target_link_libraries(bench_servers PRIVATE engine_zookeeper_codec engine_base_cli Threads::Threads)
# Checks only that the tool works. The run is too short to measure performance.
add_test(NAME bench_servers_measures COMMAND bench_servers $<TARGET_FILE:quorumscope-replica> --pairs 1 --seconds 0.3
         --warm 0 --idle 1 --group serving --without-apache)
set_tests_properties(bench_servers_measures PROPERTIES LABELS "interop;full;engine_only" RUN_SERIAL ON TIMEOUT 120)
