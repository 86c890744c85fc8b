# The simulator: producers that execute the core's rule, against brokers that are queues, in virtual time.
find_package(Threads REQUIRED)

add_library(sidestep_simulate STATIC
  broker.cpp
  client.cpp
  cluster.cpp
  comparison.cpp
  producer.cpp
  random_scenario.cpp
  report.cpp
  rival_rule.cpp
  rivals.cpp
  routes.cpp
  rule.cpp
  scenario.cpp
  sends.cpp
  simulate.cpp
  statistics.cpp
  timeline.cpp)
add_library(sidestep::simulate ALIAS sidestep_simulate)
target_link_libraries(sidestep_simulate PUBLIC sidestep_check PRIVATE Threads::Threads $<BUILD_INTERFACE:sidestep_warnings>)
