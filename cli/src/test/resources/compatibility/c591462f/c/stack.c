#include <stdlib.h>

struct node { struct node *next; int key; };
struct stack { struct node *top; int size; };

void stack_init(struct stack *s) { s->top = NULL; s->size = 0; }

int stack_push(struct stack *s, int key)
{
    struct node *n = malloc(sizeof *n);
    if (!n)
        return -1;
    n->key = key;
    n->next = s->top;
    s->top = n;
    return ++s->size;
}

int stack_second(const struct stack *s)
{
    if (s->size < 2)
        return -1;
    return s->top->next->key;
}
