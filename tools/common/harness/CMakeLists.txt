# Runs a program under test, and reports in JUnit XML. Unlike the folder above, it needs POSIX.
add_library(sidestep_harness STATIC
  child.cpp
  junit.cpp
  process.cpp
  process_groups.cpp
  usage.cpp)
target_compile_options(sidestep_harness PRIVATE $<$<CONFIG:Release>:-O1>)  # it mostly waits
target_compile_definitions(sidestep_harness PRIVATE BOOST_PROCESS_USE_STD_FS)
target_link_libraries(sidestep_harness
  PUBLIC sidestep_common
  PRIVATE pugixml Threads::Threads sidestep_warnings)
