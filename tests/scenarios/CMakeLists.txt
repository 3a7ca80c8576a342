if(NOT QS_SANITIZE STREQUAL "thread")
  qs_test_program(tst_scenarios tst_scenarios.cpp LIBRARIES engine_simulation_scenario)
  qs_add_test(tst_scenarios scenario $<TARGET_FILE:tst_scenarios>)
endif()
