# The conformance kit: JSON form, adapters, checks, random cases, reports.
find_package(pugixml REQUIRED)
find_package(Threads REQUIRED)

add_library(sidestep_check STATIC
  adapter/adapter.cpp
  adapter/child.cpp
  adapter/hello.cpp
  adapter/process.cpp
  adapter/process_groups.cpp
  adapter/usage.cpp
  compare.cpp
  differ.cpp
  json/json_case.cpp
  json/json_document.cpp
  json/json_events.cpp
  json/json_outcomes.cpp
  json/trace.cpp
  json/vectors.cpp
  observer.cpp
  plan.cpp
  plan_random.cpp
  plan_reduce.cpp
  properties.cpp
  random/generate.cpp
  random/generate_events.cpp
  random/generate_route.cpp
  random/generate_sends.cpp
  random/shrink.cpp
  report/describe.cpp
  report/describe_outcome.cpp
  report/diagrams.cpp
  report/explain.cpp
  report/failure.cpp
  report/failure_groups.cpp
  report/impact.cpp
  report/markdown.cpp
  report/page.cpp
  report/report.cpp
  report/report_html.cpp
  report/report_junit.cpp
  report/report_markdown.cpp
  report/similar_releases.cpp
  report/writable.cpp
  runner.cpp
  saved_cases.cpp
  text.cpp)
set_source_files_properties(observer.cpp properties.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)  # they need no Boost, and compile quickly
add_library(sidestep::check ALIAS sidestep_check)
set_target_properties(sidestep_check PROPERTIES EXPORT_NAME check)
target_include_directories(sidestep_check PUBLIC $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}/src>)
target_compile_definitions(sidestep_check PRIVATE BOOST_PROCESS_USE_STD_FS)
target_link_libraries(sidestep_check
  PUBLIC sidestep_core sidestep_json
  PRIVATE Boost::headers pugixml Threads::Threads $<BUILD_INTERFACE:sidestep_warnings>)
