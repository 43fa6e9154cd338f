int button_held(void)
{
    static int ticks;
    if (++ticks > 200)
        return 1;
    return 0;
}
