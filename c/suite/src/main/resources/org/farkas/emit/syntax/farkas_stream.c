/* Opens a temporary stream. It is discarded after the test. */
static FILE *farkas_stream(void)
{
#ifdef FARKAS_FREESTANDING
    return stderr;
#else
    FILE *stream = tmpfile();

    return stream != NULL ? stream : stderr;
#endif
}
