# Installs the libraries for find_package(sidestep), the `sidestep` command and the vectors. The core alone needs no other library; the components
# `wire` and `net` (the producer) need Boost and zlib, and `check` (the kit) also needs pugixml.
include(CMakePackageConfigHelpers)
set(package_dir ${CMAKE_INSTALL_LIBDIR}/cmake/sidestep)
set(vectors_dir ${CMAKE_INSTALL_DATADIR}/sidestep/vectors)

install(TARGETS sidestep_core EXPORT sidestepTargets)
install(DIRECTORY src/core/ DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/sidestep/core FILES_MATCHING PATTERN "*.h")
install(EXPORT sidestepTargets NAMESPACE sidestep:: DESTINATION ${package_dir})

install(TARGETS sidestep_json sidestep_wire EXPORT sidestepWireTargets)
foreach(header answers batch codes command compression decoder error frame message_id properties requests route_document signature)
  install(FILES src/wire/${header}.h DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/sidestep/wire)
endforeach()
install(EXPORT sidestepWireTargets NAMESPACE sidestep:: DESTINATION ${package_dir})

install(TARGETS sidestep_net EXPORT sidestepNetTargets)
foreach(header call completion counters message message_ref producer result settings)
  install(FILES src/net/${header}.h DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/sidestep/net)
endforeach()
install(FILES src/net/secure/credentials.h src/net/secure/tls.h DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/sidestep/net/secure)
foreach(header address asio_environment environment log)
  install(FILES src/net/io/${header}.h DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/sidestep/net/io)
endforeach()
install(EXPORT sidestepNetTargets NAMESPACE sidestep:: DESTINATION ${package_dir})

if(SIDESTEP_C)
  install(TARGETS sidestep_c)
  install(FILES src/c/producer.h DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/sidestep/c)
endif()

# For builds without CMake. The file says where it is relative to the prefix, so the installed tree can be moved.
file(RELATIVE_PATH prefix_from_pc /${CMAKE_INSTALL_LIBDIR}/pkgconfig /)
set(pc_requires zlib)
if(SIDESTEP_TLS)
  string(APPEND pc_requires " openssl")
endif()
if(BUILD_SHARED_LIBS)
  set(pc_private .private)
endif()
configure_file(tools/cmake/sidestep.pc.in sidestep.pc @ONLY)
install(FILES ${PROJECT_BINARY_DIR}/sidestep.pc DESTINATION ${CMAKE_INSTALL_LIBDIR}/pkgconfig)

configure_package_config_file(tools/cmake/sidestepConfig.cmake.in ${PROJECT_BINARY_DIR}/sidestepConfig.cmake
  INSTALL_DESTINATION ${package_dir} PATH_VARS vectors_dir)
write_basic_package_version_file(${PROJECT_BINARY_DIR}/sidestepConfigVersion.cmake COMPATIBILITY SameMinorVersion)
install(FILES ${PROJECT_BINARY_DIR}/sidestepConfig.cmake ${PROJECT_BINARY_DIR}/sidestepConfigVersion.cmake DESTINATION ${package_dir})

# For ports in C++: the random cases, and everything that judges them.
if(TARGET sidestep_check)
  install(TARGETS sidestep_check EXPORT sidestepCheckTargets ARCHIVE DESTINATION ${CMAKE_INSTALL_LIBDIR})
  install(DIRECTORY src/check/ DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/sidestep/check FILES_MATCHING PATTERN "*.h")
  install(DIRECTORY src/json/ DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/sidestep/json FILES_MATCHING PATTERN "*.h")
  install(EXPORT sidestepCheckTargets NAMESPACE sidestep:: DESTINATION ${package_dir})
endif()

install(DIRECTORY spec/vectors/ DESTINATION ${vectors_dir} FILES_MATCHING PATTERN "*.json")
install(FILES LICENSE DESTINATION ${CMAKE_INSTALL_DOCDIR})
if(TARGET sidestep)
  install(TARGETS sidestep RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT program)
endif()
