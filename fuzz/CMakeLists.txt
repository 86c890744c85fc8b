# Fuzz harnesses. Every build makes a program of each that replays inputs. If SIDESTEP_FUZZING_ENGINE is set, each also becomes a fuzzer:
# .clusterfuzzlite/build.sh does this.
set(CMAKE_UNITY_BUILD OFF)
add_library(sidestep_replay_main OBJECT replay_main.cpp)
target_link_libraries(sidestep_replay_main PRIVATE sidestep_warnings)

add_custom_target(sidestep_replays)

# sidestep_fuzz(SUBJECT FAULTS LIBRARY SOURCE…): a harness that can plant FAULTS faults. Its corpus must reveal each of them.
function(sidestep_fuzz subject faults library)
  set(corpus ${CMAKE_CURRENT_SOURCE_DIR}/corpus/${subject})
  add_library(sidestep_${subject}_harness OBJECT ${ARGN})
  target_include_directories(sidestep_${subject}_harness PRIVATE ${PROJECT_SOURCE_DIR} ${PROJECT_SOURCE_DIR}/tools)
  target_link_libraries(sidestep_${subject}_harness PUBLIC ${library} PRIVATE sidestep_warnings)

  add_executable(sidestep_${subject}_replay)
  target_link_libraries(sidestep_${subject}_replay PRIVATE sidestep_replay_main sidestep_${subject}_harness)
  add_dependencies(sidestep_replays sidestep_${subject}_replay)
  add_test(NAME fuzz.${subject} COMMAND sidestep_${subject}_replay ${corpus})
  foreach(fault RANGE 1 ${faults})
    add_test(NAME fuzz.${subject}.fault${fault} COMMAND sidestep_${subject}_replay ${corpus})
    set_tests_properties(fuzz.${subject}.fault${fault} PROPERTIES ENVIRONMENT SIDESTEP_PLANTED=${fault} PASS_REGULAR_EXPRESSION ": found: ")
  endforeach()

  set_target_properties(sidestep_${subject}_replay PROPERTIES LINKER_LANGUAGE CXX)
  if(SIDESTEP_FUZZING_ENGINE)
    add_executable(${subject}_fuzz)
    set_target_properties(${subject}_fuzz PROPERTIES LINKER_LANGUAGE CXX)
    target_link_libraries(${subject}_fuzz PRIVATE sidestep_${subject}_harness ${SIDESTEP_FUZZING_ENGINE})
    if(NOT CMAKE_CXX_FLAGS MATCHES "-fcoverage-mapping")  # llvm-cov needs all functions
      target_link_options(${subject}_fuzz PRIVATE -Wl,--gc-sections,-z,start-stop-gc)  # libFuzzer looks at every counter after each run
    endif()
    add_dependencies(${subject}_fuzz sidestep_${subject}_replay)
  endif()
endfunction()

sidestep_fuzz(classic 6 sidestep::core classic_fuzz.cpp)
sidestep_fuzz(properties 4 sidestep_properties properties_fuzz.cpp)
sidestep_fuzz(model 3 sidestep::differential model_fuzz.cpp)
sidestep_fuzz(protocol 3 sidestep::protocol protocol_fuzz.cpp protocol_parts.cpp ${PROJECT_SOURCE_DIR}/tests/protocol/largest_allocation.cpp)
target_link_libraries(sidestep_protocol_harness PUBLIC sidestep::model)
if(NOT TARGET sidestep_sim)  # the simulated network belongs to the tests, which are not part of every build
  add_library(sidestep_sim STATIC ${PROJECT_SOURCE_DIR}/tests/producer/sim_environment.cpp ${PROJECT_SOURCE_DIR}/tests/producer/sim_stream.cpp)
  target_include_directories(sidestep_sim PUBLIC ${PROJECT_SOURCE_DIR})
  target_link_libraries(sidestep_sim PUBLIC sidestep_test_cluster)
endif()
sidestep_fuzz(session 3 sidestep_sim session_fuzz.cpp)
sidestep_fuzz(sockets 2 sidestep_test_cluster sockets_fuzz.cpp)
sidestep_fuzz(conform 2 sidestep::conform conform_fuzz.cpp)
if(SIDESTEP_FUZZING_ENGINE)
  target_sources(conform_fuzz PRIVATE json_mutator.cpp)
endif()

# What the fuzzer needs to see new paths. The model only judges, so its paths do not count.
# The caller of build.sh may have set it for the whole build.
if(SIDESTEP_SANITIZE AND CMAKE_CXX_COMPILER_ID MATCHES Clang)
  foreach(library sidestep_core sidestep_protocol sidestep_support sidestep_producer sidestep_format sidestep_properties sidestep_conform sidestep_classic_harness sidestep_properties_harness sidestep_model_harness
      sidestep_protocol_harness sidestep_session_harness sidestep_sockets_harness sidestep_conform_harness)
    target_compile_options(${library} PRIVATE -fsanitize=fuzzer-no-link -ffunction-sections)
  endforeach()
endif()
if(CMAKE_CXX_COMPILER_ID MATCHES Clang AND (SIDESTEP_SANITIZE OR CMAKE_CXX_FLAGS MATCHES "fuzzer-no-link"))
  foreach(library sidestep_core sidestep_support sidestep_producer sidestep_format sidestep_properties sidestep_conform sidestep_model_harness sidestep_session_harness sidestep_sockets_harness)
    target_compile_options(${library} PRIVATE -fsanitize-coverage-ignorelist=${CMAKE_CURRENT_SOURCE_DIR}/not_covered.txt)
  endforeach()
  foreach(library sidestep_core sidestep_model sidestep_properties_harness)
    target_compile_options(${library} PRIVATE -O2)
  endforeach()
  set_source_files_properties(../proptests/story.cpp TARGET_DIRECTORY sidestep_properties PROPERTIES COMPILE_OPTIONS -O2)
endif()
# Comparisons are traced only where inputs have magic words. Tracing costs up to half of the speed.
if(CMAKE_CXX_COMPILER_ID MATCHES Clang)
  foreach(library sidestep_core sidestep_model sidestep_producer sidestep_properties_harness sidestep_model_harness
      sidestep_session_harness sidestep_sockets_harness)
    target_compile_options(${library} PRIVATE -fno-sanitize-coverage=trace-cmp)
  endforeach()
  set_source_files_properties(../proptests/observer.cpp ../proptests/properties.cpp TARGET_DIRECTORY sidestep_properties
    PROPERTIES COMPILE_OPTIONS -fno-sanitize-coverage=trace-cmp)
endif()
