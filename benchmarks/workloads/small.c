/* A function of 15 lines: what a run costs at least. */
int step(int level, int limit, unsigned char mode)
{
    int result = 0;
    if (level > limit && mode != 0) {
        result = level - limit;
    } else if (level < 0 || mode == 7) {
        result = -1;
    }
    for (int i = 0; i < 3; i++) {
        if (result > 10 * i) {
            result--;
        }
    }
    return result;
}
