# Each folder lists its own tests.
add_subdirectory(net)
add_compile_options(-O0)  # the other tests take longer to optimize than to run
add_subdirectory(check)
add_subdirectory(core)
add_subdirectory(send)
add_subdirectory(wire)
if(SIDESTEP_SANITIZE)
  return()  # the other tests are about tools and pages
endif()
add_subdirectory(c)
add_subdirectory(consumer)
add_subdirectory(conversation)
add_subdirectory(delivery)
add_subdirectory(simulate)
add_subdirectory(house)
add_subdirectory(interop)
add_subdirectory(vectors)

find_package(Python3 REQUIRED COMPONENTS Interpreter)
add_test(NAME broken_ports COMMAND Python3::Interpreter -B -m unittest discover -s ${CMAKE_CURRENT_SOURCE_DIR}/broken_ports)
