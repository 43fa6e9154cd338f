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
PROGRAMS = test_button test_edge test_port test_stack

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

obj/test_button.o: Makefile | obj
	$(CC) $(CFLAGS) -O0 -ffp-contract=off $(filter -O%,$(CFLAGS)) -MMD -MP -c test_button.c -o $@
test_button: obj/test_button.o
	$(CC) $(CFLAGS) $(LDFLAGS) -o $@ $^ -lm

obj/test_edge.o: Makefile | obj
	$(CC) $(CFLAGS) -O0 -ffp-contract=off $(filter -O%,$(CFLAGS)) -MMD -MP -c test_edge.c -o $@
test_edge: obj/test_edge.o
	$(CC) $(CFLAGS) $(LDFLAGS) -o $@ $^ -lm

obj/test_port.o: Makefile | obj
	$(CC) $(CFLAGS) -O0 -ffp-contract=off $(filter -O%,$(CFLAGS)) -MMD -MP -c test_port.c -o $@
test_port: obj/test_port.o
	$(CC) $(CFLAGS) $(LDFLAGS) -o $@ $^ -lm

obj/test_stack.o: Makefile | obj
	$(CC) $(CFLAGS) -O0 -ffp-contract=off $(filter -O%,$(CFLAGS)) -MMD -MP -c test_stack.c -o $@
test_stack: obj/test_stack.o
	$(CC) $(CFLAGS) $(LDFLAGS) -o $@ $^ -lm
endif
