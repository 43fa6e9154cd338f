#include "clamp.h"

int clamp(signed char value)
{
    if (value > LIMIT)
        return LIMIT;
    return value;
}
