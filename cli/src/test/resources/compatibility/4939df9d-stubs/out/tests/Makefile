# Builds and runs the suites in this folder. Written by Farkas.
#   make test                       runs all suites
#   make test CFLAGS=--coverage     the same, for gcov
#   make clean
CLANG ?= clang
PROGRAMS = test_badge test_door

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

obj/test_badge.o: Makefile | obj
	$(CXX) $(CFLAGS) $(CXXFLAGS) -std=gnu++17 -O0 -ffp-contract=off -MMD -MP -c test_badge.cpp -o $@
test_badge: obj/test_badge.o
	$(CXX) $(CFLAGS) $(CXXFLAGS) $(LDFLAGS) -o $@ $^

obj/test_door.o: Makefile | obj
	$(CXX) $(CFLAGS) $(CXXFLAGS) -std=gnu++17 -O0 -ffp-contract=off -MMD -MP -c test_door.cpp -o $@
test_door: obj/test_door.o
	$(CXX) $(CFLAGS) $(CXXFLAGS) $(LDFLAGS) -o $@ $^
