# What a user links. Dependencies point one way: core <- protocol <- producer.
add_subdirectory(core)
if(SIDESTEP_PRODUCER)
  add_subdirectory(protocol)
  add_subdirectory(producer)
endif()
