# The tests of ctest.
enable_testing()
set(KP_PYTHON ${KP_PYTHON3} -B)
set(KP_PROGRAM $<TARGET_FILE:kubeproof>)
set(KP_NICE nice -n 5)

# kp_test(NAME [options] COMMAND WORD...) runs in the build directory.
#   TIMEOUT S   in seconds; 300 by default
#   BUSY        it counts as two tests, because it keeps more than one core busy
#   ALONE       no other test runs at the same time
#   BACKGROUND  it only computes, so one such test at a time uses the CPU time that the others leave
#   COST S      the seconds that it takes; long ones start first
#   PEERS       it is of the second tier, which `./kubeproof test --all` adds
#   NOT_RUN N   the exit code by which it says "not run"; 77 by default
function(kp_test name)
  cmake_parse_arguments(PARSE_ARGV 1 ARG "ALONE;BACKGROUND;BUSY;PEERS" "COST;TIMEOUT;NOT_RUN" "COMMAND")
  if(ARG_BACKGROUND)
    list(PREPEND ARG_COMMAND ${KP_NICE})
  endif()
  add_test(NAME ${name} COMMAND ${ARG_COMMAND} WORKING_DIRECTORY ${CMAKE_BINARY_DIR})
  set_tests_properties(${name} PROPERTIES TIMEOUT 300 SKIP_RETURN_CODE 77)
  # No test downloads a release of kubeproof, or one from the Kubernetes project, even if micromamba is missing.
  set_tests_properties(${name} PROPERTIES ENVIRONMENT_MODIFICATION
                       "KUBEPROOF_KUBERNETES_MIRROR=set:off;KUBEPROOF_RELEASES=set:off")
  if(ARG_TIMEOUT)
    set_tests_properties(${name} PROPERTIES TIMEOUT ${ARG_TIMEOUT})
  endif()
  if(ARG_COST)
    set_tests_properties(${name} PROPERTIES COST ${ARG_COST})
  endif()
  if(ARG_BACKGROUND)
    set_tests_properties(${name} PROPERTIES TIMEOUT 1500 RESOURCE_LOCK background COST 1000)
  endif()
  if(ARG_NOT_RUN)
    set_tests_properties(${name} PROPERTIES SKIP_RETURN_CODE ${ARG_NOT_RUN})
  endif()
  if(ARG_BUSY)
    set_tests_properties(${name} PROPERTIES PROCESSORS 2)
  endif()
  if(ARG_ALONE)
    set_tests_properties(${name} PROPERTIES RUN_SERIAL TRUE)
  endif()
  if(ARG_PEERS)
    set_tests_properties(${name} PROPERTIES LABELS peers)
  endif()
endfunction()

# kp_script_test(NAME SCRIPT [options] [ARGUMENTS WORD...]) runs a Python script, whose path is relative to this
# directory. Without ARGUMENTS, it gets `--kubeproof PROGRAM`.
function(kp_script_test name script)
  cmake_parse_arguments(PARSE_ARGV 2 ARG "" "" "ARGUMENTS")
  if(NOT "ARGUMENTS" IN_LIST ARGN)
    set(ARG_ARGUMENTS --kubeproof ${KP_PROGRAM})
  endif()
  kp_test(${name} ${ARG_UNPARSED_ARGUMENTS} COMMAND ${KP_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/${script} ${ARG_ARGUMENTS})
endfunction()

# The GoogleTest program of a directory.
function(kp_unit_test folder library)
  set(program ${library}_test)
  add_executable(${program} ${${program}_SOURCES} $<TARGET_OBJECTS:kp_test_environment>)
  target_compile_options(${program} PRIVATE ${KP_COLD})
  kp_link(${program} ${library} ${ARGN} rapidcheck rapidcheck_gtest GTest::gmock GTest::gtest GTest::gtest_main)
  if(KP_PCH)
    target_precompile_headers(${program} REUSE_FROM kp_test_pch)
  endif()
  # Tests of real processes start the program itself.
  foreach(source ${${program}_STARTING})
    kp_define(${source} KP_PROGRAM="${CMAKE_BINARY_DIR}/kubeproof")
    add_dependencies(${program} kubeproof)
  endforeach()
  add_test(NAME ${folder} COMMAND ${program} WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
  # The same draws in every run of the tests; a campaign passes a seed of its own.
  set_tests_properties(${folder} PROPERTIES TIMEOUT 300 ENVIRONMENT "RC_PARAMS=seed=20250101")
endfunction()
