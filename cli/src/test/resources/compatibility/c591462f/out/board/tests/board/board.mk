# Builds and runs the suites with a cross-compiler. Written by Farkas.
# Without further settings, they run on an emulated board. For your own board, set:
#   BOARD_FLAGS     the flags for the processor and the C library
#   BOARD_SOURCES   the start-up code, and the file that defines farkas_putchar()
#   LDFLAGS         the linker script
#   RUN             a command that loads the image named after it, and prints its output
# A fault or a hang ends its suite here; 'farkas run' goes on with the next test.
ifeq ($(BOARD_FLAGS)$(BOARD_SOURCES)$(filter -T% --specs=% -specs=%,$(CFLAGS) $(LDFLAGS)),)
ifeq ($(MACHINE),arm-none-eabi)
BOARD_FLAGS = -mcpu=cortex-m3 -mthumb --specs=nosys.specs -D__have_longlong64 -D__int64_t_defined -D__int_least64_t_defined -D__int_fast64_t_defined -DFARKAS_STREAMS
BOARD_SOURCES = board/cortex-m3.c
BOARD_LINK = -Wl,-z,muldefs -nostartfiles -T board/cortex-m3.ld
SUITE_FLAGS =
RUN ?= timeout 300 qemu-system-arm -M mps2-an385 -nodefaults -nic none -display none -no-reboot -icount shift=0 -chardev stdio,id=out -semihosting-config enable=on,target=native,chardev=out -kernel
endif
ifeq ($(MACHINE),riscv64-unknown-elf)
BOARD_FLAGS = -march=rv32imac -mabi=ilp32 --specs=picolibc.specs -DFARKAS_STREAMS
BOARD_SOURCES = board/riscv32.c
BOARD_LINK = -Wl,-z,muldefs -nostartfiles -T board/riscv32.ld
SUITE_FLAGS =
RUN ?= timeout 300 qemu-system-riscv32 -M virt -bios none -nodefaults -nic none -display none -no-reboot -icount shift=0 -chardev stdio,id=out -semihosting-config enable=on,target=native,chardev=out -kernel
endif
ifeq ($(MACHINE),avr)
BOARD_FLAGS = -mmcu=atmega1284p -DFARKAS_STREAMS
BOARD_SOURCES = board/avr.c
BOARD_LINK = -Wl,-z,muldefs -Wl,-u,farkas_board_console,--section-start=.mmcu=0x910000
SUITE_FLAGS =
RUN ?= timeout 300 sh board/avr.sh
endif
endif

OBJ = obj/$(MACHINE)
IMAGES = test_clamp.elf
HOST_ONLY =
START = $(patsubst %,$(OBJ)/start/%.o,$(notdir $(BOARD_SOURCES)))

# An image is always linked, since another compiler may have made it.
.PHONY: all test clean $(IMAGES)
all: $(IMAGES)

test: all
	@test -n "$(RUN)" || { echo "set RUN to a command that runs an image on your board"; exit 1; }
	@test -n "$(IMAGES)" || { echo "there are no plain C suites"; exit 1; }
	@failed=; skipped=; for image in $(IMAGES); do \
	    echo "== $$image"; $(RUN) $$image </dev/null 2>&1 | tee $(OBJ)/output; \
	    grep -aq '^# end ~' $(OBJ)/output && ! grep -aq '^not ok .* ~' $(OBJ)/output \
	        || failed="$$failed $$image"; \
	    if grep -aq '^ok .*# SKIP .* ~' $(OBJ)/output; then skipped="$$skipped $$image"; fi; \
	done; \
	if [ -n "$(HOST_ONLY)" ]; then echo "NOT RUN, since only plain C suites run on boards: $(HOST_ONLY)"; fi; \
	if [ -n "$$skipped" ]; then echo "SOME TESTS WERE SKIPPED:$$skipped"; fi; \
	if [ -n "$$failed" ]; then echo "FAILED:$$failed"; fi; \
	test -z "$$failed$(HOST_ONLY)" && echo "all suites pass"

clean:
	rm -rf obj $(IMAGES)

$(OBJ)/start:
	mkdir -p $@

-include $(wildcard $(OBJ)/*.d)

$(START): $(BOARD_SOURCES) | $(OBJ)/start
	$(CC) $(BOARD_FLAGS) $(CFLAGS) -Os -c $(firstword $(filter $(basename $(@F)) %/$(basename $(@F)),$^)) -o $@

$(OBJ)/test_clamp.o: Makefile board/board.mk | $(OBJ)/start
	$(CC) $(BOARD_FLAGS) $(SUITE_FLAGS) $(CFLAGS) -D__APCS_32__ -U__ARMEL__ -D__ARMEL__ -U__ARM_32BIT_STATE -D__ARM_32BIT_STATE -U__ARM_ARCH -D__ARM_ARCH=7 -U__ARM_ARCH_7M__ -D__ARM_ARCH_7M__ -U__ARM_ARCH_EXT_IDIV__ -D__ARM_ARCH_EXT_IDIV__ -U__ARM_ARCH_ISA_THUMB -D__ARM_ARCH_ISA_THUMB=2 -U__ARM_ARCH_PROFILE -D__ARM_ARCH_PROFILE=77 -U__ARM_EABI__ -D__ARM_EABI__ -U__ARM_FEATURE_CLZ -D__ARM_FEATURE_CLZ -U__ARM_FEATURE_COPROC -D__ARM_FEATURE_COPROC=0xf -U__ARM_FEATURE_IDIV -D__ARM_FEATURE_IDIV -U__ARM_FEATURE_LDREX -D__ARM_FEATURE_LDREX=0x7 -U__ARM_FEATURE_QBIT -D__ARM_FEATURE_QBIT -U__ARM_FEATURE_SAT -D__ARM_FEATURE_SAT -U__ARM_FEATURE_UNALIGNED -D__ARM_FEATURE_UNALIGNED -U__ARM_PCS -D__ARM_PCS -U__ARM_SIZEOF_MINIMAL_ENUM -D__ARM_SIZEOF_MINIMAL_ENUM -U__ARM_SIZEOF_WCHAR_T -D__ARM_SIZEOF_WCHAR_T=4 -D__SOFTFP__ -D__THUMBEL__ -D__THUMB_INTERWORK__ -D__VFP_FP__ -D__arm -D__arm__ -D__thumb2__ -D__thumb__ -funsigned-char -fshort-enums -Ulinux -Uunix -Ui386 -O0 -ffp-contract=off -ffunction-sections -fdata-sections $(filter -O%,$(CFLAGS)) -MMD -MP -c test_clamp.c -o $@
test_clamp.elf: $(OBJ)/test_clamp.o $(START)
	$(CC) $(BOARD_FLAGS) $(CFLAGS) $(BOARD_LINK) $(LDFLAGS) -o $@ $^ -lm -Wl,--gc-sections
