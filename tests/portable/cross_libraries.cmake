# Builds the C++ dependencies for another system, from the headers and sources that portable.sh has
# collected in the folder SOURCES.
include_directories(SYSTEM ${SOURCES}/include)
set(PROTOZERO_INCLUDE ${SOURCES}/include)
add_library(Boost::headers INTERFACE IMPORTED)
add_library(CLI11::CLI11 INTERFACE IMPORTED)

file(CONFIGURE OUTPUT json.cpp CONTENT "#include <boost/json/src.hpp>\n")
add_library(boost_json STATIC ${PROJECT_BINARY_DIR}/json.cpp)
add_library(Boost::json ALIAS boost_json)

add_library(pugixml STATIC EXCLUDE_FROM_ALL ${SOURCES}/pugixml/src/pugixml.cpp)
target_include_directories(pugixml SYSTEM PUBLIC ${SOURCES}/pugixml/src)

set(gtest /usr/src/googletest/googletest)
add_library(gtest STATIC ${gtest}/src/gtest-all.cc ${gtest}/src/gtest_main.cc)
target_include_directories(gtest SYSTEM PUBLIC ${gtest}/include PRIVATE ${gtest})
add_library(GTest::gtest_main ALIAS gtest)
set_target_properties(boost_json pugixml gtest PROPERTIES COMPILE_WARNING_AS_ERROR OFF)

# Makes find_package() accept the targets above.
foreach(name boost cli11 pugixml)
  set(config ${CMAKE_FIND_PACKAGE_REDIRECTS_DIR}/${name}-config)
  file(TOUCH ${config}.cmake)
  file(WRITE ${config}-version.cmake "set(PACKAGE_VERSION_COMPATIBLE TRUE)")
endforeach()
