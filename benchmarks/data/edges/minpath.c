/* The shortest path in a graph of five nodes, by Dijkstra's algorithm. */
#define NODES 5
#define FAR 10000

struct graph {
  int weight[NODES][NODES]; /* 0: no edge */
};

int connect_nodes(struct graph *graph, int from, int to, int weight) {
  if (from < 0 || from >= NODES || to < 0 || to >= NODES)
    return -1;
  if (weight <= 0 || weight >= FAR)
    return -2;
  if (graph->weight[from][to] != 0 && graph->weight[from][to] <= weight)
    return 0;
  graph->weight[from][to] = weight;
  return 1;
}

int closest(const int distance[NODES], const int done[NODES]) {
  int best = -1;
  int least = FAR;
  for (int node = 0; node < NODES; node++) {
    if (!done[node] && distance[node] < least) {
      least = distance[node];
      best = node;
    }
  }
  return best;
}

void relax(const struct graph *graph, int from, int distance[NODES], int before[NODES]) {
  for (int to = 0; to < NODES; to++) {
    int weight = graph->weight[from][to];
    if (weight > 0) {
      if (distance[from] + weight < distance[to]) {
        distance[to] = distance[from] + weight;
        before[to] = from;
      }
    }
  }
}

int hops(const int before[NODES], int node) {
  int count = 0;
  while (before[node] >= 0) {
    node = before[node];
    count++;
    if (count == NODES)
      return -1; /* a cycle: needs five iterations */
  }
  return count;
}

int minpath(const struct graph *graph, int source, int goal) {
  int distance[NODES];
  int before[NODES];
  int done[NODES];
  if (source < 0 || source >= NODES || goal < 0 || goal >= NODES)
    return -1;
  for (int node = 0; node < NODES; node++) {
    distance[node] = FAR;
    before[node] = -1;
    done[node] = 0;
  }
  distance[source] = 0;
  int node = source;
  while (node != goal) {
    done[node] = 1;
    relax(graph, node, distance, before);
    node = closest(distance, done);
    if (node < 0)
      return -2;
  }
  if (hops(before, goal) > 1)
    return distance[goal];
  return 0;
}
