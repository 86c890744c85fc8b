# How a library or a program is installed.
set(SIDESTEP_PACKAGE_DIR ${CMAKE_INSTALL_LIBDIR}/cmake/sidestep)

# sidestep_install_library(NAME): each library has its own export, so that a user of the core needs
# no Boost.
function(sidestep_install_library name)
  install(TARGETS sidestep_${name} EXPORT sidestep-${name}
    INCLUDES DESTINATION ${CMAKE_INSTALL_INCLUDEDIR})
  install(EXPORT sidestep-${name} NAMESPACE sidestep:: DESTINATION ${SIDESTEP_PACKAGE_DIR})
endfunction()

# sidestep_install_program(TARGET OPTION…): the options are those of install(TARGETS).
function(sidestep_install_program target)
  if(BUILD_SHARED_LIBS)
    file(RELATIVE_PATH lib_from_bin ${CMAKE_INSTALL_FULL_BINDIR} ${CMAKE_INSTALL_FULL_LIBDIR})
    set_property(TARGET ${target} APPEND PROPERTY INSTALL_RPATH $ORIGIN/${lib_from_bin})
  endif()
  install(TARGETS ${target} RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} ${ARGN})
endfunction()

# sidestep_install_pkg_config(NAME DESCRIPTION LIBRARY REQUIRES): for builds without CMake. LIBRARY
# is the linker's option for a library on top of the protocol. The file says where it is relative to
# the prefix, so the installed tree can be moved.
function(sidestep_install_pkg_config pc_name pc_description pc_library pc_requires)
  if(IS_ABSOLUTE ${CMAKE_INSTALL_LIBDIR})
    set(pc_prefix ${CMAKE_INSTALL_PREFIX})
  else()
    file(RELATIVE_PATH prefix_from_pc /${CMAKE_INSTALL_LIBDIR}/pkgconfig /)
    set(pc_prefix "\${pcfiledir}/${prefix_from_pc}")
  endif()
  # An absolute folder replaces the prefix.
  cmake_path(APPEND pc_includedir "\${prefix}" ${CMAKE_INSTALL_INCLUDEDIR})
  cmake_path(APPEND pc_libdir "\${prefix}" ${CMAKE_INSTALL_LIBDIR})
  set(pc_libraries "-lboost_json -pthread")
  if(WIN32)
    string(APPEND pc_libraries " -lws2_32 -lmswsock")
  endif()
  if(BUILD_SHARED_LIBS)
    set(pc_private .private)
  endif()
  set(file ${PROJECT_BINARY_DIR}/${pc_name}.pc)
  configure_file(${PROJECT_SOURCE_DIR}/scripts/cmake/sidestep.pc.in ${file} @ONLY)
  install(FILES ${file} DESTINATION ${CMAKE_INSTALL_LIBDIR}/pkgconfig)
endfunction()
