// Ones of other files are inputs. Behind the first elements of the array, pointers have no
// objects, and those behind it do.
// options: --budget 10s --criterion branch
// tier: all

struct entry { int kind; unsigned char data[160]; struct entry *next; };
struct application { struct entry table[400]; int mode; struct entry *current; };
extern struct application application;
int next(struct entry *e) {
  if (application.mode == 3) return 1;
  if (application.current && application.current->kind == 9) return 2;
  return e && e->next == application.current;
}
