# The mutation score: `./dev slow mutate` builds and runs it.
sidestep_optimize_for_tests(1)
sidestep_changed_core(mutants runner.cpp OUTPUT mutants.tsv
  COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/switches.py
  DEPENDS switches.py header.py)
set_target_properties(sidestep_mutants PROPERTIES EXCLUDE_FROM_ALL ON)
