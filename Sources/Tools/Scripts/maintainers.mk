# The targets that need the reference solution or the project's tests. The top-level Makefile includes this file.

# The folders of the labs that are meant: Lab4 is two.
PART_FOLDERS = $(foreach track,Lab MIT,$(wildcard Tests/$(track)*/$(patsubst $(track)%,%,$(or $(LAB),[0-9]))*))
FOLDERS = $(sort $(notdir $(patsubst %/,%,$(dir $(PART_FOLDERS)))))
# A file for the table as data.
JSON ?=

REFERENCE = LAB_ONLY= LAB_SOLUTION=reference
# The recipes below expect the native build system's layout. Naming the tracks leaves out the kit's own tests.
TRACKS = Lab,MIT
bench instructions poor: TRACKS = Lab
BUILD_GRADERS = LAB_ONLY=$(TRACKS) LAB_SOLUTION=reference Tests/Project/Runner/build.sh spare
BUILD_LABS = $(REFERENCE) Tests/Project/Runner/build.sh spare --product labs
# Release builds of tests need -enable-testing to see what @testable imports.
BUILD_OPTIMISED = LAB_ONLY=$(TRACKS) LAB_SOLUTION=reference swift build --build-system native --build-tests \
    -c release -Xswiftc -enable-testing --scratch-path .build/reference/optimised
# make docs compiles nothing if the reference's build is up to date.
DOCS_VARIABLES = LAB_ONLY=$(TRACKS) LAB_SOLUTION=reference
DOCS_SCRATCH = .build/reference

help::
	@echo
	@echo "For maintainers:"
	@echo "make check [ONLY=Wire | ONLY=Lab4]"
	@echo "                        Test the core and what you changed, or one module or lab"
	@echo "make test               Test all modules and labs, and lint what you changed"
	@echo "make test-builds        Run the checks that need further builds, some as samples"
	@echo "make test-all           Run both, with the full sets and all known bugs"
	@echo "make lint               Run the linters of all languages"
	@echo "make reference [LAB=Lab2A] [SEEDS=N] [VERBOSE=1]"
	@echo "                        Grade the reference solution"
	@echo "make soak [LAB=Lab2] [SEEDS=2000]"
	@echo "                        Run the reference with many seeds"
	@echo "make determinism [LAB=Lab2] [PAIRS=200]"
	@echo "                        Check that runs repeat exactly, in debug and release builds"
	@echo "make toolchains [LAB=Lab2]"
	@echo "                        Check that Swift 6.2 and emulated ARM make the same runs"
	@echo "make requirements [LAB=Lab2] [WRITE=1]"
	@echo "                        Check the requirements; WRITE updates the pages' tables"
	@echo "make digests            Record the tests' points and runs, after changing them on purpose"
	@echo "make zoo [LAB=Lab2 | ZOO=DIR] [QUICK=1] [HARM=1] [SHRINK=1] [AFRESH=1] [JSON=FILE]"
	@echo "                        Check that the graders catch known bugs"
	@echo "make right [LAB=Lab2 | RIGHT=DIR] [SEEDS=500 | MINUTES=N [SEED=S]]"
	@echo "                        Check that the correct alternatives pass"
	@echo "make carry [FROM=HEAD] [RENAME='OLD=NEW ...']"
	@echo "                        Carry the variants over a change of the reference"
	@echo "make mutants [LAB=Lab2] [JSON=FILE]"
	@echo "                        Check that the graders catch small changes to the reference"
	@echo "make calibration [SEEDS=10]"
	@echo "                        Check the points of typical student solutions"
	@echo "make scores             Test labs grade with many kinds of submission"
	@echo "make shards             Test grading with Slurm and GNU parallel, if installed"
	@echo "make cheats [CHEATS=DIR]"
	@echo "                        Test the sandbox with hostile submissions"
	@echo "make reports            Record the failure reports of typical bugs"
	@echo "make poor               Test labs compare with correct but inefficient Rafts"
	@echo "make bench [JSON=FILE] [HTML=FILE]"
	@echo "                        Measure the simulator's speed and memory"
	@echo "make bench-live [SVG=FILE]"
	@echo "                        Measure real clusters, side by side with etcd"
	@echo "make instructions [LAB=Lab2] [WRITE=1]"
	@echo "                        Compare the instruction counts of fixed runs with the record"
	@echo "make pictures           Make the documentation's screenshots and plots again"

# --- The project's tests

.PHONY: check
check:
	@Tests/Project/run.sh '$(or $(ONLY),check)'

.PHONY: test
test:
	@Tests/Project/run.sh test $(ALSO)

.PHONY: test-builds
test-builds:
	@Tests/Project/run.sh test-builds

.PHONY: test-all
test-all:
	@Tests/Project/run.sh test-all

.PHONY: lint
lint:
	swift format lint --strict --recursive Package.swift Sources Labs Tests
	@Tests/Project/Suite/lint.sh

.PHONY: reference
reference: override SOLUTION = reference
reference: check-lab
	@$(if $(SEEDS),LAB_SEEDS='$(SEEDS)') LAB_ONLY=$(or $(LAB),$${LAB_ONLY:-$(TRACKS)}) LAB_SOLUTION=reference \
	    $(if $(VERBOSE),,Sources/Tools/Scripts/summarize.sh .build/reference.log) $(RUN_GRADERS) 3>&2

# --- Measurements

.PHONY: bench
bench:
	$(BUILD_GRADERS)
	$(BUILD_LABS) -c release
	.build/reference/release/labs bench --graders .build/reference/debug/QuorumPackageTests.xctest $(JSON:%=--json '%') $(HTML:%=--html '%')
	@if command -v valgrind >/dev/null; then $(MAKE) --no-print-directory instructions; \
	    else echo "note: there is no valgrind, so no instructions are counted."; fi

# The simulator's figures for Lab 8 are printed beside those of real processes.
.PHONY: bench-live
bench-live:
	$(BUILD_LABS)
	$(REFERENCE) .build/reference/debug/labs bench --lab Lab8 --json .build/prediction.json >/dev/null
	$(REFERENCE) .build/reference/debug/labs bench-live --prediction .build/prediction.json $(SVG:%=--svg '%')

# Unlike seconds, instruction counts show a slowdown even on a busy machine.
.PHONY: instructions
instructions:
	$(BUILD_GRADERS)
	$(BUILD_LABS)
	.build/reference/debug/labs instructions --graders .build/reference/debug/QuorumPackageTests.xctest $(LAB:%=--lab %) $(if $(WRITE),--write)

.PHONY: soak
soak:
	$(BUILD_GRADERS)
	$(BUILD_LABS)
	.build/reference/debug/labs soak $(LAB) --seeds $(or $(SEEDS),2000) \
	    --graders .build/reference/debug/QuorumPackageTests.xctest

.PHONY: determinism
determinism:
	$(BUILD_GRADERS)
	$(BUILD_LABS)
	$(BUILD_OPTIMISED)
	@echo "debug:" && .build/reference/debug/labs determinism $(LAB:%=--lab %) --pairs $(or $(PAIRS),200) \
	    --graders .build/reference/debug/QuorumPackageTests.xctest
	@echo "release:" && .build/reference/debug/labs determinism $(LAB:%=--lab %) --pairs $(or $(PAIRS),200) \
	    --graders .build/reference/optimised/release/QuorumPackageTests.xctest

.PHONY: toolchains
toolchains: check-lab
	$(BUILD_GRADERS)
	Tests/Project/Builds/toolchains.sh $(LAB)

# The labs' bugs, or a folder of your own.
ZOO ?= $(wildcard $(FOLDERS:%=Tests/%/Bugs))

.PHONY: zoo
zoo:
	$(BUILD_LABS)
	.build/reference/debug/labs zoo $(ZOO) $(if $(QUICK),--quick) $(if $(SHRINK),--shrink) $(if $(AFRESH),--afresh) \
	    $(if $(HARM),--harm) $(JSON:%=--json '%')

# The labs' correct alternatives, which must pass with many seeds.
RIGHT ?= $(wildcard $(FOLDERS:%=Tests/%/Alternatives))

.PHONY: right
right: check-lab
	$(BUILD_LABS)
ifeq ($(strip $(RIGHT)),)
	@echo "$(LAB) has no correct alternatives of its own."
else ifdef MINUTES
	.build/reference/debug/labs zoo $(RIGHT) --minutes '$(MINUTES)' $(SEED:%=--seed '%')
else
	LAB_SEEDS='$(or $(SEEDS),500)' .build/reference/debug/labs zoo $(RIGHT) $(SEED:%=--seed '%') $(if $(AFRESH),--afresh)
endif

# The commit whose reference the variants fit, and the names that have changed since.
FROM = HEAD
RENAME =

.PHONY: carry
carry:
	$(BUILD_LABS)
	.build/reference/debug/labs zoo --carry '$(FROM)' $(RENAME)

.PHONY: mutants
mutants:
	$(BUILD_LABS)
	.build/reference/debug/labs mutants $(or $(LAB),Lab2) $(JSON:%=--json '%')

.PHONY: requirements
requirements:
	$(BUILD_GRADERS)
	$(BUILD_LABS)
	.build/reference/debug/labs requirements $(LAB) --graders .build/reference/debug/QuorumPackageTests.xctest $(if $(WRITE),--write)

.PHONY: digests
digests:
	Tests/Project/run.sh build
	Tests/Project/Graders/digests.sh .build/project/programs/QuorumPackageTests.xctest

.PHONY: calibration
calibration:
	Tests/Project/Graders/calibration.sh --all $(or $(SEEDS),10)

.PHONY: scores
scores:
	$(BUILD_LABS)
	Tests/Project/Instructors/grade.sh

.PHONY: shards
shards:
	$(BUILD_LABS)
	Tests/Project/Instructors/shards.sh

# Hostile submissions, and honest ones.
CHEATS ?= Tests/Project/Cheats

.PHONY: cheats
cheats:
	$(BUILD_LABS)
	.build/reference/debug/labs cheats $(CHEATS)
	$(if $(filter Tests/Project/Cheats,$(CHEATS)),Tests/Project/Instructors/cheats.sh --without-namespaces)

.PHONY: reports
reports:
	$(BUILD_LABS)
	.build/reference/debug/labs zoo Tests/*/Bugs --reports Tests/Project/Reports

.PHONY: poor
poor:
	$(BUILD_GRADERS)
	Tests/Project/Students/poor.sh

.PHONY: pictures
pictures:
	Tests/Project/Students/pictures.sh
