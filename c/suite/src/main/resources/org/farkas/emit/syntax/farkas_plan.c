/* Gives a stub one row for each of its calls. */
#define farkas_plan(stub, rows) \
    (stub##_plan = (rows), stub##_planned = sizeof(rows) / sizeof((rows)[0]))
#define farkas_answers(stub, ...) FARKAS_ROWS(stub##_plan, stub##_planned, __VA_ARGS__)
#define farkas_returns(stub, value) FARKAS_ROWS(stub##_plan, stub##_planned, {.returns = value})
#define FARKAS_ROWS(plan, count, ...) \
    (plan = (__typeof__(*plan)[]){__VA_ARGS__}, count = sizeof(__typeof__(*plan)[]){__VA_ARGS__} / sizeof *plan)
