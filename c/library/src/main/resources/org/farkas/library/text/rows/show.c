/* The show functions add to the text of the current row. Of a long one, the rest is summed up. */
struct row_state { size_t size; unsigned long sum; int values; };
static struct row_state row_now, row_mark;
static char row_bytes[2048], row_before[sizeof row_bytes];

static inline void row_put(char each)
{
    if (row_now.size < sizeof row_bytes - 1) row_bytes[row_now.size] = each;
    row_now.size++;
    row_now.sum = (row_now.sum * 31 + (unsigned char)each) % 1000003;
}

/* Starts a word, with a space before it unless it follows "{" or "=". */
static inline void show_word(const char *word)
{
    int last = row_now.size == 0 ? '{' : row_now.size < sizeof row_bytes ? row_bytes[row_now.size - 1] : 0;
    if (last != '{' && last != '=') row_put(' ');
    while (*word) row_put(*word++);
}

static inline void show_int(long long number)
{
    char digits[24] = "", *start = digits + sizeof digits - 1;
    long long left = number;
    do *--start = "9876543210123456789"[9 + left % 10]; while ((left /= 10) != 0);
    if (number < 0) *--start = '-';
    show_word(start);
    row_now.values += number != 0;
}

static inline void show_real(double number)
{
    char digits[32];
    int is_zero = number < 1e-12 && number > -1e-12;
    snprintf(digits, sizeof digits, "%.6g", is_zero ? 0 : number);
    show_word(strstr(digits, "nan") ? "nan" : digits);
    row_now.values += !is_zero;
}

static inline void show_bool(int holds) { show_word(holds ? "true" : "false"); row_now.values += holds != 0; }
static inline void show_set(const void *pointer) { show_word(pointer ? "set" : "NULL"); row_now.values += !!pointer; }

/* Shows text in quotes, and binary data as hexadecimal digits. */
static inline void show_bytes(const void *data, size_t size)
{
    const unsigned char *all = (const unsigned char *)data;
    size_t i, odd = 0;
    for (i = 0; all && i < size; i++) odd += all[i] == 0 ? size : all[i] < ' ' && !strchr("\t\n\r", all[i]) ? 2 : all[i] > '~';
    show_word(!all ? "NULL" : 2 * odd > size ? "0x" : "'");
    for (i = 0; all && i < size; i++) {
        if (2 * odd > size) row_put("0123456789abcdef"[all[i] / 16]), row_put("0123456789abcdef"[all[i] % 16]);
        else row_put((char)all[i]);
    }
    if (all && 2 * odd <= size) row_put('\'');
    row_now.values += all && size > 0;
}

static inline void show_text(const char *text) { show_bytes(text, text ? strlen(text) : 0); }

/* Leaves out the zeros at the end. */
static inline void show_buffer(const void *data, size_t size)
{
    while (size > 0 && ((const char *)data)[size - 1] == 0) size--;
    show_bytes(data, size);
}

static inline int show_open(const void *object) { show_word(object ? "{" : "NULL"); row_now.values += !!object; return !!object; }
static inline void show_close(void) { row_now.size -= row_now.size < sizeof row_bytes && row_bytes[row_now.size - 1] == ','; row_put('}'); }

/* Shows a value with its label, unless it is zero, NULL or empty. */
#define SHOW_AS(label, ...) do { \
    struct row_state before = row_now; \
    show_word(label "="); \
    ROW_QUIETLY(__VA_ARGS__); \
    if (row_now.values == before.values) row_now = before; \
} while (0)

static inline void row_start(void) { memset(&row_now, 0, sizeof row_now); }

static inline const char *row_text(void)
{
    if (row_now.size > 600) snprintf(row_bytes + 300, 99, "... (%lu bytes, sum %lu)", (unsigned long)row_now.size, row_now.sum);
    else row_bytes[row_now.size] = 0;
    return row_bytes;
}

/* Replaces the end of the text by "no change" if the view was the same before. Of a long view, it keeps the words that differ. */
static inline void row_compare(void)
{
    char now[sizeof row_bytes];
    size_t start = 0, end = row_now.size - row_mark.size - (row_mark.size > 0), old_end = strlen(row_before), size = end;
    if (row_now.size >= sizeof row_bytes) return;
    memcpy(now, row_bytes + row_now.size - size, size);
    while (start < end && now[start] == row_before[start]) start++;
    while (end > start && old_end > start && now[end - 1] == row_before[old_end - 1]) end--, old_end--;
    row_now = row_mark;
    if (start == size && start == old_end) { if (row_mark.size == 0) show_word("no change"); return; }
    if (row_mark.size > 0) row_put(';');
    while (start > 0 && (size < 100 || start < 30 || now[start - 1] != ' ')) start--;
    while (end < size && (size < 100 || size - end < 30 || now[end] != ' ')) end++;
    show_word(start > 0 ? "... " : "");
    while (start < end) row_put(now[start++]);
    if (end < size) show_word("...");
}

/* Makes some calls, and then shows how they have changed a view. */
#define SHOW_CHANGE(view, ...) \
    view; memcpy(row_before, row_bytes, sizeof row_before); \
    row_before[row_now.size < sizeof row_before ? row_now.size : 0] = 0; row_start(); \
    __VA_ARGS__; \
    row_mark = row_now; view; row_compare()
