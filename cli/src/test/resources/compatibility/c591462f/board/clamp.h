#define LIMIT 9

int clamp(signed char value);
