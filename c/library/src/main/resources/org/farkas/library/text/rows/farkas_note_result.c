static inline void farkas_note_result(char *results, size_t room)
{
    size_t used = strlen(results);
    if (strstr(results, row_text()) == NULL) snprintf(results + used, room - used, "%s%s", used ? " | " : "", row_text());
}
