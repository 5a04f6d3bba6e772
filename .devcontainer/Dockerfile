FROM swift:6.3.1
RUN apt-get update && apt-get install --yes --no-install-recommends make unzip && rm -rf /var/lib/apt/lists/*
