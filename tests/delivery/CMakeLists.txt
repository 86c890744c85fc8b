# `sidestep check` accepts our producer, and finds each planted bug in the right case.
find_package(Python3 REQUIRED COMPONENTS Interpreter)
add_executable(delivery_producer producer.cpp)
target_link_libraries(delivery_producer PRIVATE sidestep_net sidestep_warnings)
