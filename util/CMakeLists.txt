# Portable helpers that the tools share with the property tests: files, JSON documents, text layout
# and shrinking. Not installed.
add_library(sidestep_util STATIC
  files.cpp
  json_document.cpp
  text_layout.cpp)
target_include_directories(sidestep_util PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(sidestep_util PUBLIC sidestep_support PRIVATE sidestep_warnings)
