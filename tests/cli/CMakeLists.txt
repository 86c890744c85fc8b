# The command `sidestep`, as a user runs it. tests/check has the tests of `sidestep check`.
foreach(name IN ITEMS cli conform send serve)
  add_test(NAME cli.${name}
    COMMAND ${RUN_MODULE} tests.cli.${name}_test $<TARGET_FILE:sidestep>)
  set_tests_properties(cli.${name} PROPERTIES LABELS cli)
endforeach()
set_tests_properties(cli.conform PROPERTIES TIMEOUT 2400)  # the long tests, on a slow machine
set_property(TEST cli.conform APPEND PROPERTY LABELS partly_long)

add_test(NAME cli.examples
  COMMAND ${RUN_MODULE} tests.cli.examples_test $<TARGET_FILE:sidestep> $<TARGET_FILE:orders>)
