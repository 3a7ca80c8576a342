# Tests of the program quorumscope-sim: random campaigns, deliberately broken engines (mutants), identical traces on
# every build, and error messages. QS_OTHER_SIM (environment variable or cache entry) names a quorumscope-sim of another
# build type, whose traces must be identical.
set(QS_OTHER_SIM "" CACHE FILEPATH "quorumscope-sim of another build type")

# qs_sim_test(NAME LABELS TIMEOUT COMMAND...) adds a test that runs the command. Exit status 77 means skipped.
function(qs_sim_test name labels timeout)
  add_test(NAME ${name} COMMAND ${ARGN})
  set_tests_properties(${name} PROPERTIES LABELS "${labels}" TIMEOUT ${timeout} SKIP_RETURN_CODE 77
                       ENVIRONMENT "LC_ALL=C.UTF-8")
endfunction()

set(sim $<TARGET_FILE:quorumscope-sim>)
set(mutants ${CMAKE_SOURCE_DIR}/build/mutants/bin/quorumscope-sim-mutants)

qs_test_program(tst_scrubbing tst_scrubbing.cpp LIBRARIES app_backend_simulator app_model_text)
qs_add_test(tst_scrubbing sim tst_scrubbing)
qs_sim_test(swarm_of_5 sim 300 ${sim} swarm --seeds 1..15 --replicas 5)
qs_sim_test(swarm_of_4 sim 300 ${sim} swarm --seeds 1..10 --replicas 4)
qs_sim_test(swarm_of_paxos sim 300 ${sim} swarm --protocol paxos --seeds 1..1000)
set_tests_properties(swarm_of_paxos PROPERTIES FAIL_REGULAR_EXPRESSION "not reached")  # goals of verification.md 4c
qs_sim_test(swarm_of_paxos_5 sim 300 ${sim} swarm --protocol paxos --seeds 1..300 --replicas 5)
qs_sim_test(swarm_of_eventual sim 300 ${sim} swarm --protocol eventual --seeds 1..300)
qs_sim_test(swarm_of_eventual_5 sim 300 ${sim} swarm --protocol eventual --seeds 1..100 --replicas 5)
qs_sim_test(swarm_of_recipes sim 300 ${sim} swarm --recipes --seeds 1..200)
qs_sim_test(swarm_of_recipes_long "sim;slow" 1800 ${sim} swarm --recipes --seeds 1..5000 --replicas 5)
qs_sim_test(swarm_of_eventual_long "sim;slow" 1800 ${sim} swarm --protocol eventual --seeds 1..5000)
qs_sim_test(swarm_of_paxos_long "sim;slow" 1800 ${sim} swarm --protocol paxos --seeds 1..10000)
qs_sim_test(swarm_of_5_long "sim;slow" 1800 ${sim} swarm --seeds 1..300 --replicas 5)
qs_sim_test(operators_long "sim;slow" 3600 ${sim} operators --seeds 1..10000)
qs_sim_test(swarm_of_9_long "sim;slow" 1800 ${sim} swarm --seeds 1..100 --replicas 9)

# Counts 2.8 million states and compares with the known number. Hash collisions or a full table would change the count.
add_test(NAME paxos_of_four_ballots COMMAND test_engine_simulation_model_check tst_explore_paxos countsAreThoseOfTheOracle)
set_tests_properties(paxos_of_four_ballots PROPERTIES LABELS "engine;slow" TIMEOUT 900 ENVIRONMENT "QS_SLOW=1")

set(own_allocator "")
set(museum_seconds 1800)
if(QS_SANITIZE)
  set(own_allocator --own-allocator)
  set(museum_seconds 2400)  # the same seeds, each about ten times slower
endif()
if(Python3_Interpreter_FOUND)
  set(python ${Python3_EXECUTABLE} -B)
  if(CMAKE_BUILD_TYPE STREQUAL "Debug")  # also in the sanitizer presets, which are about ten times slower
    set(campaign 200)
    set(operators 100)
  else()
    set(campaign 2000 ${CMAKE_SOURCE_DIR}/tests/golden/swarm_of_3.txt)
    set(operators 300)
  endif()
  qs_sim_test(swarm_of_3 sim 300 ${python} ${CMAKE_CURRENT_SOURCE_DIR}/swarm.py ${sim} ${campaign})
  qs_sim_test(operators sim 300 ${python} ${CMAKE_CURRENT_SOURCE_DIR}/operators.py ${sim} ${operators})
  qs_sim_test(mutants_die sim ${museum_seconds} ${python} ${CMAKE_CURRENT_SOURCE_DIR}/mutants.py
              ${mutants} ${CMAKE_SOURCE_DIR}/tests/golden/mutants.md)
  qs_sim_test(mutants_die_by_scenario sim 300 ${python} ${CMAKE_CURRENT_SOURCE_DIR}/mutant_scenarios.py ${sim}
              ${mutants} ${CMAKE_SOURCE_DIR}/tests/scenarios/mutants)
  qs_sim_test(explorer_finds_mutants sim 600 ${python} ${CMAKE_CURRENT_SOURCE_DIR}/explore.py ${sim}
              ${mutants} ${CMAKE_SOURCE_DIR})
  qs_sim_test(same_binary_same_bytes sim 300 ${python} ${CMAKE_CURRENT_SOURCE_DIR}/determinism.py
              ${CMAKE_SOURCE_DIR} ${sim} ${sim})
  qs_sim_test(debug_and_release_same_bytes sim 600 ${python} ${CMAKE_CURRENT_SOURCE_DIR}/determinism.py
              ${CMAKE_SOURCE_DIR} ${sim} "other:${QS_OTHER_SIM}")
  qs_sim_test(same_seed_same_trace sim 600 ${python} ${CMAKE_CURRENT_SOURCE_DIR}/same_trace.py ${sim}
              ${own_allocator})
  qs_sim_test(recorded_traces_read_back sim 300 ${python} ${CMAKE_CURRENT_SOURCE_DIR}/recorded.py ${CMAKE_SOURCE_DIR} ${sim})
  qs_sim_test(simulator_command_line sim 120 ${python} ${CMAKE_CURRENT_SOURCE_DIR}/command_line.py ${sim}
              ${CMAKE_SOURCE_DIR})
endif()
