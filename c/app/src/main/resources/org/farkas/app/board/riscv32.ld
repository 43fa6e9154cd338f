/* Memory of QEMU's board "virt". Written by Farkas. */
MEMORY {
    FLASH (rx) : ORIGIN = 0x80000000, LENGTH = 16M
    STACK : ORIGIN = 0x81000000, LENGTH = 8M
    RAM (w) : ORIGIN = 0x81800000, LENGTH = 64M
}
