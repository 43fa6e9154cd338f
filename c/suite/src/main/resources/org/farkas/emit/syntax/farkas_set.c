/* Copies an object into a variable of the same type, or fills the variable with zeros. */
#define farkas_set(variable, value) \
    __builtin_memcpy((void *)&(variable), (const void *)&(value), sizeof(variable))
#define farkas_clear(variable) __builtin_memset((void *)&(variable), 0, sizeof(variable))
