# JSON, text, files and random choices: what the protocol, the reference and the tools share.
# This library has no public header.
sidestep_library(support
  files.cpp
  json/form.cpp
  json/parse.cpp
  json/printable.cpp
  json_document.cpp
  text.cpp)
target_link_libraries(sidestep_support PUBLIC sidestep_core Boost::json)
