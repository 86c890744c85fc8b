# The programs of docs/producer.md. The other examples are projects of their own.
add_executable(hello hello.cpp)
target_link_libraries(hello PRIVATE sidestep::producer)

add_executable(orders orders.cpp)
target_link_libraries(orders PRIVATE sidestep::producer OpenSSL::Crypto)  # for signing_hook.h
