# The mutation score: `./dev slow mutate` builds and runs it.
sidestep_changed_core(mutants score/runner.cpp mutants.tsv switches.py header.py)
set_target_properties(sidestep_mutants PROPERTIES EXCLUDE_FROM_ALL ON)
