# What several tools need: text, files, random numbers and child processes.
add_library(sidestep_support STATIC
  child.cpp
  json_document.cpp
  process.cpp
  process_groups.cpp
  text.cpp
  usage.cpp)
target_include_directories(sidestep_support PUBLIC ${PROJECT_SOURCE_DIR}/tools)
target_compile_definitions(sidestep_support PRIVATE BOOST_PROCESS_USE_STD_FS)
target_link_libraries(sidestep_support
  PUBLIC sidestep_protocol
  PRIVATE Threads::Threads sidestep_warnings)
