# Brokers and a name server that run inside a program, for tests and demonstrations.
add_library(sidestep_embedded STATIC
  broker.cpp
  cluster.cpp
  name_server.cpp
  server.cpp)
target_include_directories(sidestep_embedded PUBLIC ${PROJECT_SOURCE_DIR}/src)
target_link_libraries(sidestep_embedded PUBLIC sidestep_net PRIVATE sidestep_warnings)
