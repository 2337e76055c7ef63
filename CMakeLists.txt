cmake_minimum_required(VERSION 3.25)
project(kubeproof VERSION 0.1.0 LANGUAGES CXX)

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)

option(KP_MUTANTS "Compile functions together with their deliberate bugs (chaos/mutants)" ON)
option(KP_PCH "Precompile the standard headers" OFF)
option(KP_BATCHES "Compile files of a folder together, in half the time" OFF)
option(KP_GRPC_PEER "Build tests that use gRPC++ as an independent client" OFF)
option(KP_FUZZ "Build the *_fuzz.cc with libFuzzer, as the target `fuzzers` (needs clang)" OFF)
option(KP_OPTIMISED "The flags optimise" OFF)
set(KP_DRAWN "" CACHE FILEPATH "More mutants, as chaos/mutants/generate.py draws them")
set(KP_SANITIZE "" CACHE STRING "Sanitizers, as -fsanitize takes them")
set(KP_FUZZ_STEPS 200000 CACHE STRING "Inputs of each fuzz target in the tests")

add_compile_options(-Wall -Wextra -Wno-missing-field-initializers)
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU AND CMAKE_CXX_COMPILER_VERSION MATCHES "^12\\.")
  add_compile_options(-Werror)  # other compilers warn about other things
endif()
set(KP_X86_64 OFF)
if(CMAKE_SYSTEM_PROCESSOR MATCHES "^(x86_64|amd64|AMD64)$")
  set(KP_X86_64 ON)
  add_compile_options(-march=x86-64-v2)
endif()
# A seed gives the same simulation on every processor: char has a sign, and no multiplication is fused with an addition.
add_compile_options(-fsigned-char -ffp-contract=off)
set(woven ${CMAKE_BINARY_DIR}/generated/woven)
if(KP_MUTANTS)
  include_directories(${woven})  # first: a header that has mutants comes from there for everybody
else()
  add_compile_definitions(KP_NO_MUTANTS)
endif()
include_directories(${CMAKE_SOURCE_DIR} ${CMAKE_BINARY_DIR}/generated)
if(KP_OPTIMISED)
  # g++ 12 takes these from its optimiser and is wrong about inlined std::string code (its bugs
  # 105329, 105651, 105562); the dev preset and clang's sanitizers look for the same faults.
  add_compile_options(-Wno-stringop-overread -Wno-stringop-overflow -Wno-array-bounds -Wno-restrict
                      -Wno-maybe-uninitialized -Wno-free-nonheap-object -Wno-dangling-pointer)
  if(CMAKE_CXX_COMPILER_ID STREQUAL GNU)
    # A quarter of the time to compile goes into these, which do next to nothing for code of small functions, and into
    # collecting garbage that fits into memory.
    add_compile_options(-fno-tree-vectorize -fno-tree-pre -fno-tree-tail-merge -fno-gcse -fno-code-hoisting -fno-crossjumping
                        -fno-schedule-insns2 -fno-ipa-cp -fno-ipa-sra -fno-ipa-icf
                        --param=ggc-min-expand=200 --param=ggc-min-heapsize=500000)
  endif()
endif()
if(KP_SANITIZE)
  # Without the checks at each use of a pointer, which take as long to compile as all the others.
  add_compile_options(-fsanitize=${KP_SANITIZE} -fno-sanitize=null,alignment,vptr,object-size -fno-omit-frame-pointer
                      -fno-sanitize-recover=all)
  add_link_options(-fsanitize=${KP_SANITIZE})
endif()

if(KP_FUZZ)
  add_compile_options(-fsanitize=fuzzer-no-link)
endif()

# Clones share what was compiled: no object tells where its sources were.
add_compile_options(-fmacro-prefix-map=${CMAKE_SOURCE_DIR}/=)
find_program(KP_CCACHE ccache)
if(KP_CCACHE AND NOT CMAKE_CXX_COMPILER_LAUNCHER)
  set(launcher ${CMAKE_COMMAND} -E env CCACHE_BASEDIR=${CMAKE_SOURCE_DIR})
  if(KP_PCH)
    # Without the first two, ccache does not keep what a precompiled header touches, and without the others not what is
    # compiled right after CMake wrote it.
    list(APPEND launcher CCACHE_SLOPPINESS=pch_defines,time_macros,include_file_mtime,include_file_ctime)
    list(APPEND launcher CCACHE_PCH_EXTSUM=1)  # see kp_precompile
    add_compile_options(-fpch-preprocess)
  endif()
  set(CMAKE_CXX_COMPILER_LAUNCHER ${launcher} ${KP_CCACHE})
endif()
find_program(KP_MOLD mold)
if(KP_MOLD AND NOT CMAKE_CROSSCOMPILING)
  add_link_options(-fuse-ld=mold)
endif()

find_package(Threads REQUIRED)
find_package(GTest REQUIRED)
find_package(rapidcheck QUIET)  # some distributions do not have it
if(NOT rapidcheck_FOUND)
  message(STATUS "No unit tests: they need rapidcheck")
endif()
enable_testing()

# The static form of a library, if there is one: the program needs fewer files, and starts sooner.
function(kp_find_library variable name)
  find_library(${variable} NAMES lib${name}.a ${name} REQUIRED)
endfunction()
kp_find_library(KP_CRYPT crypt)
kp_find_library(KP_CRYPTO crypto)
kp_find_library(KP_NGHTTP2 nghttp2)
kp_find_library(KP_SECCOMP seccomp)
kp_find_library(KP_SSL ssl)
kp_find_library(KP_YAML yaml-cpp)
kp_find_library(KP_ZLIB z)
kp_find_library(KP_ZSTD zstd)
find_package(re2 CONFIG QUIET)  # newer versions need other libraries besides
if(re2_FOUND)
  set(KP_RE2 re2::re2)
else()
  kp_find_library(KP_RE2 re2)
endif()
find_package(Protobuf CONFIG QUIET)  # it names the libraries that newer versions need besides
if(Protobuf_FOUND)
  set(KP_PROTOBUF protobuf::libprotobuf)
else()
  find_package(Protobuf REQUIRED)
  kp_find_library(KP_PROTOBUF protobuf)
endif()

# One precompiled header for all libraries and one for all tests: a header of each folder's own
# would cost more than it saves.
if(KP_PCH)
  set(standard_headers <algorithm> <array> <charconv> <chrono> <deque> <functional> <map> <memory> <optional> <set>
                       <sstream> <string> <string_view> <utility> <variant> <vector>)
  file(GENERATE OUTPUT ${CMAKE_BINARY_DIR}/generated/pch.cc CONTENT "")
  # No two runs of g++ make the same bytes of a precompiled header. So ccache knows it by a file beside it, which tells
  # what it was made of: what one clone compiled, another one finds.
  function(kp_precompile target)
    target_precompile_headers(${target} PRIVATE ${ARGN})
    list(TRANSFORM ARGN REPLACE "(.+)" "#include \\1\n" OUTPUT_VARIABLE text)
    set(folder ${CMAKE_BINARY_DIR}/CMakeFiles/${target}.dir)
    file(WRITE ${folder}/headers.cc ${text})
    execute_process(COMMAND ${CMAKE_CXX_COMPILER} -std=c++20 -E -P ${folder}/headers.cc OUTPUT_VARIABLE text
                    COMMAND_ERROR_IS_FATAL ANY)
    string(SHA256 sum "${text}")
    file(WRITE ${folder}/cmake_pch.hxx.gch.sum ${sum})
  endfunction()

  add_library(kp_pch OBJECT ${CMAKE_BINARY_DIR}/generated/pch.cc)
  kp_precompile(kp_pch ${standard_headers})
  add_library(kp_test_pch OBJECT ${CMAKE_BINARY_DIR}/generated/pch.cc)
  target_compile_options(kp_test_pch PRIVATE -Og)
  target_link_libraries(kp_test_pch PRIVATE GTest::gtest)
  kp_precompile(kp_test_pch <gtest/gtest.h> ${standard_headers})
  # A newer version of what they include must be noticed.
  find_path(KP_GTEST_HEADERS gtest/gtest.h)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${KP_GTEST_HEADERS}/gtest/gtest.h ${CMAKE_CXX_COMPILER})
endif()

# A part of every test program.
add_library(kp_test_environment OBJECT chaos/mutants/test_environment.cc)
target_compile_options(kp_test_environment PRIVATE -Og)
target_link_libraries(kp_test_environment PRIVATE GTest::gtest)

if(KP_BATCHES)
  # The wrapper does the same before each build; what has changed makes CMake run again.
  set(batches ${CMAKE_BINARY_DIR}/generated/batches.cmake)
  execute_process(COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/.ci/batches.py ${batches} COMMAND_ERROR_IS_FATAL ANY)
  include(${batches})
endif()
if(KP_BATCHES OR KP_MUTANTS)
  add_compile_options(-Wno-subobject-linkage)  # it takes what is compiled by another name for headers
endif()

# Sources that have mutants are compiled as chaos/mutants/weave.py copies them, in which each can be switched on.
set(KP_WOVEN)
if(KP_MUTANTS)
  set(weave /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/chaos/mutants/weave.py)
  file(GLOB mutants CONFIGURE_DEPENDS RELATIVE ${CMAKE_SOURCE_DIR} ${CMAKE_SOURCE_DIR}/chaos/mutants/*.yaml)
  list(APPEND mutants ${KP_DRAWN})
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${mutants})
  execute_process(COMMAND ${weave} --list ${CMAKE_SOURCE_DIR} ${mutants} OUTPUT_VARIABLE KP_WOVEN
                  OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
  string(REPLACE "\n" ";" KP_WOVEN "${KP_WOVEN}")
  list(TRANSFORM KP_WOVEN PREPEND ${woven}/ OUTPUT_VARIABLE copies)
  file(GLOB weaver CONFIGURE_DEPENDS RELATIVE ${CMAKE_SOURCE_DIR} ${CMAKE_SOURCE_DIR}/chaos/mutants/*.py)
  add_custom_command(OUTPUT ${copies} ${woven}/mutants.cc
    COMMAND ${weave} ${CMAKE_SOURCE_DIR} ${woven} ${mutants}
    WORKING_DIRECTORY ${CMAKE_SOURCE_DIR}
    DEPENDS ${KP_WOVEN} ${weaver} ${mutants}
    COMMENT "Weaving mutants"
    VERBATIM)
  add_custom_target(kp_woven DEPENDS ${copies} ${woven}/mutants.cc)
endif()

# Names the copies in place of their originals, compiled in the same batches.
function(kp_weave list)
  set(result)
  foreach(source ${${list}})
    file(RELATIVE_PATH name ${CMAKE_SOURCE_DIR} ${source})
    if(name IN_LIST KP_WOVEN)
      get_source_file_property(group ${source} UNITY_GROUP)
      set(source ${woven}/${name})
      if(group)
        set_source_files_properties(${source} PROPERTIES UNITY_GROUP ${group})
      endif()
    endif()
    list(APPEND result ${source})
  endforeach()
  set(${list} ${result} PARENT_SCOPE)
endfunction()

# A folder is one library, made of its *.cc; its *_test.cc make one test program.
#   kp_folder(reference/store DEPENDS reference/raft LIBS ${KP_SSL})
# makes kp_reference_store, and kp_reference_store_test where there are tests. Names of DEPENDS are
# folders. Each NAME_fuzz.cc is a fuzz target of its own, built by the fuzz preset only.
#   LIGHT     for code that no run spends its time in: optimised less, which takes two thirds of the time
#   WHOLE     for code that registers itself: programs get every object, referred to or not
#   RECURSE   takes the folders below in, but not a program's: that has a main.cc
function(kp_folder folder)
  cmake_parse_arguments(ARG "LIGHT;WHOLE;RECURSE" "" "DEPENDS;LIBS;TEST_DEPENDS;TEST_LIBS;SOURCES" ${ARGN})
  kp_libraries(dependencies ${ARG_DEPENDS})
  kp_libraries(test_dependencies ${ARG_TEST_DEPENDS})
  string(REPLACE "/" "_" library kp_${folder})
  set(glob GLOB)
  if(ARG_RECURSE)
    set(glob GLOB_RECURSE)
  endif()
  file(${glob} sources CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/${folder}/*.cc)
  set(programs ${sources})
  list(FILTER programs INCLUDE REGEX "${folder}/.+/main\\.cc$")
  foreach(program ${programs})
    get_filename_component(below ${program} DIRECTORY)
    list(FILTER sources EXCLUDE REGEX "^${below}/")
  endforeach()
  set(tests ${sources})
  list(FILTER tests INCLUDE REGEX "_test\\.cc$")
  set(fuzzers ${sources})
  list(FILTER fuzzers INCLUDE REGEX "_fuzz\\.cc$")
  list(FILTER sources EXCLUDE REGEX "(_test|_fuzz|/main)\\.cc$")
  list(APPEND sources ${ARG_SOURCES})

  if(sources)
    kp_weave(sources)
    add_library(${library} STATIC ${sources})
    if(KP_MUTANTS)
      add_dependencies(${library} kp_woven)
    endif()
    set_target_properties(${library} PROPERTIES UNITY_BUILD ${KP_BATCHES} UNITY_BUILD_MODE GROUP)
    target_link_libraries(${library} PUBLIC ${dependencies} ${ARG_LIBS})
    if(ARG_LIGHT)
      kp_light(${library})
    endif()
    if(KP_PCH)
      target_precompile_headers(${library} REUSE_FROM kp_pch)
    endif()
  else()
    add_library(${library} INTERFACE)
    target_link_libraries(${library} INTERFACE ${dependencies} ${ARG_LIBS})
  endif()
  if(ARG_WHOLE AND sources)
    set_property(GLOBAL APPEND PROPERTY KP_WHOLE ${library})
  endif()

  if(tests AND rapidcheck_FOUND)
    add_executable(${library}_test ${tests} $<TARGET_OBJECTS:kp_test_environment>)
    set_target_properties(${library}_test PROPERTIES UNITY_BUILD ${KP_BATCHES} UNITY_BUILD_MODE GROUP)
    target_compile_options(${library}_test PRIVATE -Og)
    kp_link(${library}_test ${library} ${test_dependencies} ${ARG_TEST_LIBS} rapidcheck rapidcheck_gtest GTest::gmock
            GTest::gtest GTest::gtest_main)
    if(KP_PCH)
      target_precompile_headers(${library}_test REUSE_FROM kp_test_pch)
    endif()
    add_test(NAME ${folder} COMMAND ${library}_test WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
    # The same draws in every run of the tests; a campaign passes a seed of its own.
    set_tests_properties(${folder} PROPERTIES TIMEOUT 300 ENVIRONMENT "RC_PARAMS=seed=20250101")
  endif()

  foreach(source ${fuzzers})
    get_filename_component(name ${source} NAME_WE)
    set_property(GLOBAL APPEND PROPERTY KP_FUZZERS ${name})
    if(KP_FUZZ)
      add_executable(${name} EXCLUDE_FROM_ALL ${source})
      kp_link(${name} ${library} ${test_dependencies})
      target_link_options(${name} PRIVATE -fsanitize=fuzzer)
    endif()
  endforeach()
endfunction()

function(kp_light target)
  if(KP_OPTIMISED)
    target_compile_options(${target} PRIVATE -O1)
  endif()
endfunction()

function(kp_libraries result)
  set(libraries)
  foreach(folder ${ARGN})
    string(REPLACE "/" "_" library kp_${folder})
    list(APPEND libraries ${library})
  endforeach()
  set(${result} ${libraries} PARENT_SCOPE)
endfunction()

# target_link_libraries for programs, which minds kp_folder's WHOLE.
function(kp_link program)
  get_property(whole_libraries GLOBAL PROPERTY KP_WHOLE)
  foreach(library ${ARGN})
    if(library IN_LIST whole_libraries)
      target_link_libraries(${program} PRIVATE $<LINK_LIBRARY:WHOLE_ARCHIVE,${library}>)
    else()
      target_link_libraries(${program} PRIVATE ${library})
    endif()
  endforeach()
endfunction()

# kp_proto(etcd_proto reference/store/etcd.proto) makes a library of the generated code; include it
# as "reference/store/etcd.pb.h", in .cc files only.
function(kp_proto target proto)
  string(REGEX REPLACE "\\.proto$" ".pb" stem ${CMAKE_BINARY_DIR}/generated/${proto})
  add_custom_command(
    OUTPUT ${stem}.cc ${stem}.h
    COMMAND ${CMAKE_COMMAND} -E make_directory ${CMAKE_BINARY_DIR}/generated
    COMMAND protobuf::protoc -I ${CMAKE_SOURCE_DIR} --cpp_out=${CMAKE_BINARY_DIR}/generated ${proto}
    WORKING_DIRECTORY ${CMAKE_SOURCE_DIR}
    DEPENDS ${CMAKE_SOURCE_DIR}/${proto}
    COMMENT "Generating ${proto}"
    VERBATIM)
  add_library(${target} STATIC ${stem}.cc ${stem}.h)
  target_compile_options(${target} PRIVATE -w)
  target_link_libraries(${target} PUBLIC ${KP_PROTOBUF})
endfunction()

# kp_embed(generated/catalogue_data.cc kp::conformance CatalogueFiles FILE...) writes a source file
# that defines `std::vector<std::pair<std::string_view, std::string_view>> CatalogueFiles()`: name
# and text of each file, in the order of the names. Paths are from the source root.
function(kp_embed output namespace function)
  list(SORT ARGN)
  set(files)
  foreach(file ${ARGN})
    list(APPEND files ${CMAKE_SOURCE_DIR}/${file})
  endforeach()
  string(REPLACE ";" "|" names "${ARGN}")
  add_custom_command(
    OUTPUT ${CMAKE_BINARY_DIR}/${output}
    COMMAND ${CMAKE_COMMAND} -D OUTPUT=${CMAKE_BINARY_DIR}/${output} -D NAMESPACE=${namespace} -D FUNCTION=${function}
            -D FILES=${names} -P ${CMAKE_SOURCE_DIR}/.ci/embed.cmake
    WORKING_DIRECTORY ${CMAKE_SOURCE_DIR}
    DEPENDS ${files} ${CMAKE_SOURCE_DIR}/.ci/embed.cmake
    COMMENT "Embedding ${function}"
    VERBATIM)
endfunction()

# kp_static_program(pod-supervisor SOURCES main.cc FOLDERS reference/base) makes a program that needs no library at
# run time. Of the folders' libraries it takes what it calls, without what those depend on.
function(kp_static_program name)
  cmake_parse_arguments(ARG "" "" "SOURCES;FOLDERS" ${ARGN})
  add_executable(${name} ${ARG_SOURCES})
  kp_libraries(libraries ${ARG_FOLDERS})
  foreach(library ${libraries})
    add_dependencies(${name} ${library})
    target_link_libraries(${name} PRIVATE $<TARGET_FILE:${library}>)
  endforeach()
  if(KP_SANITIZE AND ARG_FOLDERS)
    return()  # sanitizers need their libraries; this one runs where they are
  endif()
  target_compile_options(${name} PRIVATE -Os -fno-sanitize=all -ffunction-sections)
  target_link_options(${name} PRIVATE -static -fno-sanitize=all -Wl,--gc-sections -s)
endfunction()

# Makes the program part of what `source` becomes; see reference/base/embed.h.
function(kp_embed_program source definition program)
  set_source_files_properties(${source} ${woven}/${source} PROPERTIES
    COMPILE_DEFINITIONS "${definition}=\"${CMAKE_BINARY_DIR}/${program}\"" OBJECT_DEPENDS ${CMAKE_BINARY_DIR}/${program})
endfunction()

kp_folder(reference/base LIBS ${KP_CRYPTO})
set_target_properties(kp_reference_base PROPERTIES UNITY_BUILD OFF)  # static programs take parts of it
# The schemas of the kinds become strings of the library.
file(GLOB schemas CONFIGURE_DEPENDS RELATIVE ${CMAKE_SOURCE_DIR} ${CMAKE_SOURCE_DIR}/reference/api/schemas/*.schema)
kp_embed(generated/api_schemas.cc kp::api EmbeddedSchemas ${schemas})
# And each kind that is stored becomes a constant of reference/client/resources.h.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${schemas})
set(OUTPUT ${CMAKE_BINARY_DIR}/generated/reference/client/stored_resources.h)
include(.ci/resources.cmake)
kp_folder(reference/api RECURSE DEPENDS reference/base LIBS ${KP_YAML}
          SOURCES ${CMAKE_BINARY_DIR}/generated/api_schemas.cc)

kp_folder(reference/cel RECURSE DEPENDS reference/api LIBS ${KP_RE2})
kp_folder(reference/custom DEPENDS reference/cel)
kp_folder(reference/raft DEPENDS reference/base)
kp_folder(reference/wire DEPENDS reference/base LIBS ${KP_SSL} ${KP_CRYPTO} ${KP_NGHTTP2} ${KP_ZLIB})
kp_folder(reference/runtime DEPENDS reference/base TEST_DEPENDS reference/runtime/posix reference/runtime/sim)
kp_folder(reference/runtime/posix DEPENDS reference/runtime LIBS Threads::Threads)
kp_folder(reference/runtime/sim DEPENDS reference/runtime)
kp_folder(reference/metrics DEPENDS reference/runtime TEST_DEPENDS reference/runtime/sim)
kp_folder(reference/transport DEPENDS reference/wire reference/runtime TEST_DEPENDS reference/runtime/sim
          reference/runtime/posix)
if(KP_GRPC_PEER)
  find_package(gRPC REQUIRED)
  target_compile_definitions(kp_reference_transport_test PRIVATE KP_GRPC_PEER)
  target_link_libraries(kp_reference_transport_test PRIVATE gRPC::grpc++)
endif()
kp_proto(kp_kv_proto reference/store/kv.proto)
kp_proto(kp_etcd_proto reference/store/etcd.proto)
target_link_libraries(kp_etcd_proto PUBLIC kp_kv_proto)
foreach(service auth lock election)
  kp_proto(kp_${service}_proto reference/store/${service}.proto)
  target_link_libraries(kp_${service}_proto PUBLIC kp_etcd_proto)
  add_dependencies(kp_${service}_proto kp_etcd_proto)
  kp_light(kp_${service}_proto)
endforeach()
kp_folder(reference/store RECURSE DEPENDS reference/metrics reference/raft reference/transport
          LIBS kp_auth_proto kp_lock_proto kp_election_proto kp_etcd_proto ${KP_CRYPT}
          TEST_DEPENDS reference/client reference/runtime/sim reference/runtime/posix)
kp_folder(reference/client DEPENDS reference/api reference/metrics reference/transport LIBS kp_etcd_proto
          TEST_DEPENDS reference/store reference/runtime/sim reference/runtime/posix)
kp_folder(reference/metrics/serving LIGHT DEPENDS reference/client)
kp_folder(reference/metrics/state LIGHT DEPENDS reference/client)
kp_proto(kp_csi_proto reference/client/csi/csi.proto)
kp_proto(kp_csi_registration_proto reference/client/csi/registration.proto)
kp_light(kp_csi_proto)
kp_light(kp_csi_registration_proto)
kp_folder(reference/client/csi LIGHT DEPENDS reference/client LIBS kp_csi_proto kp_csi_registration_proto)
kp_folder(reference/controllers RECURSE DEPENDS reference/client/csi reference/custom TEST_DEPENDS reference/runtime/sim)
kp_folder(reference/scheduler RECURSE WHOLE DEPENDS reference/cel reference/client TEST_DEPENDS reference/runtime/sim)
kp_folder(reference/apiserver RECURSE DEPENDS reference/custom reference/client TEST_DEPENDS reference/runtime/sim)
kp_folder(reference/addons/dns LIGHT DEPENDS reference/client TEST_DEPENDS reference/runtime/posix reference/runtime/sim)
kp_embed(generated/federation_definition.cc kp::federation EmbeddedDefinition reference/addons/federation/placements.yaml)
kp_folder(reference/addons/federation LIGHT DEPENDS reference/client SOURCES ${CMAKE_BINARY_DIR}/generated/federation_definition.cc)
kp_folder(reference/addons/ingress RECURSE DEPENDS reference/client LIBS ${KP_RE2}
          TEST_DEPENDS reference/runtime/posix reference/runtime/sim)
kp_proto(kp_dra_proto reference/kubelet/devices/dra.proto)
kp_light(kp_dra_proto)
kp_folder(reference/kubelet RECURSE DEPENDS reference/client/csi reference/metrics/serving LIBS kp_dra_proto
          TEST_DEPENDS reference/apiserver reference/runtime/posix reference/runtime/sim)

# The container runtime. Two programs travel inside of `kubeproof`: the supervisor that each pod has, and what the
# test image holds. They need no file but their own.
kp_folder(reference/containers/kernel LIGHT DEPENDS reference/base)
kp_folder(reference/containers/images LIGHT DEPENDS reference/api reference/containers/kernel LIBS ${KP_ZLIB} ${KP_ZSTD})
kp_folder(reference/containers/traced LIGHT DEPENDS reference/containers/kernel)
kp_folder(reference/containers/supervisor LIGHT DEPENDS reference/containers/traced)
kp_static_program(pod-supervisor SOURCES reference/containers/supervisor/main.cc
                  FOLDERS reference/containers/supervisor reference/containers/traced reference/containers/kernel
                          reference/base)
kp_folder(reference/containers/registry LIGHT DEPENDS reference/transport reference/containers/images
          TEST_DEPENDS reference/runtime/posix reference/runtime/sim)
kp_folder(reference/containers LIGHT DEPENDS reference/kubelet reference/containers/registry reference/containers/traced
          LIBS ${KP_SECCOMP}
          TEST_DEPENDS reference/runtime/posix reference/runtime/sim)
kp_embed_program(reference/containers/runtime/supervisor_process.cc KP_SUPERVISOR pod-supervisor)
kp_proto(kp_cri_proto reference/containers/cri/runtime.proto)
kp_light(kp_cri_proto)
kp_folder(reference/containers/cri LIGHT DEPENDS reference/containers LIBS kp_cri_proto
          TEST_DEPENDS reference/runtime/posix reference/runtime/sim)
kp_folder(reference/proxy LIGHT DEPENDS reference/client TEST_DEPENDS reference/runtime/sim)
kp_folder(reference/proxy/kernel LIGHT DEPENDS reference/proxy reference/containers
          TEST_DEPENDS reference/runtime/posix reference/runtime/sim)
kp_folder(reference/addons/balancer LIGHT DEPENDS reference/client TEST_DEPENDS reference/runtime/sim)
kp_folder(reference/addons/balancer/kernel LIGHT DEPENDS reference/addons/balancer reference/containers)
kp_folder(reference/addons/bgp LIGHT DEPENDS reference/client TEST_DEPENDS reference/runtime/sim)
kp_folder(reference/addons/firewall LIGHT DEPENDS reference/proxy TEST_DEPENDS reference/runtime/sim reference/proxy/kernel)
file(GLOB testpod CONFIGURE_DEPENDS RELATIVE ${CMAKE_SOURCE_DIR} fixtures/testpod/*.cc)
kp_static_program(testpod SOURCES ${testpod})
if(KP_X86_64)
  target_compile_options(testpod PRIVATE -march=x86-64)  # other clusters' nodes may be older, or emulated
endif()
kp_embed_program(fixtures/cluster/bundled_images.cc KP_TESTPOD testpod)

file(GLOB catalogue CONFIGURE_DEPENDS RELATIVE ${CMAKE_SOURCE_DIR} conformance/catalogue/*.yaml)
kp_embed(generated/conformance_catalogue.cc kp::conformance EmbeddedCatalogue ${catalogue})
file(GLOB page CONFIGURE_DEPENDS RELATIVE ${CMAKE_SOURCE_DIR} reports/page/*)
kp_embed(generated/reports_page.cc kp::reports EmbeddedPage ${page})
kp_folder(reports LIGHT DEPENDS reference/base properties/history SOURCES ${CMAKE_BINARY_DIR}/generated/reports_page.cc)
if(rapidcheck_FOUND)
  kp_folder(properties/api LIGHT DEPENDS reference/api LIBS rapidcheck)
endif()
kp_folder(properties/controllers LIGHT DEPENDS reference/controllers reference/runtime/sim)
kp_folder(fixtures LIGHT RECURSE DEPENDS reference/apiserver reference/containers/cri reference/controllers reference/addons/dns
          reference/addons/firewall reference/kubelet reference/proxy reference/proxy/kernel reference/scheduler reference/store
          reference/addons/balancer/kernel reference/addons/bgp reference/addons/federation reference/addons/ingress reference/metrics/state
          reference/runtime/posix reference/runtime/sim)
file(GLOB expected CONFIGURE_DEPENDS RELATIVE ${CMAKE_SOURCE_DIR} conformance/expected/*.yaml)
kp_embed(generated/conformance_expected.cc kp::conformance EmbeddedDeviations ${expected})
kp_embed(generated/conformance_shell.cc kp::conformance EmbeddedShellScript fixtures/testpod/testpod.sh)
kp_folder(conformance LIGHT DEPENDS reference/base fixtures reports LIBS ${KP_YAML} GTest::gtest
          SOURCES ${CMAKE_BINARY_DIR}/generated/conformance_catalogue.cc
                  ${CMAKE_BINARY_DIR}/generated/conformance_expected.cc
                  ${CMAKE_BINARY_DIR}/generated/conformance_shell.cc)
file(GLOB_RECURSE manifests CONFIGURE_DEPENDS RELATIVE ${CMAKE_SOURCE_DIR} fixtures/manifests/roadmap/*.yaml)
kp_embed(generated/conformance_manifests.cc kp::conformance EmbeddedManifests ${manifests})
kp_folder(conformance/behaviours LIGHT WHOLE RECURSE DEPENDS conformance fixtures
          SOURCES ${CMAKE_BINARY_DIR}/generated/conformance_manifests.cc)

kp_folder(properties/history DEPENDS reference/api reference/raft)
kp_folder(properties/generators DEPENDS properties/history)
kp_folder(properties/linearizability RECURSE DEPENDS properties/history)
kp_folder(properties/checkers RECURSE DEPENDS properties/linearizability)
kp_folder(properties/raft DEPENDS reference/base reference/raft)
file(GLOB samples CONFIGURE_DEPENDS RELATIVE ${CMAKE_SOURCE_DIR} properties/requests/fields/samples/*.yaml)
kp_embed(generated/requests_samples.cc kp::requests EmbeddedSamples ${samples})
kp_folder(properties/requests LIGHT RECURSE DEPENDS reference/api reference/wire TEST_DEPENDS reference/apiserver
          SOURCES ${CMAKE_BINARY_DIR}/generated/requests_samples.cc)
kp_folder(properties/store LIGHT DEPENDS reference/store reference/client reference/runtime/sim)
kp_folder(properties/wal LIGHT DEPENDS reference/store reference/runtime/sim)
kp_folder(properties/wire LIGHT DEPENDS reference/wire)
kp_folder(properties LIGHT DEPENDS properties/checkers properties/controllers properties/raft properties/store
                             properties/wal properties/wire)
set(mutants_list)
if(KP_MUTANTS)
  set(mutants_list ${woven}/mutants.cc)
endif()
kp_folder(chaos LIGHT DEPENDS reference/base SOURCES ${mutants_list})
kp_folder(properties/workloads LIGHT DEPENDS properties/history fixtures)
kp_folder(chaos/faults LIGHT DEPENDS fixtures reports LIBS kp_etcd_proto)
kp_folder(chaos/run LIGHT DEPENDS chaos/faults fixtures properties/generators properties/workloads properties/checkers)
kp_folder(chaos/shrink LIGHT DEPENDS chaos/run)
kp_folder(chaos/operators LIGHT DEPENDS fixtures)
file(GLOB experiments CONFIGURE_DEPENDS RELATIVE ${CMAKE_SOURCE_DIR} chaos/experiments/*.yaml)
kp_embed(generated/chaos_experiments.cc kp::chaos EmbeddedExperiments ${experiments})
kp_embed(generated/chaos_experiment_schema.cc kp::chaos EmbeddedSchema chaos/experiments/runner/schema.yaml)
kp_folder(chaos/agent LIGHT RECURSE DEPENDS reference/containers reference/addons/dns reference/proxy/kernel TEST_DEPENDS reference/runtime/posix)
kp_folder(chaos/experiments/api LIGHT DEPENDS chaos/operators fixtures)
kp_folder(chaos/experiments/runner LIGHT DEPENDS chaos/agent chaos/experiments/api chaos/operators chaos/run reference/custom reports
          SOURCES ${CMAKE_BINARY_DIR}/generated/chaos_experiments.cc ${CMAKE_BINARY_DIR}/generated/chaos_experiment_schema.cc)
kp_folder(chaos/experiments/interop LIGHT DEPENDS chaos/experiments/runner)
kp_folder(chaos/experiments/schedule LIGHT DEPENDS chaos/experiments/runner)
kp_folder(chaos/experiments/upgrade LIGHT DEPENDS chaos/experiments/runner)
kp_folder(chaos/hunt LIGHT DEPENDS chaos/faults fixtures properties/history LIBS kp_auth_proto kp_etcd_proto)
file(GLOB scenarios CONFIGURE_DEPENDS RELATIVE ${CMAKE_SOURCE_DIR} fixtures/scenarios/*.yaml)
kp_embed(generated/cli_scenarios.cc kp::cli EmbeddedScenarios ${scenarios})
kp_embed(generated/cli_upgrades.cc kp::cli EmbeddedUpgrades chaos/experiments/upgrade/bundled.yaml
         chaos/experiments/upgrade/watched.yaml)
kp_embed(generated/cli_cel_peer.cc kp::cli EmbeddedCelPeer reports/bench/cel_go/go.mod
         reports/bench/cel_go/go.sum reports/bench/cel_go/main.go)
set(monitoring alerts.yml dashboard.json pods/prometheus.yaml pods/rsyslog.yaml prometheus-files.yml prometheus.yml rsyslog.conf)
list(TRANSFORM monitoring PREPEND fixtures/monitoring/)
kp_embed(generated/cli_monitoring.cc kp::cli EmbeddedMonitoring ${monitoring})
kp_embed(generated/cli_uncited.cc kp::cli EmbeddedUncited conformance/uncited.yaml)
kp_embed(generated/cli_confirmations.cc kp::cli EmbeddedConfirmations conformance/releases/confirmed.txt)
kp_folder(bindings/cli LIGHT RECURSE SOURCES ${CMAKE_BINARY_DIR}/generated/cli_scenarios.cc
                                             ${CMAKE_BINARY_DIR}/generated/cli_monitoring.cc
                                             ${CMAKE_BINARY_DIR}/generated/cli_uncited.cc
                                             ${CMAKE_BINARY_DIR}/generated/cli_confirmations.cc
                                             ${CMAKE_BINARY_DIR}/generated/cli_upgrades.cc
                                             ${CMAKE_BINARY_DIR}/generated/cli_cel_peer.cc
          DEPENDS reference/containers/cri reference/proxy/kernel fixtures conformance chaos chaos/experiments/runner chaos/hunt chaos/operators chaos/shrink properties
                                 chaos/experiments/interop chaos/experiments/schedule chaos/experiments/upgrade
                                 properties/checkers properties/generators properties/requests reports
          TEST_DEPENDS conformance/behaviours)
add_executable(kubeproof bindings/cli/main.cc)
kp_link(kubeproof kp_bindings_cli kp_conformance_behaviours)
# Objects come and go all the time. With this allocator a simulated cluster takes two thirds of the processor time that
# it takes with glibc's, and a put of the store as well, for some megabytes more in each process.
find_library(KP_TCMALLOC NAMES libtcmalloc_minimal.so.4)
if(KP_TCMALLOC AND NOT KP_SANITIZE)
  target_link_libraries(kubeproof PRIVATE ${KP_TCMALLOC})
endif()
set_source_files_properties(bindings/cli/cmd_version.cc ${woven}/bindings/cli/cmd_version.cc PROPERTIES COMPILE_DEFINITIONS
                            KP_VERSION="${PROJECT_VERSION}")
include(bindings/python/module.cmake)
include(.ci/one_file.cmake)
# That it works, not how fast it is.
add_test(NAME bench COMMAND kubeproof bench chaos generators custom envtest jobs nodes scheduler sim run store --quick --rounds=1)

# Faults on real processes; the simulated ones are tested beside the code.
add_test(NAME run COMMAND kubeproof run --backend process --workload cas-register --clients 5 --rate 200 --time 3s
                          --nemesis kill:leader:every=1500ms:for=500ms --output run-on-processes)
set_tests_properties(run PROPERTIES PROCESSORS 2 TIMEOUT 120)

# A few cycles; the long run is for people: `kubeproof torture store --cycles 500`.
add_test(NAME torture COMMAND kubeproof torture store --cycles 8 --members 3)
set_tests_properties(torture PROPERTIES PROCESSORS 2 TIMEOUT 300)

# Tests of real processes start the program itself.
set_source_files_properties(fixtures/processes/process_cluster_test.cc fixtures/stores/foreign_store_test.cc
                            fixtures/stores/store_cluster_test.cc chaos/hunt/hunt_test.cc
                            chaos/experiments/runner/steady_state_test.cc fixtures/clients/service_browser_test.cc
                            PROPERTIES COMPILE_DEFINITIONS KP_PROGRAM="$<TARGET_FILE:kubeproof>")
if(rapidcheck_FOUND)
  add_dependencies(kp_fixtures_test kubeproof)
  add_dependencies(kp_chaos_hunt_test kubeproof)
  add_dependencies(kp_chaos_experiments_runner_test kubeproof)
  add_test(NAME older_kernel COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/conformance/e2e/older_kernel_test.py
                                     --kubeproof $<TARGET_FILE:kubeproof>
                                     --containers $<TARGET_FILE:kp_reference_containers_test>)
  set_tests_properties(older_kernel PROPERTIES PROCESSORS 2 TIMEOUT 300)
  add_test(NAME reference/containers/traced/runtime
           COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/fixtures/ordinary_container.py
                   $<TARGET_FILE:kp_reference_containers_test> --gtest_filter=ProcessRuntimeTest.*)
  add_test(NAME reference/api/upstream COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/reference/api/upstream_test.py
                                               $<TARGET_FILE:kp_reference_api_test>)
  set_tests_properties(reference/api/upstream PROPERTIES TIMEOUT 300 SKIP_RETURN_CODE 77)
  add_test(NAME reference/cel/upstream COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/reference/cel/upstream_test.py
                                               $<TARGET_FILE:kp_reference_cel_test>)
  set_tests_properties(reference/cel/upstream PROPERTIES TIMEOUT 300 SKIP_RETURN_CODE 77)
  add_test(NAME reference/apiserver/admission/upstream
           COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/reference/apiserver/admission/upstream_test.py
                   $<TARGET_FILE:kp_reference_apiserver_test>)
  set_tests_properties(reference/apiserver/admission/upstream PROPERTIES TIMEOUT 300 SKIP_RETURN_CODE 77)
endif()

get_property(fuzzers GLOBAL PROPERTY KP_FUZZERS)
if(KP_FUZZ)
  add_custom_target(fuzzers DEPENDS ${fuzzers})
  # No fuzzer calls these: they are only linked, and compile in a third of the time without sanitizers.
  foreach(library kp_reference_client kp_reference_transport kp_reference_runtime kp_reference_runtime_posix
                  kp_reference_runtime_sim kp_kv_proto kp_etcd_proto kp_auth_proto kp_lock_proto kp_election_proto)
    target_compile_options(${library} PRIVATE -O0 -g0 -fno-sanitize=all)
  endforeach()
elseif(fuzzers AND NOT KP_SANITIZE)
  add_test(NAME fuzz COMMAND ${CMAKE_SOURCE_DIR}/.ci/fuzz --steps ${KP_FUZZ_STEPS} ${fuzzers})
  # It builds the fuzz preset, so it takes the machine; 77 says that clang is missing.
  set_tests_properties(fuzz PROPERTIES PROCESSORS 2 TIMEOUT 2400 SKIP_RETURN_CODE 77)
endif()

# Debian's interpreter by its full name: another python3 may come first on PATH.
add_test(NAME tidy COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/.ci/tidy.py)
add_test(NAME lint COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/.ci/lint.py ${CMAKE_BINARY_DIR}/generated)
set_tests_properties(lint PROPERTIES PROCESSORS 2 TIMEOUT 2400 SKIP_RETURN_CODE 77)
add_test(NAME tidy/rules COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/.ci/tidy_test.py)
add_test(NAME build/batches COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/.ci/batches_test.py)
add_test(NAME conformance/kubectl COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/conformance/kubectl/kubectl_test.py
                                          --kubeproof $<TARGET_FILE:kubeproof>)
set_tests_properties(conformance/kubectl PROPERTIES PROCESSORS 2 TIMEOUT 600 SKIP_RETURN_CODE 77)
add_test(NAME conformance/by_hand COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/conformance/kubectl/by_hand_test.py
                                          --kubeproof $<TARGET_FILE:kubeproof>)
set_tests_properties(conformance/by_hand PROPERTIES TIMEOUT 300)
# With real packets: the rules of each node, from the API to its kernel.
add_test(NAME conformance/policies
         COMMAND kubeproof conform --backend process --real-containers --out ${CMAKE_BINARY_DIR}/policies
                 --id services/policies/add-up,services/policies/ask-both-sides,services/policies/leave-the-own-node-out)
set_tests_properties(conformance/policies PROPERTIES PROCESSORS 2 TIMEOUT 200 SKIP_RETURN_CODE 3)
# The same with IPv6 beside IPv4, and with pods that CNI plugins connect.
add_test(NAME conformance/dual-stack
         COMMAND kubeproof conform --backend process --real-containers --ip-family dual --out ${CMAKE_BINARY_DIR}/dual-stack
                 --id services/dual-stack/pods-reach-each-other-by-both-families,services/policies/keep-clients-out-in-both-families)
add_test(NAME conformance/pod-networks
         COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/conformance/e2e/pod_networks_test.py --kubeproof $<TARGET_FILE:kubeproof>)
set_tests_properties(conformance/dual-stack PROPERTIES PROCESSORS 2 TIMEOUT 200 SKIP_RETURN_CODE 3)
set_tests_properties(conformance/pod-networks PROPERTIES TIMEOUT 300 SKIP_RETURN_CODE 77)
add_test(NAME compare COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/bindings/cli/compare/compare_test.py
                              --kubeproof $<TARGET_FILE:kubeproof>)
set_tests_properties(compare PROPERTIES PROCESSORS 2 TIMEOUT 300)
add_test(NAME conform/remote COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/bindings/cli/conform/remote_test.py
                                     --kubeproof $<TARGET_FILE:kubeproof>)
set_tests_properties(conform/remote PROPERTIES PROCESSORS 2 TIMEOUT 300)
add_test(NAME nodes COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/conformance/e2e/nodes_test.py
                            --kubeproof $<TARGET_FILE:kubeproof>)
set_tests_properties(nodes PROPERTIES PROCESSORS 2 TIMEOUT 300)
add_test(NAME envtest COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/conformance/e2e/envtest_test.py
                              --kubeproof $<TARGET_FILE:kubeproof>)
set_tests_properties(envtest PROPERTIES PROCESSORS 2 TIMEOUT 300)
add_test(NAME watch_crds COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/conformance/e2e/watch_crds_test.py
                                 --kubeproof $<TARGET_FILE:kubeproof>)
set_tests_properties(watch_crds PROPERTIES PROCESSORS 2 TIMEOUT 300)
add_test(NAME hunt/operator COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/chaos/operators/hunt_operator_test.py
                                    --kubeproof $<TARGET_FILE:kubeproof>)
set_tests_properties(hunt/operator PROPERTIES TIMEOUT 900)  # it mostly waits
add_test(NAME experiments COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/bindings/cli/experiments/chaos_test.py
                            --kubeproof $<TARGET_FILE:kubeproof>)
set_tests_properties(experiments PROPERTIES PROCESSORS 2 TIMEOUT 600)
add_test(NAME upgrade COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/bindings/cli/upgrade/upgrade_test.py
                              --kubeproof $<TARGET_FILE:kubeproof>)
add_test(NAME experiments/schedule COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/bindings/cli/experiments/schedule_test.py
                                           --kubeproof $<TARGET_FILE:kubeproof>)
set_tests_properties(upgrade experiments/schedule PROPERTIES PROCESSORS 2 TIMEOUT 300)
add_test(NAME agent COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/chaos/agent/agent_test.py
                            --kubeproof $<TARGET_FILE:kubeproof>)
add_test(NAME agent/undo COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/chaos/agent/undo_test.py
                                 --kubeproof $<TARGET_FILE:kubeproof>)
add_test(NAME agent/containerd COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/chaos/agent/containerd_test.py
                                       --kubeproof $<TARGET_FILE:kubeproof>)
set_tests_properties(agent agent/undo agent/containerd PROPERTIES PROCESSORS 2 TIMEOUT 300 SKIP_RETURN_CODE 77)
add_test(NAME storage_driver COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/conformance/e2e/storage_driver_test.py
                                     --kubeproof $<TARGET_FILE:kubeproof>)
set_tests_properties(storage_driver PROPERTIES PROCESSORS 2 TIMEOUT 300 SKIP_RETURN_CODE 77)
add_test(NAME pressure COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/conformance/e2e/pressure_test.py
                               --kubeproof $<TARGET_FILE:kubeproof>)
set_tests_properties(pressure PROPERTIES PROCESSORS 2 TIMEOUT 300 SKIP_RETURN_CODE 77)
add_test(NAME federation COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/reference/addons/federation/federation_test.py
                                 --kubeproof $<TARGET_FILE:kubeproof>)
set_tests_properties(federation PROPERTIES TIMEOUT 300)
foreach(part Alerts ByHand Discovery Logs StaticPods)
  add_test(NAME monitoring/${part} COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/fixtures/monitoring/monitoring_test.py
                                           --kubeproof $<TARGET_FILE:kubeproof> ${part})
  set_tests_properties(monitoring/${part} PROPERTIES TIMEOUT 300 SKIP_RETURN_CODE 77)
endforeach()
add_test(NAME ingress COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/conformance/e2e/ingress_test.py
                              --kubeproof $<TARGET_FILE:kubeproof>)
set_tests_properties(ingress PROPERTIES PROCESSORS 2 TIMEOUT 400 SKIP_RETURN_CODE 77)
add_test(NAME load_balancer COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/conformance/e2e/load_balancer_test.py
                                    --kubeproof $<TARGET_FILE:kubeproof>)
set_tests_properties(load_balancer PROPERTIES PROCESSORS 2 TIMEOUT 400 SKIP_RETURN_CODE 77)
add_test(NAME egress COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/conformance/e2e/egress_test.py
                             --kubeproof $<TARGET_FILE:kubeproof>)
set_tests_properties(egress PROPERTIES PROCESSORS 2 TIMEOUT 400 SKIP_RETURN_CODE 77)
add_test(NAME device_driver COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/conformance/e2e/device_driver_test.py
                                    --kubeproof $<TARGET_FILE:kubeproof>)
set_tests_properties(device_driver PROPERTIES PROCESSORS 2 TIMEOUT 300 SKIP_RETURN_CODE 77)
add_test(NAME rootless COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/conformance/e2e/rootless_test.py
                               --kubeproof $<TARGET_FILE:kubeproof>)
set_tests_properties(rootless PROPERTIES PROCESSORS 2 TIMEOUT 300 SKIP_RETURN_CODE 77)
add_test(NAME traced COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/fixtures/ordinary_container.py
                             /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/conformance/e2e/traced_test.py
                             --kubeproof $<TARGET_FILE:kubeproof>)
set_tests_properties(traced PROPERTIES PROCESSORS 2 TIMEOUT 120 SKIP_RETURN_CODE 77)
add_test(NAME conformance/clients COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/conformance/clients/clients_test.py
                                          --kubeproof $<TARGET_FILE:kubeproof> --folder ${CMAKE_BINARY_DIR}/clients)
set_tests_properties(conformance/clients PROPERTIES PROCESSORS 2 TIMEOUT 480 SKIP_RETURN_CODE 77)
foreach(name apiserver access_webhook audit_webhook)
  add_test(NAME conformance/clients/${name}
           COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/conformance/clients/apiserver/${name}_test.py
                   --kubeproof $<TARGET_FILE:kubeproof>)
  set_tests_properties(conformance/clients/${name} PROPERTIES TIMEOUT 300)
endforeach()
# 3 says that there is no kubectl.
add_test(NAME scenario COMMAND kubeproof scenario missing-config claim-pending scheduler-down)
set_tests_properties(scenario PROPERTIES PROCESSORS 2 TIMEOUT 300 SKIP_RETURN_CODE 3)
add_test(NAME conformance/etcd COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/conformance/etcd/etcd_test.py
                                       --kubeproof $<TARGET_FILE:kubeproof>)
set_tests_properties(conformance/etcd PROPERTIES PROCESSORS 2 TIMEOUT 400 SKIP_RETURN_CODE 77)
add_test(NAME reference/api/releases COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/reference/api/releases_test.py)
set_tests_properties(reference/api/releases PROPERTIES TIMEOUT 300 SKIP_RETURN_CODE 77)
add_test(NAME reports/browser COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/reports/browser_test.py
                                      --kubeproof $<TARGET_FILE:kubeproof>)
set_tests_properties(reports/browser PROPERTIES TIMEOUT 300 SKIP_RETURN_CODE 77)
add_test(NAME completion COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/bindings/cli/help/shells_test.py
                                 --kubeproof $<TARGET_FILE:kubeproof>)
add_test(NAME bindings/ci COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/bindings/ci/recipes_test.py
                                  --kubeproof $<TARGET_FILE:kubeproof>)
set_tests_properties(bindings/ci PROPERTIES PROCESSORS 2 TIMEOUT 300)
add_test(NAME wrapper COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/.ci/wrapper_test.py)
add_test(NAME arm64 COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/.ci/arm64_test.py)
add_test(NAME chaos/mutants
         COMMAND /usr/bin/python3 -B -m unittest discover -s ${CMAKE_SOURCE_DIR}/chaos/mutants -p *_test.py)
if(KP_MUTANTS)
  add_library(kp_other_date MODULE .ci/other_date.cc)
  target_link_libraries(kp_other_date PRIVATE ${CMAKE_DL_LIBS})
  add_test(NAME conform COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/.ci/conform_test.py $<TARGET_FILE:kubeproof>
                                $<TARGET_FILE:kp_other_date>)
  set_tests_properties(conform PROPERTIES PROCESSORS 2 TIMEOUT 600)
else()
  add_test(NAME mutants/absent
           COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/.ci/no_mutants.py $<TARGET_FILE:kubeproof>)
endif()
add_test(NAME reference/containers/leaks COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/reference/containers/leak_test.py
                                                 $<TARGET_FILE:kubeproof> --pods 20)
set_tests_properties(reference/containers/leaks PROPERTIES PROCESSORS 2 TIMEOUT 300 SKIP_RETURN_CODE 77)
add_test(NAME reference/containers/pulls
         COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/reference/containers/registry/pull_test.py
                 $<TARGET_FILE:kubeproof>)
set_tests_properties(reference/containers/pulls PROPERTIES TIMEOUT 300 SKIP_RETURN_CODE 77)
add_test(NAME reference/containers/answers
         COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/reference/containers/registry/answers_test.py
                 $<TARGET_FILE:kubeproof>)
set_tests_properties(reference/containers/answers PROPERTIES TIMEOUT 120 SKIP_RETURN_CODE 77)
add_test(NAME reference/containers/containerd
         COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/reference/containers/cri/containerd_test.py
                 $<TARGET_FILE:kubeproof>)
set_tests_properties(reference/containers/containerd PROPERTIES TIMEOUT 300 SKIP_RETURN_CODE 77)
add_test(NAME fixtures/images
         COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/fixtures/images/images_test.py $<TARGET_FILE:kubeproof>
                 ${CMAKE_BINARY_DIR}/images)
set_tests_properties(fixtures/images PROPERTIES PROCESSORS 2 TIMEOUT 300 SKIP_RETURN_CODE 77)
add_test(NAME conformance/containers
         COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/conformance/containers/compare.py $<TARGET_FILE:kubeproof>)
set_tests_properties(conformance/containers PROPERTIES TIMEOUT 600 SKIP_RETURN_CODE 77)
add_test(NAME readme COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/.ci/readme_test.py $<TARGET_FILE:kubeproof>)
# It checks every behaviour on both back ends, each with as many workers as there are cores.
set_tests_properties(readme PROPERTIES PROCESSORS 2 TIMEOUT 1500)
foreach(part Errors ControlPlane Commands Kubelets)
  add_test(NAME stock/${part} COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/bindings/cli/stock/stock_test.py
                                      --kubeproof $<TARGET_FILE:kubeproof> ${part})
  set_tests_properties(stock/${part} PROPERTIES PROCESSORS 2 TIMEOUT 1500 SKIP_RETURN_CODE 77)
endforeach()
add_test(NAME conformance/releases COMMAND /usr/bin/python3 -B ${CMAKE_SOURCE_DIR}/conformance/releases/matrix_test.py)

# The second tier, which `./kubeproof test --all` adds: tests beside other servers, clients and compilers.
get_property(tests DIRECTORY PROPERTY TESTS)
list(FILTER tests INCLUDE REGEX "^(fuzz|ingress|load_balancer|monitoring/.*|fixtures/images|reports/browser|\
conformance/(clients|etcd)|reference/.*/(upstream|releases)|stock/(Commands|Kubelets))$")
set_tests_properties(${tests} PROPERTIES LABELS peers)
