/* 24 feasible paths. No includes, because a checkpoint depends on the paths of included files. */
int score(int a, int b, int c, int d)
{
    int sum = 0;
    if (a > 0) sum += 1;
    if (b > 0) sum += 2;
    if (c * 3 == 21) sum += 4;
    if (d > 10) sum += 8;
    if (d > 5) sum += 16;
    return sum;
}
