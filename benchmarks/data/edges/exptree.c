/* Builds an expression tree from postfix text, then simplifies, measures, prints and evaluates it. */
#include <stdio.h>
#include <stdlib.h>

#define DEPTH 4
#define VARIABLES 3

enum kind { NUMBER, VARIABLE, NEGATION, SUM, DIFFERENCE, PRODUCT, QUOTIENT, INVALID };

struct node {
  int kind;
  int value; /* of a number; the index of a variable */
  struct node *left;
  struct node *right;
};

struct stack {
  int size;
  struct node *items[DEPTH];
};

int classify(int c) {
  if (c >= '0' && c <= '9')
    return NUMBER;
  if (c >= 'x' && c <= 'z')
    return VARIABLE;
  switch (c) {
  case '~':
    return NEGATION;
  case '+':
    return SUM;
  case '-':
    return DIFFERENCE;
  case '*':
    return PRODUCT;
  case '/':
    return QUOTIENT;
  default:
    return INVALID;
  }
}

struct node *new_node(int kind, int value) {
  struct node *node = malloc(sizeof *node);
  if (node == NULL)
    exit(2);
  node->kind = kind;
  node->value = value;
  node->left = NULL;
  node->right = NULL;
  return node;
}

int push(struct stack *stack, struct node *node) {
  if (stack->size >= DEPTH)
    return 0;
  stack->items[stack->size] = node;
  stack->size++;
  return 1;
}

struct node *pop(struct stack *stack) {
  if (stack->size <= 0)
    return NULL;
  stack->size--;
  return stack->items[stack->size];
}

struct node *parse(const char *text) {
  struct stack stack;
  stack.size = 0;
  for (; *text != '\0'; text++) {
    int kind = classify(*text);
    if (kind == INVALID)
      return NULL;
    struct node *node = new_node(kind, 0);
    if (kind == NUMBER) {
      node->value = *text - '0';
    } else if (kind == VARIABLE) {
      node->value = *text - 'x';
    } else {
      if (kind != NEGATION)
        node->right = pop(&stack);
      node->left = pop(&stack);
      if (node->left == NULL)
        return NULL;
    }
    if (!push(&stack, node))
      return NULL;
  }
  if (stack.size != 1)
    return NULL;
  return pop(&stack);
}

int is_number(const struct node *node, int value) {
  return node != NULL && node->kind == NUMBER && node->value == value;
}

struct node *simplify(struct node *node) {
  if (node->kind == SUM) {
    if (is_number(node->left, 0))
      return node->right;
    if (is_number(node->right, 0))
      return node->left;
  } else if (node->kind == PRODUCT) {
    if (is_number(node->left, 1) || is_number(node->right, 0))
      return node->right;
    if (is_number(node->right, 1) || is_number(node->left, 0))
      return node->left;
  } else if (node->kind == NEGATION) {
    if (node->left->kind == NEGATION)
      return node->left->left;
  }
  return node;
}

int height(const struct node *node) {
  if (node == NULL)
    return 0;
  int left = height(node->left);
  int right = height(node->right);
  if (left > right)
    return left + 1;
  return right + 1;
}

void print(const struct node *node) {
  if (node->kind == NUMBER) {
    printf("%d", node->value);
  } else if (node->kind == VARIABLE) {
    putchar('x' + node->value);
  } else if (node->kind == NEGATION) {
    putchar('-');
    print(node->left);
  } else {
    putchar('(');
    print(node->left);
    putchar("+-*/"[node->kind - SUM]);
    print(node->right);
    putchar(')');
  }
}

int evaluate(const struct node *node, const int variables[VARIABLES], int *failed) {
  if (node->kind == NUMBER)
    return node->value;
  if (node->kind == VARIABLE)
    return variables[node->value];
  int left = evaluate(node->left, variables, failed);
  if (node->kind == NEGATION)
    return -left;
  int right = evaluate(node->right, variables, failed);
  switch (node->kind) {
  case SUM:
    return left + right;
  case DIFFERENCE:
    return left - right;
  case PRODUCT:
    return left * right;
  default:
    if (right == 0) {
      *failed = 1;
      return 0;
    }
    return left / right;
  }
}

int exptree(const char *text, const int variables[VARIABLES]) {
  int failed = 0;
  struct node *tree = parse(text);
  if (tree == NULL)
    return -1;
  tree = simplify(tree);
  if (height(tree) > 2)
    printf("nested: ");
  print(tree);
  int value = evaluate(tree, variables, &failed);
  if (failed)
    return -2;
  if (value > 1000)
    return 1;
  return 0;
}
