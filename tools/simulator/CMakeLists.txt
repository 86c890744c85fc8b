# The simulator: producers that execute the core's rule, against brokers that are queues, in
# virtual time.

add_library(sidestep_simulator STATIC
  broker.cpp
  client.cpp
  cluster.cpp
  comparison.cpp
  runner.cpp
  producer.cpp
  random_scenario.cpp
  report.cpp
  balancer_rule.cpp
  balancers.cpp
  routes.cpp
  rule.cpp
  scenario.cpp
  sends.cpp
  simulate.cpp
  statistics.cpp
  timeline.cpp)
add_library(sidestep::simulator ALIAS sidestep_simulator)
target_include_directories(sidestep_simulator PUBLIC ${PROJECT_SOURCE_DIR}/tools)
target_link_libraries(sidestep_simulator
  PUBLIC sidestep_util
  PRIVATE Threads::Threads sidestep_warnings)
