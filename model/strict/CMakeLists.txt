# The model of `strict`. That of `classic` and `modern`, one folder up, has only headers.
sidestep_optimize_for_tests(1)
add_library(sidestep_strict_model STATIC
  caller.cpp errors.cpp fault_table.cpp hedge.cpp model.cpp selection.cpp send.cpp)
target_link_libraries(sidestep_strict_model PRIVATE sidestep_warnings)
