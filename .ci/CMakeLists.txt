# The files for other machines, the fuzz targets, and the checks of the repository itself.
include(cmake/one_file.cmake)

get_property(fuzzers GLOBAL PROPERTY KP_FUZZERS)
if(KP_FUZZ)
  add_custom_target(fuzzers DEPENDS ${fuzzers})
  # No fuzzer calls these: they are only linked, and compile in a third of the time without sanitizers.
  kp_libraries(linked reference/client reference/transport reference/runtime reference/runtime/posix reference/runtime/sim
               reference/store/kv.proto reference/store/etcd.proto reference/store/auth.proto reference/store/lock.proto
               reference/store/election.proto reference/controllers reference/kubelet reference/scheduler reference/proxy
               reference/proxy/kernel reference/addons/firewall reference/addons/ingress reference/containers
               reference/containers/cri reference/containers/cri/runtime.proto reference/containers/registry
               reference/containers/traced reference/kubelet/devices/dra.proto reference/client/csi/csi.proto fixtures
               properties/checkers properties/linearizability properties/store properties/workloads properties/raft
               properties/generators properties/controllers chaos/operators fixtures/user reference/containers/supervisor
               reports)
  foreach(library ${linked})
    target_compile_options(${library} PRIVATE -O0 -g0 -fno-sanitize=all)
    set_target_properties(${library} PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)  # they were compiled with other flags
  endforeach()
elseif(fuzzers AND NOT KP_SANITIZE)
  # It builds the fuzz preset, so it takes the machine.
  kp_test(fuzz BUSY PEERS TIMEOUT 2400 COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/fuzz --steps ${KP_FUZZ_STEPS} ${fuzzers})
endif()

kp_script_test(tidy tidy.py BACKGROUND ARGUMENTS)
kp_script_test(tidy/rules tidy_test.py ARGUMENTS)
kp_script_test(lint lint.py BUSY TIMEOUT 2400 COST 40 ARGUMENTS ${CMAKE_BINARY_DIR}/generated)
kp_script_test(build/batches batches_test.py ARGUMENTS)
kp_script_test(wrapper wrapper_test.py ARGUMENTS)
kp_script_test(arm64 arm64_test.py ARGUMENTS)
kp_script_test(links links_test.py ARGUMENTS)
# It checks every behaviour on both backends, each with as many workers as there are cores.
kp_script_test(readme readme_test.py BUSY TIMEOUT 2400 COST 340 ARGUMENTS ${KP_PROGRAM})
if(KP_MUTANTS)
  add_library(kp_other_date MODULE other_date.cc)
  target_link_libraries(kp_other_date PRIVATE ${CMAKE_DL_LIBS})
  kp_script_test(conform conform_test.py BUSY TIMEOUT 600 COST 50 ARGUMENTS ${KP_PROGRAM} $<TARGET_FILE:kp_other_date>)
else()
  kp_script_test(mutants/absent no_mutants.py ARGUMENTS ${KP_PROGRAM})
endif()
