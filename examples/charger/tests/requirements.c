/* The team's own tests, one for each requirement. The argument names the test. */
#include "../src/charger.h"

#include <string.h>

static struct charger charger = {PHASE_IDLE, 1000};

static bool charges_when_plugged(void)
{
    return charger_step(&charger, &(struct reading){3700, 20, true}) == 1000 &&
           charger_step(&charger, &(struct reading){3700, 20, false}) == 0;
}

static bool stops_when_hot(void)
{
    return charger_step(&charger, &(struct reading){3700, 50, true}) == 0;
}

static bool tapers_when_full(void)
{
    return charger_step(&charger, &(struct reading){4150, 20, true}) == 500;
}

static bool sets_the_limit(void)
{
    return command_apply(&charger, "limit 500") && charger.limit_ma == 500 &&
           !command_apply(&charger, "help");
}

int main(int count, char **arguments)
{
#define RUN(test) if (count == 2 && strcmp(arguments[1], #test) == 0) return test() ? 0 : 1
    RUN(charges_when_plugged);
    RUN(stops_when_hot);
    RUN(tapers_when_full);
    RUN(sets_the_limit);
    return 2;
}
