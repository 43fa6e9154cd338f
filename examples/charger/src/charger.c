#include "charger.h"

enum { FULL_MV = 4200, TAPER_MV = 4100, DEEP_MV = 3000 };

unsigned charger_step(struct charger *charger, const struct reading *reading)
{
    if (reading->celsius > 45 || reading->celsius < 0)
        charger->phase = PHASE_FAULT;
    if (!reading->plugged || charger->phase == PHASE_FAULT)
        return 0;
    if (reading->cell_mv < TAPER_MV) {
        charger->phase = PHASE_BULK;
        return reading->cell_mv < DEEP_MV ? charger->limit_ma / 10 : charger->limit_ma;
    }
    charger->phase = PHASE_TAPER;
    unsigned missing_mv = reading->cell_mv < FULL_MV ? FULL_MV - reading->cell_mv : 0;
    if (missing_mv > FULL_MV - TAPER_MV)
        missing_mv = FULL_MV - TAPER_MV;
    return charger->limit_ma * missing_mv / (FULL_MV - TAPER_MV);
}
