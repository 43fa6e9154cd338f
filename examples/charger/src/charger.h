/* A charger for one lithium cell. */
#ifndef CHARGER_H
#define CHARGER_H

#include <stdbool.h>
#include <stdint.h>

enum phase { PHASE_IDLE, PHASE_BULK, PHASE_TAPER, PHASE_FAULT };

struct charger {
    enum phase phase;
    uint16_t limit_ma;
};

struct reading {
    uint16_t cell_mv;
    int8_t celsius;
    bool plugged;
};

/* Returns the current to drive, in milliamperes. */
unsigned charger_step(struct charger *charger, const struct reading *reading);

/* Applies a line from the service port. Returns false if it is no command. */
bool command_apply(struct charger *charger, const char *line);

#endif
