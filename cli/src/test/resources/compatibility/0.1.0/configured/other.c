int limit(void) { return 7; }
