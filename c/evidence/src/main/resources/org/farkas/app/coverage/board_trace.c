/*
 * Sends the steps of each test from a board; BoardPath.java reads them. A step is the slot of a
 * row, a label or a mark. The output of a test does not grow with the length of its loops:
 *
 *   S     the slot of one of the first steps
 *   +S    a slot that a later step passes for the first time
 *   =H    the hash of the path so far, in place of S if FARKAS_TRACE_STRIDE is above 1
 *   .N.H  the number of steps and their hash, at the end
 *
 * Numbers are hexadecimal. Each line starts with "# trace" and two octal digits that
 * count the lines of the test, so that a lost line is noticed.
 */

/* The steps that are sent: FARKAS_TRACE_POINTS of them, FARKAS_TRACE_STRIDE apart. */
#define FARKAS_TRACE_FROM @FROM@UL
#define FARKAS_TRACE_STRIDE @STRIDE@UL
#define FARKAS_TRACE_POINTS @POINTS@

/* A line is sent when it has more characters than this. */
#define FARKAS_TRACE_WIDTH @WIDTH@

#define FARKAS_TRACE_BLOCKS 32
#define FARKAS_TRACE_BITS (8 * sizeof(unsigned))

extern void farkas_report_char(int c);

static volatile struct {
    unsigned long steps;
    unsigned long hash;
    unsigned long next_point;
    unsigned points;
    unsigned lines;
    /* A hash table of the slots that were sent: a block's number plus 1, and a bit for each slot. */
    unsigned short blocks[FARKAS_TRACE_BLOCKS];
    unsigned sent[FARKAS_TRACE_BLOCKS];
    unsigned char running;
    unsigned char length;
    char line[FARKAS_TRACE_WIDTH + 20];
} farkas_trace;

static void farkas_trace_number(char prefix, unsigned long number)
{
    unsigned char end = farkas_trace.length;
    int shift = 28;

    farkas_trace.line[end++] = prefix;
    while (shift > 0 && (number >> shift & 15) == 0) {
        shift -= 4;
    }
    for (; shift >= 0; shift -= 4) {
        char digit = (char)(number >> shift & 15);

        farkas_trace.line[end++] = (char)(digit + (digit < 10 ? '0' : 'a' - 10));
    }
    /* Last, so that a timer that stops the test cannot leave half a number. */
    farkas_trace.length = end;
}

static void farkas_trace_send(void)
{
    const char *head = "# trace ";
    unsigned char i;
    int shift;

    farkas_report_char(0);
    while (*head != 0) {
        farkas_report_char(*head++);
    }
    for (shift = 3; shift >= 0; shift -= 3) {
        farkas_report_char('0' + (int)(farkas_trace.lines >> shift & 7));
    }
    for (i = 0; i < farkas_trace.length; i++) {
        farkas_report_char(farkas_trace.line[i]);
    }
    farkas_report_char('\n');
    farkas_trace.lines++;
    farkas_trace.length = 0;
}

static void farkas_trace_forget(void)
{
    unsigned char i;

    for (i = 0; i < FARKAS_TRACE_BLOCKS; i++) {
        farkas_trace.blocks[i] = 0;
        farkas_trace.sent[i] = 0;
    }
}

/* Adds a slot to the table, and returns whether it is new. A full table starts again. */
static int farkas_trace_is_new(unsigned slot)
{
    unsigned block = slot / FARKAS_TRACE_BITS + 1;
    unsigned bit = 1u << slot % FARKAS_TRACE_BITS;
    unsigned char i = block % FARKAS_TRACE_BLOCKS;

    while (farkas_trace.blocks[i] != block && farkas_trace.blocks[i] != 0) {
        i = (i + 1) % FARKAS_TRACE_BLOCKS;
        if (i == block % FARKAS_TRACE_BLOCKS) {
            farkas_trace_forget();
        }
    }
    if (farkas_trace.sent[i] & bit) {
        return 0;
    }
    farkas_trace.blocks[i] = (unsigned short)block;
    farkas_trace.sent[i] |= bit;
    return 1;
}

void __farkas_step(unsigned slot)
{
    if (!farkas_trace.running) {
        return;
    }
    farkas_trace.hash = (farkas_trace.hash ^ slot) * 0x9e3779b1UL + 1;
    if (farkas_trace.steps++ == farkas_trace.next_point && farkas_trace.points > 0) {
        farkas_trace.points--;
        farkas_trace.next_point += FARKAS_TRACE_STRIDE;
        if (FARKAS_TRACE_STRIDE > 1) {
            farkas_trace_number('=', farkas_trace.hash);
        } else {
            farkas_trace_is_new(slot);
            farkas_trace_number(' ', slot);
        }
    } else if (farkas_trace_is_new(slot)) {
        farkas_trace_number('+', slot);
    }
    if (farkas_trace.length > FARKAS_TRACE_WIDTH) {
        farkas_trace.running = 0; /* the output function may use the code under test */
        farkas_trace_send();
        farkas_trace.running = 1;
    }
}

void farkas_before_test(int test)
{
    (void)test;
    farkas_trace_forget();
    farkas_trace.steps = 0;
    farkas_trace.hash = 0;
    farkas_trace.next_point = FARKAS_TRACE_FROM;
    farkas_trace.points = FARKAS_TRACE_POINTS;
    farkas_trace.lines = 0;
    farkas_trace.length = 0;
    farkas_trace.running = 1;
}

void farkas_after_test(int test)
{
    (void)test;
    farkas_trace.running = 0;
    /* A timer may have stopped the test before it sent a full line. */
    if (farkas_trace.length > FARKAS_TRACE_WIDTH) {
        farkas_trace_send();
    }
    farkas_trace_number('.', farkas_trace.steps);
    farkas_trace_number('.', farkas_trace.hash);
    farkas_trace_send();
}
