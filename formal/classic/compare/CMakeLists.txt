# Prints calls of classic.h. `./dev prove` repeats them with the translated code.
sidestep_optimize_for_tests(1)
add_executable(sidestep_classic_calls EXCLUDE_FROM_ALL calls.cpp)
target_link_libraries(sidestep_classic_calls PRIVATE Boost::headers sidestep_warnings)
