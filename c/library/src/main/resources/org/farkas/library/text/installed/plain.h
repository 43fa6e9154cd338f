#define RUN_ROWS(test) test()
