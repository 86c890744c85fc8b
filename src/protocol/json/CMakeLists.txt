# Handles texts from other programs: the one JSON parser and reader, on Boost.JSON, and escaping for output.
sidestep_library(json form.cpp parse.cpp printable.cpp)
target_link_libraries(sidestep_json PUBLIC Boost::json)
