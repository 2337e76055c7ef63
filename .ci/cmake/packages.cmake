# The libraries of the system, and Python. .ci/packages and .ci/requirements say which packages have them.
if(SKBUILD)
  set(KP_PYTHON3 ${Python_EXECUTABLE} CACHE FILEPATH "")
endif()
find_program(KP_PYTHON3 python3 HINTS ${CMAKE_SOURCE_DIR}/build/venv/bin REQUIRED DOC "The Python of the build and the tests")
# `kubeproof python` prefers the one beside it. Through a link, Python would not find its virtual environment.
file(REMOVE ${CMAKE_BINARY_DIR}/python3)
file(WRITE ${CMAKE_BINARY_DIR}/python3 "#!/bin/sh\nexec '${KP_PYTHON3}' \"$@\"\n")
file(CHMOD ${CMAKE_BINARY_DIR}/python3 PERMISSIONS OWNER_READ OWNER_WRITE OWNER_EXECUTE GROUP_READ GROUP_EXECUTE WORLD_READ WORLD_EXECUTE)

find_package(Threads REQUIRED)
find_package(GTest REQUIRED)
find_package(rapidcheck QUIET)  # some distributions do not have it
if(NOT rapidcheck_FOUND)
  message(STATUS "No unit tests: they need rapidcheck")
endif()

include(${CMAKE_CURRENT_LIST_DIR}/find_library.cmake)
find_package(re2 CONFIG QUIET)
find_package(Protobuf CONFIG QUIET)
set(protobuf_package)
if(Protobuf_FOUND)
  set(protobuf_package TARGET protobuf::libprotobuf)
else()
  find_package(Protobuf REQUIRED)  # only for protobuf::protoc: this module does not know that newer versions need Abseil
endif()

kp_find_library(KP_CRYPT crypt libcrypt)
kp_find_library(KP_CRYPTO crypto libcrypto)
kp_find_library(KP_NGHTTP2 nghttp2 libnghttp2)
kp_find_library(KP_PROTOBUF protobuf protobuf ${protobuf_package})
kp_find_library(KP_RE2 re2 re2 TARGET re2::re2)
kp_find_library(KP_SECCOMP seccomp libseccomp)
kp_find_library(KP_SSL ssl libssl)
kp_find_library(KP_YAML yaml yaml-0.1)
kp_find_library(KP_YAML_CPP yaml-cpp yaml-cpp)
kp_find_library(KP_ZLIB z zlib)
kp_find_library(KP_ZSTD zstd libzstd)
