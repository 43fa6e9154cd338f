/* A negative control for coverage on a board. The function takes another path there than on the
 * host, with the same result. The board must not confirm the false outcome, and must report that
 * it reaches the true one. */

/* Builds for a board define this macro. A suite renames the macros that its source spells out. */
#define JOIN(left, right) left##right
#if JOIN(FARKAS_, BOARD)
#define ON_BOARD 1
#else
#define ON_BOARD 0
#endif

/* topic: negative controls
 *
 * These are the verdicts for the host, where the variable is 0.
 * expect `on_board` true: infeasible
 * expect `on_board` false: covered */
int other_path(void)
{
    int on_board = ON_BOARD;
    int result = 1;
    if (on_board)
        result = 1;
    return result;
}
