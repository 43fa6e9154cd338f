__attribute__((noinline)) void farkas_free(void *block)
{
    farkas_released(block);
    if (farkas_input_size(block) == 0) {
        free(block);
    }
}
