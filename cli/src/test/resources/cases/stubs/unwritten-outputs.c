// What stubs leave alone is open. Beyond what the number says, and where it is none of a length,
// memory stays as it is.
// options: --budget 10s
// tier: all

int fetch(unsigned char *to, int size);
int look(unsigned char *to, int mode);
int take(void *to, unsigned long size);
int some(unsigned char *to, int size);
// open in counted: data[2] == 9 true
int counted(void) {
  unsigned char data[4] = {0};
  fetch(data, 2);
  if (data[1] == 9) return 1;
  if (data[2] == 9) return 2;
  return 0;
}
int mode(void) {
  unsigned char data[4] = {0};
  look(data, 3);
  if (data[0] == 9) return 1;
  if (data[1] == 9) return 2;
  return 0;
}
// open in untyped: data.b == 123456 true
int untyped(void) {
  struct { int a, b; } data = {0, 0};
  take(&data, sizeof data.a);
  if (data.a == 123456) return 1;
  if (data.b == 123456) return 2;
  return 0;
}
typedef void (*handler)(void *user, int event);
// open in event: data.b == 123456 true
int event(handler notify) {
  struct { int a, b; } data = {0, 0};
  if (!notify) return 0;
  notify(&data, 4);
  if (data.b == 123456) return 2;
  return 0;
}
int unknown(int n) {
  unsigned char data[4] = {0};
  some(data, n);
  if (data[0] == 9) return 1;
  if (data[3] == 9) return 2;
  return 0;
}
