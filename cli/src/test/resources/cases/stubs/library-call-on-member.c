// A library call on a part does not end the path.
// options: --budget 10s --strategy explore

#include <pthread.h>
struct node { struct node *next; pthread_mutex_t lock; };
int locked(struct node *n, int key) {
  pthread_mutex_lock(&n->lock);
  return key * 7 == 861 ? 1 : 0;
}
