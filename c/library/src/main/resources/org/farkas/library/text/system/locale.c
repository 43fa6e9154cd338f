/* The only locale is "C". */
const char *farkas_system_locale(int category, const char *name)
{
    (void)category;
    return name == NULL || *name == 0 || strcmp(name, "C") == 0 ? "C" : NULL;
}
