# The judge of the seven guarantees, with its generator and its shrinker. Users include
# <sidestep/testing.h>. Of support it uses only inline code, so it needs no Boost.
sidestep_optimize_for_tests(1)
sidestep_library(testing
  calls.cpp
  checker.cpp
  child_process.cpp
  evidence.cpp
  fixed_scenarios.cpp
  java_defects.cpp
  java_release.cpp
  judge.cpp
  known_failures.cpp
  random_scenario.cpp
  scenario.cpp
  selection_states.cpp)
sidestep_embed(sidestep_testing sidestep/testing/corpus.h testing::corpus_files
  fuzz/corpus/guarantees/*)
target_link_libraries(sidestep_testing PUBLIC sidestep_core)
if(NOT (SIDESTEP_INSTALL AND SIDESTEP_INSTALL_TESTING))
  # It is compiled only if a target links it.
  set_target_properties(sidestep_testing PROPERTIES EXCLUDE_FROM_ALL ON)
endif()
