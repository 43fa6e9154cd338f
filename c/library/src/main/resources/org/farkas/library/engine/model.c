#include "model.h"

struct library library;
struct settings settings;

int is_destructor(const struct operation *operation) {
  int destroys = 0;
  for (int k = 0; k < operation->count; k++) {
    destroys |= operation->parameters[k].destroys;
  }
  return destroys;
}
