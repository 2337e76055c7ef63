# The libraries of the system. .ci/packages says which packages have them.
find_package(Threads REQUIRED)
find_package(GTest REQUIRED)
find_package(rapidcheck QUIET)  # some distributions do not have it
if(NOT rapidcheck_FOUND)
  message(STATUS "No unit tests: they need rapidcheck")
endif()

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
