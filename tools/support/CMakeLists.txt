# What several tools need: text, files, JSON forms, JUnit, names of rules, random numbers and
# child processes.
add_library(sidestep_support STATIC
  child.cpp
  files.cpp
  json_document.cpp
  junit.cpp
  process.cpp
  process_groups.cpp
  rule_name.cpp
  text.cpp
  usage.cpp)
target_include_directories(sidestep_support PUBLIC ${PROJECT_SOURCE_DIR}/tools)
target_compile_definitions(sidestep_support PRIVATE BOOST_PROCESS_USE_STD_FS)
target_link_libraries(sidestep_support
  PUBLIC sidestep_protocol
  PRIVATE pugixml Threads::Threads sidestep_warnings)
