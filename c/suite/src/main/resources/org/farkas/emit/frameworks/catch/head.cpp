#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <string>

extern "C" {
void ${suite}_set_up(void);
void ${suite}_tear_down(void);
void ${suite}_report(const char *file, int line, const char *message);
