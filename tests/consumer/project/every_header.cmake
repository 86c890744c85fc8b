# Makes every_header.cpp, which includes each installed header. For each of them the user has a
# header with the same name, such as `core/classic.h`, and no header of sidestep may include it.
get_target_property(installed sidestep::core INTERFACE_INCLUDE_DIRECTORIES)
file(GLOB_RECURSE headers RELATIVE ${installed}/sidestep ${installed}/sidestep/*.h)
if(NOT headers)
  message(FATAL_ERROR "the installed package has no headers in ${installed}/sidestep")
endif()
set(includes "")
foreach(header IN LISTS headers)
  string(APPEND includes "#include <sidestep/${header}>\n")
  file(WRITE ${CMAKE_BINARY_DIR}/clashing/${header}
    "#error \"a header of sidestep includes '${header}' of the user. "
    "It must include its own by a path relative to itself.\"\n")
endforeach()
file(WRITE ${CMAKE_BINARY_DIR}/every_header.cpp "${includes}")
add_library(every_header OBJECT ${CMAKE_BINARY_DIR}/every_header.cpp)
target_include_directories(every_header BEFORE PRIVATE ${CMAKE_BINARY_DIR}/clashing)
target_link_libraries(every_header PRIVATE sidestep::producer)
