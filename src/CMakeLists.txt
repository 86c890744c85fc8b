# What a user links. Dependencies point one way: core <- support <- protocol <- producer.
add_subdirectory(core)
# <sidestep/fault_strategy.h> needs only the core, so it is a part of that library.
target_sources(sidestep_core PRIVATE fault_strategy/fault_strategy.cpp fault_strategy/state.cpp
  INTERFACE FILE_SET HEADERS FILES ${SIDESTEP_INCLUDE}/sidestep/fault_strategy.h)
if(SIDESTEP_PRODUCER)
  add_subdirectory(support)
  add_subdirectory(protocol)
  add_subdirectory(producer)
endif()
