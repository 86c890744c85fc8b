# Checks the conventions of the repository, and the code blocks of the pages.
add_test(NAME lint.rules COMMAND ${RUN_MODULE} scripts.lint.all ${PROJECT_SOURCE_DIR})
add_test(NAME lint.schemas COMMAND ${RUN_MODULE} scripts.lint.schemas ${PROJECT_SOURCE_DIR})
add_test(NAME lint.readme
  COMMAND ${RUN_MODULE} scripts.lint.readme ${PROJECT_SOURCE_DIR} --bin $<TARGET_FILE_DIR:sidestep>)
add_test(NAME lint.port_page CONFIGURATIONS Long
  COMMAND ${RUN_MODULE} scripts.lint.readme ${PROJECT_SOURCE_DIR}
  --bin $<TARGET_FILE_DIR:sidestep> --page docs/test-your-port.md)
