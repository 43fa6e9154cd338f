# Builds and runs the suites with a cross-compiler. Written by Farkas.
# Without further settings, they run on an emulated board. For your own board, set:
#   BOARD_FLAGS     the flags for the processor and the C library
#   BOARD_SOURCES   the start-up code, and the file that defines farkas_putchar()
#   LDFLAGS         the linker script
#   RUN             a command that loads the image named after it, and prints its output
# A fault or a hang ends its suite here; 'farkas run' goes on with the next test.
ifeq ($(BOARD_FLAGS)$(BOARD_SOURCES)$(filter -T% --specs=% -specs=%,$(CFLAGS) $(LDFLAGS)),)
${boards}endif

OBJ = obj/$(MACHINE)
IMAGES =${images}
HOST_ONLY =${hostOnly}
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
