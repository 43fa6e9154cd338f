/* Opens a temporary stream. It is discarded after the test. */
static FILE *farkas_stream(void)
{
    FILE *stream = tmpfile();

    return stream != NULL ? stream : stderr;
}
