static uint32_t farkas_chance;

/* Each test gets the same random numbers. */
long farkas_system_random(void)
{
    farkas_chance = farkas_chance * 1103515245u + 12345;
    return (long)(farkas_chance >> 1);
}
