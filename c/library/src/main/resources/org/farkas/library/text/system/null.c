/* There are no environment variables, users or other programs. */
void *farkas_system_null(void)
{
    errno = ENOENT;
    return NULL;
}
