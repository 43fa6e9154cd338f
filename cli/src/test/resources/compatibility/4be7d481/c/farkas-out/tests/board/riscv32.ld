/* Memory of QEMU's board "virt". Written by Farkas. */
MEMORY {
    FLASH (rx) : ORIGIN = 0x80000000, LENGTH = 16M
    STACK : ORIGIN = 0x81000000, LENGTH = 8M
    RAM (w) : ORIGIN = 0x81800000, LENGTH = 64M
}

ENTRY(farkas_board_reset)

/* The linker puts other sections after those of their kind, and so before each "dot" assignment. */
SECTIONS {
    .text : {
        KEEP(*(.farkas_start))
        . = ALIGN(1024);
        *(.text .text.*)
    } > FLASH
    .rodata : {
        *(.rodata .rodata.* .srodata .srodata.*)
        . = ALIGN(4);
        farkas_board_init = .;
        KEEP(*(SORT_BY_INIT_PRIORITY(.init_array.*) .init_array))
        farkas_board_init_end = .;
    } > FLASH
    .ARM.exidx : { *(.ARM.exidx*) } > FLASH
    . = ALIGN(16);
    farkas_board_copy = .;

    .tdata : { *(.tdata .tdata.*) } > RAM
    .tbss : { *(.tbss .tbss.*) } > RAM
    .data : {
        . += SIZEOF(.tbss) + 16; /* the linker gives .tbss no room */
        *(.data .data.* .sdata .sdata.*)
    } > RAM
    .bss : ALIGN(16) { *(.bss .bss.* .sbss .sbss.* COMMON) } > RAM
    . = ALIGN(16);
    farkas_board_heap = .;
}

farkas_board_data = ORIGIN(RAM);
farkas_board_bss = ADDR(.bss);
farkas_board_heap_end = ORIGIN(RAM) + LENGTH(RAM);
farkas_board_stack = ORIGIN(STACK) + LENGTH(STACK);
ASSERT(farkas_board_copy + (farkas_board_bss - ORIGIN(RAM)) <= ORIGIN(FLASH) + LENGTH(FLASH),
       "region FLASH overflowed by the initial values of variables")
