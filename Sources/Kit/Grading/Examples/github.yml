# Grades a class in four jobs of GitHub Actions, and puts their tables together. The repository is private and holds Submissions;
# its secret EXAM_SEEDS holds the seeds, one a line.
name: exam
on: workflow_dispatch

jobs:
  grade:
    strategy:
      matrix:
        share: [1, 2, 3, 4]
    runs-on: ubuntu-latest
    # Privileged, so that there can be a sandbox in the container.
    container: { image: "swift:6.3.1", options: --privileged }
    steps:
      - uses: actions/checkout@v4
      - run: apt-get update && apt-get install --yes unzip
      - run: swift build --product labs
      - run: printenv EXAM_SEEDS >exam.seeds
        env: { EXAM_SEEDS: "${{ secrets.EXAM_SEEDS }}" }
      - run: >
          .build/debug/labs grade Lab2 --require-sandbox --class Submissions --seeds-file exam.seeds
          --shard ${{ matrix.share }}/4 --to Grades-${{ matrix.share }}
      - uses: actions/upload-artifact@v4
        with: { name: "Grades-${{ matrix.share }}", path: "Grades-${{ matrix.share }}" }
  merge:
    needs: grade
    runs-on: ubuntu-latest
    container: swift:6.3.1
    steps:
      - uses: actions/checkout@v4
      - uses: actions/download-artifact@v4
      - run: swift build --product labs
      - run: .build/debug/labs merge Grades-* --to Grades
      - uses: actions/upload-artifact@v4
        with: { name: Grades, path: Grades }
