/* Reads a text and a pattern, one line each, and finds the pattern in the text. */
#include <stdio.h>

#define CAPACITY 16

int read_line(char line[CAPACITY]) {
  int length = 0;
  int c = getchar();
  while (c != EOF && c != '\n' && length < CAPACITY) {
    line[length] = (char)c;
    length++;
    c = getchar();
  }
  return length;
}

int find(const char *text, int text_length, const char *pattern, int pattern_length) {
  int start = 0;
  int at = 0;
  int matched = 0;
  while (matched < pattern_length && at < text_length) {
    if (pattern[matched] == text[at]) {
      at++;
      matched++;
    } else {
      start++;
      at = start;
      matched = 0;
    }
  }
  if (matched >= pattern_length)
    return start;
  return -1;
}

void patternmatcher(void) {
  char text[CAPACITY];
  char pattern[CAPACITY];
  int text_length = read_line(text);
  int pattern_length = read_line(pattern);
  int position = find(text, text_length, pattern, pattern_length);
  if (position < 0)
    printf("not found\n");
  else if (position == 0)
    printf("prefix\n");
  else
    printf("found at %d\n", position);
}
