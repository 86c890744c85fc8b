# The conformance kit: JSON form, adapters, checks, random cases, reports.

add_library(sidestep_conform STATIC
  adapter/adapter.cpp
  adapter/hello.cpp
  compare.cpp
  differ.cpp
  json/json_case.cpp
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
  saved_cases.cpp)
set_source_files_properties(observer.cpp properties.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)  # they need no Boost, and compile quickly
add_library(sidestep::conform ALIAS sidestep_conform)
target_link_libraries(sidestep_conform
  PUBLIC sidestep_support
  PRIVATE Boost::headers pugixml Threads::Threads sidestep_warnings)
