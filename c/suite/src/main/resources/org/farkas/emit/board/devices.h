/*
 * Ordinary memory in place of device registers, written by Farkas. In the copies in this folder,
 * the operand of each cast to a pointer goes through FARKAS_DEVICE().
 */
#ifndef FARKAS_DEVICES_H
#define FARKAS_DEVICES_H
#pragma GCC system_header

__attribute__((weak, aligned(8))) char farkas_device_memory[${size}];

/* A constant address gives a constant, so that it can initialise a static variable. */
#define FARKAS_PLACE(address) \
    (${places}(char *)(__UINTPTR_TYPE__)address)

static __inline__ char *farkas_place(unsigned long address)
{
    return FARKAS_PLACE(address);
}

#define FARKAS_DEVICE(value) \
    __builtin_choose_expr(__builtin_classify_type(value) != 1, (value), \
                          __builtin_constant_p(value) ? FARKAS_PLACE((unsigned long)(value)) \
                                                      : farkas_place((unsigned long)(value)))
${skipped}#endif
