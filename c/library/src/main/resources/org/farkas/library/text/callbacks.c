long farkas_callback_countdown;
static long farkas_callback_result;

/* Lets one of the next callbacks that return a number do nothing, and return this result. */
static __attribute__((unused)) void farkas_fail_callback(int number, long result)
{
    farkas_callback_countdown = number;
    farkas_callback_result = result;
}

/* Callbacks write their arguments to this log. Of a long one, the rest is only summed up. */
static char farkas_log[280];
static size_t farkas_log_size;
static uint32_t farkas_log_sum;

static void farkas_log_bytes(const void *data, size_t size)
{
    const unsigned char *next = data;

    for (; size > 0; size--, next++) {
        if (farkas_log_size >= 240) {
            farkas_log_sum = (farkas_log_sum ^ *next) * 16777619u + 1;
        } else if (*next == 0) {
            farkas_log_bytes("\\0", 2);
        } else {
            farkas_log[farkas_log_size++] = (char)*next;
        }
    }
}

static void farkas_log_text(const char *text)
{
    for (; *text != 0; text++) {
        farkas_log_bytes(text, 1);
    }
}

static void farkas_log_number(const char *before, int64_t number)
{
    farkas_log_text(before);
    if (number / 10 != 0) {
        farkas_log_number("", number / 10);
    } else if (number < 0) {
        farkas_log_text("-");
    }
    farkas_log_bytes(&"9876543210123456789"[9 + number % 10], 1);
}

static void farkas_log_pointer(const char *before, const void *pointer)
{
    farkas_log_text(before);
    if (farkas_item_number(pointer) >= 0) {
        farkas_log_number("item ", farkas_item_number(pointer));
    } else {
        farkas_log_text(pointer == NULL ? "NULL" : "_");
    }
}

/* A negative size stands for a string. */
static __attribute__((unused)) void farkas_log_data(const char *before, const void *data, long size)
{
    if (data == NULL) {
        farkas_log_pointer(before, data);
        return;
    }
    farkas_log_text(before);
    farkas_log_text("'");
    if (size < 0) {
        farkas_log_text(data);
    } else {
        farkas_log_bytes(data, (size_t)size);
    }
    farkas_log_text("'");
}

/* Returns the log, and starts a new one. */
const char *farkas_calls(void)
{
    if (farkas_log_sum != 0) {
        memcpy(farkas_log + farkas_log_size, "... #", 5);
        farkas_log_size += 5;
    }
    for (; farkas_log_sum != 0; farkas_log_sum /= 16) {
        farkas_log[farkas_log_size++] = "0123456789abcdef"[farkas_log_sum % 16];
    }
    farkas_log[farkas_log_size] = 0;
    farkas_log_size = 0;
    return farkas_log;
}
