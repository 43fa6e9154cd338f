/* The test of each function below expects the value in Farkas's data model. It passes only if the
 * compiler and the processor agree. Otherwise proofs in that model do not hold for them. */
#include <limits.h>
#include <stdint.h>

enum colour { RED, GREEN };

int size_of_int(void) { return (int)sizeof(int); }
int size_of_long(void) { return (int)sizeof(long); }
int size_of_pointer(void) { return (int)sizeof(void *); }
int size_of_enum(void) { return (int)sizeof(enum colour); }
int size_of_double(void) { return (int)sizeof(double); }
int sign_of_char(void) { return (char)-1; }

int byte_order(void)
{
    uint16_t word = 0x0102;
    return *(unsigned char *)&word;
}

/* topic: data model
 *
 * In every data model, a char can be CHAR_MAX and cannot be larger.
 * expect `letter > CHAR_MAX` true: infeasible
 * expect `letter > CHAR_MAX` false: covered
 * expect `letter == CHAR_MAX` true: covered
 * expect `letter == CHAR_MAX` false: covered */
int range_of_char(char letter)
{
    if (letter > CHAR_MAX)
        return 2;
    if (letter == CHAR_MAX)
        return 1;
    return 0;
}
