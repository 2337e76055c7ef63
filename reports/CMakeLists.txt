# Reports, and the directories and the server that hold them.
kp_folder(reports SPEED COLD)
kp_embed(reports kp::reports EmbeddedPage reports/page/*)

kp_script_test(reports/browser browser_test.py PEERS)
if(KP_MUTANTS)
  kp_script_test(reports/replay replay_test.py TIMEOUT 900 COST 60)
endif()
