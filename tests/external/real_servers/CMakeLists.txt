# Sends messages to real servers. ./dev slow interop runs it, and checks what they have stored.
add_executable(sidestep_producer_sends EXCLUDE_FROM_ALL producer_sends.cpp)
target_link_libraries(sidestep_producer_sends
  PRIVATE sidestep::producer Boost::json OpenSSL::Crypto sidestep_warnings)
