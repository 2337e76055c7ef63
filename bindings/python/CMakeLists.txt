# The Python package. It is a part of the program, which brings it to any Python; and in build/.../python it lies as links,
# as an installed one looks, so that a change needs no build.
set(package ${CMAKE_CURRENT_SOURCE_DIR})
set(site ${CMAKE_BINARY_DIR}/python)
set(info kubeproof-${PROJECT_VERSION}.dist-info)

file(MAKE_DIRECTORY ${site})
file(REMOVE ${site}/_kubeproof.pyi ${site}/python3)
file(GLOB other_versions ${site}/kubeproof-*.dist-info)
list(REMOVE_ITEM other_versions ${site}/${info})
if(other_versions)
  file(REMOVE_RECURSE ${other_versions})
endif()
file(CREATE_LINK ${package}/kubeproof ${site}/kubeproof SYMBOLIC)
file(CREATE_LINK ${package}/_kubeproof ${site}/_kubeproof SYMBOLIC)
configure_file(${package}/METADATA.in ${site}/${info}/METADATA @ONLY)
configure_file(${package}/entry_points.txt ${site}/${info}/entry_points.txt COPYONLY)

# With the prefix /usr, all of Debian's Pythons find it there.
set(KP_PYTHON_DIR lib/python3/dist-packages CACHE STRING "Where the Python package is installed, from the prefix on")
install(DIRECTORY ${package}/kubeproof ${package}/_kubeproof ${site}/${info} DESTINATION ${KP_PYTHON_DIR}
        PATTERN __pycache__ EXCLUDE)

add_subdirectory(extension)
if(SKBUILD)
  include(wheel.cmake)
endif()
# The wheel of the static binary has no extension module, so it would differ from the one that pip builds.
kp_script_test(bindings/python/pip tests/pip_install.py BUSY CHECKOUT PEERS TIMEOUT 5400 ARGUMENTS ${KP_PROGRAM})
kp_script_test(bindings/python/types tests/check_types.py BACKGROUND ARGUMENTS)
kp_script_test(bindings/python/applications tests/run_applications.py CASES BUSY PEERS TIMEOUT 2400
               ARGUMENTS ${KP_PROGRAM} ${CMAKE_BINARY_DIR}/applications)
kp_script_test(bindings/python/pyright tests/check_types.py PEERS ARGUMENTS ${CMAKE_BINARY_DIR}/pyright)

if(KP_MUTANTS)
  # The suite takes about ten minutes in one process, so its two halves run side by side.
  # pytest would take a relative pattern for one below the build directory.
  set(pytest TIMEOUT 1500 COST 250 CHECKOUT COMMAND kubeproof python -m pytest -q ${package})
  kp_test(bindings/python/a-p ${pytest} --ignore-glob=/*/test_[!a-p]*.py)
  kp_test(bindings/python/q-z ${pytest} --ignore-glob=/*/test_[a-p]*.py)
  # The socket passes the same tests as the extension module: those of the transport always, and all with the wheel.
  set(of_transport session turn history concurrency)
  list(TRANSFORM of_transport REPLACE "(.+)" "${package}/tests/test_\\1.py")
  kp_test(bindings/python/socket CHECKOUT COMMAND kubeproof python -m pytest -q ${of_transport})
  set_tests_properties(bindings/python/socket PROPERTIES ENVIRONMENT KUBEPROOF_TRANSPORT=socket)
  if(KP_SHIPPED)
    kp_script_test(shipped/wheel tests/shipped_wheel.py CASES PEERS TIMEOUT 3000 ARGUMENTS ${KP_PROGRAM})
  endif()
endif()
