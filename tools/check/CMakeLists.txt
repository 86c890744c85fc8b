# `sidestep check -- COMMAND`: plays a cluster around any client, and judges what its users would see. Spec: spec/delivery.md.
find_package(OpenSSL 1.1.1 REQUIRED COMPONENTS SSL Crypto)
find_package(pugixml REQUIRED)
find_path(NGHTTP2_INCLUDE nghttp2/nghttp2.h REQUIRED)
find_path(PROTOZERO_INCLUDE protozero/pbf_reader.hpp REQUIRED)
if(SIDESTEP_STATIC)
  set(CMAKE_FIND_LIBRARY_SUFFIXES .a)
endif()
find_library(NGHTTP2_LIBRARY nghttp2 REQUIRED)

add_library(sidestep_delivery STATIC
  case.cpp
  check.cpp
  judge.cpp
  play.cpp
  program.cpp
  random.cpp
  report.cpp
  report_html.cpp
  servers/cluster.cpp
  servers/grpc.cpp
  servers/remoting.cpp
  servers/sockets.cpp
  servers/tls.cpp)
target_compile_options(sidestep_delivery PRIVATE $<$<CONFIG:Release>:-O1>)  # the check mostly waits
target_include_directories(sidestep_delivery SYSTEM PRIVATE ${NGHTTP2_INCLUDE} ${PROTOZERO_INCLUDE})
target_link_libraries(sidestep_delivery PUBLIC sidestep_check PRIVATE sidestep_embedded pugixml OpenSSL::SSL ${NGHTTP2_LIBRARY} sidestep_warnings)
