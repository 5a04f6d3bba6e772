FROM swift:6.3.1
RUN apt-get update && apt-get install --yes --no-install-recommends make unzip && rm -rf /var/lib/apt/lists/*
# On Linux, Visual Studio Code gives this user your ID, so that you own what it writes.
RUN id ubuntu || useradd --create-home --shell /bin/bash ubuntu
