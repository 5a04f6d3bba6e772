# Everything a person types, besides `swift test`. `make` alone lists it.

# One seed of a Dictionary's order for every process; see Sources/Docs/determinism.md.
export SWIFT_DETERMINISTIC_HASHING = 1

# Tests/<Lab>/2A holds the graders of the part Lab2A; Lab2 is all its parts.
PARTS := $(addprefix Lab,$(notdir $(wildcard Tests/Lab*/[0-9]*)))
LABS := $(sort $(PARTS) $(patsubst %A,%,$(filter %A,$(PARTS))))
# One of them; all labs if it is empty.
LAB ?=
# The folders of the labs that are meant: Lab4 is two.
FOLDERS = $(sort $(notdir $(patsubst %/,%,$(dir $(wildcard Tests/Lab*/$(patsubst Lab%,%,$(or $(LAB),[0-9]))*)))))
SOLUTION ?=
SEEDS ?=
# A file for the table as data.
JSON ?=
# BENCH_JSON and ZOO_JSON are deprecated forms of JSON. Make exports them, and labs reads them.

# A scratch path for each solution, so that changing between them rebuilds nothing.
SCRATCH = .build$(if $(SOLUTION),/$(SOLUTION))
# Without the cache of manifests, so that a new folder of hidden tests is a target of its own at once.
SWIFT_TEST = swift test --disable-swift-testing --manifest-cache none
REFERENCE = LAB_ONLY= LAB_SOLUTION=reference
# The recipes below expect the native build system's layout. LAB_ONLY=Lab leaves out the kit's own tests.
BUILD = LAB_ONLY=Lab LAB_SOLUTION=reference swift build --build-system native
BUILD_GRADERS = $(BUILD) --build-tests --scratch-path .build/reference
BUILD_LABS = $(REFERENCE) swift build --build-system native --product labs --scratch-path .build/reference
# Where make install puts labs. DESTDIR is put in front of it, for packagers.
PREFIX ?= /usr/local
# Release builds of tests need this to see what @testable imports.
RELEASE = -c release -Xswiftc -enable-testing

.PHONY: help
help:
	@echo "make reference [LAB=Lab2A] [VERBOSE=1] grade the reference solution (default: all labs); VERBOSE shows the whole log"
	@echo "make grade [LAB=Lab2A] [SOLUTION=DIR] [SEEDS=N]   grade a solution (default: Labs/, all labs)"
	@echo "make test                              all tests of the project"
	@echo "make install [PREFIX=/usr/local]       install labs, with a copy of the kit without the solutions"
	@echo "make dist                              pack the same into a tarball, in .build/dist"
	@echo "make bench [JSON=FILE] [HTML=FILE]     measure speed and memory; HTML gets a plot of how speed grows"
	@echo "make bench-live [SVG=FILE]             measure real clusters of the reference beside etcd; SVG gets a plot"
	@echo "make instructions [LAB=Lab2] [WRITE=1] count the instructions of fixed runs: none may take 5 % more than on file"
	@echo "make soak [LAB=Lab2] [SEEDS=2000]      the reference over many seeds (default: all labs)"
	@echo "make determinism [LAB=Lab2] [PAIRS=200]   rerun (test, seed) pairs, debug and release"
	@echo "make zoo [LAB=Lab2 | ZOO=DIR] [QUICK=1] [SHRINK=1] [AFRESH=1] [JSON=FILE]   plant known bugs in the reference, let graders hunt them"
	@echo "make right [LAB=Lab2 | RIGHT=DIR] [SEEDS=500]   right solutions of other shapes, which the graders must let pass"
	@echo "make mutants LAB=Lab2 [JSON=FILE]   make every small change to the reference, let graders hunt each"
	@echo "make requirements [WRITE=1]            check the requirements against the tests and the hand-out; WRITE updates its tables"
	@echo "make calibration [SEEDS=10]            grade typical student solutions, whose points must follow their harm"
	@echo "make scores                            labs grade, tried with submissions and a class of all kinds"
	@echo "make shards                            a class graded in shares by Slurm and GNU parallel, where these are installed"
	@echo "make cheats [CHEATS=DIR]               grade hostile submissions, none of which may get more than it deserves"
	@echo "make poor                              labs compare, tried on Rafts that are right and slow: it must say why"
	@echo "make docs                              build the API reference of LabKit and Harness, in .build/docs"
	@echo "make pictures                          take the hand-out's pictures again"
	@echo "make lint | format | clean"

# --- Grading

.PHONY: check-lab
check-lab:
ifneq ($(filter-out $(LABS),$(LAB))$(word 2,$(LAB)),)
	$(error there is no lab '$(LAB)': write LAB= with one of $(LABS))
endif

.PHONY: grade
grade: check-lab
	$(if $(SEEDS),LAB_SEEDS='$(SEEDS)') $(if $(SOLUTION),LAB_SOLUTION='$(SOLUTION)') \
	    $(SWIFT_TEST) --scratch-path '$(SCRATCH)' --filter '$(or $(LAB),Lab[0-9])'

.PHONY: reference
reference: check-lab
	@$(if $(SEEDS),LAB_SEEDS='$(SEEDS)') LAB_ONLY=$(or $(LAB),$${LAB_ONLY:-Lab}) LAB_SOLUTION=reference \
	    $(if $(VERBOSE),,Sources/Scripts/summarize.sh .build/reference.log) \
	    $(SWIFT_TEST) --build-system native --scratch-path .build/reference --filter '$(or $(LAB),Lab[0-9])'

# --- Installation

.PHONY: install
install:
	@Sources/Scripts/install.sh '$(DESTDIR)$(PREFIX)'

VERSION = $(shell sed -n 's/^let version.*"\(.*\)"/\1/p' Sources/labs/Launcher/Version.swift)
DIST = quorum-$(VERSION)-linux-$(shell uname -m)

.PHONY: dist
dist:
	@rm -rf .build/dist/$(DIST)
	@Sources/Scripts/install.sh .build/dist/$(DIST) >/dev/null
	@tar --create --gzip --owner=0 --group=0 --file .build/dist/$(DIST).tar.gz --directory .build/dist $(DIST)
	@echo ".build/dist/$(DIST).tar.gz is ready: unpack it anywhere, and run bin/labs."

# --- The project's own tests

.PHONY: test
test:
	@Tests/Project/run.sh

.PHONY: lint
lint:
	swift format lint --strict --recursive --parallel Package.swift Sources Labs Tests
	@Tests/Project/lint.sh

.PHONY: format
format:
	swift format format --in-place --recursive --parallel Package.swift Sources Labs Tests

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

# What seconds can't tell on a busy machine: whether somebody has made a lab slower.
.PHONY: instructions
instructions:
	$(BUILD_GRADERS)
	$(BUILD_LABS)
	.build/reference/debug/labs instructions --graders .build/reference/debug/QuorumPackageTests.xctest $(LAB:%=--lab %) $(if $(WRITE),--write)

.PHONY: soak
soak:
	$(BUILD) $(RELEASE) --build-tests --scratch-path .build/soak
	$(BUILD_LABS)
	.build/reference/debug/labs soak $(LAB) --seeds $(or $(SEEDS),2000) \
	    --graders .build/soak/release/QuorumPackageTests.xctest

.PHONY: determinism
determinism:
	$(BUILD_GRADERS)
	$(BUILD_LABS)
	$(BUILD) $(RELEASE) --build-tests --scratch-path .build/soak
	@echo "debug:" && .build/reference/debug/labs determinism $(LAB:%=--lab %) --pairs $(or $(PAIRS),200) \
	    --graders .build/reference/debug/QuorumPackageTests.xctest
	@echo "release:" && .build/reference/debug/labs determinism $(LAB:%=--lab %) --pairs $(or $(PAIRS),200) \
	    --graders .build/soak/release/QuorumPackageTests.xctest

# The labs' bugs, or a folder of one's own.
ZOO ?= $(wildcard $(FOLDERS:%=Tests/%/Bugs) $(FOLDERS:%=Sources/%/BugZoo))

.PHONY: zoo
zoo:
	$(BUILD_LABS)
	.build/reference/debug/labs zoo $(ZOO) $(if $(QUICK),--quick) $(if $(SHRINK),--shrink) $(if $(AFRESH),--afresh) \
	    $(JSON:%=--json '%')

# The labs' right solutions of other shapes, which must pass with many seeds.
RIGHT ?= $(wildcard $(FOLDERS:%=Tests/%/Alternatives) $(FOLDERS:%=Sources/%/RightSolutions))

.PHONY: right
right:
	$(BUILD_LABS)
	LAB_SEEDS='$(or $(SEEDS),500)' .build/reference/debug/labs zoo $(RIGHT) --release $(if $(AFRESH),--afresh)

# Every small change to the reference's rules of a lab, all in one build.
.PHONY: mutants
mutants:
	$(BUILD_LABS)
	.build/reference/debug/labs mutants $(or $(LAB),Lab2) $(JSON:%=--json '%')

.PHONY: requirements
requirements:
	$(BUILD_GRADERS)
	$(BUILD_LABS)
	.build/reference/debug/labs requirements $(LAB) --graders .build/reference/debug/QuorumPackageTests.xctest $(if $(WRITE),--write)

.PHONY: calibration
calibration:
	Tests/Project/calibration.sh --all $(or $(SEEDS),10)

.PHONY: scores
scores:
	$(BUILD_LABS)
	Tests/Project/grade.sh

.PHONY: shards
shards:
	$(BUILD_LABS)
	Tests/Project/shards.sh

# Hostile submissions, and honest ones.
CHEATS ?= Tests/Project/Cheats

.PHONY: cheats
cheats:
	$(BUILD_LABS)
	.build/reference/debug/labs cheats $(CHEATS)

# What labs compare says of Rafts that are right, but poor.
.PHONY: poor
poor:
	$(BUILD_GRADERS)
	Tests/Project/poor.sh

# A run of the reference with a bug, as the page of labs replay shows it.
.PHONY: pictures
pictures:
	Tests/Project/pictures.sh

# Compiles nothing if .build/reference is up to date.
.PHONY: docs
docs:
	$(BUILD) --target Harness --scratch-path .build/reference
	Sources/Scripts/docs.sh .build/reference/debug .build/docs

.PHONY: clean
clean:
	rm -rf .build
