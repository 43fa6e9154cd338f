/* Memory of an STM32F405. */
MEMORY {
    FLASH (rx) : ORIGIN = 0x08000000, LENGTH = 1M
    RAM (w) : ORIGIN = 0x20000000, LENGTH = 128K
}

ENTRY(reset)

SECTIONS {
    .text : { KEEP(*(.vectors)) *(.text .text.* .rodata .rodata.*) } > FLASH
    .ARM.exidx : { *(.ARM.exidx*) } > FLASH
    .data : { _sdata = .; *(.data .data.*) _edata = .; } > RAM AT > FLASH
    .bss : { _sbss = .; *(.bss .bss.* COMMON) _ebss = .; } > RAM
    end = ALIGN(8);
}

_sidata = LOADADDR(.data);
_estack = ORIGIN(RAM) + LENGTH(RAM);
