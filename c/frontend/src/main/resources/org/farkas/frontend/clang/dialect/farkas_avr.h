/* Stands in for avr-libc's access to registers. Written by Farkas. */
#ifndef FARKAS_AVR_H
#define FARKAS_AVR_H

/* Linux cannot map the registers' own addresses, so they lie higher up. The guard is avr-libc's. */
#define _AVR_SFR_DEFS_H_ 1
#define _MMIO_BYTE(address) (*(volatile unsigned char *)(0x40000000 + (address)))
#define _MMIO_WORD(address) (*(volatile unsigned short *)(0x40000000 + (address)))
#define _SFR_MEM8(address) _MMIO_BYTE(address)
#define _SFR_MEM16(address) _MMIO_WORD(address)
#define _SFR_IO8(address) _MMIO_BYTE((address) + 0x20)
#define _SFR_IO16(address) _MMIO_WORD((address) + 0x20)
#define _VECTOR(number) __vector_##number
#define _BV(bit) (1 << (bit))
#define bit_is_set(port, bit) ((port) & _BV(bit))
#define bit_is_clear(port, bit) (!bit_is_set(port, bit))
#define loop_until_bit_is_set(port, bit) do { } while (bit_is_clear(port, bit))
#define loop_until_bit_is_clear(port, bit) do { } while (bit_is_set(port, bit))

#endif
