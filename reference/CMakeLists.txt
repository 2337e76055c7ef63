# The bundled Kubernetes. .ci/cmake/libraries.cmake explains kp_folder.

# Libraries
kp_folder(reference/base PARTS LIBS ${KP_CRYPTO})
kp_folder(reference/runtime LIBS Threads::Threads)
kp_folder(reference/runtime/subprocess SPEED COLD)
kp_folder(reference/wire WITH reference/transport LIBS ${KP_SSL} ${KP_CRYPTO} ${KP_NGHTTP2} ${KP_ZLIB})
if(KP_GRPC_PEER)
  find_package(gRPC REQUIRED)
  target_compile_definitions(kp_reference_wire_test PRIVATE KP_GRPC_PEER)
  target_link_libraries(kp_reference_wire_test PRIVATE gRPC::grpc++)
endif()
kp_folder(reference/metrics NO_EXCEPTIONS SPEED LIGHT)
kp_folder(reference/api NO_EXCEPTIONS LIBS ${KP_YAML} ${KP_YAML_CPP})
kp_embed(reference/api kp::api EmbeddedSchemas reference/api/schemas/*.schema)
kp_folder(reference/cel WITH reference/custom NO_EXCEPTIONS SPEED LIGHT LIBS ${KP_RE2})
kp_folder(reference/client SPEED LIGHT LIBS ${KP_ZLIB})
# Each kind that is stored becomes a constant of reference/client/resources.h.
file(GLOB schemas CONFIGURE_DEPENDS RELATIVE ${CMAKE_SOURCE_DIR} api/schemas/*.schema)
list(TRANSFORM schemas PREPEND ${CMAKE_SOURCE_DIR}/ OUTPUT_VARIABLE paths)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${paths})
set(OUTPUT ${CMAKE_BINARY_DIR}/generated/reference/client/stored_resources.h)
include(${CMAKE_SOURCE_DIR}/.ci/cmake/resources.cmake)
kp_proto(reference/client/csi/csi.proto SPEED COLD)
kp_proto(reference/client/csi/registration.proto SPEED COLD)

# The store
kp_folder(reference/store WITH reference/raft NO_EXCEPTIONS LIBS ${KP_CRYPT})
kp_proto(reference/store/kv.proto)
kp_proto(reference/store/etcd.proto IMPORTS reference/store/kv.proto)
foreach(service auth lock election)
  kp_proto(reference/store/${service}.proto IMPORTS reference/store/etcd.proto SPEED COLD)
endforeach()

# The components
kp_folder(reference/apiserver NO_EXCEPTIONS SPEED LIGHT)
kp_folder(reference/scheduler NO_EXCEPTIONS WHOLE SPEED LIGHT)
kp_folder(reference/controllers NO_EXCEPTIONS SPEED COLD)
kp_folder(reference/kubelet WITH reference/client/csi NO_EXCEPTIONS SPEED COLD)
kp_proto(reference/kubelet/devices/dra.proto SPEED COLD)
kp_folder(reference/proxy NO_EXCEPTIONS SPEED COLD)

# The container runtime. The supervisor of each pod is a program that travels inside of `kubeproof`.
kp_folder(reference/containers NO_EXCEPTIONS SPEED COLD LIBS ${KP_SECCOMP})
kp_folder(reference/containers/images WITH reference/containers/registry NO_EXCEPTIONS SPEED COLD
          LIBS ${KP_ZLIB} ${KP_ZSTD})
kp_folder(reference/containers/supervisor WITH reference/containers/kernel reference/containers/traced
          NO_EXCEPTIONS PARTS SPEED LIGHT)
kp_static_program(pod-supervisor SOURCES containers/supervisor/main.cc FOLDERS reference/containers/supervisor reference/base)
kp_embed_program(reference/containers/runtime/supervisor_process.cc KP_SUPERVISOR pod-supervisor)
kp_proto(reference/containers/cri/runtime.proto SPEED COLD)

# The add-ons
kp_folder(reference/addons NO_EXCEPTIONS SPEED LIGHT LIBS ${KP_RE2})
kp_embed(reference/addons kp::federation EmbeddedDefinition reference/addons/federation/placements.yaml)

if(rapidcheck_FOUND)
  kp_test(reference/containers/traced/runtime COMMAND ${KP_PYTHON} ${CMAKE_SOURCE_DIR}/fixtures/ordinary_container.py
          $<TARGET_FILE:kp_reference_containers_test> --gtest_filter=ProcessRuntimeTest.*)
  set_tests_properties(reference/containers/traced/runtime PROPERTIES SKIP_REGULAR_EXPRESSION "busybox-static is missing")
  kp_script_test(reference/api/upstream api/upstream_test.py PEERS ARGUMENTS $<TARGET_FILE:kp_reference_api_test>)
  kp_script_test(reference/cel/upstream cel/upstream_test.py PEERS ARGUMENTS $<TARGET_FILE:kp_reference_cel_test>)
  kp_script_test(reference/apiserver/admission/upstream apiserver/admission/upstream_test.py PEERS
                 ARGUMENTS $<TARGET_FILE:kp_reference_apiserver_test>)
endif()
kp_script_test(reference/api/releases api/releases_test.py PEERS ARGUMENTS)
kp_script_test(reference/containers/leaks containers/leak_test.py BUSY ARGUMENTS ${KP_PROGRAM} --pods 20)
kp_script_test(reference/containers/pulls containers/registry/pull_test.py ARGUMENTS ${KP_PROGRAM})
kp_script_test(reference/containers/answers containers/registry/answers_test.py ARGUMENTS ${KP_PROGRAM})
kp_script_test(reference/containers/providers containers/registry/providers_test.py ARGUMENTS ${KP_PROGRAM})
kp_script_test(reference/containers/round-trips containers/images/round_trip_test.py ARGUMENTS ${KP_PROGRAM})
kp_script_test(reference/containers/containerd containers/cri/containerd_test.py ARGUMENTS ${KP_PROGRAM})
kp_script_test(federation addons/federation/federation_test.py)
