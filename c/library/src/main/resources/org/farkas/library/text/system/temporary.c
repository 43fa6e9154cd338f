/* A temporary file lies in the folder of the test. */
FILE *farkas_system_temporary(void)
{
    FILE *stream = fopen("temporary", "w+b");

    remove("temporary");
    return stream;
}
