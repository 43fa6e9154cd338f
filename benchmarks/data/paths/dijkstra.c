/* Shortest distances from one vertex; a weight of 0 means that there is no edge. */
#ifndef N
#define N 2
#endif
#define FAR 1000000

int graph_fits(const int weight[N][N], int n, int source, int out[N])
{
    (void)out;
    for (int i = 0; i < N; i++)
        for (int j = 0; j < N; j++)
            if (weight[i][j] < 0 || weight[i][j] > 1000)
                return 0;
    return n >= 1 && n <= N && source >= 0 && source < n;
}

void dijkstra(const int weight[N][N], int n, int source, int out[N])
{
    int distance[N];
    int done[N];
    for (int i = 0; i < n; i++) {
        distance[i] = FAR;
        done[i] = 0;
    }
    distance[source] = 0;
    for (int round = 0; round < n; round++) {
        int nearest = -1;
        for (int i = 0; i < n; i++)
            if (!done[i] && (nearest < 0 || distance[i] < distance[nearest]))
                nearest = i;
        done[nearest] = 1;
        for (int i = 0; i < n; i++)
            if (weight[nearest][i] != 0) {
                int through = distance[nearest] + weight[nearest][i];
                if (through < distance[i])
                    distance[i] = through;
            }
    }
    for (int i = 0; i < n; i++)
        out[i] = distance[i];
}
