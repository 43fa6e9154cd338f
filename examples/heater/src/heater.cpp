#include "heater.h"

namespace home {

Heater::Heater(Sensor &sensor, int target) : sensor_(sensor), target_(target) {
  if (target > 30) {
    target_ = 30;
  }
}

void Heater::enable() { enabled_ = true; }

bool Heater::step() {
  if (enabled_ && sensor_.celsius() < target_) {
    set_relay(true);
    return true;
  }
  set_relay(false);
  return false;
}

} // namespace home
