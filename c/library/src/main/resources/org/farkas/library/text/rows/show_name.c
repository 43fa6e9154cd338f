/* Shows the name at an index in a list with commas, without its scope; or else the number. */
static inline void show_name(const char *names, size_t index, long long number)
{
    char name[128] = "";
    for (; names && index > 0; index--) names = strchr(names + 1, ',');
    if (!names) { show_int(number); return; }
    sscanf(names + strspn(names, ", "), "%127[^,]", name);
    show_word(strrchr(name, ':') ? strrchr(name, ':') + 1 : name);
    row_now.values += number != 0;
}
