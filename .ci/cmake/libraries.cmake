# The libraries of the project, with their unit tests and fuzz targets.
#
# .ci/batches.py reads the sources. It lists the files of each library, and derives from their includes which other
# libraries it needs. The includes that are allowed are in .ci/dependencies.py.

if(KP_PCH)
  set(standard_headers <algorithm> <array> <charconv> <chrono> <deque> <filesystem> <fstream> <functional> <map> <memory>
                       <mutex> <optional> <ranges> <set> <span> <sstream> <string> <string_view> <thread> <unordered_map>
                       <utility> <variant> <vector>)
  file(GENERATE OUTPUT ${CMAKE_BINARY_DIR}/generated/pch.cc CONTENT "")
  # No two runs of g++ make the same bytes of a precompiled header. So ccache knows it by a file beside it, which tells
  # what it was made of: what one clone compiled, another one finds.
  function(kp_precompile target)
    target_precompile_headers(${target} PRIVATE ${ARGN})
    # It is not cached, because it has over 100 MB.
    set_target_properties(${target} PROPERTIES CXX_COMPILER_LAUNCHER "")
    list(TRANSFORM ARGN REPLACE "(.+)" "#include \\1\n" OUTPUT_VARIABLE text)
    set(folder ${CMAKE_BINARY_DIR}/CMakeFiles/${target}.dir)
    file(WRITE ${folder}/headers.cc ${text})
    list(TRANSFORM CMAKE_CXX_STANDARD_INCLUDE_DIRECTORIES PREPEND -isystem OUTPUT_VARIABLE includes)  # of a toolchain file
    execute_process(COMMAND ${CMAKE_CXX_COMPILER} -std=c++23 ${includes} -E -P ${folder}/headers.cc
                    OUTPUT_VARIABLE text COMMAND_ERROR_IS_FATAL ANY)
    string(SHA256 sum "${text}")
    # The headers of an upgraded package keep their old dates, so ninja would not notice them.
    set(earlier "")
    if(EXISTS ${folder}/cmake_pch.hxx.gch.sum)
      file(READ ${folder}/cmake_pch.hxx.gch.sum earlier)
    endif()
    if(NOT earlier STREQUAL sum)
      file(REMOVE ${folder}/cmake_pch.hxx.gch)
      file(WRITE ${folder}/cmake_pch.hxx.gch.sum ${sum})
    endif()
  endfunction()

  # The compiler accepts a precompiled header only if it agrees about exceptions.
  foreach(pch kp_pch kp_pch_plain)
    add_library(${pch} OBJECT ${CMAKE_BINARY_DIR}/generated/pch.cc)
    kp_precompile(${pch} ${standard_headers})
  endforeach()
  target_compile_options(kp_pch_plain PRIVATE -fno-exceptions)
  add_library(kp_test_pch OBJECT ${CMAKE_BINARY_DIR}/generated/pch.cc)
  target_compile_options(kp_test_pch PRIVATE ${KP_COLD})
  target_link_libraries(kp_test_pch PRIVATE GTest::gtest)
  kp_precompile(kp_test_pch <gmock/gmock.h> <gtest/gtest.h> ${standard_headers})
  # A newer version of what they include must be noticed.
  find_path(KP_GTEST_HEADERS gtest/gtest.h)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${KP_GTEST_HEADERS}/gtest/gtest.h ${CMAKE_CXX_COMPILER})
  if(EXISTS /var/lib/dpkg/status)
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS /var/lib/dpkg/status)
  endif()
endif()

# A part of every test program.
add_library(kp_test_environment OBJECT ${CMAKE_SOURCE_DIR}/chaos/mutants/test_environment.cc)
target_compile_options(kp_test_environment PRIVATE ${KP_COLD})
target_link_libraries(kp_test_environment PRIVATE GTest::gtest)

# Names the copy of each source that has mutants in place of its original.
function(kp_weave result)
  set(paths)
  foreach(source ${ARGN})
    if(source IN_LIST KP_WOVEN)
      list(APPEND paths ${woven}/${source})
    else()
      list(APPEND paths ${CMAKE_SOURCE_DIR}/${source})
    endif()
  endforeach()
  set(${result} ${paths} PARENT_SCOPE)
endfunction()

# Called by the output of .ci/batches.py. Adds to the list `sources` either the files, or one that includes them all.
function(kp_batch sources name text)
  kp_weave(paths ${ARGN})
  if(KP_BATCHES AND text)
    foreach(source ${ARGN})
      if(source IN_LIST KP_WOVEN)
        string(REPLACE "\"${source}\"" "\"woven/${source}\"" text "${text}")
      endif()
    endforeach()
    set(paths ${CMAKE_BINARY_DIR}/generated/batches/${name}.cc)
    file(CONFIGURE OUTPUT ${paths} CONTENT "${text}" @ONLY)
  endif()
  set(${sources} ${${sources}} ${paths} PARENT_SCOPE)
endfunction()

# The wrapper does the same before each build; a change of the output makes CMake run again.
set(batches ${CMAKE_BINARY_DIR}/generated/batches.cmake)
execute_process(COMMAND ${KP_PYTHON3} -B ${CMAKE_SOURCE_DIR}/.ci/batches.py ${batches} COMMAND_ERROR_IS_FATAL ANY)
include(${batches})

# The targets of directories and of .proto files: kp_reference_store, kp_reference_store_etcd_proto.
function(kp_libraries result)
  list(TRANSFORM ARGN REPLACE "[/.]" "_" OUTPUT_VARIABLE libraries)
  list(TRANSFORM libraries PREPEND kp_)
  set(${result} ${libraries} PARENT_SCOPE)
endfunction()

# The speed of a library's code, which is traded against the time to compile it:
#   (none)    -O2, for code in which runs spend their time
#   LIGHT     -O1, for code whose time is spread over many functions
#   COLD      -Og, for code that takes a few percent of a run at most
# Without KP_SPEEDS, as in the binary of a release, all libraries get the flags of the preset.
function(kp_optimize target)
  if(ARGN AND KP_SPEEDS)
    target_compile_options(${target} PRIVATE ${KP_${ARGN}})
  endif()
endfunction()

# The speed at which a library is built in this preset. The fuzz preset instruments the libraries that have a fuzz
# target and those that decode input for them. All others are COLD, which there also means without sanitizers.
function(kp_speed result folder)
  set(decoders reference/base reference/custom chaos/agent chaos/faults)
  kp_libraries(library ${folder})
  if(NOT KP_FUZZ)
    set(${result} "${ARGN}" PARENT_SCOPE)
  elseif(${library}_FUZZERS OR folder IN_LIST decoders)
    set(${result} LIGHT PARENT_SCOPE)
  else()
    set(${result} COLD PARENT_SCOPE)
  endif()
endfunction()

# Where libraries have copies of one template, the linker takes the first, so a program names these before the others.
kp_libraries(KP_OPTIMIZED_FIRST reference/base reference/api reference/runtime reference/wire reference/store
             reference/client reference/apiserver properties/checkers)

# kp_folder(reference/store LIBS ${KP_SSL}) makes the library kp_reference_store of the *.cc in that directory and
# below it, except for those of other libraries. The *_test.cc make the program kp_reference_store_test, and each
# NAME_fuzz.cc is a fuzz target, which only the fuzz preset builds.
#   WITH            more directories that belong to it; each unit costs seconds, so small directories share a library
#   SPEED           see kp_optimize
#   NO_EXCEPTIONS   its code neither throws nor calls code of tests, and compiles faster without support for that
#   WHOLE           its code registers itself: programs that name it get every object, referred to or not
#   PARTS           a static program takes only the functions that it calls
#   TEST_DEPENDS    directories that its tests need without including them
function(kp_folder folder)
  cmake_parse_arguments(ARG "NO_EXCEPTIONS;WHOLE;PARTS" "SPEED" "LIBS;TEST_DEPENDS;WITH" ${ARGN})
  kp_libraries(library ${folder})
  kp_speed(ARG_SPEED ${folder} ${ARG_SPEED})
  kp_libraries(dependencies ${${library}_DEPENDS})
  kp_libraries(test_dependencies ${${library}_test_DEPENDS} ${ARG_TEST_DEPENDS})
  if(${library}_SOURCES)
    add_library(${library} STATIC ${${library}_SOURCES})
    target_link_libraries(${library} PUBLIC ${dependencies} ${ARG_LIBS})
    kp_optimize(${library} ${ARG_SPEED})
    set(pch kp_pch)
    if(ARG_NO_EXCEPTIONS)
      set(pch kp_pch_plain)
      target_compile_options(${library} PRIVATE -fno-exceptions)
      kp_weave(catching ${${library}_CATCHING})
      set_source_files_properties(${catching} PROPERTIES COMPILE_OPTIONS -fexceptions SKIP_PRECOMPILE_HEADERS ON)
    endif()
    if(KP_PCH)
      target_precompile_headers(${library} REUSE_FROM ${pch})
    endif()
    if(KP_MUTANTS)
      add_dependencies(${library} kp_woven)
    endif()
    if(ARG_PARTS)
      target_compile_options(${library} PRIVATE -ffunction-sections -fdata-sections)
    endif()
    if(ARG_WHOLE)
      set_property(GLOBAL APPEND PROPERTY KP_WHOLE ${library})
    endif()
  else()
    add_library(${library} INTERFACE)
    target_link_libraries(${library} INTERFACE ${dependencies} ${ARG_LIBS})
  endif()
  if(${library}_test_SOURCES AND rapidcheck_FOUND)
    kp_unit_test(${folder} ${library} ${test_dependencies})
  endif()
  foreach(source ${${library}_FUZZERS})
    get_filename_component(name ${source} NAME_WE)
    set_property(GLOBAL APPEND PROPERTY KP_FUZZERS ${name})
    if(KP_FUZZ)
      kp_libraries(needed ${${name}_DEPENDS})
      add_executable(${name} EXCLUDE_FROM_ALL ${CMAKE_SOURCE_DIR}/${source})
      kp_link(${name} ${library} ${needed})
      target_link_options(${name} PRIVATE -fsanitize=fuzzer)
    endif()
  endforeach()
endfunction()

# target_link_libraries for programs, which minds kp_folder's WHOLE.
function(kp_link program)
  get_property(whole_libraries GLOBAL PROPERTY KP_WHOLE)
  foreach(library ${ARGN})
    if(library IN_LIST whole_libraries)
      set_property(TARGET ${program} PROPERTY LINK_LIBRARY_OVERRIDE_${library} WHOLE_ARCHIVE)
    endif()
  endforeach()
  target_link_libraries(${program} PRIVATE ${ARGN})
endfunction()

# A shared library needs its own copy of OpenSSL, because the simulator replaces OpenSSL's random numbers.
set(KP_LINKS_SHARED ON)
if(CMAKE_CROSSCOMPILING OR KP_SANITIZE OR KP_FUZZ OR NOT KP_CRYPTO MATCHES "/libcrypto\\.a")
  set(KP_LINKS_SHARED OFF)
endif()

# kp_link for a shared library that other people's programs load. It exports no symbol of the archives.
function(kp_link_shared target)
  # Debian's static forms of these libraries are not position-independent. The linker takes what comes first.
  foreach(module libnghttp2 protobuf re2 yaml-0.1 yaml-cpp libzstd)
    string(REGEX REPLACE "^lib|-0\\.1$" "" name ${module})
    kp_find_shared_library(files ${name} ${module})
    target_link_libraries(${target} PRIVATE ${files})
  endforeach()
  kp_link(${target} ${KP_OPTIMIZED_FIRST} ${ARGN} ${CMAKE_DL_LIBS})
  target_link_options(${target} PRIVATE -s LINKER:--exclude-libs,ALL LINKER:--gc-sections)
endfunction()

# kp_main_program(kubeproof bindings/cli) makes a program of the main.cc and the library of that directory, with all tests
# of the catalogue.
function(kp_main_program name folder)
  add_executable(${name} ${CMAKE_SOURCE_DIR}/${folder}/main.cc)
  kp_libraries(library ${folder})
  kp_link(${name} ${KP_OPTIMIZED_FIRST} ${library} kp_conformance_behaviours kp_conformance_properties)
endfunction()
