# A runner of GitHub's that actionlint does not know.
self-hosted-runner:
  labels: [xcode-27]
