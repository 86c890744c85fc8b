# Users include <sidestep/producer/producer.h>. In the build tree, a link to src gives the headers
# this name. The headers include each other by relative paths, so that they never find a user's
# header of the same name.
set(SIDESTEP_INCLUDE ${PROJECT_BINARY_DIR}/include)
file(MAKE_DIRECTORY ${SIDESTEP_INCLUDE})
file(CREATE_LINK ${PROJECT_SOURCE_DIR}/src ${SIDESTEP_INCLUDE}/sidestep SYMBOLIC)

# sidestep_optimize_for_tests(LEVEL): the later targets of this folder are tests. They take longer to
# optimize than to run, and link the libraries that are released.
function(sidestep_optimize_for_tests level)
  if(NOT MSVC)
    add_compile_options($<$<CONFIG:Release>:-O${level}>)
  endif()
endfunction()

# sidestep_library(NAME FILE…): a library that other projects use as sidestep::NAME.
# BUILD_SHARED_LIBS makes it a shared one.
function(sidestep_library name)
  set(target sidestep_${name})
  add_library(${target} ${ARGN})
  add_library(sidestep::${name} ALIAS ${target})
  set_target_properties(${target} PROPERTIES EXPORT_NAME ${name} POSITION_INDEPENDENT_CODE ON
    VERSION ${PROJECT_VERSION} SOVERSION ${PROJECT_VERSION_MAJOR}.${PROJECT_VERSION_MINOR}
    INSTALL_RPATH $ORIGIN VERIFY_INTERFACE_HEADER_SETS ${PROJECT_IS_TOP_LEVEL})
  target_compile_features(${target} PUBLIC cxx_std_20)
  target_link_libraries(${target} PRIVATE $<BUILD_INTERFACE:sidestep_warnings>)
endfunction()

# sidestep_public_headers(NAME HEADER…): the headers of src/NAME that users may include. Only these
# are installed. The target all_verify_interface_header_sets compiles each of them alone.
function(sidestep_public_headers name)
  list(TRANSFORM ARGN PREPEND ${SIDESTEP_INCLUDE}/sidestep/${name}/)
  target_sources(sidestep_${name} INTERFACE FILE_SET HEADERS BASE_DIRS ${SIDESTEP_INCLUDE}
    FILES ${ARGN})
endfunction()
