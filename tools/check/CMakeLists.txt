# `sidestep check -- COMMAND`: emulates a cluster around any client, and judges what its users would
# see. Spec: spec/check.md.

add_library(sidestep_check STATIC
  case.cpp
  check.cpp
  html_text.cpp
  judge.cpp
  known_failures.cpp
  runner.cpp
  program.cpp
  random.cpp
  report.cpp
  report_html.cpp
  send_findings.cpp
  step_findings.cpp
  workload.cpp
  servers/cluster.cpp
  servers/consumer.cpp
  servers/refusals.cpp
  servers/remoting.cpp
  servers/sockets.cpp
  servers/tls.cpp)
target_compile_options(sidestep_check PRIVATE $<$<CONFIG:Release>:-O1>)  # the check mostly waits
target_link_libraries(sidestep_check
  PUBLIC sidestep_harness sidestep_protocol sidestep_test_cluster
  PRIVATE pugixml OpenSSL::SSL ${LZ4_LIBRARY} ${ZSTD_LIBRARY} sidestep_warnings)
target_include_directories(sidestep_check SYSTEM PRIVATE ${LZ4_INCLUDE} ${ZSTD_INCLUDE})

if(SIDESTEP_GRPC)
  target_sources(sidestep_check PRIVATE servers/grpc.cpp servers/grpc_rules.cpp)
  target_include_directories(sidestep_check SYSTEM PRIVATE ${NGHTTP2_INCLUDE} ${PROTOZERO_INCLUDE})
  target_link_libraries(sidestep_check PRIVATE ${NGHTTP2_LIBRARY})
else()
  target_sources(sidestep_check PRIVATE servers/without_grpc.cpp)
endif()
# So a change of SIDESTEP_GRPC compiles only these files.
set_source_files_properties(servers/grpc.cpp servers/grpc_rules.cpp servers/without_grpc.cpp
  PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
