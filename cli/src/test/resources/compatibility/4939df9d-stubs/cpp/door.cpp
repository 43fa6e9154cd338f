#include "door.h"

int enter(const Badge &badge, Lock &lock) {
  if (badge.level() < 3) return 1;
  if (hour() > 18) return 2;
  return lock.release() ? 0 : 3;
}
