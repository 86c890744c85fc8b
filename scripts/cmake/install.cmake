# Installs the libraries for find_package(sidestep), and the command `sidestep`.
include(CMakePackageConfigHelpers)
set(package_dir ${CMAKE_INSTALL_LIBDIR}/cmake/sidestep)

# Each library has its own export, so that a user of the core needs no Boost.
set(libraries core)
if(SIDESTEP_PRODUCER)
  list(APPEND libraries support protocol producer)
elseif(SIDESTEP_TOOLS AND BUILD_SHARED_LIBS)
  install(TARGETS sidestep_support)  # the command loads it
endif()
if(SIDESTEP_INSTALL_TESTING)
  list(APPEND libraries testing)
endif()
foreach(name IN LISTS libraries)
  install(TARGETS sidestep_${name} EXPORT sidestep-${name}
    INCLUDES DESTINATION ${CMAKE_INSTALL_INCLUDEDIR})
  install(EXPORT sidestep-${name} NAMESPACE sidestep:: DESTINATION ${package_dir})
endforeach()

configure_package_config_file(scripts/cmake/sidestepConfig.cmake.in
  ${PROJECT_BINARY_DIR}/sidestepConfig.cmake
  INSTALL_DESTINATION ${package_dir})
write_basic_package_version_file(${PROJECT_BINARY_DIR}/sidestepConfigVersion.cmake
  COMPATIBILITY SameMinorVersion)
install(FILES ${PROJECT_BINARY_DIR}/sidestepConfig.cmake
  ${PROJECT_BINARY_DIR}/sidestepConfigVersion.cmake DESTINATION ${package_dir})

# For builds of the producer without CMake. The file says where it is relative to the prefix, so
# the installed tree can be moved.
if(SIDESTEP_PRODUCER)
  if(IS_ABSOLUTE ${CMAKE_INSTALL_LIBDIR})
    set(pc_prefix ${CMAKE_INSTALL_PREFIX})
  else()
    file(RELATIVE_PATH prefix_from_pc /${CMAKE_INSTALL_LIBDIR}/pkgconfig /)
    set(pc_prefix "\${pcfiledir}/${prefix_from_pc}")
  endif()
  # An absolute folder replaces the prefix.
  cmake_path(APPEND pc_includedir "\${prefix}" ${CMAKE_INSTALL_INCLUDEDIR})
  cmake_path(APPEND pc_libdir "\${prefix}" ${CMAKE_INSTALL_LIBDIR})
  set(pc_requires zlib)
  if(SIDESTEP_TLS)
    string(APPEND pc_requires " openssl")
  endif()
  set(pc_libraries "-lboost_json -pthread")
  if(WIN32)
    string(APPEND pc_libraries " -lws2_32 -lmswsock")
  endif()
  if(BUILD_SHARED_LIBS)
    set(pc_private .private)
  endif()
  configure_file(scripts/cmake/sidestep.pc.in sidestep.pc @ONLY)
  install(FILES ${PROJECT_BINARY_DIR}/sidestep.pc DESTINATION ${CMAKE_INSTALL_LIBDIR}/pkgconfig)
endif()

install(FILES LICENSE DESTINATION ${CMAKE_INSTALL_DOCDIR})
if(TARGET sidestep)
  if(BUILD_SHARED_LIBS)
    file(RELATIVE_PATH lib_from_bin ${CMAKE_INSTALL_FULL_BINDIR} ${CMAKE_INSTALL_FULL_LIBDIR})
    set_property(TARGET sidestep APPEND PROPERTY INSTALL_RPATH $ORIGIN/${lib_from_bin})
  endif()
  install(TARGETS sidestep RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT program)
endif()
