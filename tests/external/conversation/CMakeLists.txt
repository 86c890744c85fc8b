# Lets published Java producers talk to scripted servers. ./dev slow conversation runs it.

add_executable(sidestep_conversation EXCLUDE_FROM_ALL
  compare.cpp
  conversations.cpp
  delayed_proxy.cpp
  java_producer.cpp
  main.cpp
  replay.cpp
  scenario.cpp
  servers.cpp)
target_include_directories(sidestep_conversation PRIVATE ${PROJECT_SOURCE_DIR})
target_link_libraries(sidestep_conversation PRIVATE sidestep_test_cluster sidestep_conform CLI11::CLI11 sidestep_warnings)
