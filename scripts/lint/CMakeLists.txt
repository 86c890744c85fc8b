# Checks the conventions of the repository, and the code blocks of the pages.
set(LINT ${CMAKE_CURRENT_SOURCE_DIR})

add_test(NAME lint.rules COMMAND Python3::Interpreter -B ${LINT}/all.py ${PROJECT_SOURCE_DIR})
add_test(NAME lint.readme COMMAND Python3::Interpreter -B ${LINT}/readme.py ${PROJECT_SOURCE_DIR} --bin $<TARGET_FILE_DIR:sidestep>)
add_test(NAME lint.manual COMMAND Python3::Interpreter -B ${LINT}/readme.py ${PROJECT_SOURCE_DIR} --page docs/producer.md)
add_test(NAME lint.port_page COMMAND Python3::Interpreter -B ${LINT}/readme.py ${PROJECT_SOURCE_DIR} --bin $<TARGET_FILE_DIR:sidestep> --page docs/test-your-port.md)
