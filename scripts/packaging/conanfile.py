"""The library as a Conan package: conan create scripts/packaging --build missing. It was built with
Debian's libraries, not with those of ConanCenter."""

import os
import re

from conan import ConanFile
from conan.tools.cmake import CMake, cmake_layout
from conan.tools.files import copy, load


class Sidestep(ConanFile):
    name = "sidestep"
    license = "Apache-2.0"
    description = "A producer for Apache RocketMQ"
    package_type = "library"
    settings = "os", "compiler", "build_type", "arch"
    options = {"shared": [True, False], "tls": [True, False]}
    default_options = {"shared": False, "tls": True}
    generators = "CMakeDeps", "CMakeToolchain"

    def _root(self):
        return os.path.dirname(os.path.dirname(self.recipe_folder))

    def set_version(self):
        self.version = re.search(
            r"project\(sidestep VERSION (\S+)",
            load(self, os.path.join(self._root(), "CMakeLists.txt")),
        )[1]

    def export_sources(self):
        for pattern in ("CMakeLists.txt", "LICENSE", "scripts/cmake/*", "src/*", "client/*"):
            copy(self, pattern, self._root(), self.export_sources_folder)

    def layout(self):
        cmake_layout(self)

    def requirements(self):
        self.requires("boost/[>=1.81]", transitive_headers=True)
        self.requires("zlib/[>=1.2]")
        if self.options.tls:
            self.requires("openssl/[>=1.1.1]")

    def build(self):
        cmake = CMake(self)
        cmake.configure(
            variables={
                "SIDESTEP_TOOLS": "OFF",
                "SIDESTEP_CLIENT": "ON",
                "SIDESTEP_TLS": "ON" if self.options.tls else "OFF",
            }
        )
        cmake.build()

    def package(self):
        CMake(self).install()

    def package_info(self):
        # the package has its own sidestepConfig.cmake
        self.cpp_info.set_property("cmake_find_mode", "none")
        self.cpp_info.builddirs = ["lib/cmake/sidestep"]
