# Benchmarks. Those of the window and of checkpoints run as tests, which limit allocations and memory. The engine and the
# servers are measured by hand on a quiet machine, with build/bench/bin/bench_engine and bench_servers from the preset
# "bench".
if(QS_BUILD_APP)
  foreach(bench "canvas topology" "loggrid loggrid" "timeline timeline" "znodes attach" "window shell")
    separate_arguments(bench)
    list(GET bench 0 name)
    list(GET bench 1 room)
    qs_test_program(bench_${name} bench_${name}.cpp LIBRARIES qs_app_${room} Qt6::Widgets)
    qs_add_test(bench_${name} bench bench_${name})
  endforeach()
  set_tests_properties(bench_znodes bench_window PROPERTIES TIMEOUT 900)
endif()

qs_test_program(bench_lab bench_lab.cpp LIBRARIES qs_sim)
qs_add_test(bench_lab bench bench_lab)
qs_test_program(bench_meters bench_meters.cpp LIBRARIES qs_compare)
qs_add_test(bench_meters bench bench_meters)

if(QS_BENCH)
  find_package(benchmark REQUIRED)
  add_executable(bench_engine bench_engine.cpp)
  target_link_libraries(bench_engine PRIVATE qs_campaign benchmark::benchmark)

  find_package(Threads REQUIRED)
  find_package(CLI11 REQUIRED)
  file(GLOB servers CONFIGURE_DEPENDS servers/*.cpp)
  add_executable(bench_servers ${servers})
  target_link_libraries(bench_servers PRIVATE qs_codec CLI11::CLI11 Threads::Threads)
  # Checks only that the tool works: so short a measurement says nothing about speed.
  add_test(NAME bench_servers_measures COMMAND bench_servers $<TARGET_FILE:quorumscope-replica> --pairs 1 --seconds 0.3
           --warm 0 --idle 1 --group serving --without-apache)
  set_tests_properties(bench_servers_measures PROPERTIES LABELS interop RUN_SERIAL ON TIMEOUT 120)
endif()
