# Installs the libraries for find_package(sidestep), and the command `sidestep`.
include(CMakePackageConfigHelpers)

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
  sidestep_install_library(${name})
endforeach()

configure_package_config_file(scripts/cmake/sidestepConfig.cmake.in
  ${PROJECT_BINARY_DIR}/sidestepConfig.cmake
  INSTALL_DESTINATION ${SIDESTEP_PACKAGE_DIR})
write_basic_package_version_file(${PROJECT_BINARY_DIR}/sidestepConfigVersion.cmake
  COMPATIBILITY SameMajorVersion)
install(FILES ${PROJECT_BINARY_DIR}/sidestepConfig.cmake
  ${PROJECT_BINARY_DIR}/sidestepConfigVersion.cmake DESTINATION ${SIDESTEP_PACKAGE_DIR})

if(SIDESTEP_PRODUCER)
  sidestep_install_pkg_config(sidestep "A producer for Apache RocketMQ" -lsidestep_producer "")
endif()

install(FILES LICENSE NOTICE DESTINATION ${CMAKE_INSTALL_DOCDIR})
if(TARGET sidestep)
  sidestep_install_program(sidestep COMPONENT program)
endif()
