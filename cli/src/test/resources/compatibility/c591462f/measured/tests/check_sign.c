int sign(int value);

int main(void) { return sign(-4) != -1 || sign(4) != 1; }
