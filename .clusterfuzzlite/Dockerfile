# Untested: no image was ever built from this file. ./dev fuzz runs the same build.sh outside of a container.
#
# Ubuntu 24.04 is the first base image with Boost 1.81 or newer.
FROM gcr.io/oss-fuzz-base/base-builder:ubuntu-24-04
RUN apt-get update && apt-get install -y --no-install-recommends \
  cmake ninja-build libboost1.83-dev libboost-json1.83-dev libcli11-dev libpugixml-dev libnghttp2-dev libprotozero-dev libssl-dev zlib1g-dev libstdc++-13-dev python3
COPY . $SRC/sidestep
COPY .clusterfuzzlite/build.sh $SRC/
WORKDIR $SRC/sidestep
