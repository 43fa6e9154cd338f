# Builds and runs the suites in this folder. Written by Farkas.
#   make test                       runs all suites
#   make test CFLAGS=--coverage     the same, for gcov
#   make clean
CLANG ?= clang
# A cross-compiler builds for a board: make test CC=arm-none-eabi-gcc
MACHINE := $(shell $(CC) -dumpmachine 2>/dev/null)
ifneq ($(filter %-eabi %-eabihf %-elf avr msp430,$(MACHINE)),)
include board/board.mk
else
PROGRAMS = test_tally test_tally_library

.PHONY: all test clean
all: $(PROGRAMS)

test: all
	@test -n "$(PROGRAMS)" || { echo "there are no suites: see the errors of farkas generate"; exit 1; }
	@failed=; for program in $(PROGRAMS); do \
	    echo "== $$program"; ./$$program || failed="$$failed $$program"; \
	done; \
	if [ -n "$$failed" ]; then echo "FAILED:$$failed"; exit 1; fi; echo "all suites pass"

clean:
	rm -rf obj $(PROGRAMS)

obj:
	mkdir -p obj

-include $(wildcard obj/*.d)

obj/test_tally.o: Makefile | obj
	$(CC) $(CFLAGS) -O0 -ffp-contract=off $(filter -O%,$(CFLAGS)) -MMD -MP -c test_tally.c -o $@
test_tally: obj/test_tally.o
	$(CC) $(CFLAGS) $(LDFLAGS) -o $@ $^ -lm

obj/test_tally_library.o: Makefile | obj
	$(CC) $(CFLAGS) -O0 -ffp-contract=off $(filter -O%,$(CFLAGS)) -MMD -MP -c test_tally_library.c -o $@

obj/test_tally_library-1.o: Makefile | obj
	$(CC) $(CFLAGS) -O0 -ffp-contract=off -I. -include stubs_tally_library.h $(filter -O%,$(CFLAGS)) -MMD -MP -c ../../tally.c -o $@
test_tally_library: obj/test_tally_library.o obj/test_tally_library-1.o
	$(CC) $(CFLAGS) $(LDFLAGS) -o $@ $^ -lm
endif
