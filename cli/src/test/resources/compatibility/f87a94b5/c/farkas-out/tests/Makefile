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
PROGRAMS = test_tax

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

obj/test_tax.o: Makefile | obj
	$(CC) $(CFLAGS) -O0 -ffp-contract=off $(filter -O%,$(CFLAGS)) -MMD -MP -c test_tax.c -o $@
test_tax: obj/test_tax.o
	$(CC) $(CFLAGS) $(LDFLAGS) -o $@ $^ -lm

# Each suite moves to a new temporary folder, and can write only there.
$(PROGRAMS): obj/confine-1.o
obj/confine-1.o: farkas_confine.c Makefile | obj
	$(CC) $(filter -m32 -m64 -mabi=% -mfloat-abi=% --target=% --sysroot=%,$(CFLAGS) $(CXXFLAGS)) -fPIC -x c -c $< -o $@
endif
