/* Compile each file of the library with -include and this header. Written by Farkas. */
__asm__("fclose = farkas_system_close");
__asm__("fopen = farkas_system_open");
__asm__("free = farkas_free");
__asm__("malloc = farkas_malloc");
__attribute__((weak)) int farkas_needs_stub_header;
