# `sidestep check -- COMMAND`: emulates a cluster around any client, and judges what its users would
# see. Spec: spec/check.md.

add_library(sidestep_check STATIC
  case.cpp
  check.cpp
  judge.cpp
  runner.cpp
  program.cpp
  random.cpp
  report.cpp
  report_html.cpp
  send_findings.cpp
  step_findings.cpp
  workload.cpp
  servers/cluster.cpp
  servers/grpc.cpp
  servers/refusals.cpp
  servers/remoting.cpp
  servers/sockets.cpp
  servers/tls.cpp)
target_compile_options(sidestep_check PRIVATE $<$<CONFIG:Release>:-O1>)  # the check mostly waits
target_include_directories(sidestep_check SYSTEM PRIVATE ${NGHTTP2_INCLUDE} ${PROTOZERO_INCLUDE})
target_link_libraries(sidestep_check
  PUBLIC sidestep_harness sidestep_protocol
  PRIVATE sidestep_test_cluster pugixml OpenSSL::SSL ${NGHTTP2_LIBRARY} sidestep_warnings)
