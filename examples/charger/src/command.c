#include "charger.h"

#include <string.h>

bool command_apply(struct charger *charger, const char *line)
{
    if (strcmp(line, "reset") == 0) {
        charger->phase = PHASE_IDLE;
        return true;
    }
    if (strncmp(line, "limit ", 6) != 0)
        return false;
    unsigned value = 0;
    for (line += 6; *line >= '0' && *line <= '9'; line++) {
        value = 10 * value + (unsigned)(*line - '0');
        if (value > 2000)
            return false;
    }
    charger->limit_ma = (uint16_t)value;
    return true;
}
