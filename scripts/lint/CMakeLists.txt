# Rules that a machine can check are checked.
find_package(Python3 REQUIRED COMPONENTS Interpreter)
set(HOUSE ${CMAKE_CURRENT_SOURCE_DIR})

add_test(NAME house.rules COMMAND Python3::Interpreter -B ${HOUSE}/all.py ${PROJECT_SOURCE_DIR})
add_test(NAME house.headers COMMAND Python3::Interpreter -B ${HOUSE}/headers.py ${PROJECT_SOURCE_DIR} ${CMAKE_CXX_COMPILER})
add_test(NAME house.readme COMMAND Python3::Interpreter -B ${HOUSE}/readme.py ${PROJECT_SOURCE_DIR} --bin $<TARGET_FILE_DIR:sidestep>)
add_test(NAME house.rule_page COMMAND Python3::Interpreter -B ${HOUSE}/readme.py ${PROJECT_SOURCE_DIR} --bin $<TARGET_FILE_DIR:sidestep> --page docs/rule.md)
add_test(NAME house.manual COMMAND Python3::Interpreter -B ${HOUSE}/readme.py ${PROJECT_SOURCE_DIR} --page docs/producer.md)
