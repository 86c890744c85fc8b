# Prints calls of modern.h. `./dev prove` repeats them with the translated code.
add_executable(sidestep_modern_calls EXCLUDE_FROM_ALL calls.cpp)
target_link_libraries(sidestep_modern_calls PRIVATE Boost::headers sidestep_warnings)
