# Grades a class in four jobs of GitHub Actions, and merges their tables. The repository must be private and hold the
# folder Submissions. Its secret EXAM_SEEDS holds the seeds:
#
#   labs grade --seeds-file exam.seeds && gh secret set EXAM_SEEDS <exam.seeds
#
# README.md says what each form needs of time and memory.
name: exam
on: workflow_dispatch

jobs:
  grade:
    strategy:
      # One shard that fails must not cancel the others.
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    runs-on: ubuntu-latest
    # The sandbox needs a privileged container.
    container: { image: "swift:6.3.1", options: --privileged }
    steps:
      - uses: actions/checkout@v5
      - run: apt-get update && apt-get install --yes bzip2 python3 xz-utils zstd
      - uses: actions/setup-go@v6
        with: { go-version: "1.26", cache: false }
      - run: swift build --product labs
      - run: printenv EXAM_SEEDS >exam.seeds
        env: { EXAM_SEEDS: "${{ secrets.EXAM_SEEDS }}" }
      - run: >
          .build/debug/labs grade Lab2 --require-sandbox --class Submissions --seeds-file exam.seeds --jobs 2
          --shard ${{ matrix.shard }}/4 --to Grades-${{ matrix.shard }}
      - uses: actions/upload-artifact@v6
        with: { name: "Grades-${{ matrix.shard }}", path: "Grades-${{ matrix.shard }}" }
  merge:
    needs: grade
    runs-on: ubuntu-latest
    container: swift:6.3.1
    steps:
      - uses: actions/checkout@v5
      - uses: actions/download-artifact@v7
      - run: swift build --product labs
      - run: .build/debug/labs merge Grades-* --to Grades
      - uses: actions/upload-artifact@v6
        with: { name: Grades, path: Grades }
