# An image for Gradescope. In the assignment's settings, choose "Manual Docker configuration", a timeout of 40 minutes,
# and a container with at least 2 cores and 3 GB. Build the image in the kit's top folder, and keep it private:
#
#   labs grade --seeds-file exam.seeds    # once
#   docker build --platform linux/amd64 --tag course/labs --file Sources/Kit/Grading/Examples/gradescope/Dockerfile .
#
# On Docker Hub, give the user gradescopeecs access to the image, or Gradescope cannot pull it.
#
# The graders are built here, so that a submission waits only for its own code. Submitted code runs as another user,
# to whom the kit and its secrets are closed.
FROM gradescope/autograder-base:ubuntu-22.04
RUN apt-get update && apt-get install --yes --no-install-recommends \
        binutils ca-certificates curl git libc6-dev libcurl4-openssl-dev libedit2 libgcc-11-dev libncurses-dev \
        libpython3-dev libsqlite3-0 libstdc++-11-dev libxml2-dev libz3-dev pkg-config tzdata zlib1g-dev \
        bzip2 python3 xz-utils zstd \
    && rm -rf /var/lib/apt/lists/*
ARG SWIFT=6.3.1
RUN curl --fail --location --silent \
        "https://download.swift.org/swift-$SWIFT-release/ubuntu2204/swift-$SWIFT-RELEASE/swift-$SWIFT-RELEASE-ubuntu22.04.tar.gz" \
    | tar --extract --gzip --strip-components=1 --directory=/
# Ubuntu's own Go is older than MIT's skeletons need. Install the toolchain of a form of your own here too.
COPY --from=golang:1.26 /usr/local/go /usr/local/go
RUN ln -s /usr/local/go/bin/go /usr/local/bin/go
COPY . /autograder/quorum
WORKDIR /autograder/quorum
ARG LAB=Lab2
RUN ls exam.seeds && rm -rf .build && swift build --product labs \
    && bash Sources/Kit/Grading/Examples/prepare-image.sh "$LAB" \
    && find . -mindepth 1 -maxdepth 1 ! -name .build -exec chmod go= {} + \
    && install Sources/Kit/Grading/Examples/gradescope/run_autograder /autograder/run_autograder
