# The files for other machines, the fuzz targets, and the checks of the repository itself.
include(cmake/one_file.cmake)

get_property(fuzzers GLOBAL PROPERTY KP_FUZZERS)
if(KP_FUZZ)
  add_custom_target(fuzzers DEPENDS ${fuzzers})
elseif(fuzzers AND NOT KP_SANITIZE)
  kp_test(fuzz/build FIXTURE BUSY PEERS TIMEOUT 7200 COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/fuzz --build ${fuzzers})
  kp_test(fuzz NEEDS fuzz/build BUSY PEERS TIMEOUT 2400 COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/fuzz --steps ${KP_FUZZ_STEPS} ${fuzzers})
endif()

kp_script_test(tidy tidy.py BACKGROUND ARGUMENTS)
kp_script_test(tidy/rules tidy_test.py ARGUMENTS)
kp_script_test(lint lint.py BUSY TIMEOUT 2400 COST 40 ARGUMENTS ${CMAKE_BINARY_DIR}/generated)
kp_script_test(build/batches batches_test.py ARGUMENTS)
kp_script_test(build/packages packages_test.py ARGUMENTS ${CMAKE_COMMAND} ${CMAKE_CXX_COMPILER})
kp_script_test(build/systems systems_test.py ARGUMENTS)
kp_script_test(wrapper wrapper_test.py ARGUMENTS)
kp_script_test(wrapper/prebuilt prebuilt_test.py ARGUMENTS)
kp_script_test(cases cases/cases_test.py ARGUMENTS)
kp_script_test(cases/inputs cases/inputs_test.py ARGUMENTS)
kp_script_test(arm64 arm64_test.py ARGUMENTS)
kp_script_test(release releasing/release_test.py ARGUMENTS)
if(KP_SHIPPED AND KP_X86_64 AND CMAKE_BINARY_DIR MATCHES "/release$")
  kp_test(arm64/build ALONE PEERS TIMEOUT 7200 ENVIRONMENT KUBEPROOF_PROGRAM=${KP_SHIPPED} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/arm64 1/12)
endif()
kp_script_test(workflows workflows_test.py CHECKOUT PEERS TIMEOUT 900 ARGUMENTS ${CMAKE_BINARY_DIR}/actionlint)
kp_script_test(links links_test.py ARGUMENTS)
# It checks every behaviour on both backends, each with as many workers as there are cores.
kp_script_test(readme readme_test.py BUSY CHECKOUT TIMEOUT 2400 COST 340 ARGUMENTS ${KP_PROGRAM})
if(KP_MUTANTS)
  add_library(kp_other_date MODULE other_date.cc)
  target_link_libraries(kp_other_date PRIVATE ${CMAKE_DL_LIBS})
  # Nothing can fill the memory of a program that contains its allocator, so this one uses that of the C library.
  kp_main_program(kubeproof-libc-heap bindings/cli)
  kp_script_test(conform conform_test.py BUSY CHECKOUT TIMEOUT 600 COST 50
                 ARGUMENTS ${KP_PROGRAM} $<TARGET_FILE:kp_other_date> $<TARGET_FILE:kubeproof-libc-heap>)
  # No verdict may depend on what new or freed memory contains.
  kp_test(conform/overwritten-heap PEERS TIMEOUT 2400
          COMMAND kubeproof-libc-heap conform --out ${CMAKE_BINARY_DIR}/overwritten-heap)
  set_property(TEST conform/overwritten-heap APPEND
               PROPERTY ENVIRONMENT GLIBC_TUNABLES=glibc.malloc.perturb=165:glibc.malloc.tcache_count=0)
else()
  kp_script_test(mutants/absent no_mutants.py ARGUMENTS ${KP_PROGRAM})
endif()
