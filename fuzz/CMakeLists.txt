# Fuzz harnesses. Every build makes a program of each that replays inputs. If
# SIDESTEP_FUZZING_ENGINE is set, each also becomes a fuzzer: ./dev fuzz does this.
sidestep_optimize_for_tests(1)
set(CMAKE_UNITY_BUILD OFF)
set(SIDESTEP_CORPORA ${CMAKE_CURRENT_SOURCE_DIR}/corpus)
add_library(sidestep_replay_main OBJECT support/replay_main.cpp)
target_link_libraries(sidestep_replay_main PRIVATE sidestep_warnings)

# sidestep_fuzz(SUBJECT LIBRARY SOURCE… [INPUTS FOLDER] [ENVIRONMENT NAME=VALUE]): a harness. The
# tests replay its corpus, or only this folder of the corpus.
function(sidestep_fuzz subject library)
  cmake_parse_arguments(PARSE_ARGV 2 test "" "INPUTS;ENVIRONMENT" "")
  set(corpus ${SIDESTEP_CORPORA}/${subject}/${test_INPUTS})
  add_library(sidestep_${subject}_harness OBJECT ${test_UNPARSED_ARGUMENTS})
  target_link_libraries(sidestep_${subject}_harness PUBLIC ${library} PRIVATE sidestep_warnings)

  add_executable(sidestep_${subject}_replay)
  target_link_libraries(sidestep_${subject}_replay
    PRIVATE sidestep_replay_main sidestep_${subject}_harness)
  add_test(NAME fuzz.${subject} COMMAND sidestep_${subject}_replay ${corpus})
  set_property(TEST fuzz.${subject} PROPERTY ENVIRONMENT ${test_ENVIRONMENT})

  set_target_properties(sidestep_${subject}_replay PROPERTIES LINKER_LANGUAGE CXX)
  if(SIDESTEP_FUZZING_ENGINE)
    add_executable(${subject}_fuzz)
    set_target_properties(${subject}_fuzz PROPERTIES LINKER_LANGUAGE CXX)
    target_link_libraries(${subject}_fuzz
      PRIVATE sidestep_${subject}_harness ${SIDESTEP_FUZZING_ENGINE})
    if(NOT CMAKE_CXX_FLAGS MATCHES "-fcoverage-mapping")  # llvm-cov needs all functions
      # libFuzzer looks at every counter after each run.
      target_link_options(${subject}_fuzz PRIVATE -Wl,--gc-sections,-z,start-stop-gc)
    endif()
    add_dependencies(${subject}_fuzz sidestep_${subject}_replay)
  endif()
endfunction()

sidestep_fuzz(classic_invariant sidestep::core classic_invariant_fuzz.cpp)
sidestep_fuzz(modern_invariant sidestep::core modern_invariant_fuzz.cpp)
sidestep_fuzz(strict_invariant sidestep_properties strict_invariant_fuzz.cpp)
sidestep_fuzz(java_model sidestep_model_producer java_model_fuzz.cpp)
sidestep_fuzz(strict_model sidestep_strict_comparison strict_model_fuzz.cpp)
sidestep_fuzz(guarantees sidestep_public_classes guarantees_fuzz.cpp)
if(SIDESTEP_FUZZING_ENGINE)
  foreach(subject classic_invariant modern_invariant strict_invariant java_model strict_model)
    target_sources(${subject}_fuzz PRIVATE support/record_mutator.cpp)
  endforeach()
endif()

# The harnesses above print their scenario, so a failing input can be shrunk.
if(SIDESTEP_FUZZING_ENGINE)
  add_library(sidestep_shrink_main OBJECT support/shrink_main.cpp)
  target_link_libraries(sidestep_shrink_main PRIVATE sidestep_warnings)
  get_directory_property(fuzzers BUILDSYSTEM_TARGETS)
  list(FILTER fuzzers INCLUDE REGEX "_fuzz$")
  list(TRANSFORM fuzzers REPLACE "_fuzz$" "" OUTPUT_VARIABLE subjects)
  foreach(subject IN LISTS subjects)
    add_executable(sidestep_${subject}_shrink EXCLUDE_FROM_ALL)
    set_target_properties(sidestep_${subject}_shrink PROPERTIES LINKER_LANGUAGE CXX)
    target_link_libraries(sidestep_${subject}_shrink
      PRIVATE sidestep_shrink_main sidestep_${subject}_harness)
    add_dependencies(${subject}_fuzz sidestep_${subject}_shrink)
  endforeach()
endif()

if(TARGET sidestep_test_cluster)
  add_subdirectory(outer)
endif()

# sidestep_fuzz_options(OPTIONS NAME…): for those of the libraries sidestep_NAME that are built.
function(sidestep_fuzz_options options)
  foreach(name IN LISTS ARGN)
    if(TARGET sidestep_${name})
      target_compile_options(sidestep_${name} PRIVATE ${options})
    endif()
  endforeach()
endfunction()

# What the fuzzer needs to see new paths. The model only judges, so its paths do not count.
if(SIDESTEP_SANITIZE AND CMAKE_CXX_COMPILER_ID MATCHES Clang)
  sidestep_fuzz_options("-fsanitize=fuzzer-no-link;-ffunction-sections"
    protocol server_protocol support producer properties testing public_classes strict_model_harness
    classic_invariant_harness modern_invariant_harness strict_invariant_harness java_model_harness
    guarantees_harness protocol_harness producer_harness producer_model_harness)
  sidestep_fuzz_options(
    "-fsanitize-coverage-ignorelist=${CMAKE_CURRENT_SOURCE_DIR}/support/not_covered.txt"
    support producer properties java_model_harness producer_model_harness)
  sidestep_fuzz_options("-O2"
    model_producer strict_model properties)
endif()
# Comparisons are traced only where inputs have magic words. Tracing costs up to half of the speed.
if(CMAKE_CXX_COMPILER_ID MATCHES Clang AND NOT MSVC)
  sidestep_fuzz_options("-fno-sanitize-coverage=trace-cmp"
    producer properties strict_model_harness strict_invariant_harness java_model_harness
    classic_invariant_harness modern_invariant_harness producer_model_harness)
endif()
