/* Stands in for avr-libc's interrupts, program memory and delays. Written by Farkas.
 * Functions without a body are stubs. */
#ifndef FARKAS_AVR_LIBRARY_H
#define FARKAS_AVR_LIBRARY_H

#include <stdint.h>
#if __has_include(<avr/io.h>)
#include <avr/io.h>
#endif

#define ISR(vector, ...) void vector(void)
#define EMPTY_INTERRUPT(vector) void vector(void) {}
void cli(void);
void sei(void);
#define ATOMIC_BLOCK(state)
#define NONATOMIC_BLOCK(state)

#define PROGMEM
#define PGM_P const char *
#define PSTR(text) (text)
#define pgm_read_byte(at) (*(const uint8_t *)(at))
#define pgm_read_word(at) (*(const uint16_t *)(at))
#define pgm_read_dword(at) (*(const uint32_t *)(at))
#define pgm_read_float(at) (*(const float *)(at))
#define pgm_read_ptr(at) (*(void *const *)(at))
#define memcpy_P __builtin_memcpy
#define strcmp_P __builtin_strcmp
#define strcpy_P __builtin_strcpy
#define strlen_P __builtin_strlen

void _delay_ms(double milliseconds);
void _delay_us(double microseconds);

#endif
