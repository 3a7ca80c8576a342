# Tests for quorumscope-sim: fuzzing campaigns, mutants, determinism and the command line.
set(sim $<TARGET_FILE:quorumscope-sim>)
set(python ${Python3_EXECUTABLE} -B)
set(here ${CMAKE_CURRENT_SOURCE_DIR})
set(root ${CMAKE_SOURCE_DIR})

qs_test_program(tst_scrubbing tst_scrubbing.cpp LIBRARIES app_backend app_model_run)
qs_add_test(scrubbing app tst_scrubbing)
qs_add_test(fuzz_3 sim ${python} ${here}/fuzz.py ${sim} 200)
qs_add_test(fuzz_4 sim ${sim} fuzz --seeds 1..10 --replicas 4)
qs_add_test(fuzz_5 sim ${sim} fuzz --seeds 1..15 --replicas 5)
qs_add_test(fuzz_paxos sim ${sim} fuzz --protocol paxos --seeds 1..1000)
set_tests_properties(fuzz_paxos PROPERTIES FAIL_REGULAR_EXPRESSION "not reached")  # coverage goals in verification.md 4c
qs_add_test(fuzz_paxos_5 sim ${sim} fuzz --protocol paxos --seeds 1..300 --replicas 5)
qs_add_test(fuzz_multipaxos sim ${sim} fuzz --protocol multipaxos --seeds 1..100)
set_tests_properties(fuzz_multipaxos PROPERTIES FAIL_REGULAR_EXPRESSION "not reached")
qs_add_test(fuzz_multipaxos_5 sim ${sim} fuzz --protocol multipaxos --seeds 1..20 --replicas 5)
qs_add_test(fuzz_multipaxos_recipes sim ${sim} fuzz --protocol multipaxos --recipes --seeds 1..50)
qs_add_test(fuzz_eventual sim ${sim} fuzz --protocol eventual --seeds 1..300)
qs_add_test(fuzz_eventual_5 sim ${sim} fuzz --protocol eventual --seeds 1..100 --replicas 5)
qs_add_test(fuzz_recipes sim ${sim} fuzz --recipes --seeds 1..200)
qs_add_test(fuzz_ops sim operator_fuzz --seeds 1..300 --coverage)
qs_add_test(same_binary_same_bytes sim ${python} ${here}/determinism.py ${root} ${sim} ${sim})
qs_add_test(recorded_traces_read_back sim ${python} ${here}/recorded.py ${root} ${sim})
qs_add_test(simulator_command_line sim ${python} ${here}/command_line.py ${sim} ${root})

# These tests use simulators from other build trees, which `installer/bootstrap test --full` builds.
set(mutants ${root}/build/mutants/bin/quorumscope-sim-mutants)
set(debug_sim ${root}/build/portable/bin/quorumscope-sim)
set(clang_sim ${root}/build/fuzz/bin/quorumscope-sim)
qs_add_test(mutants_killed "sim;full" ${python} ${here}/mutants.py ${mutants} ${root}/tests/golden/mutants.md)
qs_add_test(mutants_killed_by_scenario "sim;full" ${python} ${here}/mutant_scenarios.py ${sim} ${mutants}
            ${root}/tests/scenarios/mutants)
qs_add_test(model_check_finds_mutants "sim;full" ${python} ${here}/model_check.py ${sim} ${mutants} ${root})
qs_add_test(same_seed_same_trace "sim;full" ${python} ${here}/same_trace.py ${sim} ${debug_sim} ${clang_sim})
qs_add_test(fuzz_3_golden "sim;full" ${python} ${here}/fuzz.py ${sim} 2000 ${root}/tests/golden/fuzz_3.txt)

qs_add_test(fuzz_5_long "sim;slow" ${sim} fuzz --seeds 1..300 --replicas 5)
qs_add_test(fuzz_9_long "sim;slow" ${sim} fuzz --seeds 1..100 --replicas 9)
qs_add_test(fuzz_paxos_long "sim;slow" ${sim} fuzz --protocol paxos --seeds 1..10000)
qs_add_test(fuzz_multipaxos_long "sim;slow" ${sim} fuzz --protocol multipaxos --seeds 1..10000)
qs_add_test(fuzz_multipaxos_5_long "sim;slow" ${sim} fuzz --protocol multipaxos --seeds 1..3000 --replicas 5)
qs_add_test(fuzz_eventual_long "sim;slow" ${sim} fuzz --protocol eventual --seeds 1..5000)
qs_add_test(fuzz_recipes_long "sim;slow" ${sim} fuzz --recipes --seeds 1..5000 --replicas 5)
qs_add_test(fuzz_ops_long "sim;slow" operator_fuzz --seeds 1..10000)
# Checks the known count of 2.8 million states. Hash collisions or a full table would change the count.
qs_add_test(paxos_four_ballots "engine;slow" test_engine_simulation tst_paxos_model
            stateCountsMatchTlc ENVIRONMENT QS_SLOW=1)
