#include "meter.h"

Meter::Meter(int limit) : limit_(limit < 0 ? 0 : limit) {}

bool Meter::raise(int amount)
{
    if (amount < 0 || amount > limit_ - level_) {
        return false;
    }
    level_ += amount;
    return true;
}

int Meter::level() const
{
    return level_;
}
