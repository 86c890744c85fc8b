# Rules that a machine can check are checked.
set(HOUSE ${CMAKE_CURRENT_SOURCE_DIR})

add_test(NAME lint.rules COMMAND Python3::Interpreter -B ${HOUSE}/all.py ${PROJECT_SOURCE_DIR})
add_test(NAME lint.readme COMMAND Python3::Interpreter -B ${HOUSE}/readme.py ${PROJECT_SOURCE_DIR} --bin $<TARGET_FILE_DIR:sidestep>)
add_test(NAME lint.manual COMMAND Python3::Interpreter -B ${HOUSE}/readme.py ${PROJECT_SOURCE_DIR} --page docs/producer.md)
add_test(NAME lint.port_page COMMAND Python3::Interpreter -B ${HOUSE}/readme.py ${PROJECT_SOURCE_DIR} --bin $<TARGET_FILE_DIR:sidestep> --page docs/test-your-port.md)
