int edge_rises(int level)
{
    static int before = 1;
    int rises = level && !before;
    before = level;
    return rises ? 7 : 0;
}
