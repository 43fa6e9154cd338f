/* Loops of fixed length whose rounds depend on data: very many paths, but one small formula. */
#include <stdbool.h>
#include <stdint.h>

static uint8_t crc8(uint8_t crc, uint8_t byte)
{
    crc ^= byte;
    for (int bit = 0; bit < 8; bit++) {
        crc = (uint8_t) (crc & 0x80 ? crc << 1 ^ 0x31 : crc << 1);
    }
    return crc;
}

/* Frames with escapes and a CRC-8 in 12 bytes of a stream. */
int frames_of_12(const uint8_t bytes[12])
{
    enum { START, LENGTH, DATA, CHECK } state = START;
    uint8_t payload[8];
    uint8_t crc = 0, length = 0, got = 0;
    int good = 0, bad = 0;
    bool escaped = false;

    for (int i = 0; i < 12; i++) {
        uint8_t byte = escaped ? bytes[i] ^ 0x20 : bytes[i];

        escaped = state != START && !escaped && byte == 0x7d;
        if (escaped) {
            continue;
        }
        switch (state) {
        case START:
            state = byte == 0x7e ? LENGTH : START;
            break;
        case LENGTH:
            state = byte == 0 || byte > 8 ? START : DATA;
            bad += state == START;
            length = byte;
            got = 0;
            crc = 0xff;
            break;
        case DATA:
            if (got >= 8) {
                return -9;
            }
            payload[got++] = byte;
            crc = crc8(crc, byte);
            state = got == length ? CHECK : DATA;
            break;
        case CHECK:
            if (byte != crc) {
                bad++;
            } else if (length == 4 && payload[0] == 0x10 && payload[3] == crc) {
                return 100;
            } else {
                good++;
            }
            state = START;
            break;
        }
    }
    if (good > 3) {
        return -8;
    }
    return good == 3 || (good == 2 && bad == 1) ? good : -bad;
}

/* Up to four fields in 8 characters, with quotes and backslashes. */
int fields_of_8(const char text[8], int lengths[4])
{
    int count = 0, begin = 0, i;
    bool quoted = false;

    for (i = 0; i < 8 && text[i]; i++) {
        if (text[i] == '"') {
            quoted = !quoted;
        } else if (text[i] == '\\' && i + 1 < 8 && text[i + 1]) {
            i++;
        } else if (!quoted && (text[i] == ',' || text[i] == ';')) {
            if (count == 3) {
                return -1;
            }
            lengths[count++] = i - begin;
            begin = i + 1;
        }
    }
    if (quoted || count > 3 || begin > i) {
        return -2;
    }
    lengths[count++] = i - begin;
    return count == 4 && lengths[0] == 1 && lengths[1] == 1 && lengths[2] == 2 ? 44 : count;
}

/* A drive's state machine over 8 events. */
int machine_of_8(const uint8_t events[8])
{
    enum { IDLE, ARMED, RUNNING, PAUSED, FAULT, DONE } state = IDLE;
    int retries = 0, ticks = 0;
    bool motor = false, brake = true;

    for (int i = 0; i < 8; i++) {
        uint8_t event = events[i];

        if (state == IDLE && event == 0x11) {
            state = ARMED;
        } else if ((state == ARMED || state == PAUSED) && event == 0x22) {
            state = RUNNING;
            motor = true;
            brake = false;
        } else if (state == ARMED && (event == 0 || ++retries > 2)) {
            state = FAULT;
        } else if (state == RUNNING && event == 0x33) {
            state = PAUSED;
            motor = false;
        } else if (state == RUNNING && (event > 0xf0 || (event == i * 7 && ++ticks == 4))) {
            state = ticks == 4 ? DONE : FAULT;
            motor = false;
            brake = true;
        } else if (state == FAULT && event == 0x55 && retries < 3) {
            state = IDLE;
        } else if (state == DONE && event == 0x77 && retries == 1) {
            return 7;
        }
        if (motor && brake) {
            return -1;
        }
    }
    return state == DONE && ticks != 4 ? -3 : (int) state;
}

static int ones(uint32_t word)
{
    int count = 0;

    for (; word; word &= word - 1) {
        count++;
    }
    return count;
}

/* Counts, mirrors and rotates the bits of two words. */
int bits_of_32(uint32_t x, uint32_t y)
{
    uint32_t mirrored = 0;
    int set = ones(x), leading = 0, flags = 0;

    for (int i = 0; i < 32; i++) {
        if (x & 1u << i) {
            mirrored |= 1u << (31 - i);
        }
    }
    while (leading < 32 && !(y & 0x80000000u >> leading)) {
        leading++;
    }
    if (set == 17 && (x & 0xff) == 0x0f) {
        flags |= 1;
    }
    if (x && !(x & (x - 1)) && set != 1) {
        flags |= 2;
    }
    if (mirrored == y && set == 5 && leading < 7) {
        flags |= 4;
    }
    if ((x << 7 | x >> 25) == (y ^ 0xdeadbeef)) {
        flags |= 8;
    }
    if ((x & y) + (x | y) != x + y || (leading == 32 && y)) {
        flags |= 16;
    }
    return flags;
}
