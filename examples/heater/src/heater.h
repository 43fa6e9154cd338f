#pragma once

namespace home {

class Sensor {
public:
  virtual ~Sensor() = default;
  virtual int celsius() = 0;
};

// Defined by the board's driver, which is not part of this library.
void set_relay(bool closed);

class Heater {
public:
  Heater(Sensor &sensor, int target);
  void enable();
  // Switches the relay, and returns whether the heater is on.
  bool step();

private:
  Sensor &sensor_;
  int target_;
  bool enabled_ = false;
};

} // namespace home
