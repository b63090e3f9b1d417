# make build      builds the program and its libraries for debugging
# make quick      builds and runs the tests of one MODULE, or those that match a FILTER; no daemon
# make test       runs the tests for every change
# make test-all   runs all tests at full rounds on the optimized program, and the checks for a release
# make simulate   runs RUNS changes, and as many of each job, in simulated clusters in which things fail
# make search-flaws
#                 simulates RUNS repairs and follows the advice as often; prints the rate of flaws, fails on harm
# make bench      measures time and memory
# make docs       writes the reference of the libraries as websites; fails if a comment is missing
# make demo       changes a real three-node cluster on this machine
# make picture    records the README's terminal session on such a cluster
# make outputs    records the output of cluster commands for the guides
# make install    installs the program, its manual, completion for shells, a systemd unit that is
#                 not enabled, and the library for C
# make uninstall  removes them
# make deb, make rpm, make wheel
#                 make a Debian package, an RPM package, and a Python wheel for pip and pipx
# make static     builds one file that runs on any Linux, but can't talk to a running cluster
# make archive, make static-wheel, make image
#                 pack that file: with tar, as a wheel, and the archive as a container image
# make dist, make test-dist, make release, make publish, make publish-image, make publish-pypi, make announce
#                 the steps of a release; see Packaging/README.md
# make packages   installs the Debian packages that "make test" needs
#
# A target installs the Debian packages that it uses.
# The tests, bench, demo, picture, outputs and packages stop if this machine is a node of a cluster.
# ON_A_NODE=yes runs them anyway.

# Without built-in rules, make never builds a program from a source file that lies beside it.
MAKEFLAGS += --no-builtin-rules

export SWIFT ?= swift

# The folder for "make install". Packages put DESTDIR before it.
PREFIX ?= /usr/local
LIBDIR ?= $(PREFIX)/lib
UNITS ?= $(PREFIX)/lib/systemd/system
# Debian's zsh has its own folder for completions of packages, and fish reads none below /usr/local.
ZSH_COMPLETIONS ?= $(PREFIX)/share/zsh/$(if $(filter /usr,$(PREFIX)),vendor-completions,site-functions)
FISH_COMPLETIONS ?= $(if $(filter /usr/local,$(PREFIX)),/etc/fish/completions,$(PREFIX)/share/fish/vendor_completions.d)

# The folder for the packages.
PACKAGES ?= .build/packages
# The folder in which "make test-dist" keeps freshly installed Debian systems.
IMAGES ?= /tmp/corosync-edit-images

release := .build/release/corosync-edit
static := .build-static/release/corosync-edit

# The programs that are installed and packed. If you name other ones, they are not built.
PROGRAM ?= $(release)
STATIC_PROGRAM ?= $(static)
# The shared library is installed and packed if it is beside the program, where the build puts it.
soname := libcorosync-conf.so.1
library = $(dir $(PROGRAM))$(soname)

program_path = $(DESTDIR)$(PREFIX)/bin/corosync-edit
# Scripts and sudo rules that were written for earlier builds name this path.
sbin_link = $(DESTDIR)$(PREFIX)/sbin/corosync-edit
manuals = $(DESTDIR)$(PREFIX)/share/man/man8
unit_path = $(DESTDIR)$(UNITS)/corosync-edit-guard.service
bash_path = $(DESTDIR)$(PREFIX)/share/bash-completion/completions/corosync-edit
zsh_path = $(DESTDIR)$(ZSH_COMPLETIONS)/_corosync-edit
fish_path = $(DESTDIR)$(FISH_COMPLETIONS)/corosync-edit.fish
library_path = $(DESTDIR)$(LIBDIR)/$(soname)
library_link = $(DESTDIR)$(LIBDIR)/libcorosync-conf.so
header_path = $(DESTDIR)$(PREFIX)/include/corosync_conf.h
pkgconfig_path = $(DESTDIR)$(LIBDIR)/pkgconfig/corosync-conf.pc
# Packages do this when they are installed.
update_loader_cache = [ -n "$(DESTDIR)" ] || [ "$$(id -u)" != 0 ] || /sbin/ldconfig

# Installs the Debian packages for a purpose, unless this machine is a node of a cluster.
install_for = AGAIN="make $(MAKECMDGOALS) ON_A_NODE=yes" Tests/Lab/install $(1)

.PHONY: build quick test test-all check simulate search-flaws bench docs demo picture outputs
.PHONY: install install-library uninstall packages $(release) $(static)
.PHONY: deb rpm wheel static archive static-wheel image dist test-dist
.PHONY: release publish publish-image publish-pypi announce

build:
	$(SWIFT) build

quick:
	@$(call install_for,quick)
	@targets=$$(Tests/Scripts/find-test-targets "$(MODULE)" "$$FILTER") && Tests/Scripts/build-tests tests $$targets
	@Tests/Scripts/run-tests quick .build-tests --filter="$$FILTER"

test:
	@$(call install_for,test)
	@Tests/Scripts/build-tests tests
	@Tests/Scripts/run-tests standard .build-tests --filter="$$FILTER"

test-all:
	@$(call install_for,test)
	@Tests/Scripts/build-tests --optimized tests
ifndef FILTER
	.ci/check-libraries .build-optimized/release
	Tests/Scripts/check-reference .build-optimized/release
	Tests/Scripts/check-static-program
	Tests/Scripts/check-samples --package
endif
	@Tests/Scripts/run-tests all .build-optimized --filter="$$FILTER"

# The name that packagers expect.
check: quick

simulate: RUNS ?= 200
search-flaws: RUNS ?= 200
search-flaws: export COROSYNC_EDIT_SEARCH = 1
search-flaws: suites = --filter 'SimulationTests\.(Repair|Advice)Tests/'

# Without Tests/Scripts/run-tests, so that the runs print their results. They make no blocking calls,
# so they may use all cores; see Tests/Helpers/CSerialTests.
simulate search-flaws:
	@$(call install_for,simulate)
	@Tests/Scripts/build-tests --optimized tests SimulationTests
	@COROSYNC_TESTS=all COROSYNC_EDIT_SIMULATE="$(RUNS)" SWT_EXPERIMENTAL_MAXIMUM_PARALLELIZATION_WIDTH=$$(nproc) \
	  .build-optimized/release/corosync-editPackageTests.xctest --testing-library swift-testing --quiet $(suites)

bench:
	@$(call install_for,bench)
	@Tests/Benchmarks/table

docs: build
	@Tests/Scripts/check-reference .build/debug

demo:
	@$(call install_for,demo)
	@Tests/Scripts/build-tests program
	Tests/Lab/demo .build-tests/release/corosync-edit

picture:
	@$(call install_for,picture)
	@Tests/Scripts/build-tests program
	Tests/Lab/picture .build-tests/release/corosync-edit Documentation/session.svg

outputs:
	@$(call install_for,outputs)
	@Tests/Scripts/build-tests program
	Tests/Lab/outputs .build-tests/release/corosync-edit Documentation

install: $(PROGRAM)
	install -D -m 0755 "$(PROGRAM)" "$(program_path)"
	mkdir -p -m 0755 "$(DESTDIR)$(PREFIX)/sbin"
	@# Where sbin is itself a link to bin, the link would replace the program.
	[ "$(sbin_link)" -ef "$(program_path)" ] || ln -sf ../bin/corosync-edit "$(sbin_link)"
	install -D -m 0644 -t "$(manuals)" Documentation/man/*.8
	@# With these links, "man corosync-edit set" opens the page that describes this command.
	for page in Documentation/man/corosync-edit-*.8; do \
	  for name in $$(awk '/^\.Nm corosync-edit$$/ && (getline) > 0 && $$1 == ".Cm" { print $$2 }' "$$page"); do \
	    link="$(manuals)/corosync-edit-$$name.8"; \
	    [ -e "$$link" ] || ln -s "$${page##*/}" "$$link" || exit; \
	  done; \
	done
	install -D -m 0644 Packaging/corosync-edit-guard.service "$(unit_path)"
	sed -i "s#/usr/local/#$(PREFIX)/#" "$(unit_path)"
	for shell in "bash=$(bash_path)" "zsh=$(zsh_path)" "fish=$(fish_path)"; do \
	  install -D -m 0644 /dev/null "$${shell#*=}" && \
	  "$(program_path)" --generate-completion-script "$${shell%%=*}" >"$${shell#*=}" || exit; \
	done
	@if [ -e "$(library)" ]; then $(MAKE) --no-print-directory install-library; \
	else echo "note: the library for C is left out, because $(library) is missing" >&2; fi

install-library:
	install -D -m 0755 "$(library)" "$(library_path)"
	ln -sf $(soname) "$(library_link)"
	install -D -m 0644 Sources/CCorosyncConf/corosync_conf.h "$(header_path)"
	install -D -m 0644 Packaging/corosync-conf.pc.in "$(pkgconfig_path)"
	sed -i -e "s#@PREFIX@#$(PREFIX)#" -e "s#@LIBDIR@#$(LIBDIR)#" \
	  -e "s#@VERSION@#$$("$(program_path)" --version | cut -d ' ' -f 1)#" "$(pkgconfig_path)"
	$(update_loader_cache)

# "--version" also prints the commit.
$(release) $(static): export COROSYNC_EDIT_COMMIT = \
  $(shell git describe --always --dirty --exclude='*' 2>/dev/null)

# Without symbols and exported names, the program has less than half of the size. Debugging
# information would be dropped with the symbols, so no time is spent on it.
# -Osize would build a third faster, but make "lint" of many files a fifth slower.
stripped := -c release --static-swift-stdlib -debug-info-format none -Xlinker -s

# With the same options, the library uses the objects of the program.
$(release):
	@Tests/Lab/install build
	$(SWIFT) build $(stripped) -Xlinker --no-export-dynamic --product corosync-edit
	$(SWIFT) build $(stripped) -Xlinker --no-export-dynamic --product corosync-conf
	Packaging/link-library $(@D)

uninstall:
	rm -f "$(program_path)" "$(sbin_link)" "$(manuals)"/corosync-edit*.8 "$(unit_path)" \
	  "$(bash_path)" "$(zsh_path)" "$(fish_path)" \
	  "$(library_path)" "$(library_link)" "$(header_path)" "$(pkgconfig_path)"
	$(update_loader_cache)

deb: $(PROGRAM)
	@Tests/Lab/install deb
	@Packaging/deb "$(PROGRAM)" "$(PACKAGES)"

rpm: $(PROGRAM)
	@Tests/Lab/install rpm
	@Packaging/rpm "$(PROGRAM)" "$(PACKAGES)"

wheel: $(PROGRAM)
	@Tests/Lab/install wheel
	@Packaging/wheel $(WHEEL_FLAGS) "$(PROGRAM)" "$(PACKAGES)"

static: $(static)

$(static):
	$(SWIFT) build $(stripped) --disable-default-traits -Xswiftc -static-executable \
	  --product corosync-edit --scratch-path .build-static

archive: $(STATIC_PROGRAM)
	@Packaging/archive "$(STATIC_PROGRAM)" "$(PACKAGES)"

static-wheel: $(STATIC_PROGRAM)
	@Tests/Lab/install wheel
	@Packaging/wheel "$(STATIC_PROGRAM)" "$(PACKAGES)"

image:
	@Packaging/image "$(PACKAGES)"

# The wheel is first, because it refuses a program that RHEL 9 can't start.
dist: wheel deb rpm archive static-wheel

test-dist:
	@Tests/Lab/install machines
	@Tests/Lab/dist "$(IMAGES)" "$(PACKAGES)"

release:
	@Packaging/release "$(VERSION)"

publish:
	@Packaging/publish "$(VERSION)" "$(PACKAGES)"

publish-image publish-pypi:
	@Packaging/republish $(@:publish-%=%) "$(VERSION)"

announce:
	@Packaging/announce "$(UPLOAD)"

packages:
	@$(call install_for,test)
