/* Whether a stream belongs to the test. */
static int farkas_reads(FILE *stream)
{
    unsigned int i;

    for (i = 0; i < sizeof farkas_files / sizeof farkas_files[0]; i++) {
        if (farkas_files[i] == stream) {
            return 1;
        }
    }
    return 0;
}
