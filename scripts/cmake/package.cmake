# What cpack packs: the program alone, as tar.gz and as .deb. scripts/packaging/package.sh makes the
# wheel.
# The licences of what is part of the program. Boost's licence does not ask for this.
set(copyright ${PROJECT_BINARY_DIR}/copyright)
file(COPY_FILE LICENSE ${copyright})
foreach(package libcli11-dev libnghttp2-dev libprotozero-dev libpugixml-dev libssl-dev zlib1g-dev
  libc6-dev libstdc++6)
  file(READ /usr/share/doc/${package}/copyright text)
  file(APPEND ${copyright} "\n\n==== Debian's package ${package}\n\n${text}")
endforeach()
install(FILES ${copyright} DESTINATION share/doc/sidestep COMPONENT program)

set(CPACK_GENERATOR TGZ DEB)
set(CPACK_INSTALL_CMAKE_PROJECTS "${PROJECT_BINARY_DIR};${PROJECT_NAME};program;/")
set(CPACK_PACKAGE_FILE_NAME sidestep-${PROJECT_VERSION}-linux-${CMAKE_SYSTEM_PROCESSOR})
set(CPACK_PACKAGE_CONTACT "the maintainers of sidestep")
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION devel)
if(CMAKE_SYSTEM_PROCESSOR STREQUAL aarch64)
  set(CPACK_DEBIAN_PACKAGE_ARCHITECTURE arm64)
endif()
include(CPack)
