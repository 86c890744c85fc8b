# Uses the library as other projects do: installed, as a part of their build, and with pkg-config.
# The tests of the configuration Long compile much. ./dev test --long runs them.
set(work ${CMAKE_CURRENT_BINARY_DIR}/work)
set(compiler -DCMAKE_CXX_COMPILER=${CMAKE_CXX_COMPILER}
  -DCMAKE_CXX_COMPILER_LAUNCHER=${CMAKE_CXX_COMPILER_LAUNCHER} -DCMAKE_CXX_FLAGS=${CMAKE_CXX_FLAGS})

file(REMOVE_RECURSE ${work}/prefix)  # it may have headers that no longer exist
add_test(NAME consumer.install
  COMMAND ${CMAKE_COMMAND} --install ${PROJECT_BINARY_DIR} --prefix ${work}/prefix)
add_test(NAME consumer.find_package COMMAND ${CMAKE_CTEST_COMMAND}
  --build-and-test ${CMAKE_CURRENT_SOURCE_DIR}/project ${work}/build
  --build-generator ${CMAKE_GENERATOR}
  --build-options -DCMAKE_PREFIX_PATH=${work}/prefix ${compiler}
  -DCMAKE_DISABLE_FIND_PACKAGE_ZLIB=ON --no-warn-unused-cli
  --test-command consumer)
set_tests_properties(consumer.install PROPERTIES FIXTURES_SETUP installed LABELS consumer)
set_tests_properties(consumer.find_package PROPERTIES FIXTURES_REQUIRED installed LABELS consumer)

# As a part of another build, sidestep is the library alone: CMake must not even look for the
# packages that only the command and the tests need, nor for Boost if the parent has its own.
set(without CLI11 GTest benchmark pugixml rapidcheck)
list(TRANSFORM without REPLACE "(.+)" "-DCMAKE_DISABLE_FIND_PACKAGE_\\1=ON")
add_test(NAME consumer.part_of_a_build_configures COMMAND ${CMAKE_COMMAND} --fresh
  -S ${CMAKE_CURRENT_SOURCE_DIR}/project -B ${work}/configured -G ${CMAKE_GENERATOR}
  -DSIDESTEP_SOURCE=${PROJECT_SOURCE_DIR} ${compiler} ${without} -DOWN_BOOST=ON)
# This build compiles each file alone, because a unity build hides a missing #include. It also has
# a packager's settings: shared libraries, hidden visibility and absolute install folders. The
# producer must not need OpenSSL or zlib.
add_test(NAME consumer.part_of_a_build CONFIGURATIONS Long COMMAND ${CMAKE_CTEST_COMMAND}
  --build-and-test ${CMAKE_CURRENT_SOURCE_DIR}/project ${work}/whole
  --build-generator ${CMAKE_GENERATOR}
  --build-options -DSIDESTEP_SOURCE=${PROJECT_SOURCE_DIR} ${compiler} ${without}
  -DBUILD_SHARED_LIBS=ON -DSIDESTEP_INSTALL=ON -DCMAKE_UNITY_BUILD=OFF
  -DCMAKE_DISABLE_FIND_PACKAGE_OpenSSL=ON -DCMAKE_DISABLE_FIND_PACKAGE_ZLIB=ON
  -DCMAKE_CXX_VISIBILITY_PRESET=hidden -DCMAKE_VISIBILITY_INLINES_HIDDEN=ON
  -DCMAKE_INSTALL_LIBDIR=${work}/shared/lib -DCMAKE_INSTALL_INCLUDEDIR=${work}/shared/headers
  --test-command consumer)
add_test(NAME consumer.install_shared CONFIGURATIONS Long
  COMMAND ${CMAKE_COMMAND} --install ${work}/whole --prefix ${work}/shared)
set_tests_properties(consumer.part_of_a_build
  PROPERTIES FIXTURES_SETUP built_shared LABELS consumer)
set_tests_properties(consumer.install_shared
  PROPERTIES FIXTURES_SETUP installed_shared FIXTURES_REQUIRED built_shared LABELS consumer)

add_test(NAME consumer.pkg_config CONFIGURATIONS Long
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/pkg_config.sh ${work}/prefix ${CMAKE_CXX_COMPILER})
add_test(NAME consumer.pkg_config_shared CONFIGURATIONS Long
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/pkg_config.sh ${work}/shared ${CMAKE_CXX_COMPILER})
set_tests_properties(consumer.pkg_config PROPERTIES FIXTURES_REQUIRED installed LABELS consumer)
set_tests_properties(consumer.pkg_config_shared
  PROPERTIES FIXTURES_REQUIRED installed_shared LABELS consumer)

# docs/use-the-core.md, as on a machine without Boost: the core is built alone and installed, or
# fetched. The page's commands then run.
set(bare ${compiler} ${without} -DCMAKE_DISABLE_FIND_PACKAGE_Boost=ON
  -DCMAKE_DISABLE_FIND_PACKAGE_ZLIB=ON)
add_test(NAME consumer.core_install CONFIGURATIONS Long COMMAND ${CMAKE_CTEST_COMMAND}
  --build-and-test ${PROJECT_SOURCE_DIR} ${work}/core --build-generator ${CMAKE_GENERATOR}
  --build-target install
  --build-options -DSIDESTEP_PRODUCER=OFF -DCMAKE_BUILD_TYPE=None
  -DCMAKE_INSTALL_PREFIX=${work}/core_prefix ${bare})
add_test(NAME consumer.core_page CONFIGURATIONS Long COMMAND ${CMAKE_CTEST_COMMAND}
  --build-and-test ${PROJECT_SOURCE_DIR}/examples/core ${work}/core_page
  --build-generator ${CMAKE_GENERATOR}
  --build-options -DCMAKE_PREFIX_PATH=${work}/core_prefix ${compiler}
  -DCMAKE_DISABLE_FIND_PACKAGE_Boost=ON
  --test-command ${RUN_MODULE} scripts.lint.readme ${PROJECT_SOURCE_DIR}
    --page docs/use-the-core.md --cwd ${work}/core_page)
# The public classes need no compiled library: these programs link without one.
foreach(name classic modern strict)
  add_test(NAME consumer.headers_alone_${name} CONFIGURATIONS Long
    COMMAND ${CMAKE_CXX_COMPILER} -std=c++20
    -I${work}/prefix/include ${PROJECT_SOURCE_DIR}/examples/core/${name}.cpp
    -o ${work}/${name}_alone)
  set_tests_properties(consumer.headers_alone_${name}
    PROPERTIES FIXTURES_REQUIRED installed LABELS consumer)
endforeach()
add_test(NAME consumer.core_fetch_content CONFIGURATIONS Long
  COMMAND ${CMAKE_CTEST_COMMAND}
  --build-and-test ${PROJECT_SOURCE_DIR}/examples/core/fetch_content ${work}/core_fetched
  --build-generator ${CMAKE_GENERATOR}
  --build-options -DSIDESTEP_SOURCE=${PROJECT_SOURCE_DIR} ${bare}
  --test-command app)
set_tests_properties(consumer.core_install PROPERTIES FIXTURES_SETUP core_installed LABELS consumer)
set_tests_properties(consumer.core_page PROPERTIES FIXTURES_REQUIRED core_installed LABELS consumer)
set_tests_properties(consumer.core_fetch_content
  PROPERTIES PASS_REGULAR_EXPRESSION "at 29999 ms:( broker-b/[01])+\n" LABELS consumer)

# Plain CMake configures the reference and its tests without the libraries of the command.
add_test(NAME consumer.reference_configures COMMAND ${CMAKE_COMMAND} --fresh
  -S ${PROJECT_SOURCE_DIR} -B ${work}/reference -G ${CMAKE_GENERATOR} ${compiler}
  -DCMAKE_DISABLE_FIND_PACKAGE_CLI11=ON -DCMAKE_DISABLE_FIND_PACKAGE_pugixml=ON
  -DCMAKE_DISABLE_FIND_PACKAGE_OpenSSL=ON)
set_tests_properties(consumer.reference_configures PROPERTIES LABELS consumer
  PASS_REGULAR_EXPRESSION "built: +the thin producer.*built: +the tests.*left out: the commands"
  FAIL_REGULAR_EXPRESSION "CMake Error")

# docs/test-your-port.md: `sidestep conform` builds without the producer's libraries. nghttp2 and
# protozero have no CMake package, so the test hides all that find_path() would find.
add_test(NAME consumer.conform_alone CONFIGURATIONS Long COMMAND ${CMAKE_CTEST_COMMAND}
  --build-and-test ${PROJECT_SOURCE_DIR} ${work}/conform --build-generator ${CMAKE_GENERATOR}
  --build-options -DSIDESTEP_PRODUCER=OFF -DSIDESTEP_TOOLS=ON -DBUILD_TESTING=OFF
  -DCMAKE_BUILD_TYPE=None ${compiler} --no-warn-unused-cli
  -DCMAKE_DISABLE_FIND_PACKAGE_OpenSSL=ON -DCMAKE_DISABLE_FIND_PACKAGE_ZLIB=ON
  -DCMAKE_FIND_ROOT_PATH=${work}/nothing -DCMAKE_FIND_ROOT_PATH_MODE_INCLUDE=ONLY
  --test-command ${work}/conform/bin/sidestep conform --rule modern --clock --part vectors
    -- ${Python3_EXECUTABLE} -B ${PROJECT_SOURCE_DIR}/examples/port/adapter.py)
set_tests_properties(consumer.conform_alone PROPERTIES LABELS consumer)

# docs/test-in-cpp.md, without Boost. ./dev slow examples also runs its fuzzer, with FetchContent.
add_test(NAME consumer.testing CONFIGURATIONS Long
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/testing_example.sh
  ${work}/testing "corpus regression property"
  -G ${CMAKE_GENERATOR} -DCMAKE_PREFIX_PATH=${work}/prefix ${compiler})
set_tests_properties(consumer.testing PROPERTIES FIXTURES_REQUIRED installed LABELS consumer)
