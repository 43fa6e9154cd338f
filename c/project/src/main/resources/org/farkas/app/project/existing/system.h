/* System calls and texts without the C library, whose functions a test may have replaced. */
#ifdef __x86_64__
enum { sys_read, sys_write, sys_open, sys_close, sys_lseek = 8, sys_mmap, sys_munmap = 11,
       sys_getpid = 39, sys_readlink = 89, sys_getrlimit = 97, sys_gettid = 186,
       sys_exit_group = 231, sys_tgkill = 234, sys_process_vm_readv = 310 };

static long call6(long number, long a, long b, long c, long d, long e, long f) {
  register long r10 __asm__("r10") = d, r8 __asm__("r8") = e, r9 __asm__("r9") = f;
  __asm__ volatile("syscall" : "+a"(number) : "D"(a), "S"(b), "d"(c), "r"(r10), "r"(r8), "r"(r9)
                   : "rcx", "r11", "memory");
  return number;
}

static long call(long number, long a, long b, long c) { return call6(number, a, b, c, 0, 0, 0); }
#else
enum { sys_read = 3, sys_write, sys_open, sys_close, sys_lseek = 19, sys_getpid, sys_readlink = 85,
       sys_mmap = 90, sys_munmap, sys_getrlimit = 191, sys_gettid = 224, sys_exit_group = 252,
       sys_tgkill = 270, sys_process_vm_readv = 347 };

static long call(long number, long a, long b, long c) {
  __asm__ volatile("int $0x80" : "+a"(number) : "b"(a), "c"(b), "d"(c) : "memory");
  return number;
}

/* Here mmap takes its arguments as an array. For any other call, the last one must be 0. */
static long call6(long number, long a, long b, long c, long d, long e, long f) {
  long arguments[] = {a, b, c, d, e, f};
  if (number == sys_mmap) return call(number, (long)arguments, 0, 0);
  __asm__ volatile("push %%ebp; xor %%ebp, %%ebp; int $0x80; pop %%ebp"
                   : "+a"(number) : "b"(a), "c"(b), "d"(c), "S"(d), "D"(e) : "memory", "cc");
  return number;
}
#endif

enum { read_write = 02, create = 0100, exclusive = 0200, at_end = 02000, close_on_exec = 02000000 };
enum { page_bytes = 4096, from_end = 2, limit_of_file_size = 1 };

static long open_file(const char *path, long flags) {
  return call(sys_open, (long)path, flags | close_on_exec, 0600);
}

/* Maps a part of a file, at the address if one is given. Returns 0 after a failure. */
static char *map_file(long file, void *address, unsigned long offset, unsigned long size) {
  enum { readable_writable = 3, shared = 1, fixed = 0x10 };
  long result = call6(sys_mmap, (long)address, size, readable_writable,
                      address ? shared | fixed : shared, file, offset);
  return (unsigned long)result > -4096ul ? 0 : (char *)result;
}

/* Returns the number of bytes read, or 0. */
static long read_file(const char *path, char *buffer, long size) {
  long file = open_file(path, 0);
  long length = file < 0 ? 0 : call(sys_read, file, (long)buffer, size);
  call(sys_close, file, 0, 0);
  return length < 0 ? 0 : length;
}

/* The thread that calls read_memory. */
static long reading_thread;

/* Copies memory of this process as far as it is readable. Returns the number of bytes. */
static unsigned long read_memory(void *buffer, unsigned long address, unsigned long size) {
  unsigned long to[] = {(unsigned long)buffer, size}, from[] = {address, size};
  long length = call6(sys_process_vm_readv, reading_thread, (long)to, 1, (long)from, 1, 0);
  return length < 0 ? 0 : length;
}

/* Copies a text with its NUL, and returns the place of that NUL. */
static char *append(char *end, const char *text) {
  while ((*end = *text++)) end++;
  return end;
}
