# The tests of ctest.
enable_testing()
set(KP_PYTHON env KP_PYTHON3=${KP_PYTHON3} ${CMAKE_SOURCE_DIR}/.ci/python)
set(KP_PROGRAM $<TARGET_FILE:kubeproof>)
set(KP_NICE nice -n 5)

# The libraries that have no static form here. Without any, the build also makes the binary of a release.
set(KP_ONLY_SHARED ${KP_CRYPT} ${KP_CRYPTO} ${KP_NGHTTP2} ${KP_PROTOBUF} ${KP_RE2} ${KP_SECCOMP} ${KP_SSL} ${KP_YAML} ${KP_YAML_CPP} ${KP_ZLIB} ${KP_ZSTD})
list(FILTER KP_ONLY_SHARED EXCLUDE REGEX "\\.a$")
list(REMOVE_DUPLICATES KP_ONLY_SHARED)
if(NOT (KP_ONLY_SHARED OR KP_SANITIZE OR KP_FUZZ))
  set(KP_SHIPPED ${CMAKE_BINARY_DIR}/shipped/kubeproof)  # a copy of it, without the rest of the build beside it
  file(MAKE_DIRECTORY ${CMAKE_BINARY_DIR}/shipped)
endif()

# Many tests import the Python package with -B or PYTHONDONTWRITEBYTECODE, and each would compile it again.
file(GLOB KP_PYTHON_MODULES CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/bindings/python/*kubeproof/*.py)
add_custom_command(OUTPUT bytecode.stamp COMMAND ${KP_PYTHON3} -m compileall -q ${KP_PYTHON_MODULES}
                   COMMAND ${CMAKE_COMMAND} -E touch bytecode.stamp DEPENDS ${KP_PYTHON_MODULES} VERBATIM)
add_custom_target(kp_bytecode ALL DEPENDS bytecode.stamp)

# The tests of the first tier that the second one repeats with the binary of a release. Both binaries have the same objects,
# so these are the tests in which static linking can matter: they look up names or users, start the binary again or a
# program that it contains, or enter namespaces. `controls` runs each command that has a verdict.
set(KP_REPEATED agent/containerd agent/undo bindings/ci charts/callers completion conform/quick conformance/company
    conformance/containers conformance/dual-stack controls egress envtest experiments/install experiments/schedule
    hunt/operator/confinement reference/containers/containerd reference/containers/pulls rootless spread
    stock/ControlPlane stock/downloads traced upgrade)

# kp_test(NAME [options] COMMAND WORD...) runs in the build directory.
#   TIMEOUT S   in seconds; 300 by default
#   BUSY        it counts as two tests, because it keeps more than one core busy
#   ALONE       no other test runs at the same time
#   BACKGROUND  it only computes, so one such test at a time uses the CPU time that the others leave
#   COST S      the seconds that it takes; long ones start first
#   PEERS       it is of the second tier, which `./kubeproof test --all` adds
#   NOT_RUN N   the exit code by which it says "not run"; 77 by default
#   CASES       it has cases that are selected and recorded one by one (fixtures/testing/harness/cases.py)
#   FIXTURE     it builds or installs something, and runs before the tests that name it with NEEDS
#   CHECKOUT    it tests the checkout, so it keeps the wrapper's binary, and any change makes its pass stale
#   ENVIRONMENT NAME=VALUE...
#
# A test of the second tier uses the binary of a release. A test of the first tier uses the wrapper's binary. One
# in KP_REPEATED is repeated in the second tier as shipped/NAME.
function(kp_test name)
  cmake_parse_arguments(PARSE_ARGV 1 ARG "ALONE;BACKGROUND;BUSY;CASES;CHECKOUT;FIXTURE;PEERS" "COST;NEEDS;NOT_RUN;TIMEOUT"
                        "COMMAND;ENVIRONMENT")
  list(TRANSFORM ARG_COMMAND REPLACE "^kubeproof$" ${KP_PROGRAM} AT 0)
  set(directory ${CMAKE_BINARY_DIR})
  if(KP_SHIPPED AND KP_PROGRAM IN_LIST ARG_COMMAND AND NOT ARG_CHECKOUT AND (ARG_PEERS OR name IN_LIST KP_REPEATED))
    if(NOT ARG_PEERS)
      kp_add_test(${name})
      set(name shipped/${name})
      set(directory ${CMAKE_BINARY_DIR}/shipped)
      set(ARG_PEERS ON)
    endif()
    list(TRANSFORM ARG_COMMAND REPLACE "^\\$<TARGET_FILE:kubeproof>$" ${KP_SHIPPED})
  endif()
  kp_add_test(${name})
endfunction()

# Adds the test that the variables of kp_test describe.
function(kp_add_test name)
  if(ARG_BACKGROUND)
    list(PREPEND ARG_COMMAND ${KP_NICE})
  endif()
  add_test(NAME ${name} COMMAND ${ARG_COMMAND} WORKING_DIRECTORY ${directory})
  set_tests_properties(${name} PROPERTIES TIMEOUT 300 SKIP_RETURN_CODE 77)
  # No test downloads a release of kubeproof, or one from the Kubernetes project, even if micromamba is missing.
  set_tests_properties(${name} PROPERTIES ENVIRONMENT_MODIFICATION
                       "KUBEPROOF_KUBERNETES_MIRROR=set:off;KUBEPROOF_RELEASES=set:off")
  set_property(TEST ${name} APPEND PROPERTY ENVIRONMENT_MODIFICATION KUBEPROOF_PRIVATE_DIR=set:${CMAKE_BINARY_DIR}/private)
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
    set_property(TEST ${name} APPEND PROPERTY LABELS peers)
  endif()
  if(ARG_CASES)
    set_property(TEST ${name} APPEND PROPERTY LABELS cases)
  endif()
  if(ARG_CHECKOUT)
    set_property(TEST ${name} APPEND PROPERTY LABELS checkout)
  endif()
  if(ARG_FIXTURE)
    set_tests_properties(${name} PROPERTIES FIXTURES_SETUP ${name})
  endif()
  if(ARG_NEEDS)
    set_tests_properties(${name} PROPERTIES FIXTURES_REQUIRED ${ARG_NEEDS})
  endif()
  if(ARG_ENVIRONMENT)
    set_tests_properties(${name} PROPERTIES ENVIRONMENT "${ARG_ENVIRONMENT}")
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
