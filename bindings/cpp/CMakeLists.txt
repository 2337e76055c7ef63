# The library for tests in C++, and its CMake package. It is linked from the same objects as the program.
if(NOT KP_LINKS_SHARED)
  message(STATUS "No package for tests in C++: it needs a native build without instrumentation, and a static libcrypto")
  return()
endif()
include(CMakePackageConfigHelpers)

set(compatible ${PROJECT_VERSION_MAJOR}.${PROJECT_VERSION_MINOR})
add_library(kp_cpp SHARED $<TARGET_OBJECTS:kp_bindings_cpp_library>)
set_target_properties(kp_cpp PROPERTIES OUTPUT_NAME kubeproof EXPORT_NAME kubeproof SOVERSION ${compatible} LINKER_LANGUAGE CXX
                      LINK_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/kubeproof.map)
target_compile_features(kp_cpp INTERFACE cxx_std_17)
kp_link_shared(kp_cpp kp_bindings_cpp_library)
target_link_options(kp_cpp PRIVATE LINKER:--version-script=${CMAKE_CURRENT_SOURCE_DIR}/kubeproof.map LINKER:--no-undefined)
add_dependencies(kubeproof kp_cpp)  # so that the wrapper keeps it current

# A plain `cmake --install` and the Debian package leave this component out.
set(component COMPONENT cpp EXCLUDE_FROM_ALL)
set(version_file ${CMAKE_CURRENT_BINARY_DIR}/kubeproofConfigVersion.cmake)
write_basic_package_version_file(${version_file} COMPATIBILITY SameMinorVersion)
install(TARGETS kp_cpp EXPORT kubeproof LIBRARY DESTINATION lib ${component} INCLUDES DESTINATION include)
install(DIRECTORY include/kubeproof DESTINATION include ${component})
install(EXPORT kubeproof NAMESPACE kubeproof:: FILE kubeproofConfig.cmake DESTINATION lib/cmake/kubeproof ${component})
install(FILES ${version_file} DESTINATION lib/cmake/kubeproof ${component})
install(FILES ${CMAKE_SOURCE_DIR}/LICENSE DESTINATION share/doc/kubeproof RENAME copyright ${component})

if(rapidcheck_FOUND)
  kp_script_test(bindings/cpp/package package_test.py COST 30 ARGUMENTS --build ${CMAKE_BINARY_DIR} --cmake ${CMAKE_COMMAND}
                 --ninja ${CMAKE_MAKE_PROGRAM} --compiler ${CMAKE_CXX_COMPILER} --mutants ${KP_MUTANTS})
endif()
