# For systems other than Debian. Docker itself has never built this file.
#   docker build -t sidestep .             builds the project, and runs the tour
#   docker run --rm sidestep               runs the tests
#   docker run --rm sidestep ./dev prove   runs any other command
#   docker run --rm -v "$PWD:/port" -w /port sidestep sidestep conform --rule modern -- ./adapter
FROM debian:12
WORKDIR /sidestep
COPY . .
RUN ./dev install && ./dev run && ./dev build
ENV PATH=/sidestep/build/release/bin:$PATH
CMD ["./dev", "test"]
