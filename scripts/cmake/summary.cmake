# Ends the configuration with a list of what is built and what is left out.

# sidestep_summarize(PART NEEDS CONDITION…)
function(sidestep_summarize part needs)
  if(${ARGN})
    message(STATUS "  built:    ${part}")
  else()
    message(STATUS "  left out: ${part} (needs ${needs})")
  endif()
endfunction()

message(STATUS "sidestep ${PROJECT_VERSION}:")
message(STATUS "  built:    the core and its classes, which are only headers")
sidestep_summarize("the thin producer" "SIDESTEP_PRODUCER and Boost.JSON" SIDESTEP_PRODUCER)
sidestep_summarize("its signing hook for access control" "the producer and OpenSSL"
  SIDESTEP_PRODUCER AND OPENSSL_FOUND)
if(SIDESTEP_TOOLS OR SIDESTEP_TESTS OR (SIDESTEP_INSTALL AND SIDESTEP_INSTALL_TESTING))
  message(STATUS "  built:    sidestep::testing")
else()
  # A parent project defines its targets later, so we cannot tell whether one of them does.
  message(STATUS "  built:    sidestep::testing, if a target links it "
    "(to install it, set SIDESTEP_INSTALL_TESTING)")
endif()
sidestep_summarize("the tests, properties and fuzz corpora of these parts"
  "SIDESTEP_TESTS, GoogleTest, RapidCheck, Boost.JSON and zlib" SIDESTEP_TESTS)
sidestep_summarize("the fuzzers" "SIDESTEP_FUZZING_ENGINE and Clang" SIDESTEP_FUZZING_ENGINE)

sidestep_summarize("the commands conform and demo" "SIDESTEP_TOOLS, CLI11 and pugixml"
  SIDESTEP_TOOLS)
sidestep_summarize("the commands check, send and serve"
  "the producer, SIDESTEP_TOOLS, OpenSSL, liblz4 and libzstd" SIDESTEP_PRODUCER AND SIDESTEP_TOOLS)
sidestep_summarize("the gRPC servers of check" "all commands, SIDESTEP_GRPC, nghttp2 and protozero"
  SIDESTEP_PRODUCER AND SIDESTEP_TOOLS AND SIDESTEP_GRPC)
sidestep_summarize("the full client" "the producer, SIDESTEP_CLIENT and zlib" SIDESTEP_CLIENT)
sidestep_summarize("its TLS and access control" "the client, SIDESTEP_TLS and OpenSSL"
  SIDESTEP_CLIENT AND SIDESTEP_TLS)
sidestep_summarize("all other tests" "all commands, SIDESTEP_TESTS and Python"
  SIDESTEP_PRODUCER AND SIDESTEP_TOOLS AND SIDESTEP_TESTS)
