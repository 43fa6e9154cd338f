/* Start-up code for an STM32F405: initialises the variables and calls main. */
    .syntax unified
    .thumb

    .section .vectors, "a"
    .word _estack, reset, halt, halt

    .text
    .global reset
    .thumb_func
reset:
    ldr r0, =_sdata
    ldr r1, =_sidata
    ldr r2, =_edata
    subs r2, r2, r0
    bl memcpy
    ldr r0, =_sbss
    movs r1, #0
    ldr r2, =_ebss
    subs r2, r2, r0
    bl memset
    bl main
    .thumb_func
halt:
    b halt
