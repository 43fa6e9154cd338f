#include "valve.h"

static int limited(int position)
{
    if (position > 100)
        return 100;
    return position;
}

int valve_step(struct valve *valve)
{
    valve->position = limited(read_pressure() > 5 ? 80 : 0);
    return valve->position;
}
