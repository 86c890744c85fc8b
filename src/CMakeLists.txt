# What a user links. Dependencies point one way: core <- support <- protocol <- producer.
add_subdirectory(core)
# <sidestep/fault_strategy.h> needs only the core, so it is a part of that library.
target_sources(sidestep_core PRIVATE fault_strategy/fault_strategy.cpp fault_strategy/state.cpp)
sidestep_public_headers(core fault_strategy.h)
if(SIDESTEP_PRODUCER OR SIDESTEP_TESTS OR SIDESTEP_FUZZING_ENGINE)
  add_subdirectory(support)
endif()
if(SIDESTEP_PRODUCER)
  add_subdirectory(protocol)
  add_subdirectory(producer)
endif()
