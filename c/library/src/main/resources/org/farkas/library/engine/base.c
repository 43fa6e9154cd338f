#include "base.h"

#include <stdarg.h>

int output_descriptor = STDOUT_FILENO;

_Noreturn void stop(enum exit_code code, const char *format, ...) {
  char message[256];
  va_list arguments;
  va_start(arguments, format);
  vsnprintf(message, sizeof message, format, arguments);
  va_end(arguments);
  dprintf(output_descriptor, "error: %s\n", message);
  _exit(code);
}
