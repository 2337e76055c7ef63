# The program as one file that needs no other, for every Linux, and the Debian package that holds it. `.ci/dist` makes
# both for others. Its objects are those of the program `kubeproof`, so it costs a second of linking.

if(NOT KP_SHIPPED)
  message(STATUS "No kubeproof-static: it has no sanitizers, and needs the static form of ${KP_ONLY_SHARED}")
  install(TARGETS kubeproof)
  return()
endif()
kp_main_program(kubeproof-static bindings/cli)
if(KP_STATIC_TCMALLOC)  # as the other program has it
  target_link_libraries(kubeproof-static PRIVATE ${KP_STATIC_TCMALLOC})
endif()
target_link_options(kubeproof-static PRIVATE ${KP_STATIC_LINK} -s)
add_custom_command(TARGET kubeproof-static POST_BUILD COMMAND cp --remove-destination $<TARGET_FILE:kubeproof-static> ${KP_SHIPPED})
install(PROGRAMS $<TARGET_FILE:kubeproof-static> DESTINATION bin RENAME kubeproof)

# kp_print(share/man/man1/kubeproof.1.gz help --man) installs what the program prints.
function(kp_print place)
  set(file ${CMAKE_BINARY_DIR}/generated/${place})
  get_filename_component(folder ${place} DIRECTORY)
  file(MAKE_DIRECTORY ${CMAKE_BINARY_DIR}/generated/${folder})
  add_custom_command(OUTPUT ${file} COMMAND kubeproof-static ${ARGN} > ${file} DEPENDS kubeproof-static VERBATIM)
  set_property(GLOBAL APPEND PROPERTY KP_PRINTED ${file})
  install(FILES ${file} DESTINATION ${folder})
endfunction()
kp_print(share/bash-completion/completions/kubeproof completion bash)
kp_print(share/zsh/vendor-completions/_kubeproof completion zsh)
kp_print(share/fish/vendor_completions.d/kubeproof.fish completion fish)
kp_print(share/man/man1/kubeproof.1.gz help --man | gzip -9n)
get_property(printed GLOBAL PROPERTY KP_PRINTED)
add_custom_target(kp_printed ALL DEPENDS ${printed})
install(FILES ${CMAKE_SOURCE_DIR}/LICENSE DESTINATION share/doc/kubeproof RENAME copyright)

# The linker lists its inputs for the bill of materials of a release. CMake 3.27 would give it another file for that list.
set(CMAKE_LINK_DEPENDS_USE_LINKER OFF)
target_link_options(kubeproof-static PRIVATE LINKER:--dependency-file=kubeproof-static.inputs)

if(NOT CMAKE_CROSSCOMPILING)
  kp_script_test(one-file one_file_test.py BUSY ARGUMENTS --kubeproof $<TARGET_FILE:kubeproof-static>)
  if(CMAKE_BINARY_DIR MATCHES "/release$")  # which .ci/dist takes
    kp_script_test(dist dist_test.py BACKGROUND CHECKOUT)
  endif()
endif()

set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_PACKAGE_CONTACT "The kubeproof project")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "Tests whether a Kubernetes cluster behaves as documented, also under faults")
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_COMPRESSION_TYPE xz)
set(CPACK_DEBIAN_PACKAGE_SUGGESTS "python3, busybox-static")
set(CPACK_DEBIAN_PACKAGE_CONTROL_EXTRA ${CMAKE_SOURCE_DIR}/.ci/deb/prerm)
set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)
set(CPACK_DEBIAN_PACKAGE_ARCHITECTURE arm64)
if(KP_X86_64)
  set(CPACK_DEBIAN_PACKAGE_ARCHITECTURE amd64)
endif()
include(CPack)
