/* The dead code of dead.c as programs mostly have it: state in structures, changed by helpers. */
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct table {
    const uint16_t *keys;
    size_t count;
};

static bool key_at(const struct table *table, size_t index, uint16_t *key)
{
    if (index >= table->count) {
        return false; /* dead */
    }
    *key = table->keys[index];
    return true;
}

/* A binary search through an accessor that checks its index. */
int table_find(const struct table *table, uint16_t wanted)
{
    size_t low = 0;
    size_t high = table->count;

    while (low < high) {
        size_t middle = low + (high - low) / 2;
        uint16_t key;

        if (!key_at(table, middle, &key)) {
            return -1; /* dead */
        }
        if (key == wanted) {
            return 1;
        }
        if (key < wanted) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return 0;
}

/* A sum that stops at a limit never has to be cut back to it. */
unsigned sum_up_to(const unsigned *items, size_t count, unsigned limit)
{
    unsigned sum = 0;

    for (size_t i = 0; i < count; i++) {
        sum = items[i] > limit - sum ? limit : sum + items[i];
    }
    if (sum > limit) {
        sum = limit; /* dead */
    }
    return sum;
}

enum mode { IDLE, HEATING, COOLING, LOCKED };
enum { TOO_HOT = 1, TOO_COLD = 2 };

struct climate {
    enum mode mode;
    bool heater;
    bool cooler;
    uint8_t faults;
};

bool read_degrees(int *degrees);

static void climate_step(struct climate *unit, int degrees)
{
    switch (unit->mode) {
    case IDLE:
        if (degrees < 10) {
            unit->mode = HEATING;
            unit->heater = true;
        } else if (degrees > 30) {
            unit->mode = COOLING;
            unit->cooler = true;
        }
        break;
    case HEATING:
        if (degrees > 20) {
            unit->heater = false;
            unit->faults |= degrees > 90 ? TOO_HOT : 0;
            unit->mode = unit->faults ? LOCKED : IDLE;
        }
        break;
    case COOLING:
        if (degrees < 20) {
            unit->cooler = false;
            unit->faults |= degrees < -40 ? TOO_COLD : 0;
            unit->mode = unit->faults ? LOCKED : IDLE;
        }
        break;
    case LOCKED:
        if (degrees == 20) {
            unit->faults = 0;
            unit->mode = IDLE;
        }
        break;
    default: /* dead */
        break;
    }
}

/* Runs for as long as a sensor without source gives values. */
int climate_run(void)
{
    struct climate unit = {IDLE, false, false, 0};
    int degrees;

    while (read_degrees(&degrees)) {
        climate_step(&unit, degrees);
        if (unit.heater && unit.cooler) {
            return -1; /* dead */
        }
        if (unit.faults == (TOO_HOT | TOO_COLD)) {
            return -2; /* dead */
        }
    }
    return (int) unit.mode;
}

enum { SLOTS = 8 };

struct queue {
    uint8_t slots[SLOTS];
    unsigned head;
    unsigned tail;
    unsigned count;
};

static bool queue_full(const struct queue *queue)
{
    return queue->count == SLOTS - 1;
}

static bool queue_empty(const struct queue *queue)
{
    return queue->head == queue->tail;
}

/* Full goes by the count, empty by the indexes: they exclude each other since tail + count is the head. */
int queue_run(struct queue *queue, const uint8_t *commands, size_t count)
{
    int last = 0;

    queue->head = queue->tail = queue->count = 0;
    for (size_t i = 0; i < count; i++) {
        if (commands[i] != 0 && !queue_full(queue)) {
            queue->slots[queue->head] = commands[i];
            queue->head = (queue->head + 1) % SLOTS;
            queue->count++;
        } else if (!queue_empty(queue)) {
            last = queue->slots[queue->tail];
            queue->tail = (queue->tail + 1) % SLOTS;
            queue->count--;
        }
        if (queue_full(queue) && queue_empty(queue)) {
            return -1; /* dead */
        }
    }
    return last;
}

/* Halves of any length. The check is dead, but only an invariant about all elements shows it. */
int merge_any_length(const int *items, int count)
{
    int half = count / 2;
    int left = 0;
    int right = half;
    int last = INT32_MIN;

    for (int k = 1; k < count; k++) {
        if (k != half && items[k - 1] > items[k]) {
            return 0;
        }
    }
    for (int k = 0; k < count; k++) {
        bool from_left = left < half && (right == count || items[left] <= items[right]);
        int next = from_left ? items[left++] : items[right++];

        if (next < last) {
            return -1; /* dead */
        }
        last = next;
    }
    return 1;
}
