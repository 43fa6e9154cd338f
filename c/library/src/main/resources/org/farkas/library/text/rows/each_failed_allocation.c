/* Lets the first allocation of a call fail, then the second, and so on. Shows each new result. */
#define EACH_FAILED_ALLOCATION(call) do { \
    char results[640] = ""; \
    for (farkas_turn = 1; farkas_turn > 0; farkas_turn++) { \
        farkas_start_row(); \
        call; \
        if (farkas_failing_count == 0 || *farkas_failing >= farkas_allocations) break; \
        farkas_show_leaks(); \
        farkas_note_result(results, sizeof results); \
    } \
    row_start(); \
    show_word(results); \
} while (0)
