# Portable helpers that the tools share with the property tests: files, JSON documents and text
# layout. Not installed.
add_library(sidestep_common STATIC
  files.cpp
  json_document.cpp
  text_layout.cpp)
target_link_libraries(sidestep_common PUBLIC sidestep_support PRIVATE sidestep_warnings)
