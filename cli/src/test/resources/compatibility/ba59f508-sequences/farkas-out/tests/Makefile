# Builds and runs the suites in this folder. Written by Farkas.
#   make test                       runs all suites
#   make test CFLAGS=--coverage     the same, for gcov
#   make clean
CLANG ?= clang
ifeq ($(origin CXX),default)
CXX := $(or $(shell command -v c++),$(CXX))
endif
# Fills uninitialised variables with a pattern, so that a missing initialisation fails a test.
FILL_FLAG = -ftrivial-auto-var-init=pattern
FILL := $(shell $(CXX) -Werror $(FILL_FLAG) -x c++ -E /dev/null >/dev/null 2>&1 && echo $(FILL_FLAG))
PROGRAMS = test_safe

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

obj/test_safe.o: Makefile | obj
	$(CXX) $(CFLAGS) $(CXXFLAGS) $(FILL) -std=gnu++17 -O0 -ffp-contract=off $(filter -O%,$(CFLAGS) $(CXXFLAGS)) -MMD -MP -c test_safe.cpp -o $@
test_safe: obj/test_safe.o
	$(CXX) $(CFLAGS) $(CXXFLAGS) $(LDFLAGS) -o $@ $^ -lgmock -lgtest_main -lgtest -pthread
