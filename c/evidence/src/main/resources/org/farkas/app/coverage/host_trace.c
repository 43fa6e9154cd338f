/* Records the steps of one test on the host, in a file that outlives a crash; see HostPaths.java. */
#define _GNU_SOURCE
#include <fcntl.h>
#include <stdint.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

#define MAX_STEPS @MAX_STEPS@

static struct {
    uint32_t started;
    uint32_t count;
    uint16_t slots[MAX_STEPS];
} *trace;

void __farkas_step(unsigned slot)
{
    if (trace && trace->count < MAX_STEPS) {
        trace->slots[trace->count++] = slot;
    }
}

int __real_main(int count, char **arguments);

/* The last argument names the file. The source may have its own open and close. */
int __wrap_main(int count, char **arguments)
{
    int file = syscall(SYS_openat, AT_FDCWD, arguments[count - 1], O_RDWR);
    void *mapped = mmap(0, sizeof *trace, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);

    syscall(SYS_close, file);
    if (mapped == MAP_FAILED) {
        return 2;
    }
    trace = mapped;
    trace->started = 1;
    arguments[count - 1] = 0;
    return __real_main(count - 1, arguments);
}
