/* Counts the lines, words and characters of standard input. */
#include <stdio.h>

void wc(void) {
  int in_word = 0;
  int lines = 0;
  int words = 0;
  int characters = 0;
  int c = getc(stdin);
  while (c != EOF) {
    characters = characters + 1;
    if (c == '\n')
      lines = lines + 1;
    if (c == '\n' || c == '\t' || c == ' ')
      in_word = 0;
    else if (in_word == 0) {
      in_word = 1;
      words = words + 1;
    }
    c = getc(stdin);
  }
  printf("%d\n", lines);
  printf("%d\n", words);
  printf("%d\n", characters);
}
