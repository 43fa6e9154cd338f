/* Gives a stub one row for each of its calls. */
#define farkas_plan(stub, rows) \
    (stub##_plan = (rows), stub##_planned = sizeof(rows) / sizeof((rows)[0]))
