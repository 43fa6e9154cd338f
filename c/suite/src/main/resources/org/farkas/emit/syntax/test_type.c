/* How a test's call is expected to end, with its exit status or its signal. */
enum farkas_ending { FARKAS_RETURNS, FARKAS_EXITS, FARKAS_IS_KILLED };

/* The code of a test that returns, but needs variables that no earlier test has changed. */
enum { FARKAS_FRESH = 1 };

struct farkas_test {
    const char *title;
    void (*run)(void);
    enum farkas_ending ending;
    int code;
};

#ifndef FARKAS_FREESTANDING
#define FARKAS_TEXT(text) text
#define FARKAS_ROW(title, test, ending, code) {title, test, ending, code}
#endif
