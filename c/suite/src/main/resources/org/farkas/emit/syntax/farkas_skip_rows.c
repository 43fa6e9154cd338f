/* Drops the rows of a stub's plan that its calls have used, and counts its calls from zero. */
#define farkas_skip_rows(stub) \
    (stub##_planned -= stub##_calls, \
     stub##_plan = stub##_planned > 0 ? stub##_plan + stub##_calls : NULL, stub##_calls = 0)
