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
PROGRAMS = test_clamp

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

obj/test_clamp.o: Makefile | obj
	$(CC) $(CFLAGS) -D__APCS_32__ -D__ARMEL__ -D__ARM_32BIT_STATE -D__ARM_ARCH=7 -D__ARM_ARCH_7M__ -D__ARM_ARCH_EXT_IDIV__ -D__ARM_ARCH_ISA_THUMB=2 -D__ARM_ARCH_PROFILE=77 -D__ARM_EABI__ -D__ARM_FEATURE_CLZ -D__ARM_FEATURE_COPROC=0xf -D__ARM_FEATURE_IDIV -D__ARM_FEATURE_LDREX=0x7 -D__ARM_FEATURE_QBIT -D__ARM_FEATURE_SAT -D__ARM_FEATURE_UNALIGNED -D__ARM_PCS -D__ARM_SIZEOF_MINIMAL_ENUM -D__ARM_SIZEOF_WCHAR_T=4 -D__SOFTFP__ -D__THUMBEL__ -D__THUMB_INTERWORK__ -D__VFP_FP__ -D__arm -D__arm__ -D__thumb2__ -D__thumb__ -m32 -funsigned-char -fshort-enums -Ulinux -Uunix -Ui386 -msse2 -mfpmath=sse -O0 -ffp-contract=off $(filter -O%,$(CFLAGS)) -MMD -MP -c test_clamp.c -o $@
test_clamp: obj/test_clamp.o
	$(CC) $(CFLAGS) -m32 $(LDFLAGS) -o $@ $^ -lm
endif
