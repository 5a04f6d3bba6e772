# An image for Autolab, Classroom 50 and PrairieLearn. Build it in a fresh clone of the students' release:
#
#   docker build --platform linux/amd64 --tag course/labs --file Sources/Kit/Grading/Examples/Dockerfile .
#
# Classroom 50 needs a public image, so the build stops if the folder holds anything that students do not have. For an
# image that stays private, and may hold hidden tests, add --build-arg PRIVATE=yes and build it in any kit. So must
# a course that does not take Swift, because its release has no graders.
FROM swift:6.3.1 AS kit
ARG PRIVATE=no
COPY . /opt/quorum
WORKDIR /opt/quorum
RUN if [ "$PRIVATE" != yes ]; then sh Sources/Kit/Grading/Examples/is-public.sh; fi && rm -rf .git .build

# A second stage, because an image keeps deleted files in its layers.
FROM swift:6.3.1
RUN apt-get update && apt-get install --yes --no-install-recommends bzip2 make python3 xz-utils zstd \
    && rm -rf /var/lib/apt/lists/*
# Ubuntu's own Go can be older than MIT's skeletons need. Install the toolchain of a form of your own here too.
COPY --from=golang:1.26 /usr/local/go /usr/local/go
RUN ln -s /usr/local/go/bin/go /usr/local/bin/go
COPY --from=kit /opt/quorum /opt/quorum
WORKDIR /opt/quorum
ARG LAB=Lab2
# Autolab grades as an ordinary user.
RUN swift build --product labs \
    && bash Sources/Kit/Grading/Examples/prepare-image.sh "$LAB" \
    && chmod -R a+rwX .build
