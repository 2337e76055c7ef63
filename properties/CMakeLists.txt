# Histories and their checkers, and the properties of the bundled components.
kp_folder(properties/checkers WITH properties/history properties/linearizability properties/shrink
          properties/workloads properties/known_bug.h SPEED LIGHT)
if(TARGET kp_properties_checkers_test)
  kp_test(properties/checkers/levels PEERS TIMEOUT 1800
          COMMAND kp_properties_checkers_test --gtest_also_run_disabled_tests --gtest_filter=Levels.DISABLED_*)
endif()
kp_folder(properties SPEED LIGHT)
kp_folder(properties/requests SPEED COLD)
kp_embed(properties/requests kp::requests EmbeddedSamples properties/requests/fields/samples/*.yaml)
if(rapidcheck_FOUND)
  kp_folder(properties/api SPEED COLD LIBS rapidcheck)
endif()
