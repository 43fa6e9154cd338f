#include "door.h"

Badge::Badge(int level) : level_(level) {}
int Badge::level() const { return level_; }
