/* Memory of the MPS2 board (AN385). Written by Farkas. */
MEMORY {
    FLASH (rx) : ORIGIN = 0x00000000, LENGTH = 4M
    STACK : ORIGIN = 0x20000000, LENGTH = 4M
    RAM (w) : ORIGIN = 0x21000000, LENGTH = 16M
}
