#include "plant.h"

namespace plant {

Pump::Pump(int limit) : limit_(limit)
{
    if (limit < 0)
        throw std::invalid_argument("limit");
}

void Pump::arm() { armed_ = true; }

int Pump::step(Sensor &sensor)
{
    if (!armed_)
        return -1;
    if (sensor.read() > limit_) {
        alarm(3);
        return 20;
    }
    return 10;
}

}
