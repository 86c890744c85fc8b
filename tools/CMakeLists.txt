# What a user runs: the command `sidestep` and its parts.
add_subdirectory(common)
add_subdirectory(test_cluster)
add_subdirectory(conform)
add_subdirectory(check)
add_subdirectory(cli)
