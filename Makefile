# Shortcuts for common tasks. `make` alone lists them.

# Gives every process the same Dictionary order; see Sources/Docs/determinism.md.
export SWIFT_DETERMINISTIC_HASHING = 1

# Tests/<Lab>/2A holds the graders of the part Lab2A. Lab2 means all of its parts.
PARTS := $(foreach track,Lab MIT,$(addprefix $(track),$(notdir $(wildcard Tests/$(track)*/[0-9]*))))
LABS := $(sort $(PARTS) $(patsubst %A,%,$(filter %A,$(PARTS))))
# A lab or a part; empty for all labs.
LAB ?=
# A filter for all labs that are built.
ANY_LAB = (Lab|MIT)[0-9]
SOLUTION ?=
SEEDS ?=
# Where make install puts labs. DESTDIR is put in front of it, for packagers.
PREFIX ?= /usr/local

# Solutions share the compiled kit, except on the portable path, where nothing would stop --skip-build from running the
# wrong one.
IS_PORTABLE := $(if $(filter Linux,$(shell uname)),$(filter 1,$(LAB_PORTABLE)),1)
SCRATCH = .build$(if $(and $(SOLUTION),$(IS_PORTABLE)),/$(SOLUTION))
# Continues a build that swiftbuild alone has made. Otherwise it takes the faster native, if SwiftPM still has that.
HAS_ONLY_SWIFTBUILD = $(if $(wildcard $(SCRATCH)/build.db),,$(wildcard $(SCRATCH)/out/Intermediates.noindex))
NEW_BUILD_SYSTEM = $(shell swift build --build-system native --version >/dev/null 2>&1 && echo native || echo swiftbuild)
BUILD_SYSTEM = $(if $(HAS_ONLY_SWIFTBUILD),swiftbuild,$(NEW_BUILD_SYSTEM))
# Without the manifest cache, a new folder of hidden tests becomes a target at once.
SWIFT_TEST = swift test --disable-swift-testing --manifest-cache none
IS_ASIDE = $(if $(IS_PORTABLE),,$(and $(SOLUTION),$(filter native,$(BUILD_SYSTEM))))
TEST_ASIDE = Sources/Tools/Scripts/grade-aside.sh '$(SCRATCH)'
TEST_IN_PLACE = $(SWIFT_TEST) --build-system $(BUILD_SYSTEM) --scratch-path '$(SCRATCH)' --filter
RUN_GRADERS = $(if $(IS_ASIDE),$(TEST_ASIDE),$(TEST_IN_PLACE)) '$(or $(LAB),$(ANY_LAB))'

.PHONY: help
help::
	@echo "make grade [LAB=Lab2A] [SOLUTION=DIR] [SEEDS=N]"
	@echo "                        Grade a solution (default: all labs in Labs/)"
	@echo "make docs               Build the API reference in .build/docs"
	@echo "make format             Format the Swift files"
	@echo "make install [PREFIX=/usr/local]"
	@echo "                        Install labs, with a copy of the kit that has no solutions"
	@echo "make dist               Pack the same files into a tarball in .build/dist"
	@echo "make clean              Delete everything that was built"

.PHONY: check-lab
check-lab:
ifneq ($(filter-out $(LABS),$(LAB))$(word 2,$(LAB)),)
	$(error there is no lab '$(LAB)': write LAB= with one of $(LABS))
endif

# The manifest checks this too, but SwiftPM wraps its message in one about an invalid path.
EMPTY :=
SOLUTION_PATTERN = $(subst $(EMPTY) ,\ ,$(SOLUTION))
SOLVED_LABS = $(foreach lab,$(notdir $(wildcard Labs/Lab* Labs/MIT*)),$(wildcard ./$(SOLUTION_PATTERN)/$(lab)))
SOLVED_LABS += $(wildcard $(if $(filter reference,$(SOLUTION)),Sources/*/Reference) $(if $(filter isolated,$(SOLUTION)),Sources/*/StandIn))
NO_SOLUTION = error: there is no solution '%s': write $(if $(wildcard Sources/*/Reference),SOLUTION=reference or )SOLUTION=DIR, \
    where DIR is a folder in this package that is laid out like Labs. Leave it out to grade Labs

# Builds only the lab, but all of its parts, as the hand-out's LAB_ONLY does, so that the two share a build.
ONLY_LAB = LAB_ONLY=$(shell echo $(LAB) | sed 's/[A-Z]$$//')
BUILT_LABS = $(if $(LAB),$(ONLY_LAB),QUORUM_LATER_LABS=1)
GRADE_VARIABLES = $(if $(SEEDS),LAB_SEEDS='$(SEEDS)' )$(if $(SOLUTION),LAB_SOLUTION='$(SOLUTION)' )$(BUILT_LABS)

.PHONY: grade
grade: check-lab
	$(if $(SOLUTION),$(if $(strip $(SOLVED_LABS)),,@printf "$(NO_SOLUTION).\n" '$(SOLUTION)' >&2; exit 2))
	$(GRADE_VARIABLES) $(RUN_GRADERS)

DOCS_SCRATCH = .build

.PHONY: docs
docs:
	$(DOCS_VARIABLES) swift build --build-system native --target Harness --scratch-path $(DOCS_SCRATCH)
	$(if $(wildcard Sources/Kit/Interface/MITKit),$(DOCS_VARIABLES) \
	    swift build --build-system native --target MITKit --scratch-path $(DOCS_SCRATCH))
	Sources/Tools/Scripts/docs.sh $(DOCS_SCRATCH)/debug .build/docs

# With --parallel, it would open all files at once, which exceeds the usual limit of 1,024.
.PHONY: format
format:
	swift format format --in-place --recursive Package.swift Sources Labs Tests

.PHONY: install
install:
	@Sources/Tools/Scripts/install.sh '$(DESTDIR)$(PREFIX)'

VERSION = $(shell sed -n 's/.* let number.*"\(.*\)"/\1/p' Sources/Kit/Testing/GradePolicy/KitVersion.swift)
DIST = quorum-$(VERSION)-linux-$(shell uname -m)

.PHONY: dist
dist:
	@rm -rf .build/dist/$(DIST)
	@Sources/Tools/Scripts/install.sh .build/dist/$(DIST) >/dev/null
	@tar --create --gzip --owner=0 --group=0 --file .build/dist/$(DIST).tar.gz --directory .build/dist $(DIST)
	@echo ".build/dist/$(DIST).tar.gz is ready: unpack it anywhere, and run bin/labs."

.PHONY: clean
clean:
	rm -rf .build

# A release for students does not have this file.
-include Sources/Tools/Scripts/maintainers.mk

ifeq ($(wildcard Sources/Tools/Scripts/maintainers.mk),)
.PHONY: test
test: grade
endif
