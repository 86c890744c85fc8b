# What cpack packs: the program alone, as tar.gz and as .deb. scripts/packaging/package.sh makes the
# wheel.

# The cross compiler has a glibc of its own, whose version can differ from the machine's.
if(CMAKE_CROSSCOMPILING)
  set(preset static-arm64)
  set(glibc_query [[${Built-Using}]] libc6-dev-arm64-cross)
else()
  set(preset static)
  set(glibc_query [[glibc (= ${source:Version})]] libc6-dev)
endif()
execute_process(COMMAND dpkg-query --show --showformat ${glibc_query} OUTPUT_VARIABLE sources)
if(NOT sources MATCHES "glibc \\(= ([^)]+)\\)")
  message(FATAL_ERROR "The packages must name glibc's version, but dpkg-query gave '${sources}'")
endif()
set(glibc_version ${CMAKE_MATCH_1})

# The licences of what is part of the program. Debian's notices only refer to the common ones.
set(copyright ${PROJECT_BINARY_DIR}/copyright)
configure_file(scripts/packaging/copyright.in ${copyright} @ONLY)
foreach(licence Apache-2.0 LGPL-2.1 GPL-3)
  file(READ /usr/share/common-licenses/${licence} text)
  file(APPEND ${copyright} "\n\n==== ${licence}\n\n${text}")
endforeach()
foreach(package libcli11-dev libnghttp2-dev libprotozero-dev libpugixml-dev libssl-dev zlib1g-dev
  liblz4-dev libzstd-dev libc6-dev libstdc++6)
  file(READ /usr/share/doc/${package}/copyright text)
  file(APPEND ${copyright} "\n\n==== Debian's package ${package}\n\n${text}")
endforeach()
install(FILES ${copyright} NOTICE DESTINATION share/doc/sidestep COMPONENT program)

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
