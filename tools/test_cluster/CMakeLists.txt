# Brokers and a name server that run inside a program, for tests and demonstrations.
add_library(sidestep_test_cluster STATIC
  asio_environment.cpp
  broker.cpp
  cluster.cpp
  name_server.cpp
  server.cpp)
target_include_directories(sidestep_test_cluster PUBLIC ${PROJECT_SOURCE_DIR}/tools)
target_link_libraries(sidestep_test_cluster PUBLIC sidestep_producer PRIVATE sidestep_warnings)
