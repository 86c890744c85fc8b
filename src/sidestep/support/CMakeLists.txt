# Internals of the installed libraries: JSON for the protocol, and header-only text, random and
# shrinking helpers for sidestep::testing. This library has no public header.
sidestep_library(support
  json/codec.cpp
  json/parse.cpp
  json/printable.cpp)
target_link_libraries(sidestep_support PUBLIC sidestep_core Boost::json)
sidestep_use_boost(sidestep_support locale)
