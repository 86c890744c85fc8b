add_library(sidestep_server_protocol STATIC
  request_decoder.cpp
  request_reader.cpp
  response_writer.cpp
  send_rules.cpp)
target_link_libraries(sidestep_server_protocol
  PUBLIC sidestep_protocol ZLIB::ZLIB PRIVATE sidestep_warnings)

# Brokers and a name server that run inside a program, for tests and demonstrations.
add_library(sidestep_test_cluster STATIC
  asio_environment.cpp
  broker.cpp
  cluster.cpp
  name_server.cpp
  server.cpp)
target_link_libraries(sidestep_test_cluster
  PUBLIC sidestep_server_protocol Threads::Threads PRIVATE sidestep_warnings)
