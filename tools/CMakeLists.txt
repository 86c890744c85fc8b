# What a user runs: the command `sidestep` and its parts.
add_subdirectory(common/harness)
add_subdirectory(conform)
if(SIDESTEP_PRODUCER)
  add_subdirectory(check)
endif()
add_subdirectory(cli)
