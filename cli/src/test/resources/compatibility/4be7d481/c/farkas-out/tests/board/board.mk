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
IMAGES = test_valve.elf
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

$(OBJ)/test_valve.o: Makefile board/board.mk | $(OBJ)/start
	$(CC) $(BOARD_FLAGS) $(SUITE_FLAGS) $(CFLAGS) -DLIMIT=80 -O0 -ffp-contract=off -ffunction-sections -fdata-sections $(filter -O%,$(CFLAGS)) -MMD -MP -c test_valve.c -o $@
test_valve.elf: $(OBJ)/test_valve.o $(START)
	$(CC) $(BOARD_FLAGS) $(CFLAGS) $(BOARD_LINK) $(LDFLAGS) -o $@ $^ -lm -Wl,--gc-sections
