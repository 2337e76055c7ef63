# The command line, the Python package, and the recipes for CI systems.
kp_folder(bindings/cli SPEED COLD TEST_DEPENDS conformance/behaviours)
kp_embed(bindings/cli kp::cli EmbeddedUpgrades chaos/experiments/upgrade/bundled.yaml chaos/experiments/upgrade/watched.yaml)
set(monitoring alerts.yml dashboard.json pods/prometheus.yaml pods/rsyslog.yaml prometheus-files.yml prometheus.yml rsyslog.conf)
list(TRANSFORM monitoring PREPEND fixtures/monitoring/)
kp_embed(bindings/cli kp::cli EmbeddedMonitoring ${monitoring})
kp_embed(bindings/cli kp::cli PythonPackage bindings/python/kubeproof/*.py bindings/python/kubeproof/py.typed
         bindings/python/_kubeproof/*.py bindings/python/METADATA.in bindings/python/entry_points.txt)
kp_define(bindings/cli/cmd_version.cc KP_VERSION="${PROJECT_VERSION}")
kp_folder(bindings/python/core SPEED LIGHT)

kp_main_program(kubeproof)
if(NOT KP_SANITIZE)
  target_link_options(kubeproof PRIVATE -no-pie)  # as the standalone binary: relocations cost each process 1 MB
endif()
# Objects come and go all the time. With this allocator a simulated cluster takes two thirds of the processor time that
# it takes with glibc's, and a put of the store as well, for some megabytes more in each process.
find_library(KP_TCMALLOC NAMES libtcmalloc_minimal.so.4)
if(KP_TCMALLOC AND NOT KP_SANITIZE)
  target_link_libraries(kubeproof PRIVATE ${KP_TCMALLOC})
endif()
add_subdirectory(python)

kp_script_test(bindings/ci ci/recipes_test.py BUSY)
kp_script_test(compare cli/compare/compare_test.py BUSY)
kp_script_test(completion cli/help/shells_test.py)
kp_script_test(help cli/help/help_test.py)
kp_script_test(conform/remote cli/conform/remote_test.py TIMEOUT 600 COST 130)
kp_script_test(experiments cli/experiments/chaos_test.py TIMEOUT 900 COST 230)
kp_script_test(experiments/schedule cli/experiments/schedule_test.py BUSY)
kp_script_test(experiments/install cli/experiments/agent_install_test.py BUSY)
kp_script_test(experiments/workload cli/experiments/workload_test.py COST 70)
kp_script_test(spread cli/spread/spread_test.py)
kp_script_test(upgrade cli/upgrade/upgrade_test.py BUSY)
foreach(part Errors ControlPlane "Commands;PEERS" "Kubelets;PEERS")
  list(POP_FRONT part name)
  kp_script_test(stock/${name} cli/stock/stock_test.py BUSY TIMEOUT 1500 ${part} ARGUMENTS --kubeproof ${KP_PROGRAM} ${name})
endforeach()
