# The files that scikit-build-core puts into a wheel beside the Python packages. kubeproof/wheel.py packs the same ones.
install(PROGRAMS ${KP_PROGRAM} DESTINATION ${SKBUILD_SCRIPTS_DIR} COMPONENT wheel)
if(TARGET _kubeproof_core)
  install(TARGETS _kubeproof_core LIBRARY DESTINATION . COMPONENT wheel)
endif()

function(kp_print_into_wheel directory name)
  list(JOIN ARGN " " arguments)
  install(CODE "file(MAKE_DIRECTORY \"${SKBUILD_DATA_DIR}/${directory}\")
                execute_process(COMMAND \"${KP_PROGRAM}\" ${arguments} COMMAND_ERROR_IS_FATAL ANY
                                OUTPUT_FILE \"${SKBUILD_DATA_DIR}/${directory}/${name}\")" COMPONENT wheel)
endfunction()
kp_print_into_wheel(share/bash-completion/completions kubeproof completion bash)
kp_print_into_wheel(share/fish/vendor_completions.d kubeproof.fish completion fish)
kp_print_into_wheel(share/man/man1 kubeproof.1 help --man)
kp_print_into_wheel(share/zsh/site-functions _kubeproof completion zsh)
