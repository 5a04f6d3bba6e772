# An image for Gradescope: in the assignment's settings, choose "Manual Docker configuration". Build it in the kit's top
# folder, with exam.seeds there, and keep it private:
#
#   docker build --platform linux/amd64 --tag course/labs --file Sources/Kit/Grading/Examples/gradescope/Dockerfile .
#
# On Docker Hub, give the user gradescopeecs access to the image, or Gradescope cannot pull it.
#
# The graders are built here, so that a submission waits only for its own code. Submitted code runs as another user,
# to whom the kit and its secrets are closed.
FROM gradescope/autograder-base:ubuntu-22.04
RUN apt-get update && apt-get install --yes --no-install-recommends \
        binutils ca-certificates curl git libc6-dev libcurl4-openssl-dev libedit2 libgcc-11-dev libncurses-dev \
        libpython3-dev libsqlite3-0 libstdc++-11-dev libxml2-dev libz3-dev pkg-config tzdata zlib1g-dev bzip2 xz-utils zstd \
    && rm -rf /var/lib/apt/lists/*
ARG SWIFT=6.3.1
RUN curl --fail --location --silent \
        "https://download.swift.org/swift-$SWIFT-release/ubuntu2204/swift-$SWIFT-RELEASE/swift-$SWIFT-RELEASE-ubuntu22.04.tar.gz" \
    | tar --extract --gzip --strip-components=1 --directory=/
COPY . /autograder/quorum
WORKDIR /autograder/quorum
RUN rm -rf .build && swift build --product labs \
    && .build/debug/labs grade Lab2 --solution Labs --seeds 1 --allow-partial-sandbox \
    && find . -mindepth 1 -maxdepth 1 ! -name .build -exec chmod go= {} + \
    && install Sources/Kit/Grading/Examples/gradescope/run_autograder /autograder/run_autograder
