/* Receives bytes on USART2 of an STM32F405. */
#include <stdint.h>

struct usart {
    volatile uint32_t SR, DR;
};

#define USART2 ((struct usart *)0x40004400)
#define SR_ERRORS 0x0fu
#define SR_RXNE 0x20u

void led_toggle(void);

/* Returns the next byte, -1 if there is none, or -2 if it is damaged. */
int uart_receive(void)
{
    uint32_t status = USART2->SR;
    char byte;

    if (!(status & SR_RXNE))
        return -1;
    byte = (char)USART2->DR;
    if (status & SR_ERRORS)
        return -2;
    if (byte < 0) /* never true on Arm, where char is unsigned */
        return byte + 256;
    led_toggle();
    return byte;
}
