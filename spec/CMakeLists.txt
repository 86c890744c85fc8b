# The code beside the specification: the form of a test case, and the cases of the vectors.
add_subdirectory(format)
if(SIDESTEP_TESTS AND NOT SIDESTEP_SANITIZE)
  add_subdirectory(cases)
endif()
