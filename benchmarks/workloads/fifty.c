/* Fifty functions of the kind that the support file of a small device has: numbers, dates, texts,
 * buffers, lists, a protocol and a controller. Written before anything was measured with it. */
#include <ctype.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

/* Numbers */

int clamp(int value, int low, int high)
{
    if (value < low)
        return low;
    return value > high ? high : value;
}

int median3(int a, int b, int c)
{
    if ((a <= b && b <= c) || (c <= b && b <= a))
        return b;
    if ((b <= a && a <= c) || (c <= a && a <= b))
        return a;
    return c;
}

int16_t saturating_add(int16_t a, int16_t b)
{
    int32_t sum = a + b;
    if (sum > INT16_MAX)
        return INT16_MAX;
    if (sum < INT16_MIN)
        return INT16_MIN;
    return (int16_t)sum;
}

unsigned gcd(unsigned a, unsigned b)
{
    while (b != 0) {
        unsigned rest = a % b;
        a = b;
        b = rest;
    }
    return a;
}

bool is_power_of_two(uint32_t x)
{
    return x != 0 && (x & (x - 1)) == 0;
}

int highest_bit(uint32_t x)
{
    for (int bit = 31; bit >= 0; bit--)
        if (x >> bit & 1)
            return bit;
    return -1;
}

int rounded_quotient(int dividend, int divisor)
{
    if (divisor == 0)
        return 0;
    if ((dividend < 0) != (divisor < 0))
        return (dividend - divisor / 2) / divisor;
    return (dividend + divisor / 2) / divisor;
}

int triangle_kind(uint16_t a, uint16_t b, uint16_t c)
{
    if (a + b <= c || a + c <= b || b + c <= a)
        return 0;
    if (a == b && b == c)
        return 3;
    return a == b || b == c || a == c ? 2 : 1;
}

float dead_band(float value, float width)
{
    if (value > -width && value < width)
        return 0.0f;
    return value > 0 ? value - width : value + width;
}

double interpolate(double x, double x0, double x1, double y0, double y1)
{
    if (x1 <= x0 || x <= x0)
        return y0;
    if (x >= x1)
        return y1;
    return y0 + (y1 - y0) * (x - x0) / (x1 - x0);
}

/* Dates */

struct date {
    int year;
    uint8_t month, day;
};

bool is_leap(int year)
{
    return (year % 4 == 0 && year % 100 != 0) || year % 400 == 0;
}

int days_in_month(int year, int month)
{
    switch (month) {
    case 2:
        return is_leap(year) ? 29 : 28;
    case 4:
    case 6:
    case 9:
    case 11:
        return 30;
    default:
        return month >= 1 && month <= 12 ? 31 : 0;
    }
}

bool date_valid(const struct date *date)
{
    return date != NULL && date->year >= 1970 && date->day >= 1
           && date->day <= days_in_month(date->year, date->month);
}

int date_compare(struct date a, struct date b)
{
    if (a.year != b.year)
        return a.year < b.year ? -1 : 1;
    if (a.month != b.month)
        return a.month < b.month ? -1 : 1;
    return a.day - b.day;
}

void date_advance(struct date *date)
{
    if (++date->day > days_in_month(date->year, date->month)) {
        date->day = 1;
        if (++date->month > 12) {
            date->month = 1;
            date->year++;
        }
    }
}

/* Texts */

int hex_digit(char c)
{
    if (c >= '0' && c <= '9')
        return c - '0';
    if (c >= 'a' && c <= 'f')
        return c - 'a' + 10;
    if (c >= 'A' && c <= 'F')
        return c - 'A' + 10;
    return -1;
}

const char *skip_blanks(const char *text)
{
    while (*text == ' ' || *text == '\t')
        text++;
    return text;
}

void trim_end(char *text)
{
    size_t length = strlen(text);
    while (length > 0 && isspace((unsigned char)text[length - 1]))
        text[--length] = '\0';
}

int count_words(const char *text)
{
    int words = 0;
    bool inside = false;
    for (; *text; text++) {
        if (*text == ' ' || *text == '\n') {
            inside = false;
        } else if (!inside) {
            inside = true;
            words++;
        }
    }
    return words;
}

bool is_identifier(const char *text)
{
    if (text == NULL || !(isalpha((unsigned char)*text) || *text == '_'))
        return false;
    while (*++text)
        if (!isalnum((unsigned char)*text) && *text != '_')
            return false;
    return true;
}

bool ends_with(const char *text, const char *suffix)
{
    size_t length = strlen(text), tail = strlen(suffix);
    return tail <= length && strcmp(text + length - tail, suffix) == 0;
}

int parse_switch(const char *text)
{
    if (strcmp(text, "on") == 0 || strcmp(text, "yes") == 0)
        return 1;
    if (strcmp(text, "off") == 0 || strcmp(text, "no") == 0)
        return 0;
    return -1;
}

int parse_port(const char *text)
{
    char *end;
    long port = strtol(text, &end, 10);
    if (end == text || *end != '\0')
        return -1;
    return port > 0 && port <= 65535 ? (int)port : -2;
}

bool balanced(const char *text)
{
    int depth = 0;
    for (; *text; text++) {
        if (*text == '(')
            depth++;
        else if (*text == ')' && --depth < 0)
            return false;
    }
    return depth == 0;
}

size_t copy_text(char *to, const char *from, size_t room)
{
    size_t i = 0;
    if (room == 0)
        return 0;
    for (; i + 1 < room && from[i] != '\0'; i++)
        to[i] = from[i];
    to[i] = '\0';
    return i;
}

/* Arrays */

int index_of_largest(const int *values, int count)
{
    int best = -1;
    for (int i = 0; i < count; i++)
        if (best < 0 || values[i] > values[best])
            best = i;
    return best;
}

int binary_search(const int *values, int count, int key)
{
    int low = 0, high = count;
    while (low < high) {
        int middle = low + (high - low) / 2;
        if (values[middle] == key)
            return middle;
        if (values[middle] < key)
            low = middle + 1;
        else
            high = middle;
    }
    return -1;
}

void insertion_sort(int *values, size_t count)
{
    for (size_t i = 1; i < count; i++) {
        int value = values[i];
        size_t j = i;
        for (; j > 0 && values[j - 1] > value; j--)
            values[j] = values[j - 1];
        values[j] = value;
    }
}

size_t remove_repeats(uint8_t *values, size_t count)
{
    size_t kept = 0;
    for (size_t i = 0; i < count; i++)
        if (kept == 0 || values[kept - 1] != values[i])
            values[kept++] = values[i];
    return kept;
}

int mean_of_valid(const int16_t samples[8])
{
    int sum = 0, valid = 0;
    for (int i = 0; i < 8; i++) {
        if (samples[i] >= -400 && samples[i] <= 1250) {
            sum += samples[i];
            valid++;
        }
    }
    return valid >= 4 ? sum / valid : INT16_MIN;
}

/* Containers */

struct ring {
    uint8_t data[16];
    uint8_t head, count;
};

bool ring_put(struct ring *ring, uint8_t byte)
{
    if (ring == NULL || ring->count >= sizeof ring->data)
        return false;
    ring->data[(ring->head + ring->count++) % sizeof ring->data] = byte;
    return true;
}

int ring_get(struct ring *ring)
{
    if (ring->count == 0)
        return -1;
    int byte = ring->data[ring->head];
    if (++ring->head == sizeof ring->data)
        ring->head = 0;
    ring->count--;
    return byte;
}

struct node {
    int key;
    struct node *next;
};

struct node *list_find(struct node *node, int key)
{
    while (node != NULL && node->key != key)
        node = node->next;
    return node;
}

bool list_insert(struct node **link, int key)
{
    while (*link != NULL && (*link)->key < key)
        link = &(*link)->next;
    struct node *node = malloc(sizeof *node);
    if (node == NULL)
        return false;
    node->key = key;
    node->next = *link;
    *link = node;
    return true;
}

struct tree {
    int key;
    struct tree *left, *right;
};

int tree_height(const struct tree *tree)
{
    if (tree == NULL)
        return 0;
    int left = tree_height(tree->left), right = tree_height(tree->right);
    return 1 + (left > right ? left : right);
}

/* A protocol */

uint8_t crc8(const uint8_t *data, size_t length)
{
    uint8_t crc = 0xff;
    while (length-- > 0) {
        crc ^= *data++;
        for (int bit = 0; bit < 8; bit++)
            crc = crc & 0x80 ? (uint8_t)(crc << 1 ^ 0x31) : (uint8_t)(crc << 1);
    }
    return crc;
}

int header_check(const uint8_t *frame, size_t length)
{
    if (length < 4)
        return -1;
    if (frame[0] != 0xa5 || frame[1] >> 4 != 2)
        return -2;
    if ((uint8_t)(frame[0] + frame[1] + frame[2]) != frame[3])
        return -3;
    return frame[2];
}

int utf8_encode(uint32_t code, uint8_t out[3])
{
    if (code < 0x80) {
        out[0] = (uint8_t)code;
        return 1;
    }
    if (code < 0x800) {
        out[0] = (uint8_t)(0xc0 | code >> 6);
        out[1] = 0x80 | (code & 0x3f);
        return 2;
    }
    if (code > 0xffff || (code >= 0xd800 && code <= 0xdfff))
        return 0;
    out[0] = (uint8_t)(0xe0 | code >> 12);
    out[1] = 0x80 | (code >> 6 & 0x3f);
    out[2] = 0x80 | (code & 0x3f);
    return 3;
}

int varint_decode(const uint8_t *data, int length, uint32_t *value)
{
    *value = 0;
    for (int i = 0; i < length && i < 4; i++) {
        *value |= (uint32_t)(data[i] & 0x7f) << 7 * i;
        if (!(data[i] & 0x80))
            return i + 1;
    }
    return -1;
}

bool is_private_address(uint32_t address)
{
    unsigned first = address >> 24, second = address >> 16 & 0xff;
    return first == 10 || (first == 172 && second >= 16 && second < 32)
           || (first == 192 && second == 168);
}

/* A controller */

enum door { CLOSED, OPENING, OPEN, CLOSING };

enum door door_next(enum door state, bool button, bool at_end, bool blocked)
{
    switch (state) {
    case CLOSED:
        return button ? OPENING : CLOSED;
    case OPENING:
        return at_end ? OPEN : OPENING;
    case OPEN:
        return button && !blocked ? CLOSING : OPEN;
    case CLOSING:
        if (blocked || button)
            return OPENING;
        return at_end ? CLOSED : CLOSING;
    }
    return CLOSED;
}

static bool heating;

bool thermostat(int16_t temperature, int16_t wanted)
{
    if (heating && temperature > wanted + 5)
        heating = false;
    else if (!heating && temperature < wanted - 5)
        heating = true;
    return heating;
}

struct key {
    unsigned stable : 1, ticks : 4;
};

bool debounce(struct key *key, bool level)
{
    if (level == key->stable) {
        key->ticks = 0;
    } else if (++key->ticks >= 10) {
        key->stable = level;
        key->ticks = 0;
        return true;
    }
    return false;
}

struct regulator {
    float gain, integral, limit;
};

float regulate(struct regulator *regulator, float error)
{
    float output = regulator->gain * error + regulator->integral;
    if (output > regulator->limit)
        return regulator->limit;
    if (output < -regulator->limit)
        return -regulator->limit;
    regulator->integral += 0.1f * error;
    return output;
}

int battery_percent(unsigned millivolts)
{
    static const uint16_t steps[] = {3300, 3600, 3700, 3800, 4000};
    int percent = 0;
    for (size_t i = 0; i < sizeof steps / sizeof *steps && millivolts >= steps[i]; i++)
        percent += 20;
    return percent > 100 ? 100 : percent;
}

uint32_t clock_millis(void);
int bus_read(uint8_t address, uint8_t *value);
void alarm_raise(int code);

struct timer {
    uint32_t start, period;
    bool running, repeats;
};

bool timer_expired(struct timer *timer)
{
    if (!timer->running || clock_millis() - timer->start < timer->period)
        return false;
    if (timer->repeats)
        timer->start += timer->period;
    else
        timer->running = false;
    return true;
}

int sensor_read(uint8_t address)
{
    for (int attempt = 0; attempt < 3; attempt++) {
        uint8_t value;
        if (bus_read(address, &value) == 0 && value != 0xff)
            return value;
    }
    return -1;
}

void supervise(int pressure, int flow, bool valve_open)
{
    if (pressure > 900 || (pressure > 700 && !valve_open))
        alarm_raise(1);
    else if (valve_open && flow == 0)
        alarm_raise(2);
}

int dispatch(int (*handler)(int), int event)
{
    if (handler == NULL || event < 0)
        return -1;
    return handler(event) != 0 ? 1 : 0;
}

unsigned baud_divider(uint32_t clock_hertz, uint32_t baud)
{
    if (baud < 300 || baud > 921600)
        return 0;
    uint32_t divider = clock_hertz / (16 * baud);
    return divider >= 1 && divider <= 0xffff ? divider : 0;
}
