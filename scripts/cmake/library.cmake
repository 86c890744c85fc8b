# Users include <sidestep/fault_strategy.h>. The public headers of one library include each other by
# relative paths, so that they never find a user's header of the same name.
set(SIDESTEP_INCLUDE ${PROJECT_SOURCE_DIR}/src)

# sidestep_optimize_for_tests(LEVEL): the later targets of this folder are tests or their tools.
# They take longer to optimize than to run, and link the libraries that are released.
function(sidestep_optimize_for_tests level)
  if(NOT MSVC AND (level EQUAL 0 OR CMAKE_BUILD_TYPE STREQUAL Release))
    add_compile_options(-O${level})
  endif()
endfunction()

# sidestep_only_for_long_tests(TARGET…): the target long_tests builds these, and `all` does not.
# Their tests have the configuration Long, which ./dev test --long runs.
function(sidestep_only_for_long_tests)
  set_target_properties(${ARGN} PROPERTIES EXCLUDE_FROM_ALL ON)
  add_dependencies(long_tests ${ARGN})
endfunction()

# sidestep_library(NAME FILE…): a library that other projects use as sidestep::NAME.
# BUILD_SHARED_LIBS makes it a shared one. Without files it is sidestep::core, which all
# others link.
function(sidestep_library name)
  set(target sidestep_${name})
  if(ARGN)
    add_library(${target} ${ARGN})
    set_target_properties(${target} PROPERTIES POSITION_INDEPENDENT_CODE ON INSTALL_RPATH $ORIGIN
      VERSION ${PROJECT_VERSION} SOVERSION ${PROJECT_VERSION_MAJOR}.${PROJECT_VERSION_MINOR})
    target_link_libraries(${target} PRIVATE $<BUILD_INTERFACE:sidestep_warnings>)
    if(BUILD_SHARED_LIBS)
      # The headers mark no exports, so a build that hides symbols by default must not hide ours.
      set_target_properties(${target} PROPERTIES CXX_VISIBILITY_PRESET default)
    endif()
  else()
    add_library(${target} INTERFACE)
    target_compile_features(${target} INTERFACE cxx_std_20)
    target_include_directories(${target} INTERFACE $<BUILD_INTERFACE:${SIDESTEP_INCLUDE}>)
  endif()
  add_library(sidestep::${name} ALIAS ${target})
  set_target_properties(${target} PROPERTIES EXPORT_NAME ${name})

  # The target all_verify_interface_header_sets compiles each public header alone.
  add_library(${target}_headers INTERFACE)
  target_link_libraries(${target}_headers INTERFACE ${target})
  set_target_properties(${target}_headers PROPERTIES
    VERIFY_INTERFACE_HEADER_SETS ${PROJECT_IS_TOP_LEVEL})
endfunction()

# sidestep_use_boost(TARGET LIBRARY…): header-only libraries of Boost. An installed Boost has them
# in Boost::headers, whereas a Boost that is part of the build has a target for each.
function(sidestep_use_boost target)
  foreach(library IN ITEMS headers ${ARGN})
    target_link_libraries(${target} PUBLIC $<TARGET_NAME_IF_EXISTS:Boost::${library}>)
  endforeach()
endfunction()

# sidestep_public_headers(NAME HEADER…): the headers of this folder that users of the library NAME
# may include. Only these are installed.
function(sidestep_public_headers name)
  foreach(header IN LISTS ARGN)
    set(source ${CMAKE_CURRENT_SOURCE_DIR}/${header})
    file(RELATIVE_PATH path ${SIDESTEP_INCLUDE} ${source})
    target_sources(sidestep_${name}_headers INTERFACE FILE_SET HEADERS
      BASE_DIRS ${SIDESTEP_INCLUDE} FILES ${source})
    if(SIDESTEP_INSTALL)
      cmake_path(GET path PARENT_PATH folder)
      install(FILES ${source} DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/${folder})
    endif()
  endforeach()
endfunction()
