# For systems other than Debian. Untested: we have no machine with a container engine.
#   docker build -t sidestep .             builds the project, and runs the tour
#   docker run --rm sidestep               runs the tests
#   docker run --rm sidestep prove         runs any other command of ./dev
FROM debian:12
WORKDIR /sidestep
COPY . .
RUN ./dev run
ENTRYPOINT ["./dev"]
CMD ["test"]
