static uint32_t farkas_draws;

/* A std::random_device opens no file. */
void farkas_system_new_device(void **device)
{
    *device = NULL;
}

/* Each test gets the same numbers from it. They are spread over all 32 bits. */
uint32_t farkas_system_draw(void)
{
    farkas_draws += 2654435769u;
    return farkas_draws;
}
