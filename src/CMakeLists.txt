# What a user links. Dependencies point one way: core <- support <- protocol <- producer.
add_subdirectory(core)
# These headers need no compiled code. The target of the core gives users their folder and C++20.
sidestep_public_headers(core fault_strategy.h send_types.h strategy_types.h strict.h
  detail/broker_names.h detail/strict_state.h detail/turn_table.h detail/utf16.h
  publish_info.h route_data.h thread_key.h detail/fault_strategy_state.h validation.h)
if(SIDESTEP_PRODUCER OR SIDESTEP_TESTS OR SIDESTEP_FUZZING_ENGINE)
  add_subdirectory(support)
endif()
if(SIDESTEP_PRODUCER)
  add_subdirectory(protocol)
  add_subdirectory(producer)
endif()
